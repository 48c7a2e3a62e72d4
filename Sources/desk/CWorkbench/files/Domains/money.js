// Claims, batches, payments, budgets and statements: their words, and the columns of their lists.

import { desk } from '../api.js';
import * as batch from '../Money/batch.js';
import * as claims from '../Money/claim.js';
import { evenOutButton } from '../Money/corrections.js';
import { causesOf, debtsPage } from '../Money/debts.js';
import { monthPage } from '../Money/month.js';
import { paperPage } from '../Money/papers.js';
import { payablePage } from '../Money/payable.js';
import { button } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { t, word } from '../words.js';

/** The tab of the queue in which each step waits. */
const STAGES = {
  accept: 'accept', assess: 'assess', grant: 'assess', post: 'trouble', pay: 'pay', order: 'pay',
  report: 'answer', reconcile: 'answer',
};

/** The statuses in which one of the operator's roles has the next step. */
const waitingFor = (statuses) => () =>
  Object.entries(statuses).flatMap(([role, names]) => (worksAs(role) ? names : []));

function claimTask(record) {
  const { status, payment, payee, facts, head } = record.value;
  const fen = claims.grantedOf(record) ?? facts.askedFen;
  if (causesOf(record).length > 0) {
    return claims.dueStep(record) && { stage: 'trouble', act: word('annulReview'), fen };
  }
  if (status === 'APPROVED' && payment && !payee?.late && head.owner === desk.member) {
    const act = facts.business === 'MONTH'
      ? t('未付：核对当月结算和收款账户', 'Not paid: check its month and payee') : t('核对收款账户', 'Check the payee');
    return { stage: 'trouble', act, fen };
  }
  const step = claims.dueStep(record);
  const stage = step === 'grant' && status === 'SUBMITTED' ? 'accept' : STAGES[step] ?? 'review';
  const address = step === 'pay' ? `/payable?insurance=${facts.insurance}` : undefined;
  const act = word(step === 'grant' && claims.isReturned(record) ? 'claim.update' : `claim.${step}`);
  return step && { stage, act, fen, address };
}

function batchTask(record) {
  const step = batch.dueStep(record);
  const { fen } = batch.dueOf(record);
  return step && { stage: STAGES[step] ?? 'review', act: word(`fund.${step}`), fen };
}

export const claim = {
  columns: ['business', 'date', 'askedFen'],
  further: ['recovery', 'overpaid'],
  dropsFiles: false,
  waitingFor: waitingFor({
    handler: ['SUBMITTED', 'ACCEPTED', 'REVIEWED', 'APPROVED'],
    reviewer: ['ASSESSED', 'REVIEWED', 'APPROVED'], treasurer: ['APPROVED'],
  }),
  taskOf: claimTask,
  jobActions: evenOutButton,
  recordPage: claims.claimPage,
  verdict: claims.verdict,
  keys: { return: 'R', namePayee: 'S' },
  // The page's main button takes these, each with all that belongs to it.
  offers: (step, record) => ({
    review: false, approve: false, decide: false, complete: false, checkDebt: false,
    writeOff: causesOf(record).length > 0 || claims.grantedOf(record) < 0,
    namePayee: ['ASSESSED', 'APPROVED'].includes(record.value.status) && worksAs('handler')
      && !claims.dueStep(record),
  })[step],
  proposes: (step, record) => {
    // A reviewer who confirms a payee must not replace it by a slip of the hand.
    const corrects = record.value.payee && !claims.dueStep(record);
    return step === 'namePayee' ? { replace: corrects ? true : null, relation: null } : {};
  },
  pages: { debts: debtsPage, month: monthPage, paper: paperPage },
  listActions: () => [
    desk.rulesVersion > 2 && ['handler', 'reviewer', 'treasurer'].some((role) => worksAs(role))
      && button(word('debts'), () => go('/debts')),
    ['handler', 'reviewer'].some((role) => worksAs(role)) && button(word('month'), () => go('/month')),
    desk.rulesVersion > 2 && worksAs('handler') && button(word('paper'), () => go('/paper')),
    worksAs('handler')
      && button(t('新建报销', 'New claim'), () => go('/claim/new'), { key: 'C', look: 'main' }),
  ],
  words: {
    claim: ['报销单'], submit: ['申报', 'Submitted'], assess: ['核定', 'Assess', 'Assessed'],
    review: ['初审', 'Review', 'Reviewed'], return: ['退回', 'Return', 'Returned'],
    annulReview: ['撤销审核'], unclaim: ['解除申报'], paying: ['列入进账单'], paid: ['已支付'],
    unpaid: ['支付未生效'], recovery: ['追回'], overpaid: ['重复支付'],
    debts: ['欠款'], debt: ['止付或欠款', 'Stop or debt'], checkDebt: ['核对欠款'], setOff: ['抵扣'],
    month: ['月结与清算', 'Months'], paper: ['纸质票据', 'Paper invoice'], checkYear: ['核对年度累计'],
    outside: ['不计入清算'], correctClaim: ['重算差额', 'Correct a claim'], linkBar: ['关联名单登记', 'Link a bar'],
    'fund.POOLED': ['统筹', 'Pooled'], 'fund.SERIOUS': ['大病', 'Serious illness'],
    'fund.ACCOUNT': ['个账', 'Accounts'], 'fund.CIVIL': ['公务员', 'Civil servants'],
    'fund.AID': ['救助', 'Medical aid'], 'fund.OTHER': ['其他基金', 'Other funds'],
    askBank: ['向银行核实', 'Ask the bank'], postings: ['入账'], batches: ['拨付批次'], results: ['支付结果'],
    writeOff: ['核销'], corrections: ['止付与欠款', 'Stopped payments and debts'],
    namePayee: ['收款账户', 'Enter payee', 'Payee entered'],
    confirmBasis: ['确认依据', 'Confirm basis', 'Basis confirmed'],
    'claim.accept': ['受理', 'Accept', 'Accepted'], 'claim.approve': ['终审', 'Approve', 'Approved'],
    'claim.decide': ['终审', 'Decide', 'Decided'],
    'claim.assess': ['核定', 'Assess', 'Assessed'], 'claim.grant': ['核定', 'Assess'],
    'claim.review': ['初审', 'Review', 'Reviewed'], 'claim.post': ['入账', 'Post'],
    'claim.namePayee': ['收款账户', 'Enter payee', 'Payee entered'], 'claim.pay': ['拨付', 'Pay'],
    'claim.update': ['补正', 'Correct', 'Corrected'],
    complete: ['完成终审', 'Complete the approval', 'Approval completed'],
    'claim.annulReview': ['撤销审核', 'Annul review'],
    'claim.refuse': ['不予支付', 'Refuse', 'Refused'], 'claim.withdraw': ['撤回', 'Withdraw', 'Withdrawn'],
  },
};

