// A month of all institutions and funds on one page, from its claims to its batches.

import { call } from '../api.js';
import { csvCell } from '../csv.js';
import { download, fill, h, joined } from '../dom.js';
import { control, form, valuesOf } from '../forms.js';
import { addressOf, insuranceOf, kindNamed, shown } from '../kinds.js';
import { tableControl } from '../Pages/tables.js';
import { badge, chooseFiles, closeDialogs, link, message, note, pairs, recorded, section } from '../parts.js';
import { worksAs } from '../posts.js';
import { read } from '../Proofs/ledger.js';
import { fieldOf } from '../Proofs/schemas.js';
import { go, redraw } from '../router.js';
import { button, heading, us } from '../typed.js';
import { counted, DAY_MS, dayAt, t, word, yuan } from '../words.js';
import { institutionsControl } from './gate.js';
import { fenOf, findingTable, isUnclaimed, rowTable } from './monthRows.js';
import { termControls } from './payable.js';
import { pointsSection } from './points.js';
import { sumsOf, sumWords } from './sums.js';
import { ask, mainButton, newName } from './work.js';

/** @typedef {import('./work.js').Say} Say */

const PROGRESS_MS = 1000;

/**
 * Waits for a request about a month, and tells how far the desk is with it.
 * @type {(period: string, request: Promise<any>, say: Say) => Promise<any>}
 */
function withProgress(period, request, say) {
  let isRunning = true;
  (async () => {
    while (isRunning) {
      await new Promise((resume) => { setTimeout(resume, PROGRESS_MS); });
      const { progress } = isRunning && await call('GET', `/months/${period}/progress`).catch(() => ({}));
      if (isRunning && progress) say(t('正在办理：', 'Under way: '), recorded(progress));
    }
  })();
  return request.finally(() => { isRunning = false; });
}

/** @type {(period: string, step: string, body: object, say: Say) => Promise<any>} */
async function send(period, step, body, say) {
  say(badge('sent'));
  const report = await withProgress(period, call('POST', `/months/${period}/${step}`, body), say);
  dispatchEvent(new Event('step'));
  return report;
}

/**
 * The step's own report has the reason of each refusal, which a later reading lacks.
 * @type {(period: string, step: string, title: string) => (body: object, say: Say) => Promise<void>}
 */
const taking = (period, step, title) => async (body, say) => {
  const report = await send(period, step, body, say);
  const here = location.pathname === `/month/${period}`;
  const hasNotes = report.rows.some((/** @type {any} */ row) => row.notes);
  closeDialogs();
  if (here) await redraw({ report: step === 'claim' && report.refused === 0 && !hasNotes ? undefined : report, done: { ...report, title } });
};

/**
 * Asks why each pair of settlements that stopped the last run is two treatments.
 * @param {any[]} rows
 */
function distinctControl(rows) {
  const reasons = rows.flatMap((row) => row.doubts ?? []).map((/** @type {string[]} */ pair) =>
    control({ name: pair[1], type: 'string', title: recorded(pair.join(' + ')) }, ''));
  const legend = t('确是两次治疗的，请写明理由，不要写姓名。重复的结算请撤销。',
    'Say why a pair is two treatments, and name no person. Revoke a repeated settlement.');
  const element = h('fieldset', h('legend', legend), reasons.map((one) => one.element));
  const read = () => Object.entries(valuesOf(reasons)).map(([settlement, reason]) => ({ settlement, reason }));
  return reasons.length > 0 ? [{ name: 'distinct', element, read }] : [];
}

/** @type {(period: string, step: string, title: string, rows: any[], isMain: boolean) => unknown} */
function claimButton(period, step, title, rows, isMain) {
  const place = () => control({ name: 'place', type: 'string', required: true,
    title: t('本省区划代码', "The province's region code"), attributes: { pattern: '\\d{6}' } },
  us.region ? `${us.region.slice(0, 2)}0000` : undefined);
  const act = () => ask(title, `${title} · ${period}`, taking(period, step, title),
    { controls: [place(), ...distinctControl(rows)] });
  return (isMain ? mainButton : button)(title, act);
}

