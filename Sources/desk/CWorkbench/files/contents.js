// Opens what is sealed in a record. Contents live in their dialog only, and go when it closes.

import { call, desk, fromBase64, hasRole, pathOf, randomName, request } from './api.js';
import { publicKey } from './Checker/sheet.js';
import { download, h } from './dom.js';
import { form, textControl } from './forms.js';
import { kindNamed, linkTo, titleOf } from './kinds.js';
import { layoutView, printLayout } from './layout.js';
import {
  badge, button, dialog, failure, message, note, pairs, recorded, section, table,
} from './parts.js';
import { chain, proven } from './Proofs/ledger.js';
import { redraw } from './router.js';
import { isPermitted, take } from './steps.js';
import { checkedFiles } from './verifier/src/opened.js';
import { t, word } from './words.js';

/** Idempotency keys of openings without an answer: asking again is the same reading. */
const unanswered = new Map();

/** More columns than these do not fit the dialog. */
const COLUMNS_MAX = 8;

async function once(path, reason) {
  const intent = path + JSON.stringify(reason);
  if (!unanswered.has(intent)) unanswered.set(intent, randomName());
  const headers = { 'Idempotency-Key': unanswered.get(intent) };
  const answer = await call('POST', path, reason, headers).catch((error) => {
    if (!error.isUndecided) unanswered.delete(intent);
    throw error.code !== 'desk.not_answered' ? error : error.saying(
      t('保管方还没有答复。', 'The owner has not answered yet.'),
      t('稍后再打开，不另计次数。', 'Open it again later; that counts as the same reading.'));
  });
  unanswered.delete(intent);
  return answer;
}

export async function contents({ kind, key }, reason) {
  const answer = await once(`${pathOf(kind, key)}/open`, reason);
  const { value } = await proven(kind, key, answer.proof);
  const checked = await checkedFiles(
    chain.verifier.hashes, { kind: kind.name, key, value }, value.head.contents, answer);
  const files = checked.map(({ type, name, content, proven: isProven }, place) => ({
    type, name, bytes: content, grade: isProven ? 'original' : 'reported',
    fields: answer.files[place].fields,
  }));
  return { files, use: answer.use, provenBy: answer.provenBy, documents: answer.documents };
}

/** By whom a foreign chain's record is proven. The desk has checked the evidence. */
function foreignNote(grade) {
  if (!grade) return null;
  const { chain, block, basis, author } = grade;
  const signers = grade.signers.join(', ');
  const proof = {
    endorsed: t(`由 ${signers} 背书。`, `endorsed by ${signers}.`),
    author: t(`由 ${author} 签名，由 ${signers} 出块。`, `signed by ${author}, sealed by ${signers}.`),
    nodes: t(`由 ${signers} 出块。它确为合约事件，依据是该链限制部署合约，且网关称多个节点一致。`,
      `sealed by ${signers}. That it is an event rests on restricted deployment, and on the `
        + "gateway's report that several nodes agree."),
    signature: t(`由 ${author} 签名。区块的证据还含有其他记录，只有所有者能核验。`,
      `signed by ${author}. Only the owner sees the block's evidence, because it holds other records.`),
    owner: t(`由所有者 ${signers} 确认。区块的证据还含有其他记录，只有所有者能核验。`,
      `confirmed by ${signers}, which owns the invoice. Only the owner sees the block's evidence, `
        + 'because it holds other records.'),
  }[basis];
  return note(t(`外链证据已由工作台核验。${chain}，第 ${block} 块：`,
    `The desk checked a foreign chain's evidence. ${chain}, block ${block}: `), proof);
}

// As in contracts/records/Record.swift. What is public is sealed to nobody.
export const hasOwnRight = ({ owner, contents: [main], readers, copies }) => !main.ownerKey || [
  owner, ...readers.map(({ member }) => member),
  ...copies.map(({ content }) => content.ownerKey.recipient),
].includes(desk.member);

/** Without a `consent` the member reads by its own right, or under one that is found for it. */
export function openButton(record, consent, key) {
  return button(t('打开原件', 'Open contents'), () => openDialog(record, consent), { key });
}

