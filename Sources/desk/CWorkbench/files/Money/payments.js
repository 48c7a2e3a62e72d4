// The payments of a batch, each with the steps that this position can take with it.

import { h, joined } from '../dom.js';
import { control } from '../forms.js';
import { addressOf, kindNamed, linkTo, shown as inWords, statusOf } from '../kinds.js';
import { closeDialogs, failure, link, listBadge, note, payNothing, recorded, section, table } from '../parts.js';
import { worksAs } from '../posts.js';
import { fieldOf } from '../Proofs/schemas.js';
import { redraw } from '../router.js';
import { offers, take } from '../steps.js';
import { button } from '../typed.js';
import { listed, t, word, yuan } from '../words.js';
import { amountCell } from './sums.js';
import { ask } from './work.js';

/** @typedef {import('./work.js').Proven<'payment'>} Proven */
/** @typedef {import('./work.js').Proven<'fund'>} Batch */

const ROWS_MAX = 200;

/** @type {Record<string, [string, string]>} */
const MARKS = {
  unconfirmed: ['收款账户未确认', 'Payee not confirmed'], suspended: ['待遇暂停', 'Payee suspended'],
  sharedAccount: ['多人共用账户', 'Account of several persons'],
  overridden: ['已特批', 'Suspension overridden'], outOfRange: ['金额超限', 'Amount out of range'],
  confirmedByMaker: ['收款账户由经办人确认', 'Payee confirmed by a maker of the claim'],
  changedPayee: ['收款账户改过', 'Payee changed'],
  formerPayee: ['发放账户已变更或终止', 'Standing payee changed or ended since'],
  bouncedPayee: ['此发放账户发生过退票', 'A payment to this standing payee came back'],
  otherBank: ['开户行与发放账户不同', "Another bank than the standing payee's"],
  unadjusted: ['本笔支付可能漏扣款项，请查看欠款', 'A deduction may be missing: see the debts'],
  otherHolder: ['户名不是本人', 'Holder is not the patient'],
  uncomparedHolder: ['户名未与票据核对', 'Holder not compared with the invoice'],
  overclaimed: ['终审后有结算撤销或暂缓', 'Settlements revoked or held back since the approval'],
  dueLess: ['按年度累计应少付', "Due less by the patient's year"],
};

/** @param {Batch} batch */
const isUnordered = ({ value }) =>
  ['GENERATED', 'ACCEPTED', 'REVIEWED', 'RECHECKED', 'APPROVED'].includes(value.status);

/** @param {Proven} payment */
const isRecalled = ({ value }) => value.status === 'WAITING' && Boolean(value.recalled);

/** @param {Proven} payment */
function resultOf(payment) {
  const { status, result, facts, proposed, unapplied, overrideBy, overrideReviewer } = payment.value;
  const said = (/** @type {any} */ one) => inWords(fieldOf(payment.kind.value, 'status'), one.status);
  const isBack = facts.amountFen < 0;
  const notes = [
    proposed && h('small.wait', t('基金财务提出：', 'A treasurer proposes: '), said(proposed), t('，待银行确认', '; the bank must confirm')),
    unapplied && h('small.wait', t('银行最新的回盘未生效：', "The bank's latest word has no effect: "), said(unapplied)),
    status === 'WAITING' && Boolean(overrideBy) !== Boolean(overrideReviewer)
      && h('small.wait', t('特批待第二人', 'The override waits for a second person')),
  ];
  if (isRecalled(payment)) return h('span.bad', t('请银行止付 ', 'Recalled: '), recorded(payment.key));
  if (isBack && ['WAITING', 'PAID'].includes(status)) {
    return [status === 'PAID' ? t('已收回', 'Repaid') : t('待收款', 'To be repaid'), notes];
  }
  if (!['FAILED', 'BOUNCED'].includes(status)) return [statusOf(payment), notes];
  return [h('span.bad', statusOf(payment)), ' ', recorded(result?.code), notes,
    !worksAs('bank') && !isBack && h('small', link(addressOf({ kind: kindNamed('claim'), key: facts.claims[0] }),
      t('更正账号并重付', 'Correct the account, and pay again')))];
}

