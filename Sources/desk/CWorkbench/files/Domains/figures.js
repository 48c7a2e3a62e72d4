// The figures of a plan, of a point's value or of a table of rights, as payments would use them.

import { call, pathOf } from '../api.js';
import { fill, h } from '../dom.js';
import { control } from '../forms.js';
import { addressOf, linkTo } from '../kinds.js';
import { ask } from '../Money/work.js';
import { announce, badge, message, note, pairs, recorded, section, table } from '../parts.js';
import { go } from '../router.js';
import { sendOnce } from '../steps.js';
import { button } from '../typed.js';
import { dayAt, t, yuan } from '../words.js';

/**
 * @typedef {import('../Money/work.js').Proven<'publication'>} Proven
 * @typedef {{ title: string, headings: string[], rows: string[][], count: number }} Sheet
 * @typedef {{ plan: string, through: number, stays: number, points: string, pooledFen: number,
 *   othersFen: number, value: string }} Value
 * @typedef {{ sheets: Sheet[], value?: Value,
 *   calculation?: { plannedFen: number, shareBp: number, fundFen: number } }} Figures
 */

const ROWS_MAX = 200;

export const isValue = (/** @type {{ key: string }} */ { key }) => /-DZ\d+$/.test(key);

/** @type {(record: Proven) => Promise<Figures>} */
export const readFigures = ({ kind, key }) => call('GET', `${pathOf(kind, key)}/figures`);

/** @type {(sheet: Sheet) => unknown} */
const onlyRow = ({ headings, rows: [row] }) =>
  h('div.terms', pairs(headings.map((heading, place) => [recorded(heading), recorded(row[place])])));

/** @param {Sheet} sheet */
function sheetTable({ headings, rows, count }) {
  const place = h('div.preview');
  /** @param {string} text */
  function show(text) {
    const found = rows.filter((row) => row.some((cell) => cell.includes(text)));
    const rest = (text ? found.length : count) - ROWS_MAX;
    fill(place, h('div.rows', { tabindex: 0 },
      table(headings.map(recorded), found.slice(0, ROWS_MAX).map((row) => row.map(recorded)))),
    rest > 0 && note(t(`另有 ${rest} 行，请按编码查找。`, `${rest} more rows: find them by their code.`)));
  }
  show('');
  const oninput = (/** @type {any} */ { target }) => show(target.value.trim());
  return [count > ROWS_MAX && h('label.finder', h('span', t('按编码查找', 'Find by code')),
    h('input', { autocomplete: 'off', oninput })), place,
  count > rows.length && message('wait', t(`这里只有前 ${rows.length} 行。其余的请打开原件查看。`,
    `Only the first ${rows.length} rows are here. Open the contents for the others.`))];
}

/** @type {(record: Proven, figures: Figures) => unknown} */
function valuePairs({ kind }, { value, calculation }) {
  if (!value) return null;
  const { plannedFen = 0, shareBp = 0, fundFen = 0 } = calculation ?? {};
  const [pooled, planned, others, fund] = [value.pooledFen, plannedFen, value.othersFen, fundFen].map(yuan);
  const share = `${shareBp / 100}%`;
  const way = plannedFen >= value.pooledFen
    ? `${pooled} + ${share} × (${planned} − ${pooled})` : `${planned} + ${share} × (${pooled} − ${planned})`;
  return pairs([
    [t('方案', 'Plan'), linkTo({ kind, key: value.plan })],
    [t('计到', 'Through'), t(`${value.through}，共 ${value.stays} 例`, `${value.through}, with ${value.stays} stays`)],
    calculation && [t('这些月份的预算', 'Budget of these months'), planned],
    [t('统筹基金已记账', 'Pooled shares'), pooled],
    calculation && [t('基金给付', 'The fund gives'), [fund, h('small', way)]],
    [t('个人和其他基金', 'Paid by others'), others], [t('总点数', 'Points'), value.points],
    [t('点值', 'Value of a point'), [h('strong', t(`${value.value} 元`, `¥${value.value}`)),
      calculation && h('small', `(${fund} + ${others}) ÷ ${value.points}`)]],
  ]);
}

/** @type {(record: Proven, figures: Figures) => unknown[]} */
export const figureSections = (record, figures) => [
  figures.value && section(t('点值是怎么算的', 'How the value was calculated'), badge('reported'), valuePairs(record, figures)),
  figures.sheets.map((sheet, place) => section([recorded(sheet.title), sheet.count > 1 && ` · ${sheet.count}`], badge('reported'),
    place === 0 && figures.sheets.length > 1 ? onlyRow(sheet) : sheetTable(sheet))),
];

/**
 * The same in the question before an approval: short sheets whole, long ones by their size.
 * @type {(record: Proven, figures: Figures) => unknown[]}
 */
export const figuresInBrief = (record, figures) => [valuePairs(record, figures),
  figures.sheets.map((sheet, place) => {
    if (place === 0 && figures.sheets.length > 1) return onlyRow(sheet);
    return sheet.count <= 5 ? sheetTable(sheet)
      : note(recorded(sheet.title), t(`：${sheet.count} 行，见页面。`, `: ${sheet.count} rows, as on the page.`));
  })];

/**
 * Calculates the value of a plan's points, and proposes it.
 * @param {Proven} plan
 */
export function valueButton(plan) {
  const title = t('计算点值', 'Calculate the value');
  const year = Math.floor(plan.value.facts.fromDate / 10_000);
  const lastEnded = Math.min(100 * year + 12, Math.floor(dayAt(Date.now()) / 100) - 1);
  const through = () => control({
    name: 'through', type: 'uint32', required: true, attributes: { min: 100 * year + 1, max: 100 * year + 12 },
    title: t('计到哪个月（年月）', 'Last month that counts (yyyymm)'),
  }, lastEnded);
  return button(title, () => ask(title, recorded(plan.value.facts.title), async (values, say) => {
    const { key, value } = await sendOnce(plan, 'value', values, say);
    announce(badge('reported'), t(`点值是 ${value} 元。`, `A point is worth ¥${value}.`));
    dispatchEvent(new Event('step'));
    await go(addressOf({ kind: plan.kind, key }));
  }, {
    controls: [through()],
    above: note(t('按预算和已确认的分组算出点值，由第二人审批后生效。年度清算需要计到 12 月的点值。',
      'The budget and the confirmed groups give the value, and a second person approves it. The clearing needs that of December.')),
  }));
}
