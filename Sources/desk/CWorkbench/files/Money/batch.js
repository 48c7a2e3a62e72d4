// A batch of payments, from its reviews to the bank's answer.

import { call, fromBase64, pathOf } from '../api.js';
import { download, fill, h, joined } from '../dom.js';
import { control, form } from '../forms.js';
import { addressOf, insuranceOf, kindNamed, linkTo, organisation, statusOf } from '../kinds.js';
import { absence, factsSection, proofSection } from '../Pages/record.js';
import { isTable, tableControl } from '../Pages/tables.js';
import {
  ageWarning, attempt, chooseFiles, columns, dialog, failure, link, listBadge, message, note,
  payNothing, printButton, recorded, section, table,
} from '../parts.js';
import { worksAs } from '../posts.js';
import { list, read } from '../Proofs/ledger.js';
import { redraw } from '../router.js';
import { isPermitted, stepButtons, stepDialog, take } from '../steps.js';
import { timeline } from '../timeline.js';
import { button, heading, us } from '../typed.js';
import { amount, counted, day, listed, t, word, yuan } from '../words.js';
import { formatControl, readProfiles } from './profiles.js';
import { stageStrip } from './stages.js';
import { ask, goOn, hasHandled, mainButton, run } from './work.js';

/** @typedef {import('./work.js').Proven} Proven */

const REFRESH_MS = 1000;
const ROWS_MAX = 200;
/** @type {Record<string, string>} */
const REVIEWS = { ACCEPTED: 'review', REVIEWED: 'recheck', RECHECKED: 'approve' };

/** @type {Record<string, [string, string]>} */
const MARKS = {
  unconfirmed: ['收款账户未确认', 'Payee not confirmed'], suspended: ['待遇暂停', 'Payee suspended'],
  sharedAccount: ['多人共用账户', 'Account of several persons'],
  overridden: ['已特批', 'Suspension overridden'], outOfRange: ['金额超限', 'Amount out of range'],
  confirmedByMaker: ['收款账户由经办人确认', 'Payee confirmed by a maker of the claim'],
  changedPayee: ['收款账户改过', 'Payee changed'],
  otherHolder: ['户名不是本人', 'Holder is not the patient'],
  uncomparedHolder: ['户名未与票据核对', 'Holder not compared with the invoice'],
  overclaimed: ['终审后有结算撤销或暂缓', 'Settlements revoked or held back since the approval'],
  dueLess: ['按年度累计应少付', "Due less by the patient's year"],
};

/**
 * The step that this operator takes next, if any.
 * @param {Proven} record
 */
export function dueStep(record) {
  const { status, head, facts, makers } = record.value;
  if (head.origin) return null;
  if (REVIEWS[status]) return worksAs('reviewer') && !hasHandled(record) ? REVIEWS[status] : null;
  if (status === 'ORDERED') {
    return worksAs('bank') && facts.bank === us.organisation ? 'report' : null;
  }
  if (!worksAs('treasurer')) return null;
  if (status === 'ANSWERED') return makers.at(-1) === us.member ? null : 'reconcile';
  /** @type {Record<string, string>} */
  const own = { GENERATED: 'accept', APPROVED: 'order' };
  return head.owner === us.member ? own[status] : null;
}

/**
 * The payments that the bank is to make, or was.
 * @param {Proven} record
 */
export function dueOf({ value: { facts, stopped } }) {
  return { count: facts.count - (stopped?.count ?? 0), fen: facts.totalFen - (stopped?.fen ?? 0) };
}

/** @param {Proven} record */
export function verdict(record) {
  const { status, paid, failed, bounced } = record.value;
  const { count, fen } = dueOf(record);
  const sum = h('strong', t(`${count} 笔，${yuan(fen)}`, `${counted(count, 'payment')}, ${yuan(fen)}`));
  /** @type {Record<string, [string, string]>} */
  const next = {
    GENERATED: ['受理', 'acceptance'], ACCEPTED: ['初审', 'first review'],
    REVIEWED: ['复审', 'second review'], RECHECKED: ['复核', 'approval'], APPROVED: ['下达', 'order'],
    ORDERED: ['回盘', 'answer'],
  };
  if (next[status]) {
    const [chinese, english] = next[status];
    const whose = status === 'ORDERED' ? ['银行', "the bank's "] : ['', ''];
    const [who, owner] = dueStep(record) ? ['您', 'your '] : whose;
    return { answer: [sum, t(`，等${who}${chinese}。`, `; waits for ${owner}${english}.`)] };
  }
  if (!['ANSWERED', 'RECONCILED'].includes(status)) {
    return { tone: 'wait', answer: [statusOf(record), t('。', '.')] };
  }
  const [good, bad] = [paid?.count ?? 0, (failed?.count ?? 0) + (bounced?.count ?? 0)];
  const paidSum = yuan(paid?.fen ?? 0);
  return {
    tone: bad > 0 ? 'wait' : '',
    answer: t(`银行已回盘：成功 ${good} 笔，${paidSum}；失败 ${bad} 笔。`,
      `The bank has answered: ${good} paid, ${paidSum}; ${bad} failed.`),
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
  current, Boolean(dueStep(record)));
}

