// Opens what is sealed in a record. Contents live in their dialog only, and go when it closes.

import { call, fromBase64, hasRole, pathOf, request } from './api.js';
import { download, h } from './dom.js';
import { form, textControl } from './forms.js';
import { titleOf } from './kinds.js';
import { badge, button, dialog, note, pairs, recorded } from './parts.js';
import { redraw } from './router.js';
import { t, word } from './words.js';

/** `ground` has the authorisation and its purpose, unless the member reads by its own right. */
export function openButton(record, ground = {}, key) {
  const title = t('打开原件', 'Open contents');
  async function open({ purpose }, say) {
    say(badge('sent', t('正在登记查阅，等保管方交出钥匙', 'Logging the reading; waiting for the key')));
    const reason = { ...ground, purpose };
    const { files } = await call('POST', `${pathOf(record.kind, record.key)}/open`, reason);
    showFiles(record, reason, files);
    await redraw();
  }
  const ask = () => dialog(title, hasRole('opener') ? [
    note(t('打开会记入查阅记录，本人看得到。用途不要写病情。',
      'Opening is logged, and the person sees it. Name no illness in the purpose.')),
    form([textControl('purpose', word('purpose'), ground.purpose)], t('打开', 'Open'), open),
  ] : note(t('您的岗位不能打开原件。查阅岗可以。', "Your post cannot open contents. The opener's can.")));
  return button(title, ask, { key });
}

function showFiles(record, reason, files) {
  const name = titleOf(record).replace(' · ', '-');
  const original = ({ type, content }) =>
    button(t('原件 ', 'Original ') + type.toUpperCase(),
      () => download(`${name}.${type}`, fromBase64(content)));
  const layout = (format) => button(t('版式 ', 'Layout ') + format.toUpperCase(), async () => {
    const path = `${pathOf(record.kind, record.key)}/layout`;
    const response = await request('POST', path, { ...reason, format });
    download(`${name}.${format}`, await response.blob());
    await redraw();
  });
  dialog(titleOf(record),
    note(badge('reported'), ' ', t('内容由工作台解密并核对，本浏览器没有核对。',
      'The desk decrypted and checked the contents; this browser did not.')),
    h('div.actions', files.map(original), record.kind.layout && ['pdf', 'ofd'].map(layout)),
    files.map(({ fields }) => tree(fields))).classList.add('contents');
}

function tree(value) {
  if (!Array.isArray(value)) return recorded(value);
  if (!value.every((entry) => entry.key)) return value.map((entry) => h('div', tree(entry)));
  return value.length > 0
    && pairs(value.map((field) => [word(field.key, field.label), tree(field.value)]));
}
