// A table becomes a new publication or changes one, and a publication shows its rows.

import { call, pathOf, request } from '../api.js';
import { download, fill, h } from '../dom.js';
import { control, form, textControl, valuesOf } from '../forms.js';
import { addressOf } from '../kinds.js';
import { newNumber } from '../Money/work.js';
import { isTable, kindOfTable, tableControl } from '../Pages/tables.js';
import { announce, badge, dialog, failure, note, recorded, section, table } from '../parts.js';
import { confirm } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { sendOnce } from '../steps.js';
import { button, heading, us } from '../typed.js';
import { t } from '../words.js';
import { period } from './proposal.js';

/**
 * @typedef {import('../Money/work.js').Proven<'publication'>} Proven
 * @typedef {import('../Money/work.js').Say} Say
 */

/**
 * A control with the import's options and the table's preview under them. It gives the query.
 * @param {string} sort
 * @param {File} file
 * @param {() => unknown} fromDate
 */
export function itemsControl(sort, file, fromDate) {
  const options = sort !== 'CATALOGUE' ? [] : [
    control({
      name: 'classBPercent', type: 'uint32', attributes: { max: 100 },
      title: t('乙类先自付（%），用于没有写明的条目', 'Paid first of class B (%), where entries do not say'),
    }, undefined),
    control({
      name: 'only', type: 'string', attributes: { placeholder: 'group=310' },
      title: t('只取某一人员类别、区划或类型的行', 'Only the rows of one group, region or type'),
    }, undefined),
  ];
  const given = () => valuesOf([...options, { name: 'fromDate', read: fromDate }]);
  const rows = tableControl(sort.toLowerCase(), file, undefined, given);
  for (const { element } of options) element.addEventListener('change', rows.show);
  return {
    name: 'items', element: [...options, rows].map(({ element }) => element), show: rows.show,
    read: () => ({ ...given(), ...rows.read(), name: file.name }),
  };
}

/**
 * @param {{ kind: any, key: string }} record
 * @param {File} file
 * @param {Record<string, string>} query
 * @param {Say} say
 * @param {() => unknown} show Draws the publication's page.
 */
export async function sendItems({ kind, key }, file, query, say, show) {
  say(badge('sent'));
  /** @type {{ entries: number, receipts: any[], notes: string[], waitsForApproval: boolean }} */
  const { entries, receipts, notes, waitsForApproval } =
    await call('POST', `${pathOf(kind, key)}/items?${new URLSearchParams(query)}`, file);
  // A repeated import changes nothing, so it has no success to prove.
  const isProven = await Promise.all(receipts.map((one) => confirm(one, 'setItems')))
    .then(({ length }) => length > 0, () => false);
  announce(badge(isProven ? 'proven' : 'reported'),
    t(`${entries} 个条目已在链上。`, `${entries} entries are on the ledger.`),
    waitsForApproval && t('须由第二人审批后才生效。', ' They count once a second person approves.'));
  await show();
  // A table's notes were shown with its rows. Those of a page name the pages that are missing.
  if (!isTable(file) && notes.length > 0) {
    dialog(t('导入提示', 'Notes on the import'), notes.map((text) => note(recorded(text))));
  }
}

export const publishTitle = () => t('发布政策、目录或方案', 'Publish a policy, catalogue or plan');

/** The file of these sorts is published as it is. That of the others becomes entries. */
const isDocument = (/** @type {string} */ sort) => ['PLAN', 'RULE'].includes(sort);

/**
 * @param {{ kind: any, key: string }} record
 * @param {File | undefined} file
 * @param {Record<string, string>} facts
 * @param {Say} say
 */
async function sendDocument(record, file, facts, say) {
  const answer = await sendOnce({ ...record, isNew: true }, `publish?${new URLSearchParams(facts)}`,
    file ?? new File([], 'none'), say);
  const isProven = !answer.already
    && await confirm(answer, 'put').catch(() => confirm(answer, 'update')).then(() => true);
  announce(badge(isProven ? 'proven' : 'reported'),
    t('已提交，须由第二人审批后才生效。', 'It is submitted, and counts once a second person approves.'));
  dispatchEvent(new Event('step'));
  await go(addressOf(record));
}

/** @param {string} kind */
async function saveTemplate(kind) {
  const response = /** @type {Response} */ (await request('GET', `/templates/${kind}`));
  download(`${kind}-template.xlsx`, await response.blob());
}