export const fund = {
  columns: ['date', 'count', 'totalFen'],
  further: ['account', 'waiting', 'paid', 'failed', 'bounced', 'stopped'],
  dropsFiles: false,
  waitingFor: waitingFor({
    treasurer: ['GENERATED', 'APPROVED', 'ANSWERED'], bank: ['ORDERED'],
    reviewer: ['ACCEPTED', 'REVIEWED', 'RECHECKED'],
  }),
  taskOf: batchTask,
  recordPage: batch.batchPage,
  verdict: batch.verdict,
  keys: { return: 'R' },
  offers: (step) => (['accept', 'review', 'recheck', 'approve', 'order', 'report', 'reconcile']
    .includes(step) ? false : undefined),
  pages: { payable: payablePage },
  listActions: () => worksAs('treasurer')
    && button(t('生成批次', 'Make a batch'), () => go('/payable'), { key: 'C', look: 'main' }),
  words: {
    fund: ['拨付批次', 'Disbursement'], generate: ['生成', 'Generated'], add: ['添加进账单', 'Add', 'Added'],
    recheck: ['复审', 'Recheck', 'Rechecked'], stop: ['抽单止付', 'Stop', 'Stopped'],
    order: ['下达', 'Order', 'Ordered'], report: ['回盘', 'Report', 'Reported'],
    correct: ['更正', 'Correct', 'Corrected'], reconcile: ['对账', 'Reconcile', 'Reconciled'],
    'fund.accept': ['受理', 'Accept', 'Accepted'], 'fund.approve': ['复核', 'Approve', 'Approved'],
    'fund.generate': ['生成', 'Generate', 'Generated'], 'fund.review': ['初审', 'Review', 'Reviewed'],
    'fund.recheck': ['复审', 'Recheck', 'Rechecked'], 'fund.order': ['下达', 'Order', 'Ordered'],
    'fund.report': ['回盘', 'Answer', 'Reported'], 'fund.reconcile': ['对账', 'Reconcile', 'Reconciled'],
    setTerms: ['付款账号', 'Set paying account', 'Terms set'], write: ['生成银行文件', 'Write', 'File written'],
    override: ['特批', 'Override', 'Overridden'], 'fund.receive': ['银行签收', 'Receive', 'Received'],
    recall: ['请银行止付', 'Recall', 'Recalled'],
    release: ['释放', 'Release', 'Released'], treasurer: ['基金财务岗'], bank: ['银行'],
  },
};

export const payment = { columns: ['batch', 'date', 'amountFen'], words: { payment: ['进账单'] } };

export const budget = {
  columns: ['totalFen'], words: { budget: ['预算'], setBudget: ['编制预算'], move: ['占用与拨付'] },
};

export const statement = {
  columns: ['sort', 'recipient', 'period'],
  waiting: ['DISPUTED'],
  words: {
    statement: ['对账单'], issue: ['下发', 'Issued'], dispute: ['提出异议', 'Dispute', 'Disputed'],
    uphold: ['维持', 'Uphold', 'Upheld'], handOver: ['档案移交'], transfer: ['移交'],
    'statement.withdraw': ['撤回', 'Withdraw', 'Withdrawn'],
  },
};
