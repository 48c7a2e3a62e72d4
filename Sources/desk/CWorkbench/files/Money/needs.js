// A claim's month, and the words for what it lacks before a batch takes it.

import { listed, t } from '../words.js';

/**
 * @typedef {import('./work.js').Proven<'claim'>} Proven
 * @typedef {import('./work.js').Need} Need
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

/** @param {Need[]} needs */
export const needWords = (needs) => listed(needs.map((need) => ({
  entry: t('缺收款账户', 'lacks a payee'),
  confirmation: t('收款账户待第二人核对', 'a second person must check its payee'),
  basis: t('依据待第二名经办人确认', 'a second handler must confirm its basis'),
})[need]));
