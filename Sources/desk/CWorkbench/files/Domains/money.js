// Claims, batches, payments and budgets: their words, and the columns of their lists.

import { desk } from '../api.js';
import { h } from '../dom.js';
import { addressOf, kindNamed } from '../kinds.js';
import * as batch from '../Money/batch.js';
import * as claims from '../Money/claim.js';
import { correctionButton } from '../Money/corrections.js';
import { causesOf } from '../Money/debts.js';
import { monthPage } from '../Money/month.js';
import { needWords } from '../Money/needs.js';
import { debtsPage } from '../Money/owed.js';
import { paperPage } from '../Money/papers.js';
import { payablePage } from '../Money/payable.js';
import { amountCell, grantedOf, groupOf, reportedSums, sumsOf, sumWords } from '../Money/sums.js';
import { button, message, recorded } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { search } from '../typed.js';
import { counted, t, word, yuan } from '../words.js';

/** @typedef {import('../Money/work.js').Proven<'claim'>} Proven */

/** The newest claims of a month by which the queue tells whose turn it is. */
const SAMPLE = 20;
const MONTHS_MAX = 12;

/** The tab of the queue in which each step waits. */
const STAGES = {
  accept: 'accept', assess: 'assess', grant: 'assess', post: 'trouble', pay: 'pay', order: 'pay',
  report: 'answer', reconcile: 'answer', enterPayee: 'assess',
};

/** The statuses in which one of the operator's roles has the next step. */
const waitingFor = (statuses) => () =>
  Object.entries(statuses).flatMap(([role, names]) => (worksAs(role) ? names : []));

function claimTask(record) {
  const { status, payment, payee, facts, head } = record.value;
  const fen = facts.assessment?.grantedFen ?? facts.askedFen;
  if (causesOf(record).length > 0) {
    return record.turn.due && { stage: 'trouble', act: word('annulReview'), fen };
  }
  if (status === 'APPROVED' && payment && fen > 0 && payee?.enteredBy && !payee.late && head.owner === desk.member) {
    const act = facts.business === 'MONTH'
      ? t('未付：核对当月结算和收款账户', 'Not paid: check its month and payee') : t('核对收款账户', 'Check the payee');
    return { stage: 'trouble', act, fen };
  }
  const step = record.turn.due;
  const stage = step === 'grant' && status === 'SUBMITTED' ? 'accept' : STAGES[step] ?? 'review';
  const address = step === 'pay' ? `/payable?${groupOf(record)}` : undefined;
  const act = step === 'pay' && fen < 0 ? t('收款', 'Collect')
    : word(step === 'grant' && claims.isReturned(record) ? 'claim.update' : `claim.${step}`);
  // The first review confirms an entered payee.
  const needs = record.turn.needs.filter((need) => need !== 'confirmation' || status !== 'ASSESSED');
  return step && { stage, act, fen, address, lacks: needWords(needs) };
}

/**
 * One task for each month whose claims wait in a status, however many they are.
 * @type {(kind: any, status: string) => Promise<object[]>}
 */
async function monthTasks(kind, status) {
  const [tasks, ranges] = [[], [[100_001, 999_912]]];
  for (let count = 0; count < 2 * MONTHS_MAX && ranges.length > 0; count += 1) {
    const [least, most] = ranges.pop() ?? [];
    const query = { status, business: 'MONTH' };
    const { records, cursor } = await search(kind, { ...query, 'period.min': least, 'period.max': most, limit: SAMPLE });
    const periods = [...new Set(records.map(({ value }) => value.facts.period))].sort();
    if (cursor) ranges.push(...[least - 1, ...periods].map((from, at) => [from + 1, (periods[at] ?? most + 1) - 1]));
    for (const period of periods) {
      const own = records.filter(({ value }) => value.facts.period === period && value.status === status);
      const [task] = own.map(claimTask).filter(Boolean);
      if (!task) continue;
      const sums = await reportedSums(kind.name, 'assessmentGrantedFen', { ...query, period });
      const claimCount = sums.out.count + sums.back.count;
      tasks.push({
        stage: task.stage, act: task.act, sums, address: `/month/${period}`, grade: 'reported', day: period * 100,
        about: [word('month'), ' ', recorded(String(period)),
          claimCount > 0 && h('small', t(`${claimCount} 张`, counted(claimCount, 'claim')))],
      });
    }
  }
  return tasks;
}

function batchTask(record) {
  const step = record.turn.due;
  return step && { stage: STAGES[step] ?? 'review', act: word(`fund.${step}`), readSums: () => batch.queuedSums(record) };
}

