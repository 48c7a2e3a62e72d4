// Money that was paid too much, and payments that a later fact has stopped.

import { h, joined } from '../dom.js';
import { kindNamed, linkTo } from '../kinds.js';
import { payNothing } from '../parts.js';
import { t, word, yuan } from '../words.js';

/** @typedef {import('./work.js').Proven<'claim'>} Proven */

/** @param {string} name As `KIND/NAME`. */
export function causeLink(name) {
  const [kind, key] = name.split('/');
  return h('span', word(kind), ' ', kindNamed(kind) ? linkTo({ kind: kindNamed(kind), key }) : h('bdi', key));
}

/** @type {(record: Proven) => string[]} */
export const causesOf = ({ value }) => [...value.debt?.causes ?? [],
  ...value.overpaid.map((/** @type {string} */ payment) => `payment/${payment}`)];

/** @type {(record: Proven) => number} */
export const setOffOf = ({ value }) =>
  value.setOffs.reduce((/** @type {number} */ sum, /** @type {any} */ { fen }) => sum + fen, 0);

/** @param {number} fen */
export const proposalWords = (fen) => fen > 0
  && t(` 核销 ${yuan(fen)}，待审核岗确认。`, ` A write-off of ${yuan(fen)} waits for a reviewer.`);

/**
 * What a claim's page says of a later fact.
 * @param {Proven} record
 * @param {{ fen: number }} [debt] Its open debt.
 */
export function lateNote(record, debt) {
  const causes = causesOf(record);
  /** @type {Record<string, string>} */
  const next = {
    APPROVED: t('已止付。请未经手此单的审核岗撤销审核，再按有效的票据重新申报。',
      'It is stopped. A reviewer who has not worked on it annuls its review, and a new claim takes '
      + 'the invoices that count.'),
    PAYING: t('不应支付。请立即通知银行止付。', 'It must not be paid. Ask the bank at once to stop it.'),
  };
  return causes.length > 0 && payNothing(debt || next[record.value.status] ? 'bad' : 'wait',
    next[record.value.status] ?? t('付款之后情况有变。', 'Facts changed after the payment.'),
    debt && t(`收款人还欠 ${yuan(debt.fen)}。`, ` Its payee owes ${yuan(debt.fen)}.`),
    proposalWords(record.value.debt?.proposedFen ?? 0), t(' 原因：', ' Cause: '), joined(causes.map(causeLink)));
}
