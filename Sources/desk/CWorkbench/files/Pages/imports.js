// Imports of files: the question before, the list of what became of each, and earlier lists.

import { call, Problem, randomName, refusedFields, request } from '../api.js';
import { csvCell } from '../csv.js';
import { download, fill, h, joined } from '../dom.js';
import { form } from '../forms.js';
import { kindNamed, linkTo, pluralOf } from '../kinds.js';
import {
  badge, chooseFiles, dialog, failure, link, message, note, recorded, section, table, withCode,
} from '../parts.js';
import { read } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { button, heading, us } from '../typed.js';
import { counted, t, time } from '../words.js';
import { meantFiles, pathOfFile } from './dropped.js';
import { importPortion, portionsOf, rowsOfAll } from './importing.js';
import { isTable, tableControl } from './tables.js';

/**
 * @typedef {import('./importing.js').Row} Row
 * @typedef {{ kind: string, first: string, files: number, recorded: number, refused: number,
 *   unknown: number, options: Record<string, string> }} Summary
 * @typedef {{ key: string, timeMs?: number, summary: Summary, rows: Row[] }} List
 */

const NAMES_SHOWN = 5;
const ROWS = 50;
/** Below the MiB that the desk keeps of a list. */
const KEPT_BYTES = 900_000;

const isRecorded = (/** @type {Row} */ row) => ['recorded', 'known', 'filed'].includes(row.outcome);
const isOpen = (/** @type {Row} */ row) => !isRecorded(row) && row.outcome !== 'enclosure';

/** The file of a row, without its line or its place in a table. */
const fileOf = (/** @type {Row} */ { file }) =>
  file.replace(/(\.jsonl):\d+$|(\.(?:xlsx?|csv|tsv|txt)), .*$/i, '$1$2');

/**
 * Asks before recording: nothing leaves the ledger again, so a slip of the hand must not do it.
 * @param {any} kind
 * @param {File[]} files
 * @param {{ given?: Record<string, string>, earlier?: List, replaced?: Row }} context
 *   Options that nobody is asked for, and the list and row that the files are a new try for.
 */
export function importDialog(kind, files, { given = {}, earlier, replaced } = {}) {
  if (files.length === 0) {
    throw new Problem({ remedy: t('这个文件夹里没有文件。', 'The folder has no files.') });
  }
  const more = files.length - NAMES_SHOWN;
  const names = h('ul.names',
    files.slice(0, NAMES_SHOWN).map((file) => h('li', recorded(pathOfFile(file)))),
    more > 0 && h('li', t(`另 ${more} 个`, `and ${more} more`)));
  /**
   * @param {Record<string, any>} typed
   * @param {(...content: unknown[]) => void} say
   */
  async function record({ table: choices, ...typed }, say) {
    const options = { ...given, ...kind.importOptions, ...typed, ...choices };
    const others = earlier?.rows.filter((row) => row !== replaced) ?? [];
    const list = await run(kind, files, options, say, earlier?.key ?? randomName(), others);
    const isKept = await keep(list);
    const show = () => go(`/imports/${list.key}`, { list, isKept });
    // Somebody who closed the box and went on must still learn of the outcome.
    if (box.isConnected) await show();
    else dialog(sentence(list.summary), h('div.actions', button(t('查看', 'Show'), show)));
  }
  const controls = kind.importControls?.({ ...earlier?.summary.options, ...given }, files) ?? [];
  // A choice about one table says nothing of another.
  if (kind.hasTemplate && files.length === 1 && isTable(files[0])) {
    controls.push(tableControl(kind.name, files[0]));
  }
  const box = dialog(t(`${files.length} 个文件上链`, `Record ${counted(files.length, 'file')}`), names,
    form(controls, t('上链', 'Record'), record));
}

/**
 * The buttons of a kind whose records people list in a table.
 * @param {any} kind
 */
export function tableActions(kind) {
  async function saveTemplate() {
    const response = /** @type {Response} */ (await request('GET', `/templates/${kind.name}`));
    download(`${kind.name}-template.xlsx`, await response.blob());
  }
  const choose = () => chooseFiles((/** @type {File[]} */ files) => importDialog(kind, files), {});
  return kind.hasTemplate && kind.imports && [
    button(t('导入表格', 'Import a table'), choose), button(t('导入模板', 'Template'), saveTemplate)];
}

/**
 * @param {any} kind
 * @param {File[]} files
 * @param {Record<string, string>} options
 * @param {(...content: unknown[]) => void} say
 * @param {string} key
 * @param {Row[]} others The rows that the list has already.
 */
