// Money that goes out and money that comes in are never added up.

import { call } from '../api.js';
import { amount, counted, listed, t, yuan } from '../words.js';

/**
 * @typedef {import('./work.js').Proven<'claim'>} Proven
 * @typedef {{ count: number, fen: number }} Sum
 * @typedef {{ out: Sum, back: Sum }} Sums Both are at least 0.
 */

/**
 * A claim that is not assessed grants nothing.
 * @param {Proven} record
 */
export const grantedOf = ({ value }) => value.facts.assessment?.grantedFen ?? 0;

/**
 * A batch is paid from one fund, and a payment must not wait for a debtor. Only the claims of a
 * month go both ways in one batch, since the bank gets their balance.
 * @param {Proven} record
 */
export function groupOf(record) {
  const { insurance, business } = record.value.facts;
  const way = business === 'MONTH' ? 'month' : business !== 'BETWEEN' && grantedOf(record) < 0 && 'back';
  return new URLSearchParams({ insurance, ...way && { way } }).toString();
}

/**
 * @param {number[]} amounts In fen; below 0 money comes in.
 * @returns {Sums}
 */
export function sumsOf(amounts) {
  const sum = (/** @type {number[]} */ some) =>
    ({ count: some.length, fen: Math.abs(some.reduce((all, fen) => all + fen, 0)) });
  return { out: sum(amounts.filter((fen) => fen > 0)), back: sum(amounts.filter((fen) => fen < 0)) };
}

/**
 * The sums of a search, as the desk counts them.
 * @type {(kind: string, field: string, query: Record<string, string>) => Promise<Sums>}
 */
export async function reportedSums(kind, field, query) {
  const [out, back] = await Promise.all([['min', '1'], ['max', '-1']].map(async ([end, bound]) => {
    const filters = new URLSearchParams({ ...query, [`${field}.${end}`]: bound });
    const { count, sums } = await call('GET', `/totals/${kind}?${filters}`);
    return { count, fen: Math.abs(sums[field] ?? 0) };
  }));
  return { out, back };
}

/** @param {Sums} sums */
export const sumWords = ({ out, back }) => [
  (out.count > 0 || back.count === 0) && t(`${back.count > 0 ? '付出 ' : ''}${out.count} 笔，${yuan(out.fen)}`,
    `${counted(out.count, 'payment')}, ${yuan(out.fen)}`),
  back.count > 0 && t(`收回 ${back.count} 笔，${yuan(back.fen)}`,
    `${counted(back.count, 'repayment')}, ${yuan(back.fen)}`),
].filter(Boolean).join(t('；', '; '));

/**
 * A figure in a column of yuan.
 * @param {number} fen
 */
export const amountCell = (fen) => (fen < 0 ? t('收回 ', 'back ') + amount(-fen) : amount(fen));

/** @param {Sums} sums */
export const sumCell = ({ out, back }) => listed([
  ...out.count > 0 || back.count === 0 ? [amountCell(out.fen)] : [],
  ...back.count > 0 ? [amountCell(-back.fen)] : [],
]);
