// A publication's changed cells: those that wait for a second person, and the earlier ones.

import { call, pathOf } from '../api.js';
import { fill, h, joined } from '../dom.js';
import { control, form } from '../forms.js';
import { kindNamed, linkTo, member, personOf } from '../kinds.js';
import { badge, dialog, failure, message, note, recorded, section, table } from '../parts.js';
import { worksAs } from '../posts.js';
import { button } from '../typed.js';
import { day, dayAt, t, time, yuan } from '../words.js';

/** @typedef {import('../Money/work.js').Proven<'publication'> & { changes?: any }} Proven */

const REPEATED_MAX = 12;

/** @type {(record: Proven, query: Record<string, string>) => Promise<any>} */
export const readChanges = ({ kind, key }, query) =>
  call('GET', `${pathOf(kind, key)}/changes?${new URLSearchParams(query)}`);

/** @param {any} example */
function exampleWords({ eligibleFen, classBFen, earlier, earlierCare, daysBefore, oldFen, newFen }) {
  const [eligible, paid] = [yuan(eligibleFen), `${yuan(oldFen)} → ${yuan(newFen)}`];
  return [t(`算例：范围内 ${eligible}，支付 ${paid}`, `Example: of ${eligible} eligible, it pays ${paid}`),
    classBFen > 0 && t(`，另有先行自付 ${yuan(classBFen)}`, `, with ${yuan(classBFen)} paid first`),
    earlier > 0 && t(`，${daysBefore > 0 ? `${daysBefore} 天前` : '当天'}已有 ${earlier} 次同额就医：`,
      `, ${daysBefore} days after ${earlier} × that amount for `),
    earlier > 0 && recorded(earlierCare)];
}

/** @param {{ fromDate: number, untilDate: number }} row */
export const period = ({ fromDate, untilDate }) => h('small', untilDate
  ? `${day(fromDate)} – ${day(untilDate)}` : t(`${day(fromDate)} 起`, `From ${day(fromDate)}`));

/** @param {any} row */
function subject({ code, title, fromDate, untilDate, example }) {
  if (!code) return t('登记内容', 'Facts');
  return [recorded(`${code} ${title}`),
    period({ fromDate, untilDate }),
    example && h('small', exampleWords(example))];
}

/** @param {any[]} rows */
const cellTable = (rows) => table(
  [t('条目', 'Entry'), t('栏目', 'Column'), t('原来', 'Old'), t('改为', 'New')],
  rows.flatMap((row) => row.cells.map((/** @type {any} */ cell, /** @type {number} */ index) => [
    index === 0 && subject(row), recorded(cell.column), recorded(cell.old || '–'),
    h('strong', recorded(cell.new || '–')),
  ])));

/** @type {(record: Proven, proposal: any) => unknown[]} */
function pages(record, { rows, next, codes }) {
  const rest = h('div', next && button(
    t(`还有 ${codes - next} 个编码，继续显示`, `Show more of ${codes - next} further codes`), async () => {
      const { proposal } = await readChanges(record, { offset: String(next) });
      fill(rest, proposal && pages(record, proposal));
    }));
  return [rows.length > 0 ? cellTable(rows) : note(t('数值没有变化。', 'No value differs.')), rest];
}

/** @type {(record: Proven, proposal: any) => unknown} */
export function proposedSection(record, proposal) {
  const { fromDate } = proposal;
  return section(t('待审核的修改', 'Changes that wait for approval'), badge('reported'),
    fromDate > 0 && fromDate <= dayAt(Date.now()) && message('wait', t(
      `这次修改追溯到 ${day(fromDate)}。审批不会重算已支付的报销，须由受理岗另行重算差额。`,
      `This goes back to ${day(fromDate)}. Approving corrects no paid claim: a handler does.`)),
    pages(record, proposal));
}

/** @param {any[]} entries */
function entryList(entries) {
  /** @type {Record<string, string>} */
  const outcomes = {
    direct: t('未经单独审批', 'No approval of its own'), waiting: t('待审核', 'Waits for approval'),
    approved: t('已由第二人审批', 'Approved by a second person'), discarded: t('已放弃', 'Discarded'),
  };
  return entries.length === 0 ? note(t('没有找到修改。', 'No change was found.'))
    : entries.map((entry) => h('details', h('summary', joined([
      time(entry.timeMs), member(entry.member), personOf(entry.operator, entry.member),
      recorded(entry.rows[0].code), outcomes[entry.outcome],
    ])), cellTable(entry.rows)));
}

/** @type {(record: Proven, history: any) => unknown} */
function earlier(record, { entries, partial }) {
  const list = h('div', entryList(entries));
  const code = control({
    name: 'code', type: 'string', required: true,
    title: t('这里不一定齐全。查一个编码的全部修改', 'This may not be all. Every change of one code'),
  }, undefined);
  return section(t('谁改了什么', 'Who changed what'), badge('reported'), list,
    partial && form([code], t('查找', 'Look up'), async (/** @type {any} */ query) =>
      fill(list, entryList((await readChanges(record, query)).history.entries))));
}

/**
 * The first changed cells once more, for the question before an approval.
 * @param {any} proposal
 */
export function changesInBrief({ rows, codes, next }) {
  const shown = rows.slice(0, REPEATED_MAX);
  return [shown.length > 0 && h('div.preview', h('div.rows', { tabindex: 0 }, cellTable(shown))),
    (rows.length > shown.length || next) && note(t(`这只是开头。共改动 ${codes} 个编码，页面上有全部。`,
      `These are only the first. ${codes} codes change, and the page has all.`))];
}

/** @param {Proven} record */
export function historySection(record) {
  const place = h('div', note(t('正在读取修改…', 'Reading the changes…')));
  Promise.resolve(record.changes ?? readChanges(record, {}))
    .then(({ history }) => fill(place, earlier(record, history)), (error) => fill(place, failure(error)));
  return place;
}

/** Lists the claims that `claim correct --year` lists. Each is corrected on its own page. */
export function differencesButton() {
  const title = t('查年度差额', "A year's differences");
  function open() {
    const list = h('div');
    const year = control({ name: 'year', type: 'uint32', required: true,
      title: t('就诊年度', 'Year of care') }, Math.floor(dayAt(Date.now()) / 10_000));
    dialog(title, form([year], t('查询', 'Show'), async (/** @type {object} */ body) => {
      const { differences } = await call('POST', '/differences', body);
      fill(list, differences.length === 0 ? note(t('没有发现差额。', 'No difference was found.'))
        : table([t('报销单', 'Claim'), { right: t('差额', 'Difference') }],
          differences.map((/** @type {any} */ one) =>
            [linkTo({ kind: kindNamed('claim'), key: one.claim }), yuan(one.differenceFen)])));
    }), list);
  }
  return worksAs('handler') && button(title, open);
}