async function openDialog(record, given) {
  const [title, consents] = [t('打开原件', 'Open contents'), kindNamed('authorisation')];
  if (!hasRole('opener')) {
    return dialog(title,
      note(t('您的岗位不能打开原件。查阅岗可以。', "Your position cannot open contents. The opener's can.")));
  }
  const needsConsent = Boolean(given) || !hasOwnRight(record.value.head);
  const consent = needsConsent ? given ?? await consents?.covering(record) : null;
  if (needsConsent && !consent) {
    return dialog(title, message('wait', t('打开需要本人同意。没有找到包含这条记录的有效授权。',
      "Opening needs the person's consent. None in force was found that names this record.")),
    h('div.actions', consents?.askButton(record)));
  }
  async function open({ purpose }, say) {
    say(badge('sent', t('正在登记查阅，等保管方准许调阅', 'Logging the reading; waiting for the key')));
    const reason = { authorisation: consent?.key, purpose };
    const { use, ...opened } = await contents(record, reason);
    await showFiles(record, { ...reason, use }, opened);
    await redraw();
  }
  return dialog(title, consent && note(t('依据授权 ', 'Under authorisation '), linkTo(consent)),
    note(t('打开会记入查阅记录，本人看得到。用途不要写病情。',
      'Opening is logged, and the person sees it. Name no illness in the purpose.')),
    form([textControl('purpose', word('purpose'), consent?.value.facts.purpose)],
      t('打开', 'Open'), open));
}

const originalWord = (type) => (['xml', 'pdf', 'ofd', 'json', 'zip'].includes(type)
  ? t('原件 ', 'Original ') + type.toUpperCase() : t('原件', 'Original'));

/** The name of a record's files. */
export const fileName = ({ kind, key }) =>
  [kind.name, publicKey(key)].filter(Boolean).join('-');

/** The layout of an opened record. `reading` names its use, so that this is no further one. */
const layoutOf = ({ kind, key }, reading) => call('POST', `${pathOf(kind, key)}/preview`, reading);

/**
 * The ledger counts the prints of a record's keeper. Another member's print is a part of its logged
 * reading. A print that cannot be recorded is not made.
 */
function printButton(record, layout) {
  const { kind, value } = record;
  const isCounted = isPermitted(kind, 'print') && value?.head.owner === desk.member;
  async function act() {
    if (isCounted) await take(record, 'print', {}, () => {});
    printLayout(layout);
    if (isCounted) await redraw();
  }
  return button(t(`打印${word(kind.name)}`, `Print the ${word(kind.name).toLowerCase()}`), act);
}

/**
 * Opens a record, which is logged, and gives an element with its layout. It throws the refusal if
 * the member has neither its own right nor a consent.
 */
export async function layoutPreview(record, purpose) {
  const consent = hasOwnRight(record.value.head) ? null
    : await kindNamed('authorisation')?.covering(record);
  const layout = await once(`${pathOf(record.kind, record.key)}/preview`,
    { authorisation: consent?.key, purpose });
  const enlarge = () => dialog(titleOf(record), layoutView(layout)).classList.add('contents');
  return h('div.preview', layoutView(layout), h('div.actions',
    button(t('放大', 'Enlarge'), enlarge), printButton(record, layout),
    badge('reported', t('由工作台排版', 'Set by the desk'))));
}

/** Each document of an archive's list, with the place that keeps it. */
function documentTable(documents, files) {
  const kept = ({ name, place, file }) => ({
    ledger: () => button(t('在账本中：保存', 'On the ledger: save'),
      () => download(name.split('/').pop(), files[file].bytes)),
    elsewhere: () => t('在档案系统中，账本只有摘要', 'In the archive system; the ledger has only its digest'),
    missing: () => h('strong', t('归档时缺失', 'Missing when it was filed')),
  })[place]();
  return table([t('文档', 'Document'), t('字节', 'Bytes'), t('保存处', 'Kept')],
    documents.map((one) => [recorded(one.name), String(one.size ?? ''), kept(one)]));
}

