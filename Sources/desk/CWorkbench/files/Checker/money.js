// The money of a proven invoice or claim, with which the checker begins. As in MoneySummary.swift.

import { h } from '../dom.js';
import { endingOf } from '../Domains/shares.js';
import { organisation } from '../kinds.js';
import { recorded } from '../parts.js';
import { moneyOf as figuresOf, shares } from '../verifier/src/money.js';
import { amount, day, dayAt, t, time, yuan } from '../words.js';

/** @typedef {{ figures: [string, number][], lines: unknown[], isWary: boolean }} Money */

/** @param {any} posting */
function postingLine({ timeMs, unit, chain, amountFen, postingId }) {
  const who = chain ? t(['链 ', h('code', chain.slice(0, 8)), ' 的 ', recorded(unit)],
    [recorded(unit), ' of chain ', recorded(chain.slice(0, 8))]) : organisation(unit);
  return [day(dayAt(Number(timeMs))), t('：', ': '), who,
    t(`已报销 ${yuan(amountFen)}，凭证 `, ` reimbursed ${yuan(amountFen)}, as `), recorded(postingId),
    t('。', '.')];
}

/** @type {(record: any) => Money} */
function ofInvoice({ value, proof }) {
  const [{ fund, posted, left, elsewhere }, ended] = [shares(value), endingOf(value)];
  const heldMs = Math.max(Number(value.hold?.expiresMs ?? 0), Number(value.use?.lockedUntilMs ?? 0));
  const [isLocked, isUnknown] = [heldMs > proof.timeMs, value.lacksShare && !ended];
  const differs = value.link?.differing.length > 0;
  const state = isLocked
    ? t(`已为报销锁定，到 ${time(heldMs)}。`, `It is locked for a reimbursement until ${time(heldMs)}.`)
    : t('未冲红，未锁定。', 'It is neither reversed nor locked.');
  /** @type {[string, number][]} */
  const figures = [
    [t('票面金额', 'Amount of the invoice'), value.facts.amountFen],
    [t('医院结算时基金支付', 'Paid by the funds at the hospital'), fund],
    [t('此后已报销', 'Reimbursed since'), posted],
    [t('尚可报销', 'Can still be reimbursed'), ended ? 0 : left],
  ];
  return {
    figures: isUnknown ? [figures[0], figures[2]] : figures,
    lines: [
      isUnknown && t('基金支付的金额没有登记，所以不知道还可报销多少。',
        "The funds' share is not recorded, so the remaining amount is unknown."),
      ...value.postings.map(postingLine),
      elsewhere > 0
        && t(`他链单位已报销 ${yuan(elsewhere)}。`, `Units of other chains reimbursed ${yuan(elsewhere)}.`),
      ended ? [ended.brief, t('，不能使用。', '; it cannot be used.')] : state,
      differs && t('与结算不符。', 'It differs from its settlement.'),
    ],
    isWary: posted > 0 || Boolean(ended) || isLocked || isUnknown || differs,
  };
}

/** @type {(record: any) => Money} */
function ofClaim({ value }) {
  const { status, facts, recovery } = value;
  const { grantedFen, paidFen } = figuresOf('claim', value);
  const isGranted = ['APPROVED', 'PAYING', 'PAID', 'RECOVERED'].includes(status);
  const hasEnded = ['REFUSED', 'WITHDRAWN', 'ANNULLED'].includes(status);
  return {
    figures: [[t('申请金额', 'Asked for'), facts.askedFen], [t('终审支付', 'Granted by the final review'), grantedFen],
      [t('银行已付', 'Paid by the bank'), paidFen]],
    lines: [
      !isGranted && (hasEnded ? t('报销单已终止，没有核准任何金额。', 'The claim has ended without a grant.')
        : t('尚未终审，核定金额可能改变。', 'The claim is not approved yet: its assessment may change.')),
      facts.invoices.length > 0 && [t('各票据还可报销多少，见其各自的证明：', 'What remains of each invoice is in its own proof: '),
        recorded(facts.invoices.join(' '))],
      status === 'RECOVERED' ? t('已付的金额已追回。', 'The payment was recovered.') : recovery?.paidFen > 0
        && t(`其中 ${yuan(recovery.paidFen)}已追回。`, `${yuan(recovery.paidFen)} of the payment have come back.`),
    ],
    isWary: !isGranted,
  };
}

/** @type {(record: any) => Money | null} */
export function moneyOf(record) {
  if (!record.value || !['invoice', 'claim'].includes(record.kind.name)) return null;
  if (!record.proof.legacy) return (record.kind.name === 'invoice' ? ofInvoice : ofClaim)(record);
  const line = t('这是旧格式的证明，本页读不出其中的报销情况。请向保管单位查询。',
    "This page cannot read the reimbursements in a proof of the old format. Ask the invoice's owner.");
  return { figures: [], lines: [line], isWary: true };
}

/** @param {Money} money */
export const moneyBox = ({ figures, lines }) => h('div.money',
  h('ul', figures.map(([label, fen]) => h('li', h('b', amount(fen)), h('small', label + t('（元）', ' (¥)'))))),
  lines.filter(Boolean).map((line) => h('p', line)));
