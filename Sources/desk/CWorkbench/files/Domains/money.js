// Claims, batches, payments, budgets and statements: their words, and the columns of their lists.

export const claim = {
  columns: ['business', 'date', 'askedFen'],
  waiting: ['ASSESSED', 'REVIEWED'],
  words: {
    claim: ['申报'], submit: ['申报', 'Submitted'], assess: ['核定', 'Assess', 'Assessed'],
    review: ['初审', 'Review', 'Reviewed'], return: ['退回', 'Return', 'Returned'],
    annulReview: ['撤销审核'], unclaim: ['解除申报'], paying: ['列入进账单'], paid: ['已支付'],
    unpaid: ['支付未生效'], recovery: ['追回'],
    'claim.accept': ['受理', 'Accept', 'Accepted'], 'claim.approve': ['终审', 'Approve', 'Approved'],
    'claim.refuse': ['不予支付', 'Refuse', 'Refused'], 'claim.withdraw': ['撤回', 'Withdraw', 'Withdrawn'],
  },
};

export const fund = {
  columns: ['date', 'count', 'totalFen'],
  waiting: ['ACCEPTED', 'REVIEWED', 'RECHECKED'],
  words: {
    fund: ['拨付批次', 'Disbursement'], generate: ['生成', 'Generated'], add: ['添加进账单', 'Add', 'Added'],
    recheck: ['复审', 'Recheck', 'Rechecked'], stop: ['抽单止付', 'Stop', 'Stopped'],
    order: ['下达', 'Order', 'Ordered'], report: ['回盘', 'Report', 'Reported'],
    correct: ['更正', 'Correct', 'Corrected'], reconcile: ['对账', 'Reconcile', 'Reconciled'],
    'fund.accept': ['受理', 'Accept', 'Accepted'], 'fund.approve': ['复核', 'Approve', 'Approved'],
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
