// Claims, batches, payments, budgets and statements: their words, and the columns of their lists.

import { call, pathOf } from '../api.js';
import { message, note, pairs, recorded, table } from '../parts.js';
import { listed, t, yuan } from '../words.js';

const MARKS = {
  unconfirmed: ['收款账户未确认', 'Payee not confirmed'], suspended: ['待遇暂停', 'Payee suspended'],
  sharedAccount: ['多人共用账户', 'Account of several persons'],
  overridden: ['已特批', 'Suspension overridden'], outOfRange: ['金额超限', 'Amount out of range'],
  overclaimed: ['终审后有结算撤销或暂缓', 'Settlements revoked or held back since the approval'],
};

/** The payees that a review of a batch decides on, the marked ones first. */
async function payeesOf({ kind, key, value }) {
  if (!value.head.contents.length) return message('wait', t('这个批次没有收款明细。', 'This batch has no payee table.'));
  const answer = await call('POST', `${pathOf(kind, key)}/payees`, {}).catch((error) => {
    if (error.code !== 'record.not_reader') throw error;
  });
  if (!answer) return message('wait', t('您打不开收款明细。', 'You cannot open the payee table.'));
  const { account, payees } = answer;
  const shown = payees.slice(0, payees.filter(({ marks }) => marks.length).length + 20);
  const sum = payees.reduce((all, { amountFen }) => all + amountFen, 0);
  return [
    pairs([[t('总笔数', 'Payments'), payees.length], [t('总金额', 'Total'), yuan(sum)],
      [t('付款账号', 'Paying account'), account]]),
    table([t('收款人', 'Payee'), t('收款账号', 'Account'), { right: t('金额', 'Amount') }, t('提示', 'Warning')],
      shown.map((one) => [recorded(one.name), one.account, yuan(one.amountFen),
        listed(one.marks.map((mark) => t(...MARKS[mark])))])),
    shown.length < payees.length
      && note(t('其余收款账户均已确认。', 'All other payees are confirmed.')),
  ];
}

export const claim = {
  columns: ['business', 'date', 'askedFen'],
  waiting: ['ASSESSED', 'REVIEWED'],
  words: {
    claim: ['申报'], submit: ['申报', 'Submitted'], assess: ['核定', 'Assess', 'Assessed'],
    review: ['初审', 'Review', 'Reviewed'], return: ['退回', 'Return', 'Returned'],
    annulReview: ['撤销审核'], unclaim: ['解除申报'], paying: ['列入进账单'], paid: ['已支付'],
    unpaid: ['支付未生效'], recovery: ['追回'], overpaid: ['重复支付'],
    namePayee: ['收款账户', 'Enter payee', 'Payee entered'],
    confirmBasis: ['确认依据', 'Confirm basis', 'Basis confirmed'],
    'claim.accept': ['受理', 'Accept', 'Accepted'], 'claim.approve': ['终审', 'Approve', 'Approved'],
    'claim.decide': ['终审决定', 'Decide', 'Decided'],
    complete: ['完成终审', 'Complete the approval', 'Approval completed'],
    'claim.refuse': ['不予支付', 'Refuse', 'Refused'], 'claim.withdraw': ['撤回', 'Withdraw', 'Withdrawn'],
  },
};

export const fund = {
  columns: ['date', 'count', 'totalFen'],
  waiting: ['ACCEPTED', 'REVIEWED', 'RECHECKED'],
  preview: (step, record) => ['review', 'recheck', 'approve'].includes(step) && payeesOf(record),
  words: {
    fund: ['拨付批次', 'Disbursement'], generate: ['生成', 'Generated'], add: ['添加进账单', 'Add', 'Added'],
    recheck: ['复审', 'Recheck', 'Rechecked'], stop: ['抽单止付', 'Stop', 'Stopped'],
    order: ['下达', 'Order', 'Ordered'], report: ['回盘', 'Report', 'Reported'],
    correct: ['更正', 'Correct', 'Corrected'], reconcile: ['对账', 'Reconcile', 'Reconciled'],
    'fund.accept': ['受理', 'Accept', 'Accepted'], 'fund.approve': ['复核', 'Approve', 'Approved'],
    setTerms: ['付款账号', 'Set paying account', 'Terms set'], write: ['生成银行文件', 'Write', 'File written'],
    override: ['特批', 'Override', 'Overridden'], receive: ['银行签收', 'Receive', 'Received'],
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
