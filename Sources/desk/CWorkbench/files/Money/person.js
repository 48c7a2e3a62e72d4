// The money on a person's page: debts, claims and the year, each with its remedy.

import { call } from '../api.js';
import { fill, h, joined } from '../dom.js';
import { addressOf, factsOf, linkTo, shown, statusOf } from '../kinds.js';
import { badge, failure, link, listBadge, note, section, table } from '../parts.js';
import { button } from '../typed.js';
import { amount, day, dayAt, t, word } from '../words.js';
import { correctButton } from './corrections.js';
import { debtTable } from './owed.js';
import { amountCell, grantedOf } from './sums.js';
import { yearDialog, yearReport } from './year.js';

/**
 * @typedef {import('./work.js').Proven<'claim'>} Proven
 * @typedef {import('./owed.js').Debt} Debt
 */

/** @type {(record: Proven, debts: Debt[]) => unknown[]} */
function claimRow(record, debts) {
  const { kind, key, value: { facts, status } } = record;
  const { tone = '', brief = statusOf(record) } = kind.verdict(record);
  const business = factsOf(kind).find((/** @type {any} */ { name }) => name === 'business');
  const [task, fen] = [kind.taskOf(record), grantedOf(record)];
  const isGranted = facts.assessment !== null && !['REFUSED', 'WITHDRAWN', 'ANNULLED'].includes(status);
  return [
    [linkTo(record), h('small', joined([shown(business, facts.business), day(facts.date)]))],
    h(`span.${tone}`, brief), facts.totalFen > 0 && amount(facts.totalFen), isGranted && amountCell(fen),
    ['PAID', 'RECOVERED'].includes(status) && h('strong', amountCell(fen)),
    h('div.remedies', task ? link(task.address ?? addressOf(record), task.act)
      : facts.invoices.length > 0 && !debts.some(({ claim }) => claim === key) && correctButton(record, 'plain')),
  ];
}

/** @type {(lists: { records: Proven[], proof: any, unseen: number }[], debts: Debt[]) => unknown} */
export function claimSection(lists, debts) {
  const records = lists.flatMap((one) => one.records).reverse()
    .sort((a, b) => b.value.facts.date - a.value.facts.date);
  const unseen = lists.reduce((sum, one) => sum + one.unseen, 0);
  return section(t('报销单', 'Claims'), lists.length > 0 && listBadge({ ...lists[0], unseen }),
    records.length === 0 ? note(t('没有报销单。', 'There is no claim.')) : table(
      [word('claim'), word('status'), ...[t('费用总额', 'Costs'), t('核定', 'Granted'), t('已支付', 'Paid')]
        .map((right) => ({ right })), t('办理', 'Remedy')],
      records.map((record) => claimRow(record, debts))));
}

/** @param {Debt[]} debts */
export const debtSection = (debts) =>
  debts.length > 0 && section(word('debts'), badge('reported'), debtTable(debts));

/**
 * The page does not wait for the year, and opens no settlement for it.
 * @param {string} person An identity number, or a phone number that leads to the account.
 * @param {number[]} years Those with invoices or settlements. A caller asks about the newest.
 */
export function yearSection(person, years) {
  const now = Math.floor(dayAt(Date.now()) / 10_000);
  const year = years.length > 0 ? Math.min(now, Math.max(...years)) : now;
  const place = h('div', note(t('正在计算…', 'Calculating…')));
  call('POST', '/years', { person, year, sealed: true })
    .then((report) => fill(place, yearReport(report)), (error) => fill(place, failure(error)));
  return section(t(`${year} 年累计`, `The year ${year}`),
    h('div.remedies', badge('reported'),
      button(t('其他年度', 'Another year'), () => yearDialog(person), { look: 'plain' })), place);
}
