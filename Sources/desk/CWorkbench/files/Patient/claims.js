// 报销进度: each claim's way, the newest step first, like that of a parcel.

import { h } from '../dom.js';
import { amount, day, time } from '../words.js';
import { call } from './api.js';
import { t } from './language.js';
import { message, note, recorded } from './parts.js';

/**
 * @typedef {{ number: string, agency: string, status: string, askedFen: number,
 *   grantedFen?: number, steps: { operation: string, timeMs: number }[],
 *   visits?: any[], corrects?: string, repayment?: Repayment }} Claim
 * @typedef {{ fen: number, cause: string, isApproved: boolean, bank?: string, account?: string }} Repayment
 */

/**
 * The steps that mean something to the claimant.
 * @type {Record<string, [string, string]>}
 */
const STEPS = {
  submit: ['已收到申请', 'Application received'], update: ['材料已补正', 'Papers corrected'],
  accept: ['已受理', 'Accepted'], assess: ['金额已核定', 'Amount assessed'],
  review: ['初审通过', 'First review passed'], approve: ['终审通过', 'Approved'],
  complete: ['终审通过', 'Approved'], return: ['退回重新办理', 'Returned for correction'],
  refuse: ['不予支付', 'Refused'], withdraw: ['已撤回', 'Withdrawn'],
  annulReview: ['审核已撤销', 'Review annulled'], paying: ['已安排付款', 'Payment arranged'],
  paid: ['银行已付款', 'Paid by the bank'], recovered: ['已追回', 'Recovered'],
  unpaid: ['付款没有完成，将重新安排', 'Not paid; it will be arranged again'],
};

/**
 * For each status its sentence, and the step that comes next.
 * @type {Record<string, [[string, string], [string, string]?]>}
 */
const STATUSES = {
  submitted: [['等待受理', 'Waits to be accepted'], ['受理', 'acceptance']],
  accepted: [['正在核定', 'Being assessed'], ['核定金额', 'assessment']],
  assessed: [['正在审核', 'Under review'], ['初审', 'first review']],
  reviewed: [['正在审核', 'Under review'], ['终审', 'approval']],
  approved: [['审核通过，等待付款', 'Approved, waits for payment'], ['安排付款', 'payment']],
  paying: [['正在付款', 'Being paid'], ['银行付款', "the bank's transfer"]],
  paid: [['已付款', 'Paid']], recovered: [['已追回', 'Recovered']],
  refused: [['不予支付', 'Refused']], withdrawn: [['已撤回', 'Withdrawn']],
};

/**
 * The same two for money that comes back.
 * @type {typeof STEPS}
 */
const STEPS_BACK = {
  ...STEPS, submit: ['经办机构提出追回', 'The agency asks money back'], paying: ['等待您的退款', 'Waiting for your repayment'],
  paid: ['银行已收到退款', 'The bank has received it'], unpaid: ['银行没有收到退款', 'The bank has not received it'],
};

/** @type {typeof STATUSES} */
const STATUSES_BACK = {
  ...STATUSES, approved: [['请退回多付的款项', 'Please repay'], ['您退款', 'your repayment']],
  paying: [['请退回多付的款项', 'Please repay'], ['您退款', 'your repayment']], paid: [['已退回', 'Repaid']],
  refused: [['不再追回', 'Not asked back']], withdrawn: [['不再追回', 'Not asked back']],
};

/** @param {Claim} claim */
const isBack = ({ askedFen, grantedFen }) => (grantedFen ?? askedFen) < 0;

/** @param {string} key */
const numberOf = (key) => recorded(key.replace(/^\d+:/, ''));

/** @param {number} fen */
const yuan = (fen) => t(`${amount(fen)}\u00a0元`, `¥${amount(fen)}`);

/** @param {[unknown, ...unknown[]][]} rows */
const pairs = (rows) =>
  h('dl', rows.map(([label, ...value]) => h('div', h('dt', label), h('dd', value))));

/** @param {any} visit */
const calculation = (visit) => pairs([
  [day(visit.careDate), t('政策范围内 ', 'Eligible '), yuan(visit.eligibleFen)],
  ...visit.steps.map((/** @type {any} */ step) => [recorded(step.conditions), yuan(step.dueFen),
    h('small', t(`起付线 ${amount(step.deductedFen)}，比例 ${step.bands}`,
      `Deductible ${amount(step.deductedFen)}, then ${step.bands}`),
    step.dueFen < step.bandedFen && step.capFen > 0 && step.usedFen + step.dueFen >= step.capFen
      && t('，已到年度限额', "; the year's cap is reached")),
    step.terms?.map((/** @type {{ words: string, fen: number }} */ { words, fen }) =>
      h('small', recorded(words), ` ${amount(fen)}`))]),
  ...visit.paidFen > 0 ? [[t('此前已付', 'Paid already'), yuan(-visit.paidFen)]] : [],
  ...visit.cutFen > 0 ? [[t('超出票据余额', 'Above the invoice'), yuan(-visit.cutFen)]] : [],
  ...visit.earlierFen > 0 ? [[t('原已报销', 'Granted before'), yuan(-visit.earlierFen)]] : [],
]);

