// Kinds of records as their contracts declare them, and their values in words.

import { desk } from './api.js';
import { h, joined } from './dom.js';
import { typeInWords } from './messages.js';
import { ageWarning, link, recorded, table } from './parts.js';
import { fieldOf, fieldsOf, isEnum, isMessage } from './Proofs/schemas.js';
import { amount, day, glossary, purposeWord, t, time, word, yuan } from './words.js';

export const kindNamed = (name) => desk.kinds.find((kind) => kind.name === name);
export const pluralOf = (kind) => t(word(kind.name), `${word(kind.name)}s`);
export const factsOf = (kind) => fieldsOf(fieldOf(kind.value, 'facts')?.type);
// A schema's label ends at the colon of 票据代码:号码, which leaves the name of another field.
export const labelOf = (field) =>
  word(field.name, field.name === 'invoice' && field.label === '票据代码' ? '关联票据' : field.label);
export const statusOf = ({ kind, value }) => shown(fieldOf(kind.value, 'status'), value.status);
export const titleOf = ({ kind, key }) => kind.title?.(key) ?? key;
export const factsIn = (record) => record.kind.shownFacts?.(record) ?? record.value.facts ?? {};

/** What a record is, and then its key. */
export const headline = (record, name = record.value && record.kind.nameOf?.(record)) =>
  [name || word(record.kind.name), ' ', h('span.key', recorded(titleOf(record)))];

export const linkTo = (record) => link(addressOf(record), recorded(titleOf(record)));

export const addressOf = ({ kind, key }) =>
  `/${kind.name}/${kind.handle?.(key) ?? encodeURIComponent(key).replaceAll('%3A', ':')}`;

export const organisation = (id) => recorded(desk.organisations[id] ?? id);

/** An object's own entry: names come from the ledger, and `constructor` is a possible one. */
const entry = (object, name) => (Object.keys(object ?? {}).includes(name) ? object[name] : '');

/** A member by its organisation and its post's title, or its only role. Its id is the tooltip. */
export function member(id) {
  const of = entry(desk.members, id);
  if (!of) return id === 'governance' ? t('共同决定', 'A governance decision') : recorded(id);
  const roles = entry(desk.memberRoles, id);
  const post = recorded(entry(desk.titles, id))
    || (roles.length === 1 && entry(glossary, roles[0]) && word(roles[0]));
  return h('span', { title: id }, organisation(of), post && [' ', post]);
}

/**
 * The person behind the operator that `actor` recorded. A staff number means the same in the whole
 * organisation, a login only at this desk: another desk's `admin` is not ours.
 */
export function personOf(operator, actor) {
  if (!operator || operator === actor) return '';
  if (operator === 'desk') return t('工作台自动办理', 'the desk by itself');
  const number = /^staff:(.+)$/.exec(operator)?.[1];
  const isOurs = number ? entry(desk.members, actor) === desk.organisation
    : actor === desk.member || Boolean(entry(desk.titles, actor));
  return recorded(isOurs && entry(desk.people, operator))
    || (number ? [t('工号 ', 'staff no. '), recorded(number)] : recorded(operator));
}

export function purposeOf(purpose) {
  if (/^[a-z]+\.[a-z]+$/.test(purpose)) return typeInWords(purpose);
  const [words, number] = t(purposeWord(purpose), null) ?? [];
  return words ? [words, number && [' ', recorded(number)]] : recorded(purpose);
}

/** An insurance by its name. A place may have codes of its own. */
export const insuranceOf = (code) =>
  (/^\d+$/.test(code) && glossary[code] ? word(code) : recorded(code));

/** Texts that are ids or codes, by the names of their fields. */
const NAMED = {
  grantee: organisation, custodian: organisation, organisation, registrar: organisation,
  agency: organisation, bank: organisation,
  member, owner: member, reviewer: member, proposer: member, by: member,
  recipient: (id) => (entry(desk.organisations, id) ? organisation(id) : member(id)),
  operator: (name) => personOf(name), purpose: purposeOf, insurance: insuranceOf,
};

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
  if (value && field.type === 'string' && NAMED[field.name]) return NAMED[field.name](value);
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
  const figures = kind.figures?.() ?? [];
  const isMoney = (field) => unitOf(field) === 'fen';
  const head = (field) =>
    (isMoney(field) ? { right: labelOf(field) + t('（元）', ' (¥)') } : labelOf(field));
  const cell = (field, value = null) =>
    (isMoney(field) && value !== null ? amount(value) : shown(field, value));
  return [
    ageWarning(records.map(({ proof }) => proof)),
    table([word(kind.name), word('status'), ...fields.map(head),
      ...figures.map(([right]) => ({ right }))], records.map((record) => {
      const { tone = '', brief = statusOf(record) } = kind.verdict?.(record) ?? {};
      const cells = fields.map((field) => cell(field, factsIn(record)[field.name]));
      return [linkTo(record), h(`span.${tone}`, brief), ...cells,
        ...figures.map(([, figure]) => figure(record))];
    })),
  ];
}
