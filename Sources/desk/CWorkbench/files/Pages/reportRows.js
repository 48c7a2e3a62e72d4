// The rows behind a figure of a report. The browser compares each with its proven record.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { kindNamed, linkTo } from '../kinds.js';
import { badge, link, note, printButton, section, table } from '../parts.js';
import { prove } from '../Proofs/ledger.js';
import { decode } from '../Proofs/schemas.js';
import { NotProven } from '../verifier/index.js';
import { heading } from '../typed.js';
import { amount, day, t, time, yuan } from '../words.js';
import {
  addressWith, countedBadge, groupValue, groupWords, monthName, rowsAddress, stageWords, waited,
} from './reportWords.js';

/**
 * @typedef {import('./reportWords.js').Query} Query
 * @typedef {{ kind: string, key: string, timeMs: number, fen: number, seconds: number,
 *   code?: string, institution: string, insurance: string, clerk: string, record: any }} Row
 */

const GRANTED = ['APPROVED', 'PAYING', 'PAID', 'RECOVERED'];

/** @param {Query} query @returns {Promise<{ rows: Row[], cursor: string | null }>} */
export async function readRows(query) {
  const answer = await call('GET', addressWith('/reports/rows', query));
  /** @type {{ namespace: string, key: string, value?: Uint8Array }[]} */
  const facts = (await Promise.all(answer.proofs.map(prove))).flat();
  const rows = answer.rows.map((/** @type {Row} */ row) => {
    const kind = kindNamed(row.kind);
    const fact = facts.find((one) => one.namespace === kind.namespace && one.key === row.key);
    if (!fact?.value) throw new NotProven('otherAnswer', 'the proof is about another record');
    return { ...row, record: { kind, key: row.key, value: decode(kind.value, fact.value) } };
  });
  return { rows, cursor: answer.cursor };
}

/**
 * Whether the proven record says what the row does.
 * @param {Row} row
 * @param {Query} query
 */
function isProven({ record: { value }, fen, timeMs }, { figure, status }) {
  if (value.postings) {
    return value.postings.some((/** @type {{ amountFen: number, timeMs: number }} */ posting) =>
      posting.amountFen === fen && posting.timeMs === timeMs);
  }
  const { assessment, askedFen } = value.facts;
  const statuses = figure === 'waiting' ? [status] : GRANTED;
  return statuses.includes(value.status) && (assessment?.grantedFen ?? askedFen) === fen;
}

/** @param {Row} row */
const refusal = ({ code }) => ({
  'invoice.posted_in_full': t('已全部报销', 'Reimbursed in full'),
  'invoice.exceeds_remaining': t('报销过，余额不足', 'Reimbursed; too little is left'),
})[code ?? ''] ?? t('已在另一报销单中', 'In another claim');

/** @param {Row[]} rows @param {Query} query */
export function rowsTable(rows, query) {
  /** @typedef {[unknown, (row: Row) => unknown]} Column */
  /** @param {'institution' | 'insurance' | 'clerk'} name @returns {Column} */
  const group = (name) => [groupWords()[name], (row) => groupValue(name, row[name])];
  /** @param {string} head @returns {Column} */
  const when = (head) => [head, (row) => time(row.timeMs)];
  /** @param {string} head @returns {Column} */
  const long = (head) => [{ right: head }, (row) => waited(row.seconds)];
  /** @type {Column} */
  const sum = [{ right: t('金额（元）', 'Amount (¥)') }, (row) => amount(row.fen)];
  /** @type {Column} */
  const grade = [t('核验', 'Check'), (row) => (isProven(row, query) ? badge('proven', undefined)
    : h('small.wait', t('与链上现状不同', 'Differs from the ledger now')))];
  /** @type {Record<string, Column[]>} */
  const columns = {
    stopped: [when(t('时间', 'Time')), group('institution'), group('clerk'),
      [t('原因', 'Reason'), refusal], sum],
    waiting: [when(t('起算', 'Since')), grade, long(t('已等', 'Waiting')), sum],
    passed: [when(t('办结', 'Done')), long(t('用时', 'Took'))],
  };
  const chosen = columns[query.figure ?? '']
    ?? [when(t('时间', 'Time')), group('institution'), group('insurance'), group('clerk'),
      grade, sum];
  return table([t('记录', 'Record'), ...chosen.map(([head]) => head)],
    rows.map((row) => [linkTo(row.record), ...chosen.map(([, cell]) => cell(row))]));
}

/** @param {Record<string, string>} query */
export async function rowsPage(query) {
  const { rows, cursor } = await readRows(query);
  const { figure = 'reimbursed', status } = query;
  const stage = stageWords()[status];
  const title = {
    reimbursed: t('已报销', 'Reimbursed'), postings: t('在票据上入账', 'Posted on invoices'),
    stopped: t('拦下的重复报销', 'Double claims that were stopped'),
    waiting: stage, passed: t(`已办结：${stage}`, `Done: ${stage}`),
  }[figure];
  const period = query.day ? day(query.day)
    : query.month && figure !== 'waiting' && monthName(Number(query.month), { withYear: true });
  const groups = Object.keys(groupWords()).filter((name) => name in query);
  const sum = yuan(rows.reduce((all, { fen }) => all + fen, 0));
  const isChecked = !['stopped', 'passed'].includes(figure);
  return h('div.report',
    heading({
      above: link(addressWith('/reports', { month: query.month }), t('返回统计', 'Back to the report')),
      title: joined([period, title, ...groups.map((name) => groupValue(name, query[name]))]),
      below: isChecked
        ? t('每行的金额已与链上记录核对。归类和是否齐全由工作台统计。',
          "Each amount is checked by proof. Groups and completeness are unverified.")
        : t('每条记录都已证明存在；本表的其余内容由工作台统计。',
          "Each record is proven to exist. The rest of this table is unverified."),
      actions: printButton(),
    }),
    section(t('明细', 'Rows'), countedBadge(),
      rows.length === 0 ? note(t('没有这样的记录。', 'There are no such rows.')) : rowsTable(rows, query),
      rows.length > 0 && h('div.foot',
        cursor || query.cursor ? t(`本页 ${rows.length} 件`, `${rows.length} on this page`)
          : t(`${rows.length} 件`, `${rows.length} in all`),
        figure !== 'passed' && t(`，共 ${sum}`, `, ${sum}`),
        cursor && link(rowsAddress({ ...query, cursor }), t('后 50 条', 'Next 50')))));
}