/** @param {{ year: number, visits: any[], limits: any[] }} report */
function yearSection({ year, visits, limits }) {
  const paid = visits.reduce((fen, one) => fen + one.pooledFen + one.seriousFen + one.aidFen, 0);
  return visits.length > 0 && h('details', h('summary', t(`${year} 年累计`, `Your year ${year}`)), pairs([
    [t('基金已付', 'Paid by funds'), yuan(paid),
      h('small', t(`${visits.length} 次就诊`, `Visits: ${visits.length}`))],
    ...limits.map((one) => /** @type {[unknown, ...unknown[]]} */ ([recorded(one.conditions),
      one.capFen > 0 && [t('限额尚余 ', 'Cap left: '), yuan(one.capLeftFen)],
      one.deductibleFen > 0 && h('small', t('起付线尚余 ', 'Deductible left: '), yuan(one.deductibleLeftFen))])),
  ]));
}

/** @type {(repayment: Repayment, number: string) => unknown} */
function repaymentNote({ fen, cause, isApproved, bank, account }, number) {
  /** @type {Record<string, string>} */
  const causes = {
    invoice: t('报销之后，医院冲红或更正了票据。', 'After the payment, the hospital reversed or corrected the invoice.'),
    settlement: t('报销之后，医院的结算有变。', "After the payment, the hospital's settlement changed."),
    payment: t('银行对这笔报销多付了一次。', 'The bank paid this claim once too often.'),
  };
  return message('wait', pairs([
    [t('应退回', 'To repay'), h('strong', yuan(fen))],
    [t('原因', 'Why'), causes[cause] ?? t('重新核算后，应报销的比已付的少。', 'Calculated again, less is due than was paid.')],
    account ? [t('退到', 'Where'), recorded(bank ?? ''), h('small', account),
      h('small', isApproved ? [t('附言请写 ', 'Reference: '), numberOf(number)]
        : t('请先不要汇款。追回审核通过后，这里会给出附言。',
          'Do not transfer it yet. The reference appears here once the recovery is approved.'))]
      : [t('退到', 'Where'), t('请向经办机构询问账号。', 'Ask the agency for its account.')],
  ]), !isApproved && cause === 'invoice' && note(t('如果医院重开了票据，请先带新票据到窗口，可以抵扣。',
    'If the hospital has issued a new invoice, bring it to the counter first: it is set off.')));
}

/** @param {Claim} claim */
function claimSection(claim) {
  const { number, agency, status, askedFen, grantedFen, steps, visits, corrects, repayment } = claim;
  const [statuses, names] = isBack(claim) ? [STATUSES_BACK, STEPS_BACK] : [STATUSES, STEPS];
  const [sentence, next] = statuses[status];
  const label = grantedFen === undefined ? t('申请 ', 'Asked ') : t('报销 ', 'Granted ');
  const way = steps.filter(({ operation }) => operation in STEPS).reverse();
  return h('section',
    h('div.head', h('h2', { class: { paid: 'ok', refused: 'bad' }[status] }, t(...sentence)),
      h('strong.small', isBack(claim) ? t('追回 ', 'Asked back ') : label,
        yuan(Math.abs(grantedFen ?? askedFen)))),
    h('small', recorded(agency), t(' · 受理单号 ', ' · number '), numberOf(number),
      corrects && [t(' · 更正 ', ' · corrects '), numberOf(corrects)]),
    repayment && repaymentNote(repayment, number),
    status === 'refused' && !isBack(claim) && note(t('理由请向经办机构询问。', 'The agency tells you why.')),
    visits && h('details', h('summary', t('钱是怎么算的', 'How it was calculated')),
      visits.map(calculation)),
    h('ol.way', next && h('li.next', t('下一步：', 'Next: '), t(...next)),
      way.map(({ operation, timeMs }, index) =>
        h(index === 0 ? 'li.now' : 'li', t(...names[operation]), h('small', time(timeMs))))));
}

export async function claimsPage() {
  /** @type {{ claims: Claim[] }} */
  const { claims } = await call('GET', '/claims');
  const count = claims.filter(({ status }) => STATUSES[status][1]).length;
  const year = yearSection(await call('POST', '/year', {}));
  if (claims.length === 0) {
    return [h('h1', t('没有您的报销单。', 'You have no claim.')), year,
      note(t('窗口受理后，这里会显示每一步。', 'Once a counter has your claim, each step appears here.'))];
  }
  const owing = claims.filter(({ repayment }) => repayment);
  const owedFen = owing.reduce((fen, { repayment }) => fen + (repayment?.fen ?? 0), 0);
  if (owedFen > 0) {
    return [h('h1', t(`请退回多付的 ${yuan(owedFen)}。`, `Please repay ${yuan(owedFen)}.`)), owing.map(claimSection),
      year, claims.filter(({ repayment }) => !repayment).map(claimSection)];
  }
  return [
    h('h1', count === 0 ? t('您的报销都已办结。', 'All your claims are settled.')
      : t(`${count} 笔报销正在办理。`, `Claims under way: ${count}`)),
    year, claims.map(claimSection),
  ];
}