/** @param {Proven} record */
async function orderDialog(record) {
  const { count, fen } = dueOf(record);
  const { account, head, facts, status } = record.value;
  const { formats, profiles } = await readProfiles();
  const stored = profiles[facts.bank]?.format;
  const format = formatControl(formats, stored ?? 'text');
  const warning = h('div', { 'aria-live': 'polite' });
  format.element.addEventListener('input', () => fill(warning, !['text', stored].includes(format.read())
    && message('wait', t('这个格式没有银行参数，银行可能拒收或当作代发工资。管理岗在“规则”页保存参数。',
      'This format has no bank profile: the bank may refuse the file, or take it for salaries. '
      + 'A manager stores one on the page Automation.'))));
  const controls = [
    !account && control({ name: 'account', type: 'string', required: true,
      title: t('付款账号', 'Paying account') }, ''),
    format, { name: 'warning', element: warning, read: () => undefined },
  ].flatMap((one) => (one ? [one] : []));
  const question = [organisation(facts.bank),
    t(`付出 ${count} 笔，${yuan(fen)}？`, ` is to pay ${counted(count, 'payment')}, ${yuan(fen)}?`)];
  const isAgain = status === 'ORDERED';
  ask(orderTitle(record), question, async (values, say) => {
    const body = { account, ...values, version: isAgain ? undefined : head.version };
    const { file } = await run(record, 'orderFile', body, isAgain ? 'write' : 'order', say);
    download(`${record.key}.${values.format === 'text' ? 'txt' : 'xml'}`, fromBase64(file));
    document.querySelector('dialog')?.close();
    await redraw();
  }, {
    controls,
    above: [account && note(t('付款账号 ', 'Paying account '), account), isAgain
      && message('bad', t('这个批次已经下达。文件只能交给银行一次。', 'It is ordered. Give the bank one file only.'))],
  });
}

/** @param {Proven} record */
const orderTitle = ({ value }) => (value.status === 'ORDERED'
  ? t('再次下载银行文件', "Save the bank's file again") : t('下达并下载银行文件', "Order, and save the bank's file"));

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
  const left = (record.value.waiting?.count ?? 0) - found.paid - found.failed;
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

/** @type {(record: Proven, hasTable: boolean) => unknown} */
function dueButton(record, hasTable) {
  const step = dueStep(record);
  const { status, head } = record.value;
  if (step && REVIEWS[status]) {
    // Nobody reviews blind. The page says why the table is missing.
    return hasTable && mainButton(t(`${word(`fund.${step}`)}通过`, word(`fund.${step}`)), async (say) => {
      await take(record, step, { version: head.version }, say);
      await goOn(record);
    });
  }
  if (step === 'order') return mainButton(orderTitle(record), () => orderDialog(record));
  if (step === 'report') {
    return mainButton(t('导入回盘文件', "Read the bank's answer"),
      () => chooseFiles((/** @type {File[]} */ files) => answerDialog(record, files)));
  }
  if (status === 'ORDERED' && worksAs('treasurer') && head.owner === us.member) {
    return button(orderTitle(record), () => orderDialog(record));
  }
  const plain = record.kind.steps.find((/** @type {any} */ { name }) => name === step);
  return plain && mainButton(word(`fund.${step}`), () => stepDialog(record, plain));
}

/** @param {Proven} payment */
const isRecalled = ({ value }) => value.status === 'WAITING' && Boolean(value.recalled);

/** @param {Proven} payment */
function resultOf(payment) {
  const { status, result, facts } = payment.value;
  if (isRecalled(payment)) return h('span.bad', t('请银行止付 ', 'Recalled: '), recorded(payment.key));
  if (!['FAILED', 'BOUNCED'].includes(status)) return statusOf(payment);
  return [h('span.bad', statusOf(payment)), ' ', recorded(result?.code),
    !worksAs('bank') && h('small', link(addressOf({ kind: kindNamed('claim'), key: facts.claims[0] }),
      t('更正账号并重付', 'Correct the account, and pay again')))];
}

/** @type {(batch: Proven, payment: Proven) => unknown} */
function stopButton(batch, { key, value }) {
  const isOpen = ['GENERATED', 'APPROVED', ...Object.keys(REVIEWS)].includes(batch.value.status);
  if (!isOpen || value.status !== 'WAITING' || !isPermitted(batch.kind, 'stop')) return null;
  const reason = () => control({ name: 'reason', type: 'string', title: word('reason') }, '');
  const question = [recorded(key), t(`：不付这 ${yuan(value.facts.amountFen)}？`,
    `: do not pay these ${yuan(value.facts.amountFen)}?`)];
  return button(word('stop'), () => ask(word('stop'), question, async (values, say) => {
    await take(batch, 'stop', { ...values, payments: [key] }, say);
    document.querySelector('dialog')?.close();
    await redraw();
  }, { controls: [reason()] }), { look: 'plain' });
}