export const claim = {
  nameOf: claims.nameOf,
  columns: ['business', 'institution', 'date', 'askedFen'],
  figures: () => [[t('核定（元）', 'Granted (¥)'), (/** @type {Proven} */ record) =>
    record.value.facts.assessment && amountCell(grantedOf(record))]],
  isFoundByEnd: true,
  further: ['recovery', 'overpaid'],
  dropsFiles: false,
  waitingFor: waitingFor({
    handler: ['SUBMITTED', 'ACCEPTED', 'ASSESSED', 'REVIEWED', 'APPROVED'],
    reviewer: ['ASSESSED', 'REVIEWED', 'APPROVED'], treasurer: ['APPROVED'],
  }),
  taskOf: claimTask,
  queueFilter: { 'business.not': 'MONTH' },
  furtherTasks: monthTasks,
  jobActions: correctionButton,
  recordPage: claims.claimPage,
  verdict: claims.verdict,
  keys: { return: 'R', namePayee: 'S' },
  // The page's main button takes these, each with all that belongs to it.
  hides: (step, { turn }) => (step === 'namePayee' ? Boolean(turn.due) || !worksAs('handler')
    : ['review', 'approve', 'decide', 'complete', 'checkDebt', 'writeOff', 'confirmBasis'].includes(step)),
  repeated: (step, record) => step === 'confirmBasis'
    && message('wait', h('p.answer', sumWords(sumsOf([grantedOf(record)])))),
  proposes: (step, record) => {
    if (step === 'assess') {
      const { askedFen } = record.value.facts;
      return { setOffs: null, calculation: null, sharesFen: null, regions: null, yearly: null, distinct: null,
        assessment: { grantedFen: askedFen, eligibleFen: null, overLimitFen: null, classBFen: null,
          uncoveredFen: null, catalogue: null, version: null } };
    }
    // A reviewer who confirms a payee must not replace it by a slip of the hand.
    const corrects = record.value.payee && !record.turn.due;
    return step === 'namePayee' ? { replace: corrects ? true : null, relation: null } : {};
  },
  pages: { debts: debtsPage, month: monthPage, paper: paperPage },
  listActions: () => worksAs('handler')
    && button(t('新建报销', 'New claim'), () => go('/claim/new'), { key: 'C', look: 'main' }),
  words: {
    claim: ['报销单'], submit: ['申报', 'Submitted'], assess: ['核定', 'Assess', 'Assessed'],
    review: ['初审', 'Review', 'Reviewed'], return: ['退回', 'Return', 'Returned'],
    annulReview: ['撤销审核'], unclaim: ['解除申报'], paying: ['列入进账单'], paid: ['已支付'],
    unpaid: ['支付未生效'], recovery: ['追回'], overpaid: ['重复支付'],
    debts: ['欠款'], debt: ['止付或欠款', 'Stop or debt'], checkDebt: ['核对欠款'], setOff: ['抵扣'],
    month: ['月结与清算', 'Months'], paper: ['纸质票据', 'Paper invoice'], checkYear: ['核对年度累计'],
    clearYear: ['重新清算', 'Clear a year again'],
    confirmStation: ['确认站点区划', "Confirm a station's region"],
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
    'claim.enterPayee': ['录入收款账户', 'Enter the payee'], 'claim.confirmBasis': ['确认依据', 'Confirm basis', 'Basis confirmed'],
    'claim.update': ['补正', 'Correct', 'Corrected'],
    complete: ['完成终审', 'Complete the approval', 'Approval completed'],
    'claim.annulReview': ['撤销审核', 'Annul review'],
    'claim.refuse': ['不予支付', 'Refuse', 'Refused'], 'claim.withdraw': ['撤回', 'Withdraw', 'Withdrawn'],
  },
};

export const fund = {
  nameOf: batch.nameOf,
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
  // The main button takes the batch's own steps, and each row those of its payment.
  hides: (step) =>
    ['accept', 'review', 'recheck', 'approve', 'order', 'report', 'reconcile', 'stop', 'override'].includes(step),
  repeated: batch.repeated,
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

export const payment = {
  nameOf: ({ value }) => yuan(value.facts.amountFen),
  columns: ['batch', 'date', 'amountFen'],
  words: { payment: ['进账单'], 'payment.propose': ['提出更正', 'Propose', 'Correction proposed'] },
  actions: (/** @type {Proven} */ { key, value }) => button(t('在批次中办理', 'Open in its batch'), () =>
    go(`${addressOf({ kind: kindNamed('fund'), key: value.facts.batch })}?${new URLSearchParams({ payment: key })}`)),
};

export const budget = {
  columns: ['totalFen'], words: { budget: ['预算'], setBudget: ['编制预算'], move: ['占用与拨付'] },
};
