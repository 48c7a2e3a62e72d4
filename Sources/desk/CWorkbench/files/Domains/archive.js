// Archives: a form for prints and scans, new versions, and the sealed title.

import { call, fromBase64, hasRole, pathOf, Problem, randomName } from '../api.js';
import { failureOf, gapOf } from '../Checker/history.js';
import { fill, h } from '../dom.js';
import { control, form } from '../forms.js';
import { addressOf, factsOf, shown, titleOf } from '../kinds.js';
import { meantFiles } from '../Pages/dropped.js';
import { isPrint } from '../Pages/importing.js';
import { importDialog } from '../Pages/imports.js';
import { listPage } from '../Pages/list.js';
import {
  announce, badge, chooseFiles, dialog, message, note, pairs, recorded, section,
} from '../parts.js';
import { confirm } from '../Proofs/ledger.js';
import { go } from '../router.js';
import { button, us } from '../typed.js';
import { dayAt, t } from '../words.js';
import { searchForm, searchPage } from './archiveSearch.js';

/** @typedef {{ name: string, content: string }} Scan A file's name, and its bytes in Base64. */

/** One request takes so many bytes of files. */
const BYTES_MAX = 23 * 2 ** 20;
const PLACE = { pattern: '\\d{6}', inputmode: 'numeric' };
/** The sealed fields of the form, by their names in the archive's entry. */
const ENTRY = {
  code: 'code', title: 'title', person: 'person', reference: 'reference', 备注: 'remark',
  证件号码: 'about',
};

const region = () => us.region ?? undefined;

/** @type {(name: string, title: string, value?: unknown, more?: object) => any} */
const field = (name, title, value, more) =>
  control({ name, title, type: 'string', ...more }, value || undefined);

const personField = (/** @type {string} */ name, value = '') =>
  field(name, t('身份证号（可不填）', 'Identity number (optional)'), value,
    { attributes: { class: 'masked' } });
const channelField = (value = '') => field('channel', t('办理渠道（可不填）', 'Channel (optional)'), value);

/** @type {(file: File) => Promise<Scan>} */
const scanOf = (file) => new Promise((give, fail) => {
  const reader = new FileReader();
  reader.onload = () =>
    give({ name: file.name, content: String(reader.result).replace(/^[^,]*,?/, '') });
  reader.onerror = () => fail(reader.error);
  reader.readAsDataURL(file);
});

/** @param {File[]} files */
function checkSizes(files) {
  const sizes = files.map(({ size }) => size);
  if (sizes.includes(0) || sizes.reduce((sum, size) => sum + size, 0) > BYTES_MAX) {
    throw new Problem({ remedy: t(
      '文件不能是空的，合计不超过 23 兆字节。更大的案卷请用 yilian archive import 归档。',
      'No file may be empty, and all may have 23 MiB together. '
        + 'File a larger case with yilian archive import.') });
  }
}

/**
 * The control for the files of an archive. `kept` are those of its last version.
 * @param {File[]} first
 * @param {Scan[]} kept
 */
function filesControl(first, kept) {
  let files = first;
  const names = h('ul.names');
  const show = () => fill(names,
    (files.length > 0 ? files : kept).map(({ name }) => h('li', recorded(name))));
  const take = (/** @type {File[]} */ chosen) => {
    files = meantFiles(chosen);
    show();
  };
  show();
  async function scans() {
    checkSizes(files);
    const all = files.length > 0 ? await Promise.all(files.map(scanOf)) : kept;
    if (all.length === 0) throw new Problem({ remedy: t('请选择扫描件。', 'Choose the scans.') });
    return { files: all.map(({ content }) => content), names: all.map(({ name }) => name) };
  }
  const choose =
    button(t('选择扫描件', 'Choose the scans'), () => chooseFiles(take, { multiple: true }));
  return { name: 'files', read: () => undefined, element: h('div', choose, names), scans };
}

/**
 * Asks for the description of a new archive, or of a new version of `record`.
 * @param {any} kind
 * @param {{ files?: File[], record?: any, entry?: Record<string, string>, kept?: Scan[] }} start
 */