/** @type {(batch: Batch, payment: Proven) => unknown[]} */
function buttonsOf(batch, payment) {
  const { key, value: { status, facts: { amountFen }, suspended, proposed, overrideBy, overrideReviewer } } = payment;
  const sum = yuan(Math.abs(amountFen));
  /** @type {(title: string, question: string, step: string, body: (typed: any) => object, names?: string[]) => unknown} */
  const offer = (title, question, step, body, names = ['reason']) => button(title, () =>
    ask(title, [recorded(key), question], async (typed, say) => {
      await take(batch, step, body(typed), say);
      closeDialogs();
      await redraw();
    }, {
      above: step === 'correct' && !worksAs('bank') && note(t('银行确认后才生效。', 'It counts once the bank confirms it.')),
      controls: names.map((name) => control({
        name, type: 'string', title: name === 'entry' ? t('银行流水号', "The bank's entry number") : word(name),
        required: step === 'override' || (name === 'entry' && !worksAs('bank')),
      }, name === 'entry' ? proposed?.entry : '')),
    }), { look: 'plain' });
  const naming = (/** @type {object} */ typed) => ({ ...typed, payments: [key] });
  /** @type {(title: string, question: string, to: string) => unknown} */
  const report = (title, question, to) => offer(title, question, 'report',
    (typed) => ({ results: [{ ...typed, payment: key, amountFen, status: to }] }), ['entry']);
  /** @type {(title: string, question: string, to: string) => unknown} */
  const correct = (title, question, to) => offer(title, question, 'correct',
    ({ entry, reason }) => ({ reason, result: { entry, payment: key, amountFen, status: to } }), ['entry', 'reason']);
  const stop = (/** @type {string} */ title) =>
    offer(title, t(`：不付这 ${sum}？`, `: do not pay these ${sum}?`), 'stop', naming);
  if (isUnordered(batch)) {
    return status !== 'WAITING' ? [] : [offers(batch, 'stop') && stop(word('stop')),
      suspended && offers(batch, 'override') && !(worksAs('treasurer') ? overrideBy : overrideReviewer)
        && offer(word('override'), t(`：待遇已暂停，仍然支付 ${sum}？`, `: pay ${sum} despite the suspension?`), 'override', naming)];
  }
  if (status === 'WAITING') {
    return !offers(batch, 'report') ? [] : [
      amountFen < 0 && [report(t('已到账', 'Arrived'), t(`：${sum}已到基金账户？`, `: ${sum} have reached the fund's account?`), 'PAID'),
        report(t('未到账', 'Not arrived'), t(`：${sum}没有到账，这一批不再等？`, `: stop waiting for these ${sum} in this batch?`), 'FAILED')],
      isRecalled(payment) && [offers(batch, 'stop') && stop(t('止付', 'Stop')),
        report(t('未付出', 'Not paid'), t(`：${sum}没有付出，也不会再付？`, `: ${sum} were not paid, and never will be?`), 'FAILED')],
    ];
  }
  return !offers(batch, 'correct') || amountFen === 0 ? [] : [
    status === 'PAID' && correct(t('退票', 'Bounced'), t(`：这 ${sum}已被退回？`, `: these ${sum} have come back?`), 'BOUNCED'),
    ['FAILED', 'BOUNCED'].includes(status) && (amountFen < 0
      ? correct(t('实际已到账', 'Arrived after all'), t(`：这 ${sum}实际已到账？`, `: these ${sum} arrived after all?`), 'PAID')
      : correct(t('实际已付', 'Paid after all'), t(`：这 ${sum}实际已付出？`, `: these ${sum} were paid after all?`), 'PAID')),
  ];
}

/** @type {(batch: Batch, payments: { records: Proven[], proof: any, unseen: number }, opened: any, first?: string) => unknown} */
export function paymentSection(batch, payments, opened, first) {
  /** @type {Map<string, any>} */
  const payees = new Map((opened?.payees ?? [])
    .map((/** @type {any} */ one) => [one.payment.replace(/^\d+:/, ''), one]));
  const rows = payments.records.map((payment) => {
    const payee = payees.get(payment.key.replace(/^\d+:/, ''));
    const { status, proposed, facts, suspended } = payment.value;
    const isOdd = payment.key === first || payee?.marks.length > 0 || isRecalled(payment) || suspended
      || ['FAILED', 'BOUNCED'].includes(status) || Boolean(proposed) || facts.amountFen < 0;
    return { payment, payee, isOdd };
  }).sort((a, b) => Number(b.payment.key === first) - Number(a.payment.key === first)
    || Number(b.isOdd) - Number(a.isOdd)
    || a.payment.value.facts.line - b.payment.value.facts.line);
  const marked = rows.filter(({ payee }) => payee?.marks.length > 0).length;
  const shown = rows.slice(0, Math.max(ROWS_MAX, rows.filter(({ isOdd }) => isOdd).length));
  const claimsOf = (/** @type {string[]} */ keys) => joined(keys.map((key) =>
    (worksAs('bank') ? recorded(key) : linkTo({ kind: kindNamed('claim'), key }))));
  return section(t('付给谁', 'Who is paid'), listBadge(payments),
    marked > 0 && payNothing('wait', t(`${marked} 笔有提示，排在最前。`, `${marked} have a warning, and stand first.`)),
    opened?.unnumbered > 0 && note(t(`${opened.unnumbered} 件报销的审核没有工号。`,
      `${opened.unnumbered} claims were reviewed without a staff number.`)),
    opened instanceof Error && failure(opened),
    table([word('claim'), ...payees.size > 0 ? [t('收款人', 'Payee')] : [], word('status'),
      { right: t('金额（元）', 'Amount (¥)') }],
    shown.map(({ payment, payee }) => [
      [claimsOf(payment.value.facts.claims), h('small', word('payment'), ' ', recorded(payment.key))],
      ...payees.size > 0 ? [payee && [recorded(payee.name),
        h('small', t('尾号 ', 'ending in '), payee.account.slice(-4), ' ',
          recorded(`${payee.bank} ${payee.city}`.trim())), h('small.wait',
          listed(payee.marks.map((/** @type {string} */ mark) => t(...MARKS[mark]))))]] : [],
      [resultOf(payment), h('div.remedies', buttonsOf(batch, payment))], amountCell(payment.value.facts.amountFen),
    ])),
    payees.size > 0 && note(t('金额已证明；户名和账号由工作台解密，并与报销单核对。',
      'Amounts are proven. The desk opened names and accounts, and compared them with the claims.')),
    shown.length < rows.length && note(t(`另有 ${rows.length - shown.length} 笔没有提示。要办理其中一笔，请查询其进账单号。`,
      `${rows.length - shown.length} more have no warning. To act on one, find its number.`)));
}
