// An invoice's money, for its page and for the checker. As in MoneySummary.swift.

import { t, word } from '../words.js';

/**
 * A copy also knows what was posted on its own chain.
 * @param {any} value
 */
export function shares({
  facts, link, postings, use, upload, postedShare, bill, awaitsReport, otherFundsFen = 0,
}) {
  const all = (/** @type {any} */ share) => (share?.pooledFen ?? 0) + (share?.otherFundsFen ?? 0);
  const stated = Math.max(0, facts.settled?.pooledFen ?? 0) + otherFundsFen;
  const reserved = Math.max(link?.reserved ? all(link) : 0, all(upload), stated, bill?.fundFen ?? 0);
  const fund = Math.min(Math.max(0, facts.settled?.pooledFen || link?.pooledFen || 0, reserved),
    Math.max(0, facts.amountFen));
  const here = postings.reduce((/** @type {number} */ sum, /** @type {any} */ { amountFen }) =>
    sum + amountFen, 0);
  const posted = Math.max(here, (use?.postedFen ?? 0) - (postedShare?.fen ?? 0));
  const left = awaitsReport ? 0 : Math.max(0, facts.amountFen - fund - posted);
  return { fund, posted, left, elsewhere: posted - here };
}

/**
 * Why nothing at all can be paid on it, if that is so.
 * @param {any} value
 */
export function endingOf({ facts, status, relatedNumber, link, use }) {
  if (status === 'ANNULLED' || use?.annulled) return { name: 'annulled', brief: word('ANNULLED') };
  if (status === 'REVERSED' || use?.redNumber) return { name: 'reversed', brief: word('REVERSED') };
  if (facts.amountFen < 0 || (facts.amountFen === 0 && relatedNumber)) {
    return { name: 'red', brief: t('红票', 'Red invoice') };
  }
  return link?.ended ? { name: 'settlement', brief: t('结算已撤销', 'Settlement ended') } : null;
}
