// Archives by name, date, identity number, voucher number, status, trail and details at once.
// The question stays out of the address: it may name a person.

import { call, hasRole } from '../api.js';
import { h } from '../dom.js';
import { control, form } from '../forms.js';
import { pluralOf, recordTable } from '../kinds.js';
import { searchesWords } from '../Pages/find.js';
import { eachProven } from '../Pages/list.js';
import { link, message, note, section } from '../parts.js';
import { changes, list, read } from '../Proofs/ledger.js';
import { fieldOf } from '../Proofs/schemas.js';
import { go } from '../router.js';
import { button, heading, search, us } from '../typed.js';
import { counted, t } from '../words.js';

/**
 * @typedef {{ name?: string, person?: string, voucher?: string, details?: string, from?: number,
 *   to?: number, status?: string, trail?: string }} Asked
 * @typedef {{ records: any[], cursor?: string | null }} Found
 */

/** Each trail is a request and a proof of its own. */
const ROWS = 25;
/** The hits of a text among which a person's archives are looked for. */
const TEXT_HITS = 1000;
const OPERATIONS = ['update', 'use', 'check', 'transfer', 'revoke', 'attribute', 'addReader'];

/**
 * @param {any} kind
 * @param {Asked} asked
 */
export function searchForm(kind, asked) {
  const values = /** @type {Record<string, unknown>} */ (asked);
  /** @type {(name: string, title: string, more?: object) => any} */
  const field = (name, title, more) =>
    control({ name, title, type: 'string', ...more }, values[name]);
  const sealed = { attributes: { disabled: !searchesWords(kind) } };
  const controls = [
    field('name', t('姓名', 'Name'), sealed),
    field('person', t('身份证号', 'Identity number'),
      { attributes: { class: 'masked', disabled: !hasRole('keeper') } }),
    field('voucher', t('凭证号码', 'Voucher number'), sealed),
    field('details', t('详情字段', 'Details'), sealed),
    field('from', t('日期从', 'From'), { unit: 'day' }),
    field('to', t('日期到', 'Until'), { unit: 'day' }),
    field('status', t('档案状态', 'Status'), { type: fieldOf(kind.value, 'status').type }),
    field('trail', t('轨迹中有', 'In its history'), { choices: OPERATIONS.map((name) => ({ name })) }),
  ];
  const isIndexed = us.rules.index.includes(kind.name);
  const limits = [
    !isIndexed && [t('档案的全文检索没有开，不能按姓名、凭证号码和详情查。',
      'Full text is off for archives, so name, voucher number and details cannot be searched. '),
    hasRole('manager') && link('/rules', t('到“规则”里打开', 'Turn it on in Automation'))],
    isIndexed && !hasRole('opener')
      && t('按姓名、凭证号码和详情查需要查阅岗。', 'Only openers search by name, voucher number and details.'),
    !hasRole('keeper') && t('按身份证号查需要保管岗。', 'Only index-key holders search by identity number.'),
  ];
  const ask = (/** @type {Asked} */ typed) =>
    go(`/${kind.name}`, Object.keys(typed).length > 0 ? { asked: typed } : {});
  return h('div.keys', section(t('查档案', 'Find archives'), null,
    form(controls, t('查询', 'Find'), ask), limits.map((text) => text && note(text))));
}

const textOf = (/** @type {Asked} */ { name, voucher, details }) =>
  [name, voucher, details].filter(Boolean).join(' ');

const pageFrom = (/** @type {string | undefined} */ cursor) =>
  ({ limit: ROWS, ...cursor && { cursor } });

const filtersOf = (/** @type {Asked} */ { from, to, status }) => Object.fromEntries(
  Object.entries({ 'date.min': from, 'date.max': to, status }).filter(([, value]) => value));

/** @type {(asked: Asked, record: any) => boolean} */
const hasFacts = ({ from = 0, to = Infinity, status }, { value }) => Boolean(value)
  && value.facts.date >= from && value.facts.date <= to
  && (status ?? value.status) === value.status;

