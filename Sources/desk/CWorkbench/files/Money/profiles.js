// The banks' formats, and the profile that a manager stores for each bank.

import { call, hasRole } from '../api.js';
import { fill, h } from '../dom.js';
import { control, form, valuesOf } from '../forms.js';
import { organisation } from '../kinds.js';
import { announce, dialog, note, pairs, section } from '../parts.js';
import { redraw } from '../router.js';
import { button, us } from '../typed.js';
import { t } from '../words.js';

/**
 * @typedef {{ name: string, elements: { name: string, needed: boolean, choices: string[] }[] }} Format
 * @typedef {{ formats: Format[], profiles: Record<string, Record<string, string>> }} Stored
 */

/** @type {() => Promise<Stored>} */
export const readProfiles = () => call('GET', '/bankProfiles');

/** The organisations that have a member with the role `bank`. */
export const banks = () => [...new Set(Object.keys(us.members)
  .filter((id) => us.memberRoles[id]?.includes('bank')).map((id) => us.members[id]))];

/** @param {string} name */
const formatWord = (name) =>
  ({ icbc: t('工商银行', 'ICBC'), cmb: t('招商银行', 'China Merchants Bank'), text: t('文本', 'Text') })[name] ?? name;

/** @type {(formats: Format[], chosen: string) => any} */
export const formatControl = (formats, chosen) => control({
  name: 'format', type: 'string', title: t('文件格式', 'Format'), required: true,
  choices: formats.map(({ name }) => ({ name, title: formatWord(name) })),
}, chosen);

/** @type {(bank: string, stored: Stored) => void} */
function profileDialog(bank, { formats, profiles }) {
  const format = formatControl(formats, profiles[bank]?.format ?? 'text');
  const box = h('div.entries');
  /** @type {any[]} */
  let inner = [];
  function drawElements() {
    const elements = formats.find(({ name }) => name === format.read())?.elements ?? [];
    inner = elements.map(({ name, needed, choices }) => control({
      name, type: 'string', title: [h('code', name), needed && t('（银行要求）', ' (the bank needs it)')],
      choices: choices.length > 0 ? choices.map((one) => ({ name: one, title: one })) : undefined,
    }, profiles[bank]?.[name]));
    fill(box, inner.map(({ element }) => element));
  }
  format.element.addEventListener('input', drawElements);
  drawElements();
  async function save() {
    const profile = inner.length > 0 ? valuesOf([format, ...inner]) : undefined;
    await call('POST', `/bankProfiles/${encodeURIComponent(bank)}`, { profile });
    document.querySelector('dialog')?.close();
    announce(t('银行参数已保存。', 'The profile is stored.'));
    await redraw();
  }
  dialog(t('银行参数', 'Bank profile'),
    note(organisation(bank), t('。各项的值见与银行的协议。', '. Your contract with the bank has the values.')),
    note(t('请先下达已生成的批次：它们可能缺收款人的开户行，按新参数写不出文件。',
      "Have the open batches ordered first: they may lack the payees' banks, which a profile needs.")),
    form([format, { name: 'elements', element: box, read: () => undefined }], t('保存', 'Save'), save));
}

/** For a manager of an organisation that has a treasurer. */
export async function profilesSection() {
  const pays = Object.keys(us.members).some((id) =>
    us.members[id] === us.organisation && us.memberRoles[id]?.includes('treasurer'));
  if (!hasRole('manager') || !pays || banks().length === 0) return null;
  const stored = await readProfiles();
  return section(t('银行文件', "The banks' files"), null, pairs(banks().map((bank) => [
    organisation(bank),
    [formatWord(stored.profiles[bank]?.format ?? 'text'), ' ',
      button(t('银行参数', 'Bank profile'), () => profileDialog(bank, stored))],
  ])));
}