async function run(kind, files, options, say, key, others) {
  const { person: _, ...plain } = options;
  /** @type {(rows: Row[]) => List} */
  const listOf = (rows) => {
    const count = (/** @type {(row: Row) => boolean} */ test) => rows.filter(test).length;
    const unknown = count(({ outcome }) => outcome === 'unknown');
    const summary = {
      kind: kind.name, first: rows[0].file.split('/')[0].slice(0, 100), options: plain, unknown,
      files: new Set(rows.map(fileOf)).size, recorded: count(isRecorded),
      refused: count(isOpen) - unknown,
    };
    return { key, summary, rows };
  };
  const tell = (/** @type {number} */ done) => say(badge('sent'), note(
    t(`已处理 ${done} 个，共 ${files.length} 个。请不要关闭页面。`,
      `${done} of ${files.length} done. Keep this page open.`)));
  tell(0);
  // A page that is closed on the way leaves this list.
  await keep(listOf([...others, ...rowsOfAll(files, 'unknown')]));
  const rows = [...others];
  let done = 0;
  for (const portion of portionsOf(kind, files)) {
    rows.push(...await importPortion(kind, portion, options));
    done += portion.length;
    tell(done);
  }
  return listOf(rows);
}

/**
 * Has the desk keep a list; of a long one, first the rows that need work.
 * @param {List} list
 */
function keep({ key, summary, rows }) {
  let bytes = 0;
  const kept = [...rows.filter(isOpen), ...rows.filter((row) => !isOpen(row))].filter((row) => {
    bytes += new TextEncoder().encode(JSON.stringify(row)).length + 1;
    return bytes <= KEPT_BYTES;
  });
  return call('POST', `/imports/${key}`, { summary, rows: kept }).then(() => true, () => false);
}

/** @param {Summary} summary */
function sentence({ kind, files, recorded: done, refused, unknown }) {
  const unit = kind === 'invoice' ? '张' : '件';
  const parts = [
    (done > 0 || refused + unknown === 0) && t(`${done}\u00a0${unit}已上链`, `${done} recorded`),
    refused > 0 && t(`${refused}\u00a0${unit}未上链`, `${refused} not recorded`),
    unknown > 0 && t(`${unknown}\u00a0个结果不明`, `${unknown} without an answer`),
  ].filter(Boolean);
  return t(`${files}\u00a0个文件：${parts.join('，')}。`,
    `${counted(files, 'file')}: ${parts.join(', ')}.`);
}

/**
 * The reason of a row that needs work, and the code for an administrator.
 * @param {Row} row
 * @returns {{ reason: string, code?: string, place?: string }}
 */
function reasonOf({ outcome, fault }) {
  if (outcome === 'unknown') {
    return { code: fault?.code, reason: t('没有收到答复，不知道是否已上链。可以再交一次，不会重复上链。',
      'No answer came, so it may or may not be recorded. Sending it again is safe.') };
  }
  /** @type {any} */
  const problem = new Problem(fault ?? { code: 'desk.other_kind' });
  return {
    reason: [problem.what, problem.remedy].filter(Boolean).join(t('', ' ')), code: problem.code,
    place: refusedFields(problem).filter(Boolean).join(' · '),
  };
}

/** @param {Row[]} rows */
function saveRefusals(rows) {
  const lines = rows.map((row) => {
    const { reason, code, place } = reasonOf(row);
    return [row.file, row.key, reason, code, place];
  });
  const head = t(['文件', '记录', '原因', '代码', '位置'], ['File', 'Record', 'Reason', 'Code', 'Location']);
  const text = [head, ...lines].map((line) => `${line.map(csvCell).join(',')}\r\n`).join('');
  download(t('未上链清单.csv', 'not-recorded.csv'), `\ufeff${text}`);
}

/**
 * Shows rows in parts, so that a long list is neither drawn nor proven all at once.
 * @param {Row[]} rows
 * @param {unknown[]} heads
 * @param {(row: Row) => unknown[]} cellsOf
 */
function inParts(rows, heads, cellsOf) {
  const box = h('div');
  const show = (/** @type {number} */ start) => {
    const step = (/** @type {string} */ text, /** @type {number} */ to) =>
      to >= 0 && to < rows.length && button(text, () => show(to), { look: 'plain' });
    fill(box, table(heads, rows.slice(start, start + ROWS).map(cellsOf)),
      rows.length > ROWS && h('div.actions.apart',
        h('span', step(t(`前 ${ROWS} 条`, `Previous ${ROWS}`), start - ROWS)),
        step(t(`后 ${ROWS} 条`, `Next ${ROWS}`), start + ROWS)));
  };
  show(0);
  return box;
}

/**
 * @param {any} kind
 * @param {List} list
 */
function refusals(kind, list) {
  const rows = list.rows.filter(isOpen);
  const again = (/** @type {Row} */ replaced) => chooseFiles((/** @type {File[]} */ files) => {
    const given = list.summary.options.update ? { update: 'true' } : undefined;
    importDialog(kind, meantFiles(files), { earlier: list, replaced, given });
  }, { multiple: true });
  const cellsOf = (/** @type {Row} */ row) => {
    const { reason, code, place } = reasonOf(row);
    return [
      h('strong.bad', recorded(row.file)),
      [h('p.remedy', withCode(reason)),
        code && h('small', h('code', joined([code, row.key, place])))],
      kind.imports && button(t('重新选择', 'Choose again'), () => again(row)),
    ];
  };
  return rows.length > 0 && h('div.refusals', section(t('未上链', 'Not recorded'),
    button(t('下载未上链清单', 'Save this list'), () => saveRefusals(rows), { look: 'plain' }),
    inParts(rows, [t('文件', 'File'), t('原因', 'Reason'), { right: t('办理', 'Action') }], cellsOf)));
}

