// What was reimbursed in a month, for whom, how fast, and which double claims were stopped?

import { call } from '../api.js';
import { h } from '../dom.js';
import { organisation } from '../kinds.js';
import { link, message, note, printButton, section, table } from '../parts.js';
import { go, redraw } from '../router.js';
import { heading } from '../typed.js';
import { amount, day, dayAt, t, yuan } from '../words.js';
import { dayBars, legend, runningSums, shareBar } from './reportPlots.js';
import { readRows, rowsPage, rowsTable } from './reportRows.js';
import {
  addressWith, countedBadge, grouped, groupValue, groupWords, monthAfter, monthName, opening,
  stageWords, waited,
} from './reportWords.js';

/**
 * @typedef {{ count: number, fen: number }} Sum
 * @typedef {{ month: number, reimbursed: Sum, stopped: Sum,
 *   days: (Sum & { day: number })[] }} Month
 * @typedef {{ status: string, waiting: Sum & { longestSeconds: number },
 *   passed: { count: number, meanSeconds: number } }} Stage
 * @typedef {Month & { previous: Month, nowMs: number, unit?: string, countsClaims: boolean,
 *   groups: Record<string, (Sum & { value: string })[]>, stages: Stage[],
 *   postings: Sum & { meanSeconds: number },
 *   projection: { position: number, logSize: number } }} Report
 */

/** A desk that follows the ledger is less than a page of the log behind. */
const LAG_MAX = 1024;
const [GROUPS_SHOWN, STOPS_SHOWN] = [10, 5];

/** @param {{ key?: string, query: Record<string, string> }} visit */
export async function reportsPage({ key, query }) {
  if (key === 'rows') return rowsPage(query);
  /** @type {Report} */
  const report = await call('GET', addressWith('/reports', { month: query.month }));
  const { position, logSize } = report.projection;
  const done = Math.floor(100 * position / logSize);
  return h('div.report',
    heading({
      above: [t('统计', 'Reports'), ' · ',
        report.unit ? organisation(report.unit) : t('各单位合计', 'All organisations')],
      title: answer(report),
      below: [countedBadge(), ' ', t('点开任一数字，可看明细及其证明。',
        'Open any figure for its rows and their proofs.')],
    }),
    monthChoice(report, query),
    logSize - position > LAG_MAX && message('wait', t(
      `工作台还在统计，已完成 ${done}%，数字暂不完整。`,
      `The desk is still counting and has done ${done}%, so the figures are incomplete.`)),
    comparison(report), plots(report), byGroup(report, query), stages(report), await stops(report));
}

/** @param {Report} report */
function answer({ month, reimbursed, stopped, unit }) {
  const name = monthName(month);
  const paid = opening({ month }, t(`${grouped(reimbursed.count)}\u00a0件，${yuan(reimbursed.fen)}`,
    `${grouped(reimbursed.count)} for ${yuan(reimbursed.fen)}`));
  const refused = opening({ month, figure: 'stopped' },
    t(`${grouped(stopped.count)}\u00a0次，${yuan(stopped.fen)}`,
      `${grouped(stopped.count)} for ${yuan(stopped.fen)}`));
  return [
    reimbursed.count > 0 ? t([`${name}已报销 `, paid], [`Reimbursed in ${name}: `, paid])
      : t(`${name}没有报销`, `Nothing was reimbursed in ${name}`),
    // A desk that reimburses nothing stops nothing.
    unit && [t('；', '. '), stopped.count > 0
      ? t(['拦下重复报销 ', refused], ['Double claims stopped: ', refused])
      : t('没有遇到重复报销', 'No double claim was met')],
    t('。', '.'),
  ];
}

