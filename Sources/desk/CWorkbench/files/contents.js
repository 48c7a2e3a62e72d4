// Opens what is sealed in a record. Contents live in their dialog only, and go when it closes.

import { call, desk, fromBase64, hasRole, pathOf, randomName, request } from './api.js';
import { download, h } from './dom.js';
import { form, textControl } from './forms.js';
import { kindNamed, linkTo, titleOf } from './kinds.js';
import { badge, button, dialog, message, note, pairs, recorded } from './parts.js';
import { isOriginal } from './Proofs/commitment.js';
import { proven } from './Proofs/ledger.js';
import { redraw } from './router.js';
import { NotProven } from './verifier/index.js';
import { t, word } from './words.js';

/** Idempotency keys of openings without an answer: asking again is the same reading. */
const unanswered = new Map();

async function contents({ kind, key }, reason) {
  const path = `${pathOf(kind, key)}/open`;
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
  const record = await proven(kind, key, answer.proof);
  return Promise.all(answer.files.map(async ({ content, blinding, ...file }) => {
    const bytes = fromBase64(content);
    if (blinding && !await isOriginal(record, bytes, blinding)) {
      throw new NotProven('otherCommitment', 'the file is not the one that was recorded');
    }
    return { ...file, bytes, grade: blinding ? 'original' : 'reported' };
  }));
}

// As in contracts/records/Record.swift. What is public is sealed to nobody.
const hasOwnRight = ({ owner, contents: [main], readers, copies }) => !main.ownerKey || [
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
      note(t('您的岗位不能打开原件。查阅岗可以。', "Your post cannot open contents. The opener's can.")));
  }
  const needsConsent = Boolean(given) || !hasOwnRight(record.value.head);
  const consent = needsConsent ? given ?? await consents?.covering(record) : null;
  if (needsConsent && !consent) {
    return dialog(title, message('wait', t('打开需要本人同意。没有找到包含这条记录的有效授权。',
      "Opening needs the person's consent. None in force was found that names this record.")),
    h('div.actions', consents?.askButton(record)));
  }
  async function open({ purpose }, say) {
    say(badge('sent', t('正在登记查阅，等保管方交出钥匙', 'Logging the reading; waiting for the key')));
    const reason = { authorisation: consent?.key, purpose };
    showFiles(record, reason, await contents(record, reason));
    await redraw();
  }
  return dialog(title, consent && note(t('依据授权 ', 'Under authorisation '), linkTo(consent)),
    note(t('打开会记入查阅记录，本人看得到。用途不要写病情。',
      'Opening is logged, and the person sees it. Name no illness in the purpose.')),
    form([textControl('purpose', word('purpose'), consent?.value.facts.purpose)],
      t('打开', 'Open'), open));
}

function showFiles(record, reason, files) {
  const name = titleOf(record).replace(' · ', '-');
  const original = ({ type, bytes }) =>
    button(t('原件 ', 'Original ') + type.toUpperCase(),
      () => download(`${name}.${type}`, bytes));
  const layout = (format) => button(t('版式 ', 'Layout ') + format.toUpperCase(), async () => {
    const path = `${pathOf(record.kind, record.key)}/layout`;
    const response = await request('POST', path, { ...reason, format });
    download(`${name}.${format}`, await response.blob());
    await redraw();
  });
  const isChecked = files.length > 0 && files.every(({ grade }) => grade === 'original');
  dialog(titleOf(record), isChecked
    ? note(badge('original'), ' ', t('本浏览器核对过：文件与登记时的相同。下面的内容由工作台读出。',
      'This browser checked that the files are the recorded ones. The desk read the fields below.'))
    : note(badge('reported'), ' ', t('内容由工作台解密并核对，本浏览器没有核对。',
      'The desk decrypted and checked the contents; this browser did not.')),
    h('div.actions', files.map(original), record.kind.layout && ['pdf', 'ofd'].map(layout)),
    files.map(({ fields }) => tree(fields))).classList.add('contents');
}

/** Opens the document that a packet brought. Only its recipient's openers get the button. */
export function documentButton({ key, recipient }) {
  const title = t('打开内容', 'Open document');
  async function open(reason) {
    const { files } = await call('POST', `/packets/${encodeURIComponent(key)}/open`, reason);
    const [{ type, content, fields }] = files;
    const bytes = fromBase64(content);
    const text = ['json', 'xml'].includes(type) && recorded(new TextDecoder().decode(bytes));
    dialog(key, note(badge('reported'), ' ', t('内容由工作台解密并核对，本浏览器没有核对。',
      'The desk decrypted and checked the contents; this browser did not.')),
    h('div.actions', button(t('原件 ', 'Original ') + type.toUpperCase(),
      () => download(`${key.replaceAll(':', '-')}.${type}`, bytes))),
    tree(fields) || h('p', text)).classList.add('contents');
  }
  return recipient === desk.member && hasRole('opener') && button(title, () => dialog(title,
    form([textControl('purpose', word('purpose'))], t('打开', 'Open'), open)));
}

function tree(value) {
  if (!Array.isArray(value)) return recorded(value);
  if (!value.every((entry) => entry.key)) return value.map((entry) => h('div', tree(entry)));
  return value.length > 0
    && pairs(value.map((field) => [word(field.key, field.label), tree(field.value)]));
}
