// The evidence of a claim without invoices: its month's settlements, the claim that it corrects, or
// the record that it names.

import { call } from '../api.js';
import { fill, h, joined } from '../dom.js';
import { kindNamed, linkTo, statusOf } from '../kinds.js';
import { badge, failure, link, note, pairs, recorded, section } from '../parts.js';
import { read } from '../Proofs/ledger.js';
import { t, word, yuan } from '../words.js';
import { causesOf } from './debts.js';
import { findingTable, partyOf, rowNotes } from './monthRows.js';
import { calculatedPeriod, isMonthly } from './needs.js';
import { staysButton } from './stays.js';

/** @typedef {import('./work.js').Proven<'claim'>} Proven */

/**
 * The records that this position may read, and that exist.
 * @param {string[]} names As `KIND/KEY`.
 * @returns {Promise<import('./work.js').Proven<any>[]>}
 */
export async function readVisible(names) {
  const records = await Promise.all(names.map((name) => {
    const [kind, key] = name.split('/');
    return kindNamed(kind) && read(kindNamed(kind), key).catch((/** @type {any} */ error) => {
      if (error.status !== 403) throw error;
      return null;
    });
  }));
  return records.filter((record) => record?.value);
}

/** @param {import('./work.js').Proven<keyof import('../values').Values>} record */
function recordLine(record) {
  const { tone = '', answer = statusOf(record) } = record.kind.verdict?.(record) ?? {};
  const { institutionName, amountFen, totalFen } = /** @type {any} */ (record.value).facts;
  const fen = amountFen ?? totalFen;
  return [[word(record.kind.name), ' ', linkTo(record)],
    [h(`span.${tone}`, answer), h('small', joined([recorded(institutionName), fen && yuan(fen)]))]];
}

/** @param {Proven} record */
async function groundSection({ value: { facts } }) {
  const basis = facts.basis.replace(/^(payment\/.+)\.\d+$/, '$1');
  const named = await readVisible([facts.corrects && `claim/${facts.corrects}`, basis,
    ...facts.invoices.length > 0 ? [] : facts.settlements.map((/** @type {string} */ key) => `settlement/${key}`)]);
  const corrected = named.find(({ key }) => key === facts.corrects);
  const further = corrected ? await readVisible([...new Set([...causesOf(corrected),
    ...corrected.value.facts.invoices.map((/** @type {string} */ key) => `invoice/${key}`)])]) : [];
  const isUnread = basis && !named.some(({ kind, key }) => `${kind.name}/${key}` === basis);
  return (named.length > 0 || isUnread) && section(t('依据', 'Evidence'), named.length > 0 && badge('proven'),
    pairs([...[...named, ...further].map(recordLine), isUnread && [recorded(basis),
      t('链上没有可供本岗位查看的这条记录。请核对原件。', 'The ledger shows you no such record. Check the original.')]]));
}

/**
 * Reading a month takes a while, so the page does not wait for it.
 * @param {Proven} record
 */
function monthSection({ key, value: { facts } }) {
  const { period, institution, insurance, fund } = facts;
  const place = h('div', note(t('正在读取当月的结算…', "Reading the month's settlements…")));
  call('GET', `/months/${period}?${new URLSearchParams({ institution, insurance, fund })}`).then(({ rows }) => {
    const row = rows.find((/** @type {any} */ one) => one.claim === key)
      ?? rows.find((/** @type {any} */ one) => one.period === period && !one.sort);
    fill(place, row ? [pairs([
      [t('机构或省份', 'Institution or province'), partyOf(row)],
      row.settlements > 0 && [t('当月结算', 'Settlements'), t(`${row.settlements} 笔：一致 ${row.pairs.agree}，不符 ${row.pairs.differ}，未核对 ${row.pairs.notCompared}`,
        `${row.settlements}: ${row.pairs.agree} agree, ${row.pairs.differ} differ, ${row.pairs.notCompared} not compared`)],
      [t('本基金当月应付', "The fund's due for the month"), yuan(row.dueFen)],
      row.heldFen > 0 && [t('暂不计入的统筹基金', 'Pooled money held back'), yuan(row.heldFen)],
      row.otherSideFen !== undefined && [t('对方申报', 'The other side claims'), yuan(row.otherSideFen)],
    ]), rowNotes(row).map((text) => h('p.wait', text)), findingTable([row], true)]
      : note(t('这个月已经没有它的结算。', 'The month has no settlements of it any more.')));
  }, (/** @type {unknown} */ error) => fill(place, failure(error)));
  return section(t('当月的结算', "The month's settlements"),
    h('div.remedies', badge('reported'), link(`/month/${period}`, t('整月', 'The whole month'))), place);
}

/** @type {(record: Proven, period: number) => Promise<unknown>} */
async function caseSections(record, period) {
  const [{ facts }, place] = [record.value, h('div')];
  return [facts.business === 'CLEARING' && await groundSection(record),
    section(t('核算依据', 'Calculation'),
      h('div.remedies', staysButton(period, facts, place), link(`/month/${period}`, t('全部机构', 'All institutions'))),
      note(t('金额由结算、分组结果和稽核扣款算出。每次审核都会重新核算。',
        'The amount follows from settlements, groups and findings. Each review calculates it again.'))), place];
}

/** @param {Proven} record */
export async function evidenceOf(record) {
  const period = calculatedPeriod(record);
  if (period) return caseSections(record, period);
  return isMonthly(record) && !record.value.head.origin ? monthSection(record) : groundSection(record);
}