/** @type {(period: string, rows: any[], isMain: boolean) => unknown} */
function payeeButton(period, rows, isMain) {
  const title = t('导入收款账户表', "Import the payees' table");
  /** @param {File[]} files */
  function open([file]) {
    const replace = control({ name: 'replace', type: 'bool',
      title: t('替换已录入而不同的户名或账号。只改开户行的，请告知基金财务岗',
        'Replace entered names or accounts that differ. If only the bank differs, tell the treasurer') }, false);
    ask(title, t('请用本岗位照定点协议原件自己做的表，不要用别人给的。',
      "Use a table that your position made from the institutions' original agreements."),
    ({ table: choices, ...more }, say) =>
      taking(period, `payees?${new URLSearchParams({ ...choices, ...more })}`, title)(file, say),
    { controls: [tableControl('monthPayees', file, undefined), ...worksAs('reviewer') ? [] : [replace]] });
  }
  function saveTemplate() {
    const lines = new Set(rows.map((row) => `${csvCell(row.institution)},,,,,${csvCell(row.institutionName)}`));
    download(`payees-${period}.csv`, ['\ufeff医疗机构,收款人,收款账号,开户行,开户地,备注', ...lines, ''].join('\r\n'));
  }
  return [button(t('收款账户表模板', "Template of the payees' table"), saveTemplate),
    (isMain ? mainButton : button)(title, () => chooseFiles(open))];
}

/** @type {(period: string, step: 'review' | 'approve', rows: any[], isMain: boolean) => unknown} */
function reviewButton(period, step, rows, isMain) {
  const verb = step === 'review' ? t('初审通过', 'Pass the first review') : t('终审通过', 'Approve');
  const differing = rows.filter((row) => row.pairs.differ > 0).length;
  const isLast = step === 'approve';
  function open() {
    const reason = control({ name: 'reason', type: 'string', title: word('reason') }, '');
    const despite = control({ name: 'despiteDifferences', type: 'bool',
      title: t('已知有差异，仍然通过', 'Approve despite differences') }, false);
    const named = institutionsControl(false);
    const chosen = () => rows.filter((row) => named.read()?.includes(row.institution) ?? true);
    const question = h('span');
    function follow() {
      const isWhole = !isLast || Boolean(despite.read());
      const passing = chosen().filter((row) => isWhole || row.pairs.differ === 0);
      fill(question, `${sumWords(sumsOf(passing.map(fenOf)))}${t('？', '?')}`);
      reason.element.querySelector('input')?.toggleAttribute('required', Boolean(despite.read()));
    }
    despite.element.addEventListener('input', follow);
    named.element.addEventListener('input', follow);
    follow();
    const totalFen = () => chosen().map(fenOf).reduce((sum, fen) => sum + fen, 0);
    const isRefused = rows.some((row) => row.refusal);
    ask(verb, question,
      (values, say) => taking(period, step, verb)({ ...values, totalFen: totalFen() }, say), {
        controls: [reason, ...isLast && (isRefused || differing > 0) ? [despite] : [],
          ...isLast && isRefused ? [named] : []],
        above: differing > 0 && message('wait',
          t(`${differing} 家机构有结算与票据不符。`, `Institutions whose settlements differ from their invoices: ${differing}. `),
          isLast && t('不勾选下面的方框，这些机构留待处理，其余照常通过。',
            'Unless you tick the box below, these wait, and all others pass.')),
      });
  }
  return (isMain ? mainButton : button)(t(`${verb} ${rows.length} 张`, `${verb}: ${counted(rows.length, 'claim')}`), open);
}

/** @type {(period: string, rows: any[]) => unknown} */
function returnButton(period, rows) {
  const count = rows.filter((row) => row.stale && row.status !== 'SUBMITTED').length;
  const title = t(`退回结算有变的 ${count} 张`, `Return the ${count} with changed settlements`);
  return count > 0 && button(title, () => ask(title,
    t('退回后，由受理岗重新月结。', 'A handler then claims the month again.'), taking(period, 'return', title)));
}