function scanDialog(kind, { files = [], record, entry = {}, kept = [] }) {
  const { organisations, organisation } = us;
  const facts = record?.value.facts
    ?? { date: dayAt(Date.now()), institution: organisations[organisation] };
  const required = { required: true };
  const chosen = filesControl(files, kept);
  const controls = [
    chosen, field('title', t('题名', 'Title'), entry.title, required),
    ...record ? [] : [field('code', t('档号', 'Number (档号)'), '', required),
      field('place', t('区划代码', 'Region code'), region(), { required: true, attributes: PLACE })],
    field('institution', t('立档单位', 'Institution'), facts.institution, required),
    field('date', t('日期', 'Date'), facts.date, { required: true, unit: 'day' }),
    field('years', t('保管年限（永久不填）', 'Years to keep (empty: for ever)'), facts.years,
      { unit: 'count' }),
    field('person', t('姓名（可不填）', 'Name (optional)'), entry.person),
    personField('about', entry.about),
    field('reference', t('凭证号码（可不填）', 'Voucher number (optional)'), entry.reference),
    channelField(facts.matter?.channel),
    field('remark', t('备注（可不填）', 'Remark (optional)'), entry.remark),
    field('keptElsewhere', t('档案系统保存原件（账本放不下的只存摘要）',
      'The archive system keeps the files (the ledger may hold only digests)'), false, { type: 'bool' }),
  ];
  /** The idempotency keys of what was sent: the same again is the same request. */
  const keys = new Map();
  /** @type {(values: object, say: (content: unknown) => void) => Promise<unknown>} */
  async function send(values, say) {
    const based =
      record && { record: record.key, version: record.value.head.version, code: entry.code };
    const body = { ...based, ...values, ...await chosen.scans() };
    const intent = JSON.stringify(body);
    if (!keys.has(intent)) keys.set(intent, randomName());
    say(badge('sent'));
    const answer = await call('POST', '/scans', body, { 'Idempotency-Key': keys.get(intent) })
      .catch(explained);
    if (answer.outcome === 'recorded') {
      await confirm(answer.receipts[0], record ? 'update' : 'put');
      announce(badge('proven'), record ? t('已更新。', 'Updated.') : t('已归档。', 'Filed.'),
        answer.notHeld.length > 0
          && [t('账本只有这些文件的摘要：', ' The ledger has only the digests of '), recorded(answer.notHeld.join(', '))]);
    } else announce(badge('reported'), t('已经上链，不用再交。', 'Already recorded; nothing to do.'));
    return go(addressOf({ kind, key: answer.key }));
  }
  const title = record ? `${t('更新', 'Update')} · ${titleOf(record)}` : t('新建档案', 'New archive');
  dialog(title,
    note(t('题名、姓名、证件号、凭证号码、备注和文件加密保存；其余各项链上的有关单位看得到。',
      'Title, name, identity and voucher number, remark and files are sealed; the rest is not.')),
    form(controls, record ? t('更新', 'Update') : t('归档', 'File it'), send)).classList.add('filters');
}

/** @param {any} error */
function explained(error) {
  if (error.code === 'record.conflict') {
    error.saying(t('这个档号已经有档案了。', 'An archive has this number already.'),
      t('请核对档号。要改那份档案，请到它的页面点“更新”。', 'Check the number, or update that archive on its page.'));
  } else if (error.cause === 'archive.too_large') {
    error.saying(t('账本放不下所有文件。', 'The ledger has no room for all files.'),
      t('请把原件存入档案系统，并勾选“档案系统保存原件”。', 'Keep them in the archive system, and tick that box.'));
  } else if (error.isUndecided) {
    error.saying(t('还不知道是否已上链。', 'It is not known yet whether this was recorded.'),
      t('请稍后原样再交一次，不会重复归档。', 'Send it again later, unchanged. It cannot be filed twice.'));
  }
  throw error;
}

/** @type {(fields: any) => string | undefined} */
const titleIn = (fields) => (Array.isArray(fields)
  ? fields.map((one) => (one.key === 'title' ? one.value : titleIn(one.value ?? one))).find(Boolean)
  : undefined);

/**
 * Opens an archive, which is logged. Its first file may be an entry that the form made; every
 * other file is `kept` as a scan.
 * @param {any} record
 * @param {string} purpose
 */
async function opened(record, purpose) {
  /**
   * @type {{ files: { type: string, content: string, fields: unknown, name?: string }[],
   *   documents?: { place: string }[] }}
   */
  const { files, documents = [] } =
    await call('POST', `${pathOf(record.kind, record.key)}/open`, { purpose });
  const [first] = files;
  let json = {};
  try {
    json = Object(JSON.parse(new TextDecoder().decode(fromBase64(first.content))));
  } catch {
    // A package has its title in the fields that the desk read.
  }
  const names = /** @type {Record<string, string>} */ (ENTRY);
  const known = Object.entries(json)
    .filter(([name, value]) => Object.keys(names).includes(name) && typeof value === 'string');
  const entry = Object.fromEntries(known.map(([name, value]) => [names[name], value]));
  const isOwn = known.length > 0 && known.length === Object.keys(json).length;
  const kept = files.slice(isOwn ? 1 : 0).map(({ type, content, name }, place) =>
    ({ content, name: name ?? t(`原有文件 ${place + 1}.${type}`, `kept file ${place + 1}.${type}`) }));
  // An update with the held files alone would drop the others from the archive.
  const hasAll = documents.every(({ place }) => place === 'ledger');
  return { entry: { title: titleIn(first.fields) ?? '', ...entry }, kept: hasAll ? kept : [] };
}

