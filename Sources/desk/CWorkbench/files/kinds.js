// Kinds of records as their contracts declare them, and their values in words.

import { desk } from './api.js';
import { h, joined } from './dom.js';
import { ageWarning, link, recorded, table } from './parts.js';
import { fieldOf, fieldsOf, isEnum, isMessage } from './Proofs/schemas.js';
import { amount, day, t, time, word, yuan } from './words.js';

export const kindNamed = (name) => desk.kinds.find((kind) => kind.name === name);
export const pluralOf = (kind) => t(word(kind.name), `${word(kind.name)}s`);
export const factsOf = (kind) => fieldsOf(fieldOf(kind.value, 'facts')?.type);
export const labelOf = (field) => word(field.name, field.label);
export const statusOf = ({ kind, value }) => shown(fieldOf(kind.value, 'status'), value.status);
export const titleOf = ({ kind, key }) => kind.title?.(key) ?? key;
export const linkTo = (record) => link(addressOf(record), titleOf(record));

export const addressOf = ({ kind, key }) =>
  `/${kind.name}/${kind.handle?.(key) ?? encodeURIComponent(key).replaceAll('%3A', ':')}`;

export const organisation = (id) => recorded(desk.organisations[id] ?? id);

export function member(id) {
  const of = desk.members[id];
  return of ? [organisation(of), ` (${id})`] : id;
}

/** Schemas have plain integers; a field's name says what it counts. */
export function unitOf({ name, type, unit }) {
  if (unit) return unit;
  if (!/^[us]?int\d+$/.test(type)) return null;
  if (name === 'fen' || name.endsWith('Fen')) return 'fen';
  if (name.endsWith('Ms')) return 'ms';
  return /[dD]ate$|^published$/.test(name) ? 'day' : 'count';
}

/** A value for people; empty if it says nothing. Bytes are tags and keys, and are never shown. */
export function shown(field, value) {
  if (value === null || value === undefined || field.type === 'bytes') return '';
  if (Array.isArray(value)) {
    return value.length > 0 && joined(value.map((one) => shown(field, one)), t('；', '; '));
  }
  if (isEnum(field.type)) return word(value, fieldOf(field.type, value)?.label);
  if (isMessage(field.type)) return inLine(fieldsOf(field.type), value);
  if (field.type === 'bool') return value ? t('是', 'yes') : t('否', 'no');
  if (unitOf(field) === 'fen') return yuan(value);
  if (['grantee', 'custodian'].includes(field.name)) return organisation(value);
  return value ? ({ ms: time, day, count: String }[unitOf(field)] ?? recorded)(value) : '';
}

/** Labels and values, with those of a nested message in its place unless others look the same. */
export const rowsOf = (fields, value) => fields.flatMap((field) => {
  const inner = value[field.name];
  const isAlone = fields.filter(({ type }) => type === field.type).length === 1;
  return isMessage(field.type) && !field.repeated && isAlone && inner
    ? rowsOf(fieldsOf(field.type), inner) : [[labelOf(field), shown(field, inner)]];
}).filter(([, text]) => text);

export function inLine(fields, value) {
  const rows = rowsOf(fields, value);
  return rows.length > 0 && joined(rows.map(([label, text]) => [label, t('：', ': '), text]));
}

export function recordTable(kind, records) {
  const facts = factsOf(kind);
  const fields = kind.columns?.map((name) => facts.find((field) => field.name === name))
    ?? facts.slice(0, 3);
  const isMoney = (field) => unitOf(field) === 'fen';
  const head = (field) =>
    (isMoney(field) ? { right: labelOf(field) + t('（元）', ' (¥)') } : labelOf(field));
  const cell = (field, value = null) =>
    (isMoney(field) && value !== null ? amount(value) : shown(field, value));
  return [
    ageWarning(records.map(({ proof }) => proof)),
    table([word(kind.name), word('status'), ...fields.map(head)], records.map((record) => {
      const { tone = '', brief = statusOf(record) } = kind.verdict?.(record) ?? {};
      const cells = fields.map((field) => cell(field, record.value.facts?.[field.name]));
      return [linkTo(record), h(`span.${tone}`, brief), ...cells];
    })),
  ];
}
