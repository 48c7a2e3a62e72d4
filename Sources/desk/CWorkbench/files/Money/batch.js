// A batch of payments, from its reviews to the bank's answer.

import { call, fromBase64, pathOf } from '../api.js';
import { hasOwnRight } from '../contents.js';
import { download, fill, h, joined } from '../dom.js';
import { control, form } from '../forms.js';
import { headline, insuranceOf, kindNamed, organisation, statusOf } from '../kinds.js';
import { absence, factsSection, originNote, proofSection } from '../Pages/record.js';
import { isTable, tableControl } from '../Pages/tables.js';
import {
  ageWarning, attempt, chooseFiles, closeDialogs, columns, dialog, failure, message, note,
  payNothing, printButton, recorded,
} from '../parts.js';
import { worksAs } from '../posts.js';
import { list, read } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { stepButtons, stepDialog, take } from '../steps.js';
import { timeline } from '../timeline.js';
import { button, heading, us } from '../typed.js';
import { counted, day, t, word, yuan } from '../words.js';
import { base64 } from './papers.js';
import { paymentSection } from './payments.js';
import { formatControl, readProfiles } from './profiles.js';
import { askHeeding } from './silence.js';
import { stageStrip } from './stages.js';
import { reportedSums, sumsOf, sumWords } from './sums.js';
import { ask, goOn, mainButton, run } from './work.js';

/**
 * @typedef {import('./work.js').Proven<'fund'>} Proven
 * @typedef {import('./sums.js').Sums} Sums
 * @typedef {{ waiting: Sums, paid: Sums, unpaid: Sums }} Totals Of its payments, by their results.
 */

const REFRESH_MS = 1000;
const ROWS_MAX = 200;
/** @type {Record<string, string>} */
const REVIEWS = { ACCEPTED: 'review', REVIEWED: 'recheck', RECHECKED: 'approve' };

/**
 * The batch's own figures are a balance, so these come from its payments.
 * @param {import('./work.js').Proven<'payment'>[]} payments
 * @returns {Totals}
 */
function totalsOf(payments) {
  const of = (/** @type {string[]} */ ...statuses) => sumsOf(payments
    .filter(({ value }) => statuses.includes(value.status)).map(({ value }) => value.facts.amountFen));
  return { waiting: of('WAITING'), paid: of('PAID'), unpaid: of('FAILED', 'BOUNCED') };
}

/** @param {Proven} record */
export const queuedSums = ({ key, value }) => reportedSums('payment', 'amountFen',
  { batch: key, status: value.status === 'ANSWERED' ? 'PAID' : 'WAITING' });

/** @param {Proven} record */
export const nameOf = ({ value: { facts } }) => joined([insuranceOf(facts.insurance), day(facts.date)]);

/** @type {(step: string, record: Proven) => Promise<unknown>} */
export const repeated = async (step, record) => ['accept', 'return', 'revoke'].includes(step)
  && message('wait', h('p.answer', sumWords(await queuedSums(record))));

/** @type {(record: Proven, totals?: Totals) => object} */
export function verdict(record, totals) {
  const { status, failed, bounced } = record.value;
  const tone = (failed?.count ?? 0) + (bounced?.count ?? 0) > 0 ? 'wait' : '';
  if (!totals) return { tone, answer: [statusOf(record), t('。', '.')] };
  const { waiting, paid, unpaid } = totals;
  const sum = h('strong', sumWords(waiting));
  /** @type {Record<string, [string, string]>} */
  const next = {
    GENERATED: ['受理', 'acceptance'], ACCEPTED: ['初审', 'first review'],
    REVIEWED: ['复审', 'second review'], RECHECKED: ['复核', 'approval'], APPROVED: ['下达', 'order'],
    ORDERED: ['回盘', 'answer'],
  };
  if (next[status]) {
    const [chinese, english] = next[status];
    const whose = status === 'ORDERED' ? ['银行', "the bank's "] : ['', ''];
    const [who, owner] = record.turn.due ? ['您', 'your '] : whose;
    return { answer: [sum, t(`，等${who}${chinese}。`, `; waits for ${owner}${english}.`)] };
  }
  if (!['ANSWERED', 'RECONCILED'].includes(status)) {
    return { tone: 'wait', answer: [statusOf(record), t('。', '.')] };
  }
  const [good, bad] = [paid.out, unpaid.out.count];
  const hasBack = paid.back.count + unpaid.back.count > 0;
  return {
    tone,
    answer: [t('银行已回盘：', 'The bank has answered: '),
      (good.count + bad > 0 || !hasBack) && t(`成功 ${good.count} 笔，${yuan(good.fen)}；失败 ${bad} 笔。`,
        `${good.count} paid, ${yuan(good.fen)}; ${bad} failed. `),
      hasBack && t(`收回 ${paid.back.count} 笔，${yuan(paid.back.fen)}；未到账 ${unpaid.back.count} 笔。`,
        `${paid.back.count} repaid, ${yuan(paid.back.fen)}; ${unpaid.back.count} not arrived. `),
      status === 'RECONCILED' ? t('已对账。', 'It is reconciled.')
        : record.turn.due && t('等您对账。', 'It waits for you to reconcile it.')],
  };
}