/**
 * A person's archives, from their lists on the ledger.
 * @type {(kind: any, asked: Asked, cursor?: string) => Promise<Found & { isCut: boolean }>}
 */
async function ofPerson(kind, asked, cursor) {
  /** @type {{ lists: { kind: string, namespace: string, key: string }[] }} */
  const { lists } = await call('POST', '/persons', { person: asked.person });
  /** @type {{ records: any[], unseen: number }[]} */
  const own = await Promise.all(lists.filter((one) => one.kind === kind.name)
    .map(({ namespace, key }) => list(kind, namespace, key)));
  const text = textOf(asked);
  const hits = text ? await search(kind, { text, ...filtersOf(asked), limit: TEXT_HITS }) : null;
  const records = own.flatMap((one) => one.records).filter((record) => hasFacts(asked, record)
    && (!hits || hits.records.some((/** @type {any} */ { key }) => key === record.key)))
    .sort((a, b) => b.value.facts.date - a.value.facts.date || a.key.localeCompare(b.key));
  const end = Number(cursor ?? 0) + ROWS;
  return {
    records: records.slice(end - ROWS, end), cursor: end < records.length ? String(end) : null,
    isCut: Boolean(hits?.cursor) || own.some(({ unseen }) => unseen > 0),
  };
}

/**
 * The archives of the newest events of an operation.
 * @type {(kind: any, asked: Asked, cursor?: string) => Promise<Found & { isCut: boolean }>}
 */
async function ofEvents(kind, asked, cursor) {
  const answer = await changes({ kind: kind.name, operation: asked.trail, ...pageFrom(cursor) });
  const keys = new Set(answer.found.map((/** @type {any} */ { record }) => record.key));
  const records = await Promise.all([...keys].map((key) => read(kind, key)));
  return { records, cursor: answer.cursor, isCut: answer.withheld > 0 };
}

/**
 * Begins with the key that narrows most, and tries the others on the proven records.
 * @type {(kind: any, asked: Asked, cursor?: string) => Promise<Found & { isCut?: boolean }>}
 */
async function archivesOf(kind, asked, cursor) {
  const text = textOf(asked);
  const isByEvents = asked.trail && !asked.person && !text;
  /** @type {Found} */
  let found;
  if (asked.person) found = await ofPerson(kind, asked, cursor);
  else if (isByEvents) found = await ofEvents(kind, asked, cursor);
  else found = await search(kind, { text, ...filtersOf(asked), ...pageFrom(cursor) });
  let records = found.records.filter((record) => hasFacts(asked, record));
  if (asked.trail && !isByEvents) {
    const hasEvent = (/** @type {{ events: { operation: string }[] }} */ { events }) =>
      events.some(({ operation }) => operation === asked.trail);
    records = (await Promise.all(records.map(({ key }) => read(kind, key)))).filter(hasEvent);
  }
  return { ...found, records };
}

/**
 * @param {any} kind
 * @param {{ asked: Asked, cursor?: string }} state
 */
export async function searchPage(kind, { asked, cursor: start }) {
  const { records, cursor, isCut } = await archivesOf(kind, asked, start);
  const title = records.length > 0
    ? t(`找到 ${records.length} 份档案${cursor ? '，后面可能还有' : ''}。`,
      `Found ${counted(records.length, 'archive')}${cursor ? '; more may follow' : ''}.`)
    : t(cursor ? '这一段里没有，后面可能还有。' : '工作台没有找到档案。',
      cursor ? 'None so far; more may follow.' : 'The desk found no archives.');
  return [
    heading({ above: link(`/${kind.name}`, pluralOf(kind)), title }),
    searchForm(kind, asked),
    isCut && message('wait', t('有些档案没有查到：符合文字的太多，或您的岗位看不到。请加上别的条件。',
      'Some were not searched: too many have the words, or you may not see them. Add a key.')),
    records.length > 0 && section(pluralOf(kind), eachProven(), recordTable(kind, records)),
    cursor && h('div.actions',
      button(t('继续查', 'Go on'), () => go(`/${kind.name}`, { asked, cursor }))),
  ];
}
