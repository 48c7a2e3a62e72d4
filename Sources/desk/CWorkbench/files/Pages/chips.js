// The few filters that stand above a list. The others are behind the key F.

import { h } from '../dom.js';
import { control, form } from '../forms.js';
import { labelOf, unitOf } from '../kinds.js';
import { dialog } from '../parts.js';
import { fieldsOf, isEnum } from '../Proofs/schemas.js';
import { button } from '../typed.js';
import { day, dayAt, glossary, t, word } from '../words.js';

/**
 * @typedef {{ name: string, type: string, title: string, unit: string | undefined }} Field
 * @typedef {Record<string, string | undefined>} Query
 * @typedef {(changes: Record<string, unknown>) => unknown} Change
 * @typedef {{ names: string[], element: unknown }} Chip `names` are the filters that it shows.
 */

const MONTHS = 24;
const CHOICES_MAX = 2;

/**
 * @param {string} title
 * @param {string[][]} choices Values and their words.
 * @param {string} chosen
 * @param {(value: string) => unknown} choose
 */
function select(title, choices, chosen, choose) {
  const onchange = (/** @type {{ target: HTMLSelectElement }} */ { target }) =>
    choose(target.value);
  return h(`select.chip.${chosen ? 'chosen' : ''}`, { 'aria-label': title, onchange },
    [['', t(`全部${title}`, `${title}: all`)], ...choices].map(([value, text]) =>
      h('option', { value, selected: value === chosen }, text)));
}

/** The first and the last day of a month, each as yyyymmdd. */
function daysOf(/** @type {string} */ month) {
  const last = new Date(Date.UTC(Number(month.slice(0, 4)), Number(month.slice(4)), 0));
  return [`${month}01`, `${month}${last.getUTCDate()}`];
}

/** @type {(field: Field, query: Query, change: Change) => Chip} */
function monthChip(field, query, change) {
  const [from, to] = [field.name, field.name.replace(/min$/, 'max')];
  const asked = query[from]?.slice(0, 6) ?? '';
  const [first, last] = daysOf(asked);
  // Reports link to months whose last day they write as the 31st.
  const isMonth = query[from] === first && [last, `${asked}31`].includes(query[to] ?? '');
  const today = dayAt(Date.now());
  const now = 12 * Math.floor(today / 10_000) + (Math.floor(today / 100) % 100) - 1;
  const months = Array.from({ length: MONTHS }, (_, ago) =>
    String(100 * Math.floor((now - ago) / 12) + ((now - ago) % 12) + 1));
  const choices = [...new Set(isMonth ? [...months, asked] : months)].map((month) =>
    [month, t(`${month.slice(0, 4)} 年 ${Number(month.slice(4))} 月`,
      day(`${month}01`).slice(0, 7))]);
  const element = select(t('月份', 'Month'), choices, isMonth ? asked : '', (month) => {
    const [start, end] = month ? daysOf(month) : [];
    return change({ [from]: start, [to]: end });
  });
  return { element, names: isMonth ? [from, to] : [] };
}

/** @type {(field: Field, query: Query, change: Change) => Chip} */
function partChip({ name, title }, query, change) {
  const input = /** @type {HTMLInputElement} */ (h(`input.chip.${query[name] ? 'chosen' : ''}`, {
    type: 'search', value: query[name], 'aria-label': title, placeholder: `${title}…`,
    autocomplete: 'off',
  }));
  function onsubmit(/** @type {Event} */ event) {
    event.preventDefault();
    change({ [name]: input.value.trim() });
  }
  return { names: [name], element: h('form', { onsubmit }, input) };
}

/** @type {(field: Field, query: Query, change: Change) => Chip} */
function choiceChip({ name, type, title }, query, change) {
  const chosen = query[name] ?? '';
  // The glossary has the national codes of insurances; places may have others.
  const codes =
    [...new Set([...Object.keys(glossary).filter((code) => /^\d{3}$/.test(code)), chosen])];
  const choices = isEnum(type)
    ? fieldsOf(type).map((/** @type {any} */ entry) => [entry.name, labelOf(entry)])
    : codes.filter(Boolean).map((code) => [code, word(code, '')]);
  const element = select(title, choices, chosen, (value) => change({ [name]: value }));
  return { element, names: [name] };
}

/** @type {(fields: Field[], query: Query, change: Change) => Chip} */
function amountChip(fields, query, change) {
  const title = t('金额', 'Amount');
  const cleared = Object.fromEntries(fields.map(({ name }) => [name, '']));
  const ask = () => dialog(title, form(fields.map((field) => control(field, query[field.name])),
    t('筛选', 'Filter'), (/** @type {Query} */ values) => change({ ...cleared, ...values })));
  return { names: [], element: button(`${title}…`, ask, { look: 'chip' }) };
}

/**
 * At most five: the month, a name, two choices and the amount of the list's column.
 * @param {{ columns?: string[] }} kind
 * @param {Field[]} filters
 * @param {Query} query
 * @param {Change} change
 * @returns {Chip[]}
 */
export function chipsOf(kind, filters, query, change) {
  const rank = (/** @type {Field} */ { name }) =>
    Number(!kind.columns?.includes(name.split('.')[0]));
  const ranked = [...filters].sort((a, b) => rank(a) - rank(b));
  const date = ranked.find((field) => unitOf(field) === 'day');
  const part = ranked.find(({ name }) => name.endsWith('.part'));
  const choices = ranked.filter(({ name, type }) =>
    name === 'insurance' || (isEnum(type) && name !== 'status')).slice(0, CHOICES_MAX);
  const amounts = ranked.filter((field) => unitOf(field) === 'fen').slice(0, 2);
  return [
    ...date ? [monthChip(date, query, change)] : [],
    ...part ? [partChip(part, query, change)] : [],
    ...choices.map((field) => choiceChip(field, query, change)),
    ...amounts.length > 0 ? [amountChip(amounts, query, change)] : [],
  ];
}