/** @param {Proven} record */
function strip(record) {
  const [treasurer, reviewer] = [word('treasurer'), word('reviewer')];
  const current = ['GENERATED', 'ACCEPTED', 'REVIEWED', 'RECHECKED', 'APPROVED', 'ORDERED']
    .indexOf(record.value.status);
  return stageStrip(record, [
    ['generate', treasurer], ['review', reviewer], ['recheck', reviewer], ['approve', reviewer],
    ['order', treasurer], ['report', word('bank')],
  ].map(([step, post]) => ({ title: word(`fund.${step}`), post, ends: [step] })),
  current, Boolean(record.turn.due));
}

/** @type {(record: Proven, sums: Sums) => Promise<void>} */
async function orderDialog(record, { out: { count, fen }, back }) {
  const { account, head, facts, status } = record.value;
  const { formats, profiles } = await readProfiles();
  const stored = profiles[facts.bank]?.format;
  // Without its profile, 招商银行 would take the file for salaries.
  const offered = formats.filter(({ name }) => name !== 'cmb' || stored === name);
  const format = formatControl(offered, stored ?? 'text');
  const warning = h('div', { 'aria-live': 'polite' });
  format.element.addEventListener('input', () => fill(warning, !['text', stored].includes(format.read())
    && message('wait', t('这个格式没有银行参数，银行可能拒收。管理岗在“规则”页保存参数。',
      'This format has no bank profile: the bank may refuse the file. '
      + 'A manager stores one on the page Automation.'))));
  const controls = [
    !account && control({ name: 'account', type: 'string', required: true,
      title: t('付款账号', 'Paying account') }, ''),
    count > 0 && format, { name: 'warning', element: warning, read: () => undefined },
  ].flatMap((one) => (one ? [one] : []));
  const question = [organisation(facts.bank), count > 0 || back.count === 0
    ? t(`付出 ${count} 笔，${yuan(fen)}？`, ` is to pay ${counted(count, 'payment')}, ${yuan(fen)}?`)
    : t(`收回 ${back.count} 笔，${yuan(back.fen)}？`, ` is to receive ${counted(back.count, 'repayment')}, ${yuan(back.fen)}?`)];
  const isAgain = status === 'ORDERED';
  askHeeding(orderTitle(record, count), question, async (values, say) => {
    const body = { account, ...values, version: isAgain ? undefined : head.version };
    const { file } = await run(record, 'orderFile', body, isAgain ? 'write' : 'order', say);
    if (file) download(`${record.key}.${values.format === 'text' ? 'txt' : 'xml'}`, fromBase64(file));
    document.querySelector('dialog')?.close();
    await redraw();
  }, {
    controls,
    above: [account && note(t('付款账号 ', 'Paying account '), account),
      count > 0 && back.count > 0 && note(t(`另有 ${back.count} 笔收回，共 ${yuan(back.fen)}，不在银行文件里。`,
        `The file lacks the money that comes in: ${counted(back.count, 'repayment')}, ${yuan(back.fen)}.`)), isAgain
      && message('bad', t('这个批次已经下达。文件只能交给银行一次。', 'It is ordered. Give the bank one file only.'))],
  });
}

/** @type {(record: Proven, outgoing: number) => string} */
function orderTitle({ value }, outgoing) {
  if (outgoing === 0) return word('fund.order');
  return value.status === 'ORDERED'
    ? t('再次下载银行文件', "Save the bank's file again") : t('下达并下载银行文件', "Order, and save the bank's file");
}

