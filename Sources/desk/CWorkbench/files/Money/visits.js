// Each visit's way from its eligible amount to its grant, with the rows of the policy.

import { forClerks } from '../api.js';
import { h, joined } from '../dom.js';
import { message, note, recorded, table } from '../parts.js';
import { amount, day, t, yuan } from '../words.js';
import { OPEN_FACTS } from './grant.js';

/**
 * @typedef {{ row: number, conditions: string, bands: string, baseFen: number, beforeFen: number,
 *   deductedFen: number, capFen: number, usedFen: number, dueFen: number,
 *   terms?: { words: string, fen: number }[] }} Step
 * @typedef {{ careDate: number, source: string, policy: string, eligibleFen: number, steps: Step[],
 *   obstacle?: string, paidFen: number, cutFen: number, earlierFen: number,
 *   grantedFen: number }} Visit
 * @typedef {{ code: string, field: string, value: string, remedy: string }} Note
 */

/** @param {Step} step */
const stepRow = (step) => [
  [recorded(step.conditions),
    h('small', t(`第 ${step.row} 行 · ${step.bands}`, `Row ${step.row} · ${step.bands}`)),
    step.terms?.map(({ words, fen }) => h('small', recorded(words), ` ${amount(fen)}`))],
  [amount(step.baseFen), step.beforeFen > 0
    && h('small', t(`此前 ${amount(step.beforeFen)}`, `after ${amount(step.beforeFen)}`))],
  amount(step.deductedFen),
  [amount(step.dueFen), step.capFen > 0 && h('small', t('限额尚余 ', 'cap left '),
    amount(Math.max(0, step.capFen - step.usedFen)))],
];

/** @param {Visit} visit */
function visitTable(visit) {
  /** @type {Record<string, string>} */
  const sources = {
    discharge: t('出院', 'Discharged'), visit: t('就诊', 'Visit'),
    handler: t('经办人填报', 'Stated by the handler'),
    settlement: t('结算', 'Settled'), issue: t('开票', 'Issued'),
  };
  /** @type {[string, number][]} */
  const less = [[t('已在医院或他单支付', 'paid already'), visit.paidFen],
    [t('超出票据余额', 'above the invoice'), visit.cutFen], [t('原已核定', 'granted before'), visit.earlierFen]];
  return [
    note(joined([`${sources[visit.source]} ${day(visit.careDate)}`, recorded(visit.policy),
      ...less.filter(([, fen]) => fen !== 0).map(([title, fen]) => `${title} ${yuan(fen)}`),
      t('本次 ', 'this visit ') + yuan(visit.grantedFen)])),
    visit.obstacle && message('bad', t('就诊当日没有待遇资格。', 'Nothing is due for this day of care.')),
    table([t('政策条目', 'Policy row'), { right: t('基数', 'Base') },
      { right: t('起付线', 'Deductible') }, { right: t('应付', 'Due') }], visit.steps.map(stepRow)),
  ];
}

/** @param {Visit[]} [visits] */
export const visitTables = (visits = []) => h('div.visits', visits.map(visitTable));

/**
 * The things that handler and reviewers should look at.
 * @param {Note[]} [notes]
 */
export const noteMessages = (notes = []) => notes.map(({ code, field, value, remedy }) => {
  /** @type {Record<string, string>} */
  const sentences = {
    'claim.other_insurance': t(`票据上的险种是 ${value}，与这张报销单的不同。请核对。`,
      `The papers state insurance ${value}, which is not this claim's. Check it.`),
    'claim.no_enrolment': t('链上没有此人的参保登记，请核对参保情况。',
      "The ledger has no enrolment of this person. Check the person's insurance."),
    'claim.all_pooled': t(`手填的 ${value} 元全部计入统筹；含大病或救助的，请分基金填写。`,
      `The typed ${value} yuan all count as pooled; if other funds pay a part, divide them.`),
    'claim.typed': t(`金额是经办人填写的；按政策是 ${value} 元。`,
      `The handler typed the amount; the policy gives ${value} yuan.`),
    'claim.stated_fact': t(`“${value}”是经办人填写的，请对照材料。`,
      `The handler stated "${value}". Check it against the papers.`),
    'claim.stated_distinct': t(`${field} 可能是同一次就医。经办人的理由：“${value}”。请对照两份原件。`,
      `${field} may be of the same visit. The handler's reason: "${value}". Compare both originals.`),
    'claim.stated_reason': t(`经办人的理由：“${value}”。请对照材料。`,
      `The handler's reason: "${value}". Check it against the papers.`),
    'claim.unconfirmed_entry': t(`登记“${value}”决定适用的政策行，但只有一人经手。请对照材料，并在账户页复核。`,
      `One person made the entry "${value}", on which the policy's row depends. Check its papers, and confirm it on the account's page.`),
    'claim.undivided': t(`没有按目录分解费用，${value} 元计入政策范围内。请对照材料。`,
      `No catalogue divided the bills, and ${value} yuan count as eligible. Check that against the papers.`),
    'claim.differs': t(`按现在的情况应差 ${value} 元，请受理岗重算差额。`,
      `Today it is due a difference of ${value} yuan. A handler corrects it.`),
  };
  if (OPEN_FACTS.includes(code)) return message('wait', forClerks({ code, field, value, remedy })?.[0]);
  return message('wait', sentences[code] ?? `${value}: ${remedy}`);
});