const mayOpen = (/** @type {any} */ { value: { head } }) =>
  hasRole('opener') && head.contents.length > 0
  && [head.owner, ...head.readers.map((/** @type {any} */ one) => one.member)]
    .includes(us.member);

/** @param {any} record */
function updateDialog(record) {
  const { kind, key, value: { facts } } = record;
  const given = { update: 'true', place: key.split(':')[0], channel: facts.matter?.channel ?? '' };
  const take = (/** @type {File[]} */ files) => importDialog(kind, meantFiles(files), { given });
  const byFile = () => chooseFiles(take, { multiple: true });
  const edit = async () => scanDialog(kind, { record, ...await opened(record, '更新档案') });
  const isMatter = facts.category === 'MATTER';
  const choices = [
    isMatter && mayOpen(record)
      && [button(t('在原内容上修改', 'Edit what it has'), edit, { look: 'main' }),
      t('带出题名和文件。这会记入查阅记录。', 'Brings its title and files along. That is logged as a reading.')],
    isMatter && [button(t('重新填写', 'Enter it again'), () => scanDialog(kind, { record })),
      t('题名和扫描件都换成新的。', 'Title and scans are all replaced.')],
    [button(t('用数据文件更新', 'Update from a file'), byFile),
      t('档案系统导出的封装包或数据文件，按其中的档号更新。',
        "A package or data file of the archive system; the number in it says what is updated.")],
  ];
  dialog(`${t('更新', 'Update')} · ${titleOf(record)}`,
    note(t('新版本替换全部内容；以前的版本留在轨迹里。',
      'A new version replaces all; earlier ones stay in the history.')),
    h('div.choices', choices.map((one) => one && h('div', one[0], note(one[1])))));
}

/**
 * A title may name a person, so it is sealed, and seeing it is a reading.
 * @param {any} record
 */
function titleSection(record) {
  const body = h('div', { 'aria-live': 'polite' });
  async function show() {
    /** @type {Record<string, string>} */
    const { title, code, person, reference, remark } = (await opened(record, '查看题名')).entry;
    fill(body, pairs([
      [t('题名', 'Title'), recorded(title) || t('没有写', 'None is stated')],
      [t('档号', 'Number'), recorded(code)],
      [t('姓名', 'Name'), recorded(person)], [t('凭证号码', 'Voucher number'), recorded(reference)],
      [t('备注', 'Remark'), recorded(remark)],
    ]), note(badge('reported', t('由工作台解密读出', 'Decrypted and read by the desk'))));
  }
  fill(body, note(t('题名可能有人名，所以加密保存。查看会记入查阅记录，本人看得到。',
    'A title may name a person, so it is sealed. Seeing it is logged, and the person sees that.')),
  mayOpen(record) && h('div.actions', button(t('查看题名', 'Show the title'), show, { key: 'T' })));
  return section(t('著录', 'Description'), null, body);
}

export const archive = {
  words: { archive: ['档案'], check: ['检测'], file: ['归档', 'Filed'] },
  nameOf: (/** @type {any} */ { kind, value }) =>
    shown(factsOf(kind).find((/** @type {any} */ { name }) => name === 'category'), value.facts.category),
  columns: ['category', 'date', 'institution'],
  names: ['institution'],
  keepsFolders: true,
  importOptions: { noChannel: 'true' },
  importControls: (/** @type {Record<string, string>} */ { place = region(), channel }) => [
    field('place', t('区划代码', 'Region code'), place, { required: true, attributes: PLACE }),
    personField('person'), channelField(channel),
  ],
  /** @type {(kind: any, files: File[]) => true | undefined} */
  takeFiles(kind, files) {
    if (files.length === 0 || !files.every((file) => isPrint(file) || /\.ofd$/i.test(file.name))) {
      return undefined;
    }
    scanDialog(kind, { files });
    return true;
  },
  listActions: (/** @type {any} */ kind) => kind.imports
    && button(t('新建档案', 'New archive'), () => scanDialog(kind, {}), { key: 'C' }),
  actions: (/** @type {any} */ record) => record.value.status === 'FILED'
    && record.kind.imports && button(t('更新', 'Update'), () => updateDialog(record), { key: 'U' }),
  aboveList: (/** @type {any} */ kind) => searchForm(kind, {}),
  /** @type {(kind: any, visit: any) => unknown} */
  listPage: (kind, visit) =>
    (visit.state.asked ? searchPage(kind, visit.state) : listPage(kind, visit)),
  alerts: (/** @type {any} */ record) => failureOf(record) && message('bad', failureOf(record)),
  sections: (/** @type {any} */ record) => [gapOf(record) && note(gapOf(record)), titleSection(record)],
  proposes: () => ({ check: { version: null, timeMs: null } }),
};
