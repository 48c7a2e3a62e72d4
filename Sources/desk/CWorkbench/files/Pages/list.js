// The list of any kind. Filters stand in the address, so a list can be sent to a colleague.

import { call, request } from '../api.js';
import { download, fill, h } from '../dom.js';
import { control, form } from '../forms.js';
import { factsOf, labelOf, linkTo, pluralOf, recordTable, shown, unitOf } from '../kinds.js';
import {
  attempt, badge, button, chooseFiles, dialog, failure, heading, link, message, note, pairs,
  printButton, section,
} from '../parts.js';
import { read, search } from '../Proofs/ledger.js';
import { fieldOf, fieldsOf, isEnum } from '../Proofs/schemas.js';
import { go, redraw } from '../router.js';
import { counted, t, word } from '../words.js';

const ROWS = 50;

export const eachProven = () =>
  badge('proven', t('每条都已证明，可能不全', 'Each is proven; some may be missing'));

export async function listPage(kind, { query }) {
  const { records, cursor } = await search(kind, { ...query, limit: ROWS });
  const address = (changes) => `/${kind.name}?${new URLSearchParams(
    Object.entries({ ...query, cursor: '', ...changes }).filter(([, value]) => value))}`;
  const tab = (status, text) => h('a',
    { href: address({ status }), 'aria-current': query.status === status && 'true' }, text);
  const statuses = fieldsOf(fieldOf(kind.value, 'status').type);
  const filters = filtersOf(kind);
  const chosen = filters.filter(({ name }) => query[name]);
  const filter = () => dialog(t('筛选', 'Filter'), form(
    filters.map((field) => control(field, query[field.name])), t('筛选', 'Filter'),
    (values) => go(`/${kind.name}?${new URLSearchParams(values)}`))).classList.add('filters');
  const record = (files) => importDialog(kind, files);
  function ondrop(event) {
    event.preventDefault();
    attempt(() => record([...event.dataTransfer.files]));
  }
  return h('div.list', kind.imports ? { ondrop } : {},
    heading({
      title: pluralOf(kind),
      below: kind.imports && t('把文件拖到这里即可上链。', 'Drop files here to record them.'),
      actions: [
        kind.listActions?.(),
        kind.imports && button(t('文件上链', 'Record files'),
          () => chooseFiles(record, { multiple: true }), { key: 'I' }),
        kind.imports && kind.hasTemplate
          && button(t('导入模板', 'Template'), () => saveTemplate(kind)),
        button(t('筛选', 'Filter'), filter, { key: 'F' }),
        button(t('导出', 'Export'), () => exportList(kind, query), { key: 'X' }), printButton(),
      ],
    }),
    section(t('最近变动', 'Latest changes'),
      h('div.tabs', tab(undefined, t('全部', 'All')),
        statuses.map((entry) => tab(entry.name, labelOf(entry)))),
      chosen.length > 0 && h('div.tabs', chosen.map((field) => link(address({ [field.name]: '' }),
        field.title, ' ', shown(field, query[field.name]), ' ×'))),
      records.length === 0 ? note(t('工作台没有找到记录。', 'The desk found no records.')) : [
        recordTable(kind, records),
        h('div.foot', t(`${records.length} 件`, counted(records.length, 'record')), eachProven(),
          cursor && link(address({ cursor }), t(`后 ${ROWS} 条`, `Next ${ROWS}`))),
      ]));
}

/** The empty workbook that an import of this kind reads. */
async function saveTemplate(kind) {
  const response = await request('GET', `/templates/${kind.name}`);
  download(`${kind.name}-template.xlsx`, await response.blob());
}

/** All that the filters find, from the first row on, whichever page is on the screen. */
function exportList(kind, { cursor: _, ...filters }, format = 'xlsx') {
  const isWorkbook = format === 'xlsx';
  const body = h('div', { 'aria-live': 'polite' });
  async function save(query, part) {
    fill(body, note(t('工作台正在生成文件…', 'The desk is making the file…')));
    const response = await request('GET', `/exports/${kind.name}?${new URLSearchParams(query)}`);
    const cursor = response.headers.get('Yilian-Cursor');
    const name = `${kind.name}${cursor || part > 1 ? `-${part}` : ''}.${format}`;
    download(name, await response.blob());
    fill(body, cursor ? [
      message('wait', t(`${name} 已达行数上限，后面可能还有记录。`, `${name} is cut off; more may follow.`)),
      button(t('导出下一部分', 'Export the next part'), () => save({ ...query, cursor }, part + 1)),
    ] : message('', t(`${name} 已到列表末尾。`, `${name} reaches the end of the list.`)));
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
  const choices = isWorkbook ? { format, lang: t('zh', 'en'), amounts: 'yuan' } : {};
  return save({ ...filters, ...choices }, 1);
}

function filtersOf(kind) {
  const nested = factsOf(kind).filter(({ type }) => !isEnum(type)).flatMap((outer) =>
    fieldsOf(outer.type).map((field) =>
      ({ ...field, name: outer.name + field.name[0].toUpperCase() + field.name.slice(1) })));
  const known = [...factsOf(kind), ...nested, fieldOf(kind.value, 'status')];
  return kind.filters.flatMap((name) => {
    const field = known.find((one) => one.name === name) ?? { name, type: 'string' };
    const [title, unit] = [labelOf(field), unitOf(field)];
    if (field.type === 'bytes') return [];
    if (!unit) return [{ ...field, title }];
    return [['min', '≥'], ['max', '≤']].map(([end, sign]) =>
      ({ ...field, unit, name: `${name}.${end}`, title: `${title} ${sign}` }));
  }).sort((a, b) => Boolean(b.unit) - Boolean(a.unit));
}

// Nothing leaves the ledger again, so a slip of the hand must not record a file.
function importDialog(kind, files) {
  const body = h('div', { 'aria-live': 'polite' },
    note(files.map(({ name }) => name).join(', ')),
    form(kind.importControls?.() ?? [], t('上链', 'Record'), async (options) => {
      fill(body);
      for (const file of files) {
        const outcome = h('div', badge('sent'));
        body.append(note(file.name), outcome);
        fill(outcome, await importFile(kind, file, options).catch(failure));
      }
      await redraw();
    }));
  dialog(t(`${files.length} 个文件上链`, `Record ${counted(files.length, 'file')}`), body);
}

async function importFile(kind, file, { person, ...options }) {
  const path = `/${kind.name}?${new URLSearchParams({ ...options, name: file.name })}`;
  const headers = person ? { 'Yilian-About': encodeURIComponent(person) } : {};
  const answer = await call('POST', path, file, headers).catch((error) => {
    if (error.records) return error;
    throw error;
  });
  const words = {
    recorded: t('已上链', 'Recorded'), known: t('已经上链，不用再交', 'Already recorded'),
    filed: t('已附在记录上', 'Filed with the record'), refused: t('被拒', 'Refused'),
    other: t('不是这一类文件', 'Not a file of this kind'),
  };
  const rows = [];
  for (const { key, outcome } of answer.records) {
    const record = ['recorded', 'known'].includes(outcome) && await read(kind, key);
    rows.push([record.value ? linkTo(record) : key || '–',
      badge(record.value ? 'proven' : 'reported', words[outcome] ?? word(outcome))]);
  }
  return [pairs(rows), answer instanceof Error && failure(answer)];
}