/** @type {(period: string, rows: any[], state: any) => unknown[]} */
function batchButtons(period, rows, state) {
  const ready = rows.filter((row) => row.readyFen !== undefined);
  const kind = kindNamed('fund');
  return [...new Set(ready.map((row) => row.insurance))].map((insurance, place) => {
    const amounts = ready.filter((row) => row.insurance === insurance).map((row) => row.readyFen);
    const totalFen = amounts.reduce((sum, fen) => sum + fen, 0);
    const title = t('生成批次', 'Make a batch');
    const open = async () => ask(title, `${sumWords(sumsOf(amounts))}${t('？', '?')}`, async (terms, say) => {
      const batch = state[insurance] ??= newName('PF');
      await send(period, 'pay', { ...terms, insurance, batch, totalFen }, say);
      await go(addressOf({ kind, key: batch }));
    }, {
      controls: await termControls(kind),
      above: [note(insuranceOf(insurance)), amounts.length > 10_000
        && note(t('一个批次最多 10,000 笔，其余请再生成一批。', 'A batch takes 10,000. Make another for the rest.'))],
    });
    return (place === 0 ? mainButton : button)([title, ' · ', insuranceOf(insurance)], open);
  });
}

/** @type {(period: string, rows: any[], state: any) => Promise<unknown[]>} */
async function actionsOf(period, rows, state) {
  /** @param {string} status The same people have worked on all claims of a month. */
  async function dueRows(status) {
    const own = rows.filter((row) => row.status === status);
    const isDue = own.length > 0 && worksAs('reviewer')
      && ['review', 'decide', 'approve'].includes((await read(kindNamed('claim'), own[0].claim)).turn.due ?? '');
    return isDue ? own : [];
  }
  const [assessed, reviewed] = await Promise.all([dueRows('ASSESSED'), dueRows('REVIEWED')]);
  const isYear = period.length === 4;
  const claims = worksAs('handler') && !worksAs('reviewer');
  const needsClaims = rows.some((row) => !row.homeRegion && (isUnclaimed(row) || row.status === 'SUBMITTED'));
  const lacking = (/** @type {string} */ need) => rows.some((row) => row.payeeLacks === need);
  const namesPayees = (worksAs('handler') && (lacking('entry') || lacking('confirmation')))
    || (worksAs('reviewer') && lacking('confirmation'));
  const payeesFirst = claims ? !needsClaims && lacking('entry') : namesPayees && lacking('confirmation');
  return [
    worksAs('handler') && [!isYear && claimButton(period, 'clear', t('跨省清算', 'Clear with other provinces'), rows, false),
      claimButton(period, 'claim', isYear ? t('年度清算', 'Clear the year') : t('一键月结', 'Claim the month'),
        rows, claims && needsClaims)],
    worksAs('reviewer') && returnButton(period, rows),
    namesPayees && payeeButton(period, rows, payeesFirst),
    assessed.length > 0 && reviewButton(period, 'review', assessed, !payeesFirst),
    reviewed.length > 0 && reviewButton(period, 'approve', reviewed, !payeesFirst && assessed.length === 0),
    worksAs('treasurer') && batchButtons(period, rows, state),
  ];
}

