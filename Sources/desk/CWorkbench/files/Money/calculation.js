// How a claim's amount comes about, line by line.

import { h, svg } from '../dom.js';
import { recorded, table } from '../parts.js';
import { amount, t } from '../words.js';
import { noteMessages, visitTables } from './visits.js';

/**
 * @typedef {{ name: string, grade: string, yuan: string, eligibleYuan: string }} Line
 * @typedef {{ totalFen: number, overLimitFen: number, classBFen: number, uncoveredFen: number,
 *   eligibleFen: number, grantedFen: number, setOffFen: number }} Assessed
 * @typedef {Assessed & { deductibleFen: number, benefitFen: number, pooledFen: number,
 *   catalogue: string, policy: string, lines: Line[], visits: import('./visits.js').Visit[],
 *   notes: import('./visits.js').Note[] }} Calculation
 * @typedef {[string, number, Line[]?]} Row
 */

/** @param {Line[]} lines */
function items(lines) {
  /** @type {Record<string, string>} */
  const grades = { a: t('甲类', 'A'), b: t('乙类', 'B'), none: t('目录外', 'Not listed') };
  return table(
    [t('项目', 'Item'), t('类别', 'Class'), { right: t('金额', 'Amount') },
      { right: t('政策范围内', 'Eligible') }],
    lines.map((line) => [recorded(line.name), grades[line.grade], line.yuan, line.eligibleYuan]));
}

/**
 * The steps from the eligible part to the grant.
 * @type {(a: Assessed, c?: Calculation) => Row[]}
 */
function policyRows({ eligibleFen, grantedFen, setOffFen }, calculation) {
  const covered = grantedFen + setOffFen;
  if (calculation?.eligibleFen !== eligibleFen) {
    return [[t('起付线、个人承担和统筹已付', "Deductible, own share and fund's part"),
      eligibleFen - covered]];
  }
  const { deductibleFen, benefitFen, pooledFen } = calculation;
  const due = calculation.grantedFen + calculation.setOffFen;
  const pooled = Math.min(pooledFen, benefitFen);
  return [
    [t('起付线', 'Deductible'), deductibleFen],
    [t('按比例个人承担', "The person's share"), eligibleFen - deductibleFen - benefitFen],
    [t('统筹基金已在医院支付', 'Paid by the fund at the hospital'), pooled],
    [t('其他基金已付或已报销的部分', 'Paid by other funds, or reimbursed'),
      benefitFen - pooled - due],
    [t('经办人调整', "The handler's change"), due - covered],
  ];
}

/**
 * @param {Assessed} figures
 * @param {Calculation} [calculation] It adds the items, and the steps of the policy.
 */
export function calculationList(figures, calculation) {
  const { totalFen, grantedFen } = figures;
  const lines = calculation?.lines ?? [];
  const graded = (/** @type {string} */ wanted) => lines.filter(({ grade }) => grade === wanted);
  const reduced = lines.filter((one) =>
    one.grade !== 'none' && Number(one.eligibleYuan) < Number(one.yuan));
  /** @type {Row[]} */
  const deductions = [
    [t('超限价', 'Above the price limit'), figures.overLimitFen, reduced],
    [t('乙类先自付', 'Paid first of class B'), figures.classBFen, graded('b')],
    [t('目录外全自费', 'Outside the catalogue'), figures.uncoveredFen, graded('none')],
    ...policyRows(figures, calculation),
    [t('抵扣原票据已报销的部分', 'Set off against the earlier invoice'), figures.setOffFen],
  ];
  const percent = (/** @type {number} */ fen) => `${100 * Math.max(0, fen) / (totalFen || 1)}%`;
  /** @type {(look: string, row: Row, text: string, from: number) => Element} */
  function line(look, [title, fen, own = []], text, from) {
    const cells = [h('span', title), h('span.right', text), svg('svg', { 'aria-hidden': 'true' },
      svg('rect', { x: percent(from), width: percent(Math.abs(fen)), height: 14, rx: 2 }))];
    return h(`li.${look}`,
      own.length > 0 ? h('details', h('summary', cells), items(own)) : h('div', cells));
  }
  let left = totalFen;
  const list = h('ol.calculation',
    line('whole', [t('费用总额', 'Total costs'), totalFen, lines], amount(totalFen), 0),
    deductions.filter(([, fen]) => fen !== 0).map((row) => {
      const [before, fen] = [left, row[1]];
      left -= fen;
      return line('less', row, `${fen > 0 ? '−' : '+'} ${amount(Math.abs(fen))}`,
        Math.min(before, left));
    }),
    line('granted', [t('核定支付', 'Granted'), grantedFen], amount(grantedFen), 0));
  return [noteMessages(calculation?.notes), list, visitTables(calculation?.visits)];
}
