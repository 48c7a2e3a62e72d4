// What pages are made of.

import { Problem, refusedFields } from './api.js';
import { $, download, fill, h, joined, svg } from './dom.js';
import { NotProven } from './verifier/index.js';
import { t, time } from './words.js';

export const icon = (name) =>
  svg(`svg.icon.${name}`, { 'aria-hidden': 'true' }, svg('use', { href: `#icon-${name}` }));

export const link = (href, ...text) => h('a', { href }, text);
export const note = (...text) => h('p.note', text);
export const columns = (wide, narrow) => h('div.columns', h('div', wide), h('div', narrow));

/** Recorded text is never translated; a screen reader must know its language. */
export const recorded = (text) =>
  text && h('bdi', { lang: /\p{sc=Han}/u.test(text) && 'zh-CN' }, text);

/** It looks busy, and takes no second click, while its work is under way. */
export function button(text, act, { key, look = '' } = {}) {
  async function onclick() {
    if (element.hasAttribute('aria-disabled')) return;
    element.setAttribute('aria-disabled', 'true');
    await attempt(act);
    element.removeAttribute('aria-disabled');
  }
  const element = h(`button.${look}`, { type: 'button', onclick, 'aria-keyshortcuts': key },
    text, key && h('kbd', { 'aria-hidden': 'true' }, key));
  return element;
}

export const printButton = () => button(t('打印', 'Print'), () => print(), { key: 'P' });

export function heading({ above, title, answer, below, tone = '', actions }) {
  return h('div.heading',
    h('div', above && note(above), h(answer ? 'h1.number' : `h1.${tone}`, title)),
    actions && h('div.actions', actions),
    answer && h(`p.answer.${tone}`, answer), below && h('p.below', below));
}

export const section = (title, beside, ...content) =>
  h('section', h('div.head', h('h2', title), beside), content);

/** Rows of a label and a value. Those without a value are left out. */
export const pairs = (rows) => h('dl', rows.filter((row) => row && (row[1] || row[1] === 0))
  .map(([label, value]) => h('div', h('dt', label), h('dd', value))));

/** A head is a text, or `{ right: text }` for figures. A row opens its first link. */
export function table(heads, rows) {
  const look = (index) => (heads[index].right ? 'right' : '');
  const name = (index) => heads[index].right ?? heads[index];
  function onclick({ target, currentTarget }) {
    if (target.closest('a, button') || String(getSelection())) return;
    currentTarget.querySelector('td:first-child a')?.click();
  }
  return h('table',
    h('thead', h('tr', heads.map((_, index) => h(`th.${look(index)}`, name(index))))),
    h('tbody', rows.map((cells) => h('tr', { onclick }, cells.map((cell, index) =>
      h(`td.${look(index)}`, { 'data-head': name(index) }, cell))))));
}

export function badge(grade, text) {
  const words = {
    original: t('原件相符', 'Original'), proven: t('已证明', 'Proven'),
    reported: t('未经核验', 'Reported'),
    sent: t('已发送，等上链', 'Sent, not final yet'), mismatch: t('不符', 'Mismatch'),
  };
  return h(`span.badge.${grade}`, icon(grade), text ?? words[grade]);
}

export const signedBy = ({ signers, validators }) =>
  t(`${validators} 家中 ${signers.length} 家签名`, `${signers.length} of ${validators} signed`);

export const blockLink = (height) => h('a.height', { href: `/block/${height}` }, String(height));

export const proofButton = (proof, look) => button(t('证明文件', 'Proof file'),
  () => download(`${proof.name ?? `proof-${proof.height}`}.bundle`, proof.bytes),
  { key: 'D', look });

export const proofBadge = (proof, text) => button(badge('proven', text), () =>
  dialog(t('本浏览器核对了这份证明', 'This browser checked the proof'), pairs([
    [t('区块', 'Block'), [blockLink(proof.height), ` · ${time(proof.timeMs)}`]],
    [signedBy(proof), joined(proof.signers.map(recorded), t('、', ', '))],
    [t('区块摘要', 'Digest of the block'), h('code', proof.digest)],
  ]), h('div.actions', proofButton(proof))), { look: 'plain' });