/** @param {Report} report @param {Record<string, string>} query */
function monthChoice({ month, nowMs }, { by }) {
  const current = Math.floor(dayAt(nowMs) / 100);
  const address = (/** @type {unknown} */ other) =>
    addressWith('/reports', { month: String(other), by });
  const recent = Array.from({ length: 36 }, (_, back) => monthAfter(current, -back));
  const months = [...new Set([...recent, month])].sort((a, b) => b - a);
  const onchange = (/** @type {{ target: HTMLSelectElement }} */ { target }) =>
    go(address(target.value));
  return h('div.actions.report-months',
    h('select', { 'aria-label': t('月份', 'Month'), onchange }, months.map((one) =>
      h('option', { value: one, selected: one === month }, monthName(one, { withYear: true })))),
    link(address(monthAfter(month, -1)), t('上一月', 'Month before')),
    month < current && link(address(monthAfter(month, 1)), t('下一月', 'Month after')),
    printButton());
}

/**
 * The month beside the last.
 * @param {Report} report
 */
function comparison(report) {
  /** @param {string} label @param {string} figure @param {(month: Month) => string} value */
  const cell = (label, figure, value) => h('li', h('small', label),
    h('b', opening({ month: report.month, figure }, value(report))),
    h('small', opening({ month: report.previous.month, figure },
      `${monthName(report.previous.month)}${t('：', ': ')}${value(report.previous)}`)));
  return h('ul.strip',
    cell(t('报销金额（元）', 'Reimbursed (¥)'), 'reimbursed', (one) => amount(one.reimbursed.fen)),
    cell(t('报销件数', 'Reimbursements'), 'reimbursed', (one) => grouped(one.reimbursed.count)),
    report.unit && [
      cell(t('拦下金额（元）', 'Stopped (¥)'), 'stopped', (one) => amount(one.stopped.fen)),
      cell(t('拦下次数', 'Double claims'), 'stopped', (one) => grouped(one.stopped.count)),
    ]);
}

/** @param {Report} report */
function plots(report) {
  const { month, days, previous } = report;
  if (days.length + previous.days.length === 0) return null;
  const today = dayAt(report.nowMs);
  const [peak] = [...days].sort((a, b) => b.fen - a.fen);
  const isRunning = Math.floor(today / 100) === month;
  const before = previous.days.filter((one) => !isRunning || one.day % 100 <= today % 100)
    .reduce((sum, { fen }) => sum + fen, 0);
  const more = report.reimbursed.fen - before;
  const last = isRunning ? t('上月同期', 'the same days of the last month') : t('上月', 'the last month');
  const change = more > 0 ? t(`比${last}多 ${yuan(more)}。`, `${yuan(more)} more than in ${last}.`)
    : t(`比${last}少 ${yuan(-more)}。`, `${yuan(-more)} less than in ${last}.`);
  return h('div.halves',
    section(t('每日报销', 'Each day'), null, dayBars(report), note(peak
      ? [t('最多的一天：', 'The highest day: '),
        opening({ month, day: peak.day }, `${day(peak.day)} · ${yuan(peak.fen)}`)]
      : t('这个月没有报销。', 'Nothing was reimbursed in this month.'))),
    section(t('累计，与上月比', 'Running sum, beside the last month'), legend(report, previous),
      runningSums(report, previous, today),
      note(more === 0 ? t(`与${last}持平。`, `As much as in ${last}.`) : change)));
}

/**
 * A link to another view of the table, after which the page stays where it is scrolled to.
 * @param {import('./reportWords.js').Query} query
 * @param {string} text
 * @param {boolean} isCurrent
 */
function inPlace(query, text, isCurrent) {
  const href = addressWith('/reports', query);
  function onclick(/** @type {MouseEvent} */ event) {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    event.stopPropagation();
    history.replaceState(null, '', href);
    redraw();
  }
  return h('a', { href, onclick, 'aria-current': isCurrent && 'true' }, text);
}

