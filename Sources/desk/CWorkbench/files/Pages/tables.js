// A table's rows as the desk reads them, before anything is written, and the user's answers to
// what the table leaves open.

import { call } from '../api.js';
import { fill, h } from '../dom.js';
import { failure, message, note, recorded, table } from '../parts.js';
import { counted, t } from '../words.js';

/**
 * @typedef {{ name: string, needed: boolean, letter?: string }} Column
 * @typedef {{ headings: string[], columns: Column[], rows: string[][], count: number,
 *   notes: string[], fault?: { code: string, remedy: string }, reason?: string }} Preview
 * @typedef {{ cells?: string, column?: string }} Choices
 */

const NOTES_SHOWN = 8;

export const isTable = (/** @type {File} */ file) => /\.(xlsx?|et|csv|tsv|txt|html?)$/i.test(file.name);

/**
 * The first of some kinds of table whose needed columns a file has.
 * @type {(file: File, kinds: string[]) => Promise<string | undefined>}
 */
export async function kindOfTable(file, kinds) {
  /** @type {(Preview | null)[]} */
  const previews = await Promise.all(kinds.map((kind) =>
    (isTable(file) ? call('POST', `/tables/${kind}`, file).catch(() => null) : null)));
  return kinds.find((_, place) => {
    const columns = previews[place]?.columns ?? [];
    return columns.length > 0 && columns.every(({ needed, letter }) => letter || !needed);
  });
}

/** @type {(place: number) => string} */
const letterOf = (place) =>
  (place < 26 ? '' : letterOf(Math.floor(place / 26) - 1)) + String.fromCharCode(65 + (place % 26));

/**
 * @param {string} title
 * @param {[string, string][]} options Each with its value and its words.
 * @param {string} value
 * @param {(value: string) => void} take
 */
function choice(title, options, value, take) {
  const select = /** @type {HTMLSelectElement} */ (h('select', { onchange: () => take(select.value) },
    options.map(([key, words]) => h('option', { value: key }, words))));
  select.value = value;
  return h('label', h('span', title), select);
}

/** @param {Preview} preview */
function rowsOf({ columns, rows, count, notes }) {
  const read = columns.flatMap((_, place) => (rows.some((row) => row[place]) ? [place] : []));
  const lines = notes.map((text) => note(recorded(text)));
  const more = lines.splice(NOTES_SHOWN);
  const sentence = count > rows.length
    ? t(`读到 ${count} 行，以下是前 ${rows.length} 行。`, `${count} rows are read. The first ${rows.length}:`)
    : t(`读到 ${count} 行。`, `Read: ${counted(count, 'row')}.`);
  return [
    read.length > 0 && [note(sentence), h('div.rows', { tabindex: 0 },
      table(read.map((place) => columns[place].name),
        rows.map((row) => read.map((place) => row[place] && recorded(row[place])))))],
    lines, more.length > 0 && h('details.fold',
      h('summary', t(`另有 ${more.length} 条提示`, `${more.length} more notes`)), more),
  ];
}

/**
 * A control that shows the table, and gives the query's parameters `cells` and `column`.
 * @param {string} kind Of the table, as `/v1/tables` names it.
 * @param {File} file
 * @param {Choices} [fixed] Earlier choices. With them the rows are only shown.
 * @param {() => object} further The import's further parameters. Call `show` when they change.
 */
export function tableControl(kind, file, fixed, further = () => ({})) {
  const element = h('div.preview', { 'aria-live': 'polite' });
  /** @type {Map<string, string>} */
  const named = new Map();
  let [cells, asksCells, asksColumns, turn] = ['', false, false, 0];
  /** @type {() => Choices} */
  const read = () => fixed ?? {
    ...cells && { cells },
    ...named.size > 0 && { column: [...named].map((pair) => pair.join('=')).join(';') },
  };

  /** @param {Preview} preview */
  function columnChoices({ headings, columns, fault }) {
    /** @type {[string, string][]} */
    const options = headings.flatMap((text, place) =>
      (text ? [/** @type {[string, string]} */ ([letterOf(place), `${letterOf(place)} ${text}`])] : []));
    const unclear = (/** @type {Column} */ { name }) => fault?.remedy.includes(` ${name}=`);
    const one = (/** @type {Column} */ column) => choice(column.name,
      [['?', t('请选择', 'Choose')], ['', t('表里没有这一列', 'The table has none')], ...options],
      named.get(column.name) ?? (unclear(column) ? '?' : column.letter ?? (column.needed ? '?' : '')),
      (letter) => {
        if (letter === '?') named.delete(column.name);
        else named.set(column.name, letter);
        show();
      });
    const isOpen = (/** @type {Column} */ column) =>
      named.has(column.name) || unclear(column) || (column.needed && !column.letter);
    const others = columns.filter((column) => !isOpen(column));
    const fold = h('details.fold', { open: asksColumns, ontoggle: () => { asksColumns = fold.hasAttribute('open'); } },
      h('summary', t('指定其他列', 'Name other columns')), others.map(one));
    return [columns.filter(isOpen).map(one), fold];
  }

  const cellChoice = () => choice(t('隐藏、筛掉或划掉的单元格', 'Hidden, filtered or struck-out cells'), [
    ['', t('请选择', 'Choose')], ['visible', t('不算，只读看得见的', 'Leave them out')],
    ['all', t('都算', 'Read them too')],
  ], cells, (value) => {
    cells = value;
    show();
  });

  async function show() {
    if (!isTable(file)) return;
    const query = new URLSearchParams({ ...further(), ...read() });
    turn += 1;
    const own = turn;
    try {
      /** @type {Preview} */
      const preview = await call('POST', `/tables/${kind}?${query}`, file);
      if (own !== turn) return;
      const { fault, reason } = preview;
      asksCells ||= fault?.code === 'table.hidden_cells';
      // Such a remedy names a parameter, for which the page has a choice.
      const isAsked = /\?(cells|column)=/.test(fault?.remedy ?? '');
      fill(element,
        fault && message('wait', reason && recorded(reason), ' ',
          isAsked ? t('请在下面选择。', 'Choose below.') : recorded(fault.remedy),
          isAsked && fault.remedy.includes('备注')
            && t('不影响金额的列，请把表头改为“备注”。', ' Or give it the heading 备注 if it decides nothing.')),
        !fixed && [asksCells && cellChoice(), preview.columns.length > 0 && columnChoices(preview)],
        rowsOf(preview));
    } catch (error) {
      if (own === turn) fill(element, failure(error));
    }
  }
  show();
  return { name: 'table', element, read, show };
}
