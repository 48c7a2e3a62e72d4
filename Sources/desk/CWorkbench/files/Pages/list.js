// The list of any kind. Filters stand in the address, so a list can be sent to a colleague.

import { call, request } from '../api.js';
import { download, fill, h } from '../dom.js';
import { control, form } from '../forms.js';
import { factsOf, labelOf, pluralOf, recordTable, shown, unitOf } from '../kinds.js';
import {
  attempt, badge, button, chooseFiles, dialog, heading, link, message, note, printButton, recorded,
  section,
} from '../parts.js';
import { search } from '../Proofs/ledger.js';
import { fieldOf, fieldsOf, isEnum } from '../Proofs/schemas.js';
import { go } from '../router.js';
import { amount, counted, t } from '../words.js';
import { chipsOf } from './chips.js';
import { droppedFiles, meantFiles } from './dropped.js';
import { importDialog, tableActions } from './imports.js';

const ROWS = 50;
const FOR_PEOPLE = { columns: 'all', codes: 'words', lastRow: 'total' };

export const eachProven = () =>
  badge('proven', t('每条都已证明，可能不全', 'Each is proven; some may be missing'));

/** The facts in which people look for a part of a name. */
export const namesOf = (kind) =>
  kind.names ?? ['institutionName', 'title'].filter((name) => kind.filters.includes(name));