export const listBadge = ({ proof, unseen }) => (unseen === 0
  ? proofBadge(proof, t('已证明，一条不缺', 'Proven complete'))
  : h('small.wait', t(`另有 ${unseen} 条，工作台没有给出`, `The desk left out ${unseen} more`)));

export const message = (tone, ...content) => h(`div.message.${tone}`, content);

/** A warning against paying. A form that moves money hides its page, and so repeats these. */
export const payNothing = (tone, ...content) => message(`${tone}.unpayable`, content);
export const payWarnings = () =>
  [...document.querySelectorAll('main .unpayable')].map((one) => one.cloneNode(true));

/** An old proof is true of its time, but somebody may have been paid since. */
export function ageWarning(proofs) {
  const old = proofs.find(({ isOld }) => isOld);
  return old && payNothing('wait', t(
    `这是 ${time(old.timeMs)} 的情况，之后可能有变。不要据此付款；请查看“网络”页和本机时间。`,
    `This was true at ${time(old.timeMs)} and may have changed. Pay nothing on it; `
      + 'check the page Network and the clock of this computer.'));
}

/** The desk's Chinese quotes commands, fields and values, which are set apart as such. */
export const withCode = (text) => (typeof text === 'string' && /\p{sc=Han}/u.test(text)
  ? text.split(/([\w-]*[A-Za-z][!-~]*(?: [!-~]+)*)/).map((part, index) =>
    (index % 2 ? h('code', part) : part))
  : text);

export function failure(error) {
  const box = (...content) => h('div.message.bad', { role: 'alert', tabindex: -1 }, content);
  if (error instanceof NotProven) {
    // The reason may name a person's tag, so only the fault is shown.
    return box(badge('mismatch'), h('p', t('证明没有通过核对，内容不予显示。请告知管理员。',
      'The proof did not verify, so the answer is withheld. Tell your administrator.')),
    note(h('code', error.fault)));
  }
  if (!(error instanceof Problem)) console.error(error);
  const remedy = error.remedy || t('请把下面的代码告知管理员。', 'Give your administrator this code.');
  const code = error.remedy ? error.code : error.code ?? error.status ?? error.name;
  return box(error.what && h('strong', withCode(error.what)), h('p.remedy', withCode(remedy)),
    code && note(h('code', joined([code, ...refusedFields(error)]))));
}

/** Runs what a person began, and tells them if it cannot be done. */
export async function attempt(act) {
  try {
    await act();
  } catch (error) {
    dialog(t('这一步没有完成', 'This was not completed'), failure(error));
  }
}

export function closeDialogs() {
  for (const box of document.querySelectorAll('dialog:not(.cover)')) {
    box.close();
    box.remove();
  }
}

export function dialog(title, ...content) {
  closeDialogs();
  const close = button(t('关闭', 'Close'), () => box.close(), { look: 'plain' });
  const box = h('dialog', { 'aria-label': title, onclose: () => box.remove() },
    h('div.head', h('h2', title), close), content);
  document.body.append(box);
  function show() {
    if (!box.isConnected) return;
    box.showModal();
    box.querySelector('input, select, .main')?.focus();
    box.dispatchEvent(new Event('asking', { bubbles: true }));
  }
  // A late answer must not appear on top of the cover.
  if ($('.cover')) $('.cover').addEventListener('close', show);
  else show();
  return box;
}

export function announce(...content) {
  const line = h('p', content);
  fill($('#news'), line);
  setTimeout(() => line.remove(), 8000);
}

export function chooseFiles(take, attributes = {}) {
  const onchange = ({ target }) => attempt(() => take([...target.files]));
  h('input', { type: 'file', onchange, ...attributes }).click();
}
