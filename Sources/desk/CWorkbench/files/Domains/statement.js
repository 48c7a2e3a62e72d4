// Statements, and among them the tables of groups and findings that a hospital answers.

import { hasRole } from '../api.js';
import { contents, hasOwnRight, tree } from '../contents.js';
import { fill, h, joined } from '../dom.js';
import { control } from '../forms.js';
import { factsOf, shown } from '../kinds.js';
import { staysButton } from '../Money/stays.js';
import { isTable, kindOfTable, tableControl } from '../Pages/tables.js';
import { badge, failure, message, note, recorded, section } from '../parts.js';
import { us } from '../typed.js';
import { counted, t, time, yuan } from '../words.js';

/** @typedef {import('../Money/work.js').Proven<'statement'> & { rows?: any }} Proven */

const ROWS_MAX = 200;

/** @type {(record: Proven, sort: string) => boolean} */
const isOfSort = ({ key }, sort) => new RegExp(`^\\d{6}:${sort}-\\d{4}(\\d\\d)?-.+-\\d+$`).test(key);
const hasGroups = (/** @type {Proven} */ record) => record.value.facts.sort === 'LIST' && isOfSort(record, 'BZ');
const hasFindings = (/** @type {Proven} */ record) => record.value.facts.sort === 'FINDING' && isOfSort(record, 'JH');
const isCaseTable = (/** @type {Proven} */ record) => hasGroups(record) || hasFindings(record);

/**
 * A table of groups is recorded as a list, with one line that only counts its rows.
 * @param {Proven} record
 */
const shownFacts = (record) =>
  (hasGroups(record) ? { ...record.value.facts, sort: 'GROUPING', lines: [] } : record.value.facts);

/** @param {Proven} record */
function nameOf(record) {
  const facts = shownFacts(record);
  const [sort, recipient] = ['sort', 'recipient'].map((name) =>
    shown(factsOf(record.kind).find((/** @type {any} */ field) => field.name === name), facts[/** @type {'sort'} */ (name)]));
  return joined([isOfSort(record, 'NQ') ? t('年度清算单', "The year's clearing") : sort, recipient,
    isOfSort(record, 'NQ') ? String(Math.floor(facts.period / 100)) : String(facts.period)]);
}

/**
 * The count and sum that an answer settles; nothing if its lines have no one sum.
 * @param {Proven} record
 */
function stake(record) {
  const { lines } = record.value.facts;
  const count = lines.reduce((sum, line) => sum + line.count, 0);
  const sum = yuan(lines.reduce((all, line) => all + line.fen, 0));
  if (hasGroups(record)) return t(`${count} 例住院的分组`, `The groups of ${counted(count, 'stay')}`);
  if (hasFindings(record)) return t(`${count} 条扣款，共 ${sum}`, `${counted(count, 'finding')}, ${sum}`);
  return isOfSort(record, 'NQ') && t(`全年应付 ${sum}`, `${sum} are due for the year`);
}

/** @param {Proven} record */
function verdict(record) {
  const { status, facts } = record.value;
  const due = time(facts.dueMs);
  /** @type {Record<string, string>} */
  const next = {
    ISSUED: t(`，等医院在 ${due} 前答复。`, `; the hospital answers by ${due}.`),
    CONFIRMED: t('，医院已确认。', '; the hospital has confirmed.'),
    DISPUTED: t('，医院有异议。', '; the hospital disputes this.'),
    UPHELD: t('，审核岗已维持。', '; a reviewer has upheld this.'),
  };
  return stake(record) && next[status] ? { answer: [h('strong', stake(record)), next[status]] } : undefined;
}

/**
 * Whoever answers a table sees its rows. That reading is logged, once for each visit.
 * @type {(record: Proven, state: any) => Promise<void>}
 */
async function prepare(record, state) {
  const answers = ['confirm', 'uphold'].includes(record.turn.due ?? '');
  if (!answers || !isCaseTable(record) || !hasRole('opener') || !hasOwnRight(/** @type {any} */ (record.value.head))) return;
  state.rows ??= contents(record, { purpose: 'statement show' }).then(({ files }) => files[0].fields[0].value, (error) => error);
  record.rows = await state.rows;
}

/** @param {Proven} record */
function figure(record) {
  const { rows, value: { facts } } = record;
  if (rows instanceof Error) return failure(rows);
  if (rows) {
    const more = rows.length - ROWS_MAX;
    return section(t('明细', 'Its rows'), badge('reported'), tree(rows.slice(0, ROWS_MAX)),
      more > 0 && note(t(`另有 ${more} 行，见“打开原件”。`, `"Open contents" has ${more} more.`)));
  }
  const place = h('div');
  return isOfSort(record, 'NQ') && [h('div.actions',
    staysButton(Math.floor(facts.period / 100), { institution: facts.recipient, insurance: facts.insurance }, place)), place];
}

/** @type {(options: Record<string, string>, files: File[]) => object[]} */
function importControls({ place = us.region, dueDate }, files) {
  if (!files.some(isTable)) return [];
  const region = control({
    name: 'place', type: 'string', required: true, attributes: { pattern: '\\d{6}', inputmode: 'numeric' },
    title: t('结算所在的区划代码', 'Region code of its settlements'),
  }, place || undefined);
  const due = control({ name: 'dueDate', type: 'uint32',
    title: t('医院答复的期限（不填则为 10 天）', "Last day for the hospital's answer (else in 10 days)") }, dueDate);
  const funds = [['统筹', 'Pooled'], ['大病', 'Serious illness'], ['救助', 'Medical aid']];
  const fund = control({ name: 'fund', type: 'string', choices: funds.map((words) => ({ name: words[0], title: t(...words) })),
    title: t('扣款的基金（表里没有写明时）', 'Fund of the findings that name none') }, undefined);
  const preview = h('div');
  /** @type {ReturnType<typeof tableControl> | undefined} */
  let table;
  if (files.length === 1) {
    kindOfTable(files[0], ['findings']).then((found) => {
      table = tableControl(found ?? 'groups', files[0]);
      fund.element.hidden = !found;
      fill(preview, table.element);
    });
  }
  return [region, due, fund, { name: 'table', element: preview, read: () => table?.read() }];
}

export const statement = {
  columns: ['sort', 'recipient', 'period'],
  waiting: ['DISPUTED'],
  waitingFor: () => ['ISSUED', 'DISPUTED'],
  isNamedInQueue: true,
  keys: { confirm: 'A', dispute: 'R', uphold: 'U', withdraw: 'W' },
  taskOf: (/** @type {Proven} */ { turn: { due } }) => due && {
    stage: 'review', act: due === 'confirm' ? t('答复对账单', 'Answer the statement') : t('处理异议或逾期', 'Uphold it, or have it corrected'),
  },
  repeated: (/** @type {string} */ _, /** @type {Proven} */ record) =>
    stake(record) && message('wait', h('p.answer', stake(record), ' · ', recorded(record.value.facts.recipient))),
  words: {
    statement: ['对账单'], issue: ['下发', 'Issued'], dispute: ['提出异议', 'Dispute', 'Disputed'],
    uphold: ['维持', 'Uphold', 'Upheld'], handOver: ['档案移交'], transfer: ['移交'],
    'statement.withdraw': ['撤回', 'Withdraw', 'Withdrawn'],
  },
  nameOf, shownFacts, verdict, prepare, figure, importControls,
};