export async function listPage(kind, { query }) {
  const { cursor: _, limit: __, ...asked } = query;
  const [{ records, cursor }, totals] = await Promise.all([
    search(kind, { ...query, limit: ROWS }),
    // The records matter more than their sum.
    call('GET', `/totals/${kind.name}?${new URLSearchParams(asked)}`).catch(() => null),
  ]);
  const address = (changes) => `/${kind.name}?${new URLSearchParams(
    Object.entries({ ...query, cursor: '', ...changes }).filter(([, value]) => value))}`;
  const change = (changes) => go(address(changes));
  const filters = filtersOf(kind, query);
  const chips = chipsOf(kind, filters, query, change);
  const shownElsewhere = ['status', ...chips.flatMap(({ names }) => names)];
  const chosen = filters.filter(({ name }) => query[name] && !shownElsewhere.includes(name));
  const cleared = Object.fromEntries(filters.map(({ name }) => [name, '']));
  const filter = () => dialog(t('筛选', 'Filter'), form(
    filters.map((field) => control(field, query[field.name])), t('筛选', 'Filter'),
    (values) => change({ ...cleared, ...values }))).classList.add('filters');
  const takesFiles = kind.imports && kind.dropsFiles !== false;
  const record = (files) => kind.takeFiles?.(kind, files) ?? importDialog(kind, files);
  const choose = (attributes) => () =>
    chooseFiles((files) => record(meantFiles(files)), attributes);
  function ondrop(event) {
    if (!event.dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    attempt(async () => record(await droppedFiles(event.dataTransfer)));
  }
  const isFiltered = Object.keys(asked).length > 0;
  return h(takesFiles ? 'div.list.takes' : 'div.list', takesFiles ? { ondrop } : {},
    heading({
      title: pluralOf(kind),
      below: takesFiles
        && t('把文件、文件夹或压缩包拖到这里即可上链。', 'Drop files, folders or ZIP archives here to record them.'),
      actions: [
        kind.listActions?.(kind),
        takesFiles && [
          button(t('文件上链', 'Record files'), choose({ multiple: true }), { key: 'I' }),
          button(t('文件夹上链', 'Record a folder'), choose({ webkitdirectory: true }),
            { look: 'folder' }),
        ],
        tableActions(kind),
        button(t('导出', 'Export'), () => exportList(kind, query), { key: 'X' }), printButton(),
      ],
    }),
    kind.aboveList?.(kind),
    section(t('最近变动', 'Latest changes'), statusTabs(kind, query, totals, address),
      h('div.chips', chips.map(({ element }) => element),
        button(t('筛选', 'Filter'), filter, { key: 'F', look: 'chip' }),
        chosen.map((field) => h('a.chip.chosen', { href: address({ [field.name]: '' }) },
          field.title, ' ', shown(field, query[field.name]), ' ×')),
        isFiltered && link(`/${kind.name}`, t('清除条件', 'Clear'))),
      records.length === 0 ? note(t('工作台没有找到记录。', 'The desk found no records.'))
        : recordTable(kind, records),
      (records.length > 0 || cursor) && h('div.foot',
        t(`本页 ${records.length} 件`, `${counted(records.length, 'record')} here`), eachProven(),
        cursor && link(address({ cursor }), t(`后 ${ROWS} 条`, `Next ${ROWS}`))),
      totals?.count > 0 && totalLine(kind, totals)));
}

const figure = (count) => count.toLocaleString('en');

/** With counts, a status that no record has gives no tab. */
function statusTabs(kind, query, totals, address) {
  const counts = totals?.statuses ?? {};
  const isExact = totals && totals.complete !== false;
  const tab = (status, text, count = 0) => h('a',
    { href: address({ status }), 'aria-current': query.status === status && 'true' },
    text, totals && [' ', h('b', figure(count), !isExact && '+')]);
  const statuses = fieldsOf(fieldOf(kind.value, 'status')?.type)
    .filter(({ name }) => !isExact || counts[name] > 0 || name === query.status);
  const all =
    query.status ? Object.values(counts).reduce((sum, count) => sum + count, 0) : totals?.count;
  return h('div.tabs', tab(undefined, t('全部', 'All'), all),
    statuses.map((entry) => tab(entry.name, labelOf(entry), counts[entry.name])));
}

/** The sums of the list's columns of amounts, over all its pages. */
function totalLine(kind, { count, sums, complete }) {
  const fields = factsOf(kind).filter(({ name }, place) =>
    name in sums && (kind.columns?.includes(name) ?? place < 3));
  const start = complete === false
    ? t(`最近 ${figure(count)} 件（更早的没有算入）`, `The newest ${figure(count)}, without earlier ones`)
    : t(`共 ${figure(count)} 件`, `${figure(count)} in all`);
  return h('div.total',
    h('strong', start,
      fields.map((field) => t(`，${labelOf(field)}合计 ${amount(sums[field.name])}\u00a0元`,
        `; ${labelOf(field).toLowerCase()} ¥${amount(sums[field.name])}`)), t('。', '.')),
    badge('reported', t('工作台统计，未经证明', 'Counted by the desk, not proven')));
}

/** All that the filters find, from the first row on, whichever page is on the screen. */
export function exportList(kind, { cursor: _, ...filters }, format = 'xlsx') {
  const isWorkbook = format === 'xlsx';
  const body = h('div', { 'aria-live': 'polite' });
  async function save(query, part) {
    fill(body, note(t('工作台正在生成文件…', 'The desk is making the file…')));
    const response = await request('GET', `/exports/${kind.name}?${new URLSearchParams(query)}`);
    const cursor = response.headers.get('Yilian-Cursor');
    const name = `${kind.name}${cursor || part > 1 ? `-${part}` : ''}.${format}`;
    download(name, await response.blob());
    fill(body, cursor ? [
      message('wait', recorded(name), t(' 已达行数上限，后面可能还有记录。', ' is cut off; more may follow.')),
      button(t('导出下一部分', 'Export the next part'), () => save({ ...query, cursor }, part + 1)),
    ] : message('', recorded(name), t(' 已到列表末尾。', ' reaches the end of the list.')));
    // Who closed the box and went on must still learn that rows are missing.
    if (cursor && !body.isConnected) show();
    body.querySelector('button')?.focus();
  }
  const units = isWorkbook ? t('金额以元计。', ' Amounts are in yuan.') : t(
    '金额以分计。CSV 供程序读取：电子表格会改动其中的长号码。',
    ' Amounts are in fen. CSV is for programs: spreadsheets change its long numbers.');
  const show = () => dialog(t('导出', 'Export'), body,
    note(badge('reported'), ' ',
      t('文件不带证明，可能不全。', 'The file has no proofs, and may miss records.'), units),
    isWorkbook && button(t('另存为 CSV', 'Save as CSV'), () => exportList(kind, filters, 'csv')));
  show();
  const choices = isWorkbook ? { format, lang: t('zh', 'en'), amounts: 'yuan', ...FOR_PEOPLE } : {};
  return save({ ...filters, ...choices }, 1);
}

function filtersOf(kind, query) {
  const nested = factsOf(kind).filter(({ type }) => !isEnum(type)).flatMap((outer) =>
    fieldsOf(outer.type).map((field) =>
      ({ ...field, name: outer.name + field.name[0].toUpperCase() + field.name.slice(1) })));
  const known = [...factsOf(kind), ...nested, fieldOf(kind.value, 'status')];
  return kind.filters.flatMap((name) => {
    const field = known.find((one) => one.name === name) ?? { name, type: 'string' };
    const [title, unit] = [labelOf(field), unitOf(field)];
    if (field.type === 'bytes') return [];
    if (namesOf(kind).includes(name)) {
      // A link from a report has the whole name.
      const names = query[name] ? [`${name}.part`, name] : [`${name}.part`];
      return names.map((one) => ({ ...field, title, name: one }));
    }
    if (!unit) return [{ ...field, title }];
    return [['min', '≥'], ['max', '≤']].map(([end, sign]) =>
      ({ ...field, unit, name: `${name}.${end}`, title: `${title} ${sign}` }));
  }).sort((a, b) => Boolean(b.unit) - Boolean(a.unit));
}