/** @param {Proven} record */
function receiveButton(record) {
  const title = t('核对并签收指令文件', 'Check and receive the order');
  /** @param {File[]} files */
  const open = ([file]) => ask(title, recorded(file.name), async (_, say) => {
    await take(record, 'receive', { file: await base64(file) }, say);
    closeDialogs();
    await redraw();
  }, { above: note(t('文件与审核过的批次逐字节相同，才能签收。每个批次只签收一次；签收之后再付款。',
    'Only the very file that was reviewed is taken, and each batch once. Pay after that.')) });
  return button(title, () => chooseFiles(open));
}

/**
 * The treasurer types the bank's statement, which has money going out and coming in apart.
 * @type {(record: Proven, totals: Totals) => unknown}
 */
function reconcileDialog(record, { paid, unpaid }) {
  /** @type {(name: string, count: string, sum: string) => object[]} */
  const pair = (name, count, sum) => [
    control({ name: `${name}Count`, type: 'uint32', title: count, required: true }, undefined),
    control({ name: `${name}Fen`, type: 'sint64', title: sum, required: true }, undefined)];
  const hasOut = paid.out.count + unpaid.out.count > 0;
  return ask(word('fund.reconcile'), t('请照银行对账单填写。', "Type the figures of the bank's statement."), async (typed, say) => {
    const { outCount = 0, outFen = 0, backCount = 0, backFen = 0, failedCount = 0, failedFen = 0 } = typed;
    await take(record, 'reconcile', {
      version: record.value.head.version, paid: { count: outCount + backCount, fen: outFen - backFen },
      unpaid: { count: failedCount + unpaid.back.count, fen: failedFen - unpaid.back.fen },
    }, say);
    closeDialogs();
    await redraw();
  }, { controls: [
    ...hasOut ? [...pair('out', t('付出笔数', 'Payments made'), t('付出金额', 'Sum paid')),
      ...pair('failed', t('失败或退票笔数', 'Payments failed or bounced'), t('失败或退票金额', 'Their sum'))] : [],
    ...paid.back.count > 0 ? pair('back', t('到账笔数', 'Repayments received'), t('到账金额', 'Sum received')) : [],
  ] });
}

/** @typedef {{ reason: string, mayBeFinal: boolean, count: number, amountFen: number }} Waiting */

/** @param {Waiting} lines */
const waitingWords = ({ reason, count, amountFen }) => [recorded(reason),
  t(`：${count} 笔，共 ${yuan(amountFen)}。`, `: ${counted(count, 'line')}, ${yuan(amountFen)}. `)];

/**
 * The file is compared with the order before anything is recorded.
 * @type {(record: Proven, files: File[], choices?: Record<string, string>) => Promise<void>}
 */
async function answerDialog(record, [file], choices = {}) {
  const query = new URLSearchParams(choices);
  let found;
  try {
    found = await call('POST', `${pathOf(record.kind, record.key)}/readAnswer?${query}`, file);
  } catch (/** @type {any} */ error) {
    if (!isTable(file) || !/^(table\.|file\.unknown_kind)/.test(error.code)) throw error;
    dialog(t('回盘', "The bank's answer"), note(recorded(file.name)),
      form([tableControl('answer', file)], t('再读一次', 'Read it again'),
        (/** @type {any} */ values) => answerDialog(record, [file], values.table)));
    return;
  }
  const left = (await queuedSums(record)).out.count - found.paid - found.failed;
  const counts = t(`成功 ${found.paid} · 失败 ${found.failed} · 没有结果 ${left}`,
    `${found.paid} paid · ${found.failed} failed · ${left} without a result`);
  /** @type {Waiting[]} */
  const waiting = found.waiting.slice(0, ROWS_MAX);
  const unknown = waiting.filter(({ mayBeFinal }) => mayBeFinal);
  ask(t('回盘', "The bank's answer"), counts, async (values, say) => {
    const final = unknown.filter((_, place) => values[`final${place}`]);
    query.set('final', final.map(({ reason }) => reason).join(';'));
    await run(record, `answer?${query}`, file, 'report', say);
    document.querySelector('dialog')?.close();
    await redraw();
  }, {
    action: t('确认回盘', 'Record the answer'),
    controls: unknown.map((lines, place) => control({
      name: `final${place}`, type: 'bool',
      title: h('span', waitingWords(lines),
        t('银行确定不会再付，记为失败', 'The bank will never pay these: record them as failed')),
    }, false)),
    above: [note(recorded(file.name), t(`，成功的共 ${yuan(found.paidFen)}。`, `; ${yuan(found.paidFen)} paid.`)),
      waiting.filter(({ mayBeFinal }) => !mayBeFinal).map((lines) =>
        note(waitingWords(lines), t('等待下一次回盘。', 'These wait for a later answer.'))),
      found.notes.slice(0, ROWS_MAX).map((/** @type {string} */ text) => note(recorded(text))),
      tableControl('answer', file, choices).element],
  });
}