/**
 * The records that were made. Each is proven when its row is shown, one after the other.
 * @param {any} kind
 * @param {Row[]} rows
 */
function successes(kind, rows) {
  /** @type {Record<string, string>} */
  const words = {
    recorded: t('已上链', 'Recorded'), known: t('已经上链，不用再交', 'Already recorded'),
    filed: t('已附在记录上', 'Filed with the record'),
    enclosure: t('不单独上链；有记录列出它时随该记录上链', 'No record itself; kept with one that names it'),
  };
  let proving = Promise.resolve();
  const cellsOf = (/** @type {Row} */ { file, key, outcome, notes = [] }) => {
    const state = h('div', badge('reported', words[outcome]));
    proving = proving.then(async () => {
      if (!key || !state.isConnected) return;
      const { value } = await read(kind, key);
      fill(state, value ? badge('proven', words[outcome])
        : badge('mismatch', t('账本里没有这条记录', 'Not on the ledger')));
    }).catch((error) => fill(state, failure(error)));
    return [key ? linkTo({ kind, key }) : '–',
      [recorded(file), notes.map((text) => h('small', recorded(text)))], state];
  };
  const noted = rows.filter(({ notes }) => notes?.length).length;
  const known = rows.filter(({ outcome }) => outcome === 'known').length;
  const body = h('div');
  const ontoggle = () => fill(body, fold.hasAttribute('open')
    && inParts(rows, [t('记录', 'Record'), t('文件', 'File'), t('结果', 'Outcome')], cellsOf));
  const fold = h('details.fold', { ontoggle, open: rows.length <= NAMES_SHOWN },
    h('summary', joined([
      t(`已上链 ${rows.filter(isRecorded).length} 条`,
        `${rows.filter(isRecorded).length} on the ledger`),
      known > 0 && t(`其中 ${known} 条以前已上链`, `${known} of them were there before`),
      noted > 0 && t(`${noted} 条有提示`, `${noted} with notes`),
    ])), body);
  return rows.length > 0 && fold;
}

/**
 * @param {List} list
 * @param {boolean} isKept
 */
function listPage(list, isKept) {
  const { summary, rows } = list;
  const kind = kindNamed(summary.kind);
  if (!kind) return heading({ title: t('您的岗位没有这个页面。', 'Your position has no such page.') });
  const left = summary.recorded + summary.refused + summary.unknown
    - rows.filter((row) => isRecorded(row) || isOpen(row)).length;
  return [
    heading({
      above: joined([link('/imports', t('导入记录', 'Imports')), link(`/${kind.name}`, pluralOf(kind)),
        time(list.timeMs ?? Date.now())]),
      title: sentence(summary),
    }),
    !isKept && message('wait', t('工作台没能保存这份清单，离开本页后就看不到了。',
      'The desk could not keep this list; it is gone when you leave the page.')),
    refusals(kind, list), successes(kind, rows.filter((row) => !isOpen(row))),
    left > 0 && note(t(`清单太长，另有 ${left} 条没有保存。`, `${left} more rows were not kept.`)),
  ];
}

/** @param {{ key?: string, state: { list?: List, isKept?: boolean } }} visit */
export async function importsPage({ key, state }) {
  if (state.list) return listPage(state.list, Boolean(state.isKept));
  if (key) return listPage(await call('GET', `/imports/${key}`), true);
  /** @type {List[]} */
  const lists = (await call('GET', '/imports')).imports;
  /** @type {any[]} */
  const kinds = us.kinds;
  const rows = lists.map(({ key: name, timeMs, summary }) => [
    link(`/imports/${name}`, time(timeMs)), pluralOf({ name: summary.kind }),
    recorded(summary.first),
    h(summary.refused + summary.unknown > 0 ? 'span.bad' : 'span', sentence(summary)),
  ]);
  const places = kinds
    .filter((kind) => kind.imports && kind.dropsFiles !== false && !kind.isPersonal)
    .map((kind) => link(`/${kind.name}`, pluralOf(kind)));
  return [
    heading({
      title: t('导入记录', 'Imports'),
      below: t('文件名里可能有人名，所以只有您本人看得到。保留最近 50 次，30 天后删除。',
        'Only you see these, as names of files may name persons. The last 50 stay for 30 days.'),
    }),
    section(t('您的导入', 'Your imports'), badge('reported'), rows.length > 0
      ? table([t('时间', 'When'), t('类别', 'Kind'), t('文件', 'Files'), t('结果', 'Outcome')], rows)
      : note(t('近 30 天您没有导入过文件。', 'You imported no files in the last 30 days.'))),
    places.length > 0 && note(t('要导入，请把文件或文件夹拖到列表上：', 'To import, drop files or folders on: '),
      joined(places)),
  ];
}