/** @type {(kind: any, visit: import('../Money/work.js').Visit) => unknown} */
export function publishPage(kind, { state, query: given }) {
  const sort = control({
    name: 'sort', type: 'string', required: true, title: t('类别', 'Sort'),
    choices: [{ name: 'POLICY', title: t('待遇政策', 'Policy') },
      { name: 'CATALOGUE', title: t('医保目录', 'Catalogue') },
      { name: 'CODES', title: t('代码表', 'Table of codes') },
      { name: 'PLAN', title: t('按点数付费方案', 'Plan for points') },
      { name: 'RULE', title: t('监管规则或事项权限表', 'Rule, or table of rights') }],
  }, given.sort ?? 'POLICY');
  const first = control({ name: 'fromDate', type: 'uint32', required: true, title: t('生效日期', 'First day') },
    /^\d{4}$/.test(given.year) ? `${given.year}0101` : undefined);
  const input = /** @type {HTMLInputElement} */ (h('input', { type: 'file' }));
  const preview = h('div.preview');
  /** @type {{ element: unknown, show: () => unknown, read: () => object } | undefined} */
  let items;
  /** The kind of table that the file's headings show, of those that are published as they are. */
  let found = '';
  function showTable() {
    const [file, chosen] = [input.files?.[0], sort.read()];
    const whole = chosen === 'PLAN' ? 'plan' : found === 'rights' && found;
    input.required = chosen !== 'RULE';
    items = undefined;
    if (file && chosen && !isDocument(chosen)) items = itemsControl(chosen, file, first.read);
    else if (file && chosen && whole) items = tableControl(whole, file, {});
    fill(preview, items?.element, whole === 'rights'
      && note(t('事项权限表的编号从 ', 'Tables of rights are numbered from '), h('code', 'RIGHTS-1'), t(' 起依次编排。', ' on.')));
    preview.closest('form')?.querySelector('.outcome')?.replaceChildren();
  }
  async function takeFile() {
    const file = input.files?.[0];
    found = (file && await kindOfTable(file, ['plan', 'rights'])) ?? '';
    if (found) /** @type {HTMLSelectElement} */ (sort.element.querySelector('select')).value = found === 'plan' ? 'PLAN' : 'RULE';
    showTable();
  }
  sort.element.addEventListener('change', showTable);
  input.addEventListener('change', takeFile);
  first.element.addEventListener('change', () => items?.show());
  if (state.file) {
    const dropped = new DataTransfer();
    dropped.items.add(state.file);
    input.files = dropped.files;
  }
  takeFile();
  const controls = [
    sort, textControl('title', t('标题', 'Title'), undefined, {}),
    textControl('region', t('适用地区的区划代码', 'Code of the region in which it holds'),
      us.region ?? undefined, { pattern: String.raw`\d{6}`, inputmode: 'numeric', placeholder: '460100' }),
    textControl('number', [t('编号（机构的代码表填机构编号；全省的代码表填 ',
      "Number (for an institution's codes, its code; for a province's codes, "), h('code', 'CODES'), t('）', ')')],
    newNumber('GB'), { pattern: String.raw`[\w.\-]+` }),
    first,
    { name: 'file', element: h('label', h('span', t('表格', 'Table')), input), read: () => input.files?.[0] },
    { name: 'query', element: preview, read: () => items?.read() },
  ];
  /** @type {(values: any, say: Say) => Promise<void>} */
  function send({ region, number, file, query, ...facts }, say) {
    const record = { kind, key: `${region}:${number}` };
    return isDocument(facts.sort) ? sendDocument(record, file, facts, say)
      : sendItems(record, file, { ...facts, ...query }, say, () => go(addressOf(record)));
  }
  return [
    heading({
      title: publishTitle(),
      actions: [button(t('政策表模板', "A policy's template"), () => saveTemplate('policy')),
        button(t('方案模板', "A plan's template"), () => saveTemplate('plan'))],
      below: t('表格有误时不会发布任何内容。要修改已发布的政策或目录，请在它的页面上导入。',
        'A faulty table publishes nothing. To change a publication, import on its own page.'),
    }),
    h('section.publishing', form(controls, t('发布', 'Publish'), send)),
  ];
}

/** @param {any[]} rows */
function rowTable(rows) {
  if (rows.length === 0) return note(t('没有找到已生效的条目。', 'No approved entry was found.'));
  const cells = rows.map((row) =>
    new Map(row.cells.map((/** @type {any} */ cell) => [cell.column, cell.new])));
  // The row's title has its name.
  const columns = [...new Set(cells.flatMap((own) => [...own.keys()]))]
    .filter((column) => column !== '序号' && column !== '名称');
  return h('div.rows', { tabindex: 0 }, table([t('条目', 'Entry'), ...columns],
    rows.map((row, index) => [[recorded(`${row.code} ${row.title}`), period(row)],
      ...columns.map((column) => cells[index].has(column) && recorded(cells[index].get(column)))])));
}

/** @param {Proven} record */
export function rowSection({ kind, key }) {
  const [list, rest] = [h('div.preview'), h('div')];
  /** @param {Record<string, string>} query */
  async function show(query) {
    const found = await call('GET', `${pathOf(kind, key)}/rows?${new URLSearchParams(query)}`);
    fill(list, rowTable(found.rows));
    return found.partial;
  }
  const code = textControl('code',
    t('这里不一定齐全。查一个编码', 'This may not be all. Show one code'), undefined, {});
  show({}).then((partial) => fill(rest, partial && form([code], t('显示', 'Show the code'), show)),
    (error) => fill(list, failure(error)));
  return section(t('条目', 'Entries'), badge('reported'), list, rest);
}
