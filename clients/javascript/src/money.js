// The money of an invoice or a claim, in fen. The conformance cases hold it to `yilian verify`.

/** @typedef {import('./description.js').Fields} Fields */

/** An amount in a part that may be absent. */
const fen = (/** @type {number | bigint | undefined} */ amount) => Number(amount ?? 0);
const allFunds = (/** @type {Fields | undefined} */ share) =>
  fen(share?.pooledFen) + fen(share?.otherFundsFen);

/**
 * All sources speak of one payment at the hospital, so the largest counts.
 * @param {Fields} invoice
 */
function fundsFen({ facts, link, upload, bill, typed, otherFundsFen }) {
  const pooled = fen(facts.settled?.pooledFen);
  const largest = Math.max(
    pooled || fen(link?.pooledFen), Math.max(0, pooled) + fen(otherFundsFen),
    link?.reserved ? allFunds(link) : 0, allFunds(upload), fen(bill?.fundFen),
    fen(typed?.copyFundsFen));
  return Math.max(0, Math.min(largest, facts.amountFen));
}

/** @param {Fields} invoice */
export function hasEnded({ facts, status, relatedNumber, use, link }) {
  const isRed = facts.amountFen < 0 || (facts.amountFen === 0 && relatedNumber);
  return Boolean(status !== 'RECORDED' || isRed || use?.annulled || use?.redNumber || link?.ended);
}

/**
 * The parts of an invoice's amount, as if it had not ended and its funds' share were known.
 * @param {Fields} invoice
 */
export function shares(invoice) {
  const { facts, postings, use, postedShare, typed, bill, awaitsReport } = invoice;
  const fund = fundsFen(invoice);
  const here = postings.reduce((/** @type {number} */ sum, /** @type {Fields} */ posting) =>
    sum + posting.amountFen, 0);
  // A copy also knows the postings at its origin. One of them may be the funds' share.
  const posted = Math.max(here, fen(use?.postedFen) - fen(postedShare?.fen));
  const hasNoRoom = awaitsReport || (typed && bill?.limitFen === 0);
  const left = hasNoRoom ? 0 : Math.max(0, facts.amountFen - fund - posted);
  return { fund, posted, left, elsewhere: posted - here };
}

/** @param {Fields} invoice */
function ofInvoice(invoice) {
  const { fund, posted, left } = shares(invoice);
  const isEnded = hasEnded(invoice);
  const isUnknown = invoice.lacksShare && !isEnded;
  const remaining = isEnded ? 0 : left;
  return {
    amountFen: invoice.facts.amountFen, fundsFen: isUnknown ? null : fund, reimbursedFen: posted,
    remainingFen: isUnknown ? null : remaining,
  };
}

/** @param {Fields} claim */
function ofClaim({ status, facts, overpaid = [] }) {
  const assessed = fen(facts.assessment?.grantedFen);
  const isPaid = ['PAID', 'RECOVERED'].includes(status);
  const isGranted = isPaid || ['APPROVED', 'PAYING'].includes(status);
  const payments = overpaid.length + Number(isPaid);
  return {
    askedFen: facts.askedFen, grantedFen: isGranted ? assessed : 0, paidFen: assessed * payments,
  };
}

/** @type {(kind: string, value: Fields) => Fields | null} */
export function moneyOf(kind, value) {
  if (kind === 'invoice') return ofInvoice(value);
  return kind === 'claim' ? ofClaim(value) : null;
}