/** @type {(record: Proven, totals: Totals, hasTable: boolean) => unknown} */
function dueButton(record, totals, hasTable) {
  const step = record.turn.due;
  const { status, head, receivedBy, custody } = record.value;
  const outgoing = totals.waiting.out.count;
  const order = () => orderDialog(record, totals.waiting);
  if (step && REVIEWS[status]) {
    // Nobody reviews blind. The page says why the table is missing.
    const title = t(`${word(`fund.${step}`)}通过`, word(`fund.${step}`));
    return hasTable && mainButton(title, () => askHeeding(title, sumWords(totals.waiting) + t('？', '?'),
      async (values, say) => {
        await take(record, step, { version: head.version, ...values }, say);
        closeDialogs();
        await goOn(record);
      }, { above: note(headline(record)) }));
  }
  if (step === 'order') return mainButton(orderTitle(record, outgoing), order);
  if (step === 'report') {
    return outgoing > 0 && [custody?.tied && !receivedBy && !custody.packetKey && receiveButton(record),
      mainButton(t('导入回盘文件', "Read the bank's answer"),
        () => chooseFiles((/** @type {File[]} */ files) => answerDialog(record, files)))];
  }
  if (step === 'reconcile') return mainButton(word('fund.reconcile'), () => reconcileDialog(record, totals));
  if (status === 'ORDERED' && worksAs('treasurer') && head.owner === us.member) {
    return outgoing > 0 && button(orderTitle(record, outgoing), order);
  }
  const plain = record.kind.steps.find((/** @type {any} */ { name }) => name === step);
  return plain && mainButton(word(`fund.${step}`), () => stepDialog(record, plain));
}

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function batchPage(kind, { key, query, state, every }) {
  /** @type {Proven} */
  const record = await read(kind, key);
  if (!record.value) return absence(record);
  const { facts, status, head } = record.value;
  const step = record.turn.due;
  const mayOpen = head.contents.length > 0 && (worksAs('reviewer') || worksAs('treasurer'));
  const opens = mayOpen && (state.opens || Boolean(step && REVIEWS[status]));
  const [payments, opened] = await Promise.all([
    list(kindNamed('payment'), 'payment.batch', `${facts.bank}:${key}`).catch((error) => error),
    opens && call('POST', `${pathOf(kind, key)}/payees`, {}).catch((error) => error),
  ]);
  const totals = payments instanceof Error ? undefined : totalsOf(payments.records);
  if (status === 'GENERATED') {
    every(REFRESH_MS, async () => {
      if ((await read(kind, key)).value?.status !== status) await redraw();
    });
  }
  /** @param {DragEvent} event */
  function ondrop(event) {
    event.preventDefault();
    const files = Array.from(event.dataTransfer?.files ?? []);
    attempt(() => answerDialog(record, files));
  }
  return h('div.batch', step === 'report' ? { ondrop } : {},
    ageWarning([record.proof]),
    heading({
      above: word('fund'), title: headline(record), ...verdict(record, totals),
      below: step === 'report' && (totals?.waiting.out.count
        ? t('把回盘文件拖到这里。确认之前不会上链。', 'Drop the answer here. Nothing is recorded before you confirm.')
        : t('款项到账后，请在那一行按“已到账”。', 'Once money has arrived, press "Arrived" in its row.')),
      actions: [
        mayOpen && !opens && hasOwnRight(/** @type {any} */ (head))
          && button(t('查看收款人', 'Show the payees'), () => redraw({ opens: true }), { key: 'O' }),
        stepButtons(record), printButton(), totals && dueButton(record, totals, !(opened instanceof Error)),
      ],
    }),
    Boolean(record.value.warnings?.recalled) && payNothing('bad',
      t('有进账单不应支付。银行未签收的，请在那一行止付，再由基金财务岗重新下载文件；已签收的，请回盘为失败。',
        'Some payments must not be made. The bank stops them, and the treasurer saves a new file; '
        + 'a bank that has taken the file reports them as failed.')),
    originNote(record), strip(record),
    columns([payments instanceof Error ? failure(payments) : paymentSection(record, payments, opened || null, query.payment),
      timeline(record)], [proofSection(record), factsSection(record)]));
}
