// Who opened what, and why?

import { desk } from '../api.js';
import { h, joined, svg } from '../dom.js';
import { control, form } from '../forms.js';
import { linkTo, member, personOf, pluralOf, purposeOf } from '../kinds.js';
import { button, dialog, heading, link, note, printButton, section, table } from '../parts.js';
import { changes } from '../Proofs/ledger.js';
import { decode } from '../Proofs/schemas.js';
import { go } from '../router.js';
import { detailsOf, REASON } from '../timeline.js';
import { counted, happened, isoTime, t, time, word } from '../words.js';
import { eachProven } from './list.js';

const ROWS = 50;
const LINKS_MAX = 3;

const named = (record) => [word(record.kind.name), ' ', linkTo(record)];

function filterDialog(query) {
  const field = (name, title, unit) => control({ name, title, unit, type: 'string' }, query[name]);
  const fields = [
    field('actor', word('member')),
    field('timeMs.min', t('从', 'From'), 'ms'), field('timeMs.max', t('到', 'Until'), 'ms'),
  ];
  const { kind = '', all = '' } = query;
  dialog(t('筛选', 'Filter'), form(fields, t('筛选', 'Filter'),
    (values) => go(address({ kind, all }, values))));
}

const address = (query, more) => `/readings?${new URLSearchParams(
  Object.entries({ ...query, cursor: '', ...more }).filter(([, value]) => value))}`;

export async function readingsPage({ query }) {
  const { all, ...filters } = query;
  const { found, withheld, cursor } =
    await changes({ ...filters, ...(all ? {} : { operation: 'use' }), limit: ROWS });
  const tab = (name, value, text) => h('a',
    { href: address(query, { [name]: value }), 'aria-current': query[name] === value && 'true' },
    text);
  const chosen = [
    ['actor', member], ['timeMs.min', (ms) => `≥ ${time(Number(ms))}`],
    ['timeMs.max', (ms) => `≤ ${time(Number(ms))}`],
  ].filter(([name]) => query[name]);
  return h('div.list',
    heading({
      title: all ? t('谁办了什么', 'Who did what') : t('谁调阅了什么', 'Who read what'),
      below: t('本岗位看得到的记录。某个人的完整清单在其账户页。',
        "Of the records that this member sees. A person's complete list is in their account."),
      actions: [button(t('筛选', 'Filter'), () => filterDialog(query), { key: 'F' }), printButton()],
    }),
    section(t('最近', 'Latest'),
      h('div.tabs', tab('all', undefined, t('调阅', 'Readings')),
        tab('all', 'yes', t('全部变动', 'All changes'))),
      h('div.tabs', tab('kind', undefined, t('全部类别', 'All kinds')),
        desk.kinds.filter((kind) => kind.indexable)
          .map((kind) => tab('kind', kind.name, pluralOf(kind))),
        chosen.map(([name, say]) => link(address(query, { [name]: '' }), say(query[name]), ' ×'))),
      found.length === 0 ? note(t('工作台没有找到。', 'The desk found none.')) : table(
        [t('记录', 'Record'), t('谁，为什么', 'Who and why'), t('时间', 'When')],
        found.map(({ record, event }) => [
          named(record),
          [joined([member(event.actor), all && happened(event.operation, record.kind)]),
            h('small', detailsOf(record.kind, event))],
          time(event.timeMs),
        ])),
      withheld > 0 && note(t('调阅的用途只有保管岗和审计岗看得到。',
        'Only index-key holders and auditors see readings with their purposes.')),
      h('div.foot', t(`${found.length} 条`, counted(found.length, 'event')), eachProven(),
        cursor && link(address(query, { cursor }), t(`后 ${ROWS} 条`, `Next ${ROWS}`)))));
}

/** Twelve cells, the last of them the month of `nowMs`. The row says the same in words. */
function months(events, nowMs) {
  const month = (ms) => 12 * isoTime(ms).slice(0, 4) + Number(isoTime(ms).slice(5, 7));
  const counts = Array.from({ length: 12 }, (_, place) =>
    events.filter(({ timeMs }) => month(timeMs) === month(nowMs) - 11 + place).length);
  const look = (count) => ['none', 'few', 'few', 'many'][Math.min(count, 3)];
  return svg('svg.months', { viewBox: '0 0 178 16', 'aria-hidden': 'true' }, counts.map(
    (count, place) => svg(`rect.${look(count)}`, { x: 15 * place, width: 13, height: 16, rx: 2 })));
}

/** One row for each reader and purpose. `uses` are `{ record, event }`, the newest first. */
export function readerTable(uses, nowMs) {
  const groups = new Map();
  for (const use of uses) {
    const { purpose, operator } = decode(REASON, use.event.details);
    const name = JSON.stringify([use.event.actor, purpose]);
    groups.set(name, [...groups.get(name) ?? [], { ...use, purpose, operator }]);
  }
  const distinct = (items, name) => [...new Map(items.map((one) => [name(one), one])).values()];
  return table(
    [t('谁，为什么', 'Who and why'), t('调阅了什么', 'What'), t('近 12 个月', 'Last 12 months'),
      t('最近', 'Latest')],
    [...groups.values()].map((group) => {
      const [{ event, purpose }] = group;
      const records = distinct(group.map(({ record }) => record), (one) => one.kind.name + one.key);
      const operators = distinct(group.map(({ operator }) => operator), String);
      const [first, rest] = [records.slice(0, LINKS_MAX), records.slice(LINKS_MAX)];
      return [
        [member(event.actor), h('small', joined([purposeOf(purpose),
          ...operators.map((one) => personOf(one, event.actor))]))],
        [first.map((record) => h('div', named(record))), rest.length > 0 && h('details',
          h('summary', t(`另 ${rest.length} 条`, `${rest.length} more`)),
          rest.map((record) => h('div', named(record))))],
        months(group.map((use) => use.event), nowMs),
        [time(event.timeMs),
          h('small', t(`共 ${group.length} 次`, counted(group.length, 'reading')))],
      ];
    }));
}