/** @param {any[]} rows */
function summary(rows) {
  const field = fieldOf(kindNamed('claim').value, 'status');
  const claimed = rows.filter((row) => row.claim);
  const sum = (/** @type {(row: any) => number} */ of) => rows.reduce((all, row) => all + of(row), 0);
  const count = (/** @type {string} */ need) => rows.filter((row) => row.payeeLacks === need).length;
  const [held, differ] = [sum((row) => row.heldFen), sum((row) => row.pairs.differ)];
  return section(t('合计', 'Sums'), badge('reported'), pairs([
    rows.some((row) => !row.sort) && [t('当月结算', 'Settlements'), t(`${sum((row) => row.settlements)} 笔：一致 ${sum((row) => row.pairs.agree)}，不符 ${differ}，未核对 ${sum((row) => row.pairs.notCompared)}`,
      `${sum((row) => row.settlements)}: ${sum((row) => row.pairs.agree)} agree, ${differ} differ, ${sum((row) => row.pairs.notCompared)} not compared`)],
    held > 0 && [t('暂不计入的统筹基金', 'Pooled money held back'), h('span.wait', yuan(held))],
    rows.some(isUnclaimed) && [t('未申报', 'Not claimed'), sumWords(sumsOf(rows.filter(isUnclaimed).map((row) => row.unclaimedFen)))],
    ...[...new Set(claimed.map((row) => row.status))].map((status) =>
      [shown(field, status), sumWords(sumsOf(claimed.filter((row) => row.status === status).map(fenOf)))]),
    count('entry') > 0 && [t('缺收款账户', 'Without a payee'), h('span.wait', count('entry'))],
    count('confirmation') > 0 && [t('收款账户待核对', 'Payees to confirm'), h('span.wait', count('confirmation'))],
  ]));
}

/** @param {{ title: string, changed: number, refused: number, notes?: string[] }} done */
const outcome = ({ title, changed, refused }) => message(refused > 0 ? 'wait' : '',
  t(`${title}：办成 ${changed} 张。`, `${title}: done for ${counted(changed, 'claim')}. `),
  refused > 0 && t(`${refused} 张没有办成，排在最前，原因见“说明”。`, `${refused} were refused. They stand first, with the reason.`));

/** @param {string} period As yyyymm, or a year. */
function periodWords(period) {
  const year = period.slice(0, 4);
  const month = period.slice(4);
  if (!month) return t(`${year} 年度清算`, `Clearing of ${year}`);
  return t(`${year} 年 ${Number(month)} 月月结`, `Claims of ${year}-${month}`);
}

/** @type {(kind: any, visit: import('./work.js').Visit) => Promise<unknown>} */
export async function monthPage(_, { key, state }) {
  const last = String(dayAt(Date.now() - (dayAt(Date.now()) % 100) * DAY_MS)).slice(0, 6);
  const period = control({ name: 'period', type: 'string', title: t('所属期（年月；年度清算只填年份）', 'Month (yyyymm), or a year to clear'),
    required: true, attributes: { pattern: '\\d{4}(0[1-9]|1[0-2])?' } }, key || last);
  const thisYear = Math.floor(dayAt(Date.now()) / 10_000);
  const question = section(t('哪个月？', 'Which month?'), null,
    form([period], t('查看', 'Show'), (/** @type {any} */ values) => go(`/month/${values.period}`)),
    h('div.foot', t('按点数付费的一年：', 'A year by points:'), h('span', joined([thisYear - 1, thisYear].map((year) => link(`/month/${year}`, String(year)))))));
  if (!/^\d{4}(\d\d)?$/.test(key ?? '')) return [heading({ title: word('month') }), question];
  /** @type {{ rows: any[] }} */
  const { rows } = state.report ?? await withProgress(key, call('GET', `/months/${key}`), (...words) => {
    const line = document.querySelector('main > .loading');
    if (line) fill(line, words);
  });
  const parties = new Set(rows.map((row) => row.institution)).size;
  const findings = findingTable(rows);
  return [
    heading({
      above: word('month'), title: periodWords(key), actions: await actionsOf(key, rows, state),
      answer: rows.length === 0 ? (key.length === 4 ? t('这一年还没有清算。', 'The year has no clearing yet.')
        : t('这个月没有结算。', 'The month has no settlements.'))
        : [t(`${parties} 家机构或省份：`, `${parties} institutions or provinces: `), h('strong', sumWords(sumsOf(rows.map(fenOf))))],
    }),
    state.done && outcome(state.done),
    rows.length > 0 && [summary(rows),
      findings && section(t('不符或未计入的结算', 'Settlements that differ or are left out'), badge('reported'), findings),
      section(word('claim'), badge('reported'), rowTable(rows))],
    key.length === 4 && await pointsSection(key),
    question,
  ];
}