/** @param {Report} report @param {Record<string, string>} query */
function byGroup({ month, groups, days, reimbursed }, query) {
  /** @type {Record<string, string>} */
  const words = { ...groupWords(), day: t('日期', 'Day') };
  const by = Object.keys(words).includes(query.by) ? query.by : 'institution';
  const all = groups[by] ?? days.map((one) => ({ ...one, value: String(one.day) }));
  const shown = query.all || by === 'day' ? all : all.slice(0, GROUPS_SHOWN);
  const most = Math.max(1, ...shown.map(({ fen }) => fen));
  /** @param {unknown} name @param {Sum} sum @param {unknown} bar @param {object} filter */
  const row = (name, { count, fen }, bar, filter) =>
    [opening({ month, ...filter }, name), bar, grouped(count), amount(fen)];
  const rest = shown.reduce((left, { count, fen }) =>
    ({ count: left.count - count, fen: left.fen - fen }), reimbursed);
  const others = t('其余', 'The others');
  const tabs = h('div.tabs', Object.entries(words).map(([name, text]) =>
    inPlace({ month, by: name }, text, name === by)));
  return section(t('分项', 'By group'), [tabs, countedBadge()], all.length === 0
    ? note(t('报销单终审通过，或在票据上入账之后，会计入这里。',
      'A claim counts here once it is approved, and an invoice once it is posted.'))
    : h('div.report-bars.report-total', table([
      words[by], t('金额对比', 'Share'), { right: t('件数', 'Count') },
      { right: t('金额（元）', 'Amount (¥)') },
    ], [
      ...shown.map((one) => row(by === 'day' ? day(one.value) : groupValue(by, one.value), one,
        shareBar(one.fen, most), { [by]: one.value })),
      ...(rest.count > 0 ? [[
        shown.length < all.length ? inPlace({ month, by, all: 1 }, others, false) : others,
        '', grouped(rest.count), amount(rest.fen),
      ]] : []),
      row(t('合计', 'Total'), reimbursed, '', {}),
    ])));
}

/** @param {Report} report */
function stages({ month, stages: all, postings }) {
  const hasClaims = all.some(({ waiting, passed }) => waiting.count + passed.count > 0);
  const most = Math.max(1, ...all.map(({ passed }) => passed.meanSeconds));
  /** @param {Stage} stage */
  function row({ status, waiting, passed }) {
    const [now, done] = ['waiting', 'passed'].map((figure) => ({ month, figure, status }));
    return [
      opening(now, stageWords()[status]), shareBar(passed.meanSeconds, most),
      passed.count > 0 ? opening(done, waited(passed.meanSeconds)) : '–',
      opening(done, grouped(passed.count)), opening(now, grouped(waiting.count)),
      opening(now, amount(waiting.fen)),
      waiting.count > 0 ? opening(now, waited(waiting.longestSeconds)) : '–',
    ];
  }
  const posted = (/** @type {string} */ text) => opening({ month, figure: 'postings' }, text);
  const [count, mean] = [posted(grouped(postings.count)), posted(waited(postings.meanSeconds))];
  return (hasClaims || postings.count > 0) && section(t('各环节用时', 'Waiting times'), countedBadge(),
    hasClaims && h('div.report-bars', table([
      t('环节', 'Stage'), t('用时对比', 'Share'), ...[
        t('平均用时', 'Mean time'), t(`${monthName(month)}办结`, `Done in ${monthName(month)}`),
        t('现在等待', 'Waiting now'), t('等待金额（元）', 'Waiting (¥)'), t('最久已等', 'Longest wait'),
      ].map((right) => ({ right })),
    ], all.map(row))),
    postings.count > 0 && h('p.report-line', t(
      ['直接在票据上入账 ', count, ' 件，从开票到入账平均 ', mean, '。'],
      ['Posted directly on invoices: ', count, ', on average ', mean, ' after their issue.'])));
}

/** @param {Report} report */
async function stops({ month, stopped, unit }) {
  if (!unit) return null;
  const query = { month, figure: 'stopped' };
  const rows = stopped.count > 0 ? (await readRows({ ...query, limit: STOPS_SHOWN })).rows : [];
  return section(t('拦下的重复报销', 'Double claims that were stopped'), countedBadge(),
    rows.length > 0 && rowsTable(rows, query),
    h('div.foot', t('本工作台遇到的拒绝，包括试算；每张票据只计一次。',
      'Refusals that this desk met, dry runs included. Each invoice counts once.'),
    stopped.count > rows.length && opening(query,
      t(`全部 ${grouped(stopped.count)} 次`, `All ${grouped(stopped.count)}`))));
}
