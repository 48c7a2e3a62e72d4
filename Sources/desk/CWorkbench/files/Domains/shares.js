// Why an invoice cannot be used, for its page and for the checker. As in MoneySummary.swift.

import { t, word } from '../words.js';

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
