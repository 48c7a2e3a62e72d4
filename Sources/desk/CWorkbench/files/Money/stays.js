// The stays of an institution that is paid by points, each with the way to its amount.

import { call, hasRole } from '../api.js';
import { fill, h } from '../dom.js';
import { kindNamed, linkTo } from '../kinds.js';
import { badge, failure, note, pairs, recorded, section, table, withCode } from '../parts.js';
import { button } from '../typed.js';
import { amount, t, word, yuan } from '../words.js';

const ROWS_MAX = 200;

/** @param {any} stay */
function formulaOf({ weighing, factor }) {
  if (!weighing) return t('按项目', 'By item');
  const { terms } = weighing;
  /** @type {Record<string, string>} */
  const formulas = {
    NORMAL: terms,
    LOW: t(`低倍率：${terms}`, `Low costs: ${terms}`),
    HIGH: t(`高倍率：${terms}`, `High costs: ${terms}`),
    DAYS: t(`${terms} 床日`, `${terms} days`),
  };
  return [formulas[weighing.formula] ?? h('span.wait', t('核定点数', 'Assessed points')),
    factor && factor !== '1' && h('small.wait', t(`病例系数 ${factor}`, `Case factor ${factor}`))];
}

/** @param {any} stay */
const cells = (stay) => [
  [stay.settlements.map((/** @type {string} */ key) => h('div', linkTo({ kind: kindNamed('settlement'), key }))),
    stay.group && h('small', recorded(stay.group))],
  formulaOf(stay),
  stay.weighing ? `${stay.weighing.points} × ${stay.value}` : '',
  amount(stay.totalFen - stay.pooledFen),
  [amount(stay.dueFen), Object.entries(stay.deductedFen).map(([fund, fen]) =>
    h('small.wait', word(`fund.${fund.toUpperCase()}`), t('扣款 ', ' less '), amount(fen)))],
];

/** @param {string} item */
function lineWords(item) {
  /** @type {Record<string, string>} */
  const known = {
    items: t('按项目付费', 'By item'), findings: t('稽核扣款', 'Findings'),
    assessed: t('调整金额', 'Assessed amount'), other: t('其他报销单', 'Other claims'),
  };
  return known[item] ?? [t('按点数付费 ', 'By points '), recorded(item.replace(/^points\./, ''))];
}

/** @param {any} year */
const yearParts = ({ stays, stayCount, lines, dueFen, notes }) => [
  notes.map((/** @type {string} */ text) => h('p.wait', withCode(text))),
  pairs([...lines.map((/** @type {any} */ { item, fen }) => [lineWords(item), yuan(fen)]),
    [t('全年至今应付', 'Due for the year so far'), h('strong', yuan(dueFen))]]),
  stays.length > 0 && table([word('settlement'), t('点数算法', 'Formula'), t('点数 × 点值', 'Points × value'),
    { right: t('个人和其他基金', 'Paid by others') }, { right: t('统筹应付（元）', 'Pooled due (¥)') }],
  stays.slice(0, ROWS_MAX).map(cells)),
  stayCount > ROWS_MAX && note(t(`另有 ${stayCount - ROWS_MAX} 例。有人为系数或点数的排在最前。`,
    `${stayCount - ROWS_MAX} more stays. Those with a chosen factor or points stand first.`)),
];

/**
 * A button that shows the stays in `place`. Opening the case tables is recorded, so nothing else does.
 * @param {string | number} period A month or a year.
 * @param {{ institution: string, insurance: string }} party
 * @param {Element} place
 */
export const staysButton = (period, { institution, insurance }, place) =>
  hasRole('opener') && button(t('逐例明细', 'Explain each stay'), async () => {
    fill(place, note(t('正在核算…', 'Calculating…')));
    try {
      const { years } = await call('POST', `/months/${period}/stays`, { institutions: [institution], insurance });
      fill(place, section([t('逐例明细 ', 'Stays of '), recorded(institution)], badge('reported'), years.map(yearParts)));
    } catch (error) {
      fill(place, failure(error));
    }
    place.scrollIntoView({ block: 'nearest' });
  });