async function showFiles(record, reading, { files, provenBy, documents }) {
  const name = fileName(record);
  const original = ({ type, bytes }) =>
    button(originalWord(type), () => download(`${name}.${type}`, bytes));
  const saving = (text, route, fields, saved) => button(text, async () => {
    const path = `${pathOf(record.kind, record.key)}/${route}`;
    download(saved, await (await request('POST', path, { ...reading, ...fields })).blob());
  });
  const layoutFile = (format) =>
    saving(t('版式 ', 'Layout ') + format.toUpperCase(), 'layout', { format }, `${name}.${format}`);
  // The files are open and the reading is logged, so a layout that fails hides nothing else.
  const layout = record.kind.layout && await layoutOf(record, reading).catch((error) => error);
  const isChecked = files.length > 0 && files.every(({ grade }) => grade === 'original');
  dialog(titleOf(record), isChecked
    ? note(badge('original'), ' ', t('本浏览器核对过：文件与登记时的相同。下面的内容由工作台读出。',
      'This browser checked that the files are the recorded ones. The desk read the fields below.'))
    : note(badge('reported'), ' ', t('内容由工作台解密并核对，本浏览器没有核对。',
      'The desk decrypted and checked the contents; this browser did not.')),
    foreignNote(provenBy),
    h('div.actions', layout?.pages && [printButton(record, layout), ['pdf', 'ofd'].map(layoutFile)],
      files.filter((file) => !file.name).map(original),
      isChecked && saving(t('可比对原件的存证证明', 'Certificate with originals'), 'certificate', {},
        `${name}-${t('存证证明', 'certificate')}.pdf`)),
    documents?.length > 0 && documentTable(documents, files),
    layout && (layout.pages ? layoutView(layout) : failure(layout)),
    files.map(({ fields }) => tree(fields))).classList.add('contents');
}

/** Opens the document that a packet brought. Only its recipient's openers get the button. */
export function documentButton({ key, recipient }) {
  const title = t('打开内容', 'Open document');
  async function open(reason) {
    const { files, provenBy } =
      await call('POST', `/packets/${encodeURIComponent(key)}/open`, reason);
    const [{ type, content, fields }] = files;
    const bytes = fromBase64(content);
    const text = ['json', 'xml'].includes(type) && recorded(new TextDecoder().decode(bytes));
    dialog(key, note(badge('reported'), ' ', t('内容由工作台解密并核对，本浏览器没有核对。',
      'The desk decrypted and checked the contents; this browser did not.')),
    foreignNote(provenBy),
    h('div.actions', button(originalWord(type),
      () => download(`${key.replaceAll(':', '-')}.${type}`, bytes))),
    tree(fields) || h('p', text)).classList.add('contents');
  }
  return recipient === desk.member && hasRole('opener') && button(title, () => dialog(title,
    form([textControl('purpose', word('purpose'))], t('打开', 'Open'), open)));
}

const isList = (value) => Array.isArray(value) && value.length > 0 && value.every(Array.isArray);
const isFlat = (rows) => rows.flat().every(({ value }) => typeof value === 'string');

/** Rows such as the items of an invoice, with a column for each field that any of them has. */
function rowTable(rows) {
  const fields = [...new Map(rows.flat().map((field) => [field.key, field])).values()];
  if (!isFlat(rows) || fields.length > COLUMNS_MAX) return rows.map((row) => h('div', tree(row)));
  const cells = rows.map((row) =>
    fields.map(({ key }) => row.find((field) => field.key === key)?.value ?? ''));
  const heads = fields.map(({ key, label }, index) => {
    const isFigure = key === 'quantity' || cells.every((row) => /^(-?\d+\.\d+)?$/.test(row[index]));
    return isFigure ? { right: word(key, label) } : word(key, label);
  });
  return table(heads, cells.map((row) => row.map((text) => recorded(text))));
}

export function tree(value) {
  if (!Array.isArray(value)) return recorded(value);
  if (isList(value)) return rowTable(value);
  const [lists, rest] = [true, false].map((wanted) =>
    value.filter((field) => isList(field.value) === wanted));
  return value.length > 0 && [
    pairs(rest.map((field) => [word(field.key, field.label), tree(field.value)])),
    lists.map((field) => section(word(field.key, field.label), null, tree(field.value))),
  ];
}