/** @type {(batch: Proven, payments: { records: Proven[], proof: any, unseen: number }, opened: any) => unknown} */
function paymentSection(batch, payments, opened) {
  /** @type {Map<string, any>} */
  const payees = new Map((opened?.payees ?? [])
    .map((/** @type {any} */ one) => [one.payment.replace(/^\d+:/, ''), one]));
  const rows = payments.records.map((payment) => {
    const payee = payees.get(payment.key.replace(/^\d+:/, ''));
    const isOdd = payee?.marks.length > 0 || isRecalled(payment)
      || ['FAILED', 'BOUNCED'].includes(payment.value.status);
    return { payment, payee, isOdd };
  }).sort((a, b) => Number(b.isOdd) - Number(a.isOdd)
    || a.payment.value.facts.line - b.payment.value.facts.line);
  const marked = rows.filter(({ payee }) => payee?.marks.length > 0).length;
  const shown = rows.slice(0, Math.max(ROWS_MAX, rows.filter(({ isOdd }) => isOdd).length));
  const claimsOf = (/** @type {string[]} */ keys) => joined(keys.map((key) =>
    (worksAs('bank') ? recorded(key) : linkTo({ kind: kindNamed('claim'), key }))));
  return section(t('付给谁', 'Who is paid'), listBadge(payments),
    marked > 0 && payNothing('wait', t(`${marked} 笔有提示，排在最前。`, `${marked} have a warning, and stand first.`)),
    opened?.unnumbered > 0 && note(t(`${opened.unnumbered} 件报销的审核没有工号。`,
      `${opened.unnumbered} claims were reviewed without a staff number.`)),
    opened instanceof Error && failure(opened),
    table([word('claim'), ...payees.size > 0 ? [t('收款人', 'Payee')] : [], word('status'),
      { right: t('金额（元）', 'Amount (¥)') }],
    shown.map(({ payment, payee }) => [
      [claimsOf(payment.value.facts.claims), h('small', word('payment'), ' ', recorded(payment.key))],
      ...payees.size > 0 ? [payee && [recorded(payee.name),
        h('small', t('尾号 ', 'ending in '), payee.account.slice(-4), ' ',
          recorded(`${payee.bank} ${payee.city}`.trim())), h('small.wait',
          listed(payee.marks.map((/** @type {string} */ mark) => t(...MARKS[mark]))))]] : [],
      [resultOf(payment), ' ', stopButton(batch, payment)], amount(payment.value.facts.amountFen),
    ])),
    payees.size > 0 && note(t('金额已证明；户名和账号由工作台解密，并与报销单核对。',
      'Amounts are proven. The desk opened names and accounts, and compared them with the claims.')),
    shown.length < rows.length && note(t(`另有 ${rows.length - shown.length} 笔没有提示。`,
      `${rows.length - shown.length} more have no warning.`)));
}

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function batchPage(kind, { key, state, every }) {
  /** @type {Proven} */
  const record = await read(kind, key);
  if (!record.value) return absence(record);
  const { facts, status, head } = record.value;
  const step = dueStep(record);
  const mayOpen = head.contents.length > 0 && (worksAs('reviewer') || worksAs('treasurer'));
  const opens = mayOpen && (state.opens || Boolean(step && REVIEWS[status]));
  const [payments, opened] = await Promise.all([
    list(kindNamed('payment'), 'payment.batch', `${facts.bank}:${key}`).catch((error) => error),
    opens && call('POST', `${pathOf(kind, key)}/payees`, {}).catch((error) => error),
  ]);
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
      above: joined([word('fund'), insuranceOf(facts.insurance), day(facts.date)]),
      title: recorded(key), ...verdict(record),
      below: step === 'report' && t('把回盘文件拖到这里。确认之前不会上链。',
        'Drop the answer here. Nothing is recorded before you confirm.'),
      actions: [
        mayOpen && !opens
          && button(t('查看收款人', 'Show the payees'), () => redraw({ opens: true }), { key: 'O' }),
        stepButtons(record), printButton(), dueButton(record, !(opened instanceof Error)),
      ],
    }),
    record.value.warnings?.recalled > 0 && payNothing('bad',
      t('有进账单不应支付。银行未签收的，请抽单止付，再由基金财务岗重新下载文件；已签收的，请回盘为失败。',
        'Some payments must not be made. The bank stops them, and the treasurer saves a new file; '
        + 'a bank that has taken the file reports them as failed.')),
    strip(record),
    columns([payments instanceof Error ? failure(payments) : paymentSection(record, payments, opened || null),
      timeline(record)], [proofSection(record), factsSection(record)]));
}
