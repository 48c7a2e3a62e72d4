// A claim's unmet needs for a batch. Queues, claims' pages and the treasurer's list all ask here.

import { listed, t } from '../words.js';

/**
 * @typedef {import('./work.js').Proven} Proven
 * @typedef {'entry' | 'confirmation' | 'basis'} Need
 */

/** @param {Proven} record */
export const isMonthly = ({ value }) => ['MONTH', 'BETWEEN'].includes(value.facts.business);

/**
 * The month of an adjustment, or the year of a calculated clearing.
 * @param {Proven} record
 */
export const calculatedPeriod = ({ value: { facts: { basis, period } } }) =>
  (/^task\/\d{6}:TZ(\.[a-z]+)?-\d{4}-.+-\d+$/.test(basis) && period)
  || (/^statement\/\d{6}:NQ-\d{4}-.+-\d+$/.test(basis) && Math.floor(period / 100));

/**
 * As `restsOnName` in contracts/claims/Payees.swift.
 * @param {Proven} record
 */
function restsOnName(record) {
  const { business, invoices, basis } = record.value.facts;
  return invoices.length === 0 && !isMonthly(record) && business !== 'RECOVERY'
    && !(business === 'CLEARING' && basis.startsWith('statement/'));
}

/**
 * The gate's row `fund.unconfirmed`, on the proven value. A month's claims may share one payment,
 * so each of them needs its payee, whichever way its money goes.
 * @param {Proven} record
 * @returns {Need[]}
 */
export function needsOf(record) {
  const { status, payee, facts, basisConfirmedBy } = record.value;
  const isOpen = ['ASSESSED', 'REVIEWED', 'APPROVED'].includes(status);
  if (!isOpen || (facts.assessment?.grantedFen <= 0 && !isMonthly(record))) return [];
  /** @type {[Need, unknown][]} */
  const all = [
    ['entry', !payee?.enteredBy], ['confirmation', payee?.enteredBy && !payee.confirmedBy],
    ['basis', restsOnName(record) && !basisConfirmedBy],
  ];
  return all.filter(([, isLacking]) => isLacking).map(([need]) => need);
}

/** @param {Need[]} needs */
export const needWords = (needs) => listed(needs.map((need) => ({
  entry: t('缺收款账户', 'lacks a payee'),
  confirmation: t('收款账户待第二人核对', 'a second person must check its payee'),
  basis: t('依据待第二名经办人确认', 'a second handler must confirm its basis'),
})[need]));
