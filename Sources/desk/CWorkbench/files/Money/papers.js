// A paper invoice, which two handlers each type from the original.

import { call, request } from '../api.js';
import { download, h } from '../dom.js';
import { control, form } from '../forms.js';
import { tableControl } from '../Pages/tables.js';
import { chooseFiles, dialog, message, note, recorded, section } from '../parts.js';
import { go } from '../router.js';
import { button, heading } from '../typed.js';
import { amount, t } from '../words.js';
import { careChoices } from './entries.js';

/**
 * The table's columns, each with its English name and the name of its field.
 * @type {[string, string, string, object?][]}
 */
const COLUMNS = [
  ['票据代码', 'Code', 'code', { required: false }], ['票据号码', 'Number', 'number'],
  ['开票日期', 'Day of issue', 'issueDate', { type: 'uint32' }],
  ['入院日期', 'Day of admission, for a stay', 'admissionDate', { type: 'uint32', required: false }],
  ['就诊日期', 'Day of care', 'careDate', { type: 'uint32' }],
  ['医疗类别', 'Kind of care', 'care'],
  ['医疗机构', "Institution's code", 'institution'], ['医疗机构名称', "Institution's name", 'institutionName'],
  ['就医地', "Region code, unless the institution's code has it", 'region', { required: false }],
  ['身份证号', 'Identity number', 'person', { attributes: { class: 'masked' } }], ['姓名', 'Name', 'name'],
  ['金额', 'Amount', 'amountFen', { type: 'sint64' }],
  ['基金支付', 'Paid by funds', 'fundedFen', { type: 'sint64' }],
  ['其中大病保险', 'Of that, by serious-illness insurance', 'seriousFen', { type: 'sint64', required: false }],
  ['其中医疗救助', 'Of that, by medical aid', 'aidFen', { type: 'sint64', required: false }],
  ['个人自费', 'Outside the catalogue', 'selfFundedFen', { type: 'sint64', required: false }],
];

/** @param {Blob} file */
async function base64(file) {
  const bytes = new Uint8Array(await file.arrayBuffer());
  return btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** @param {Record<string, any>} values */
function tableOf(values) {
  const cells = COLUMNS.map(([, , name]) =>
    (name.endsWith('Fen') && values[name] !== undefined
      ? amount(values[name]).replaceAll(',', '') : String(values[name] ?? '')));
  const quoted = cells.map((cell) => `"${cell.replaceAll('"', '""')}"`);
  return new Blob([`${COLUMNS.map(([title]) => title).join()}\n${quoted.join()}\n`]);
}

/** @type {(table: Blob, scan?: Blob, choices?: Record<string, string>) => Promise<unknown>} */
async function enter(table, scan, choices = {}) {
  const { invoices } = await call('POST', `/papers?${new URLSearchParams(choices)}`,
    { table: await base64(table), scan: scan && await base64(scan) });
  /** @type {Record<string, string>} */
  const sentences = {
    entered: t(' 已录入，等另一位经办人照原件再录一次。', ' is entered. Another handler enters it from the original.'),
    recorded: t(' 两次录入一致，已上链，可以报销。', ' is recorded: both entries agree. It can be claimed.'),
    known: t(' 早已上链。', ' was recorded before.'),
  };
  return invoices.map((/** @type {Record<string, string>} */ { invoice, entry, refusal }) =>
    message(refusal ? 'bad' : '', recorded(invoice), sentences[entry] ?? ` ${refusal}`));
}

/** @type {(kind: any, visit: import('./work.js').Visit) => unknown} */
export function paperPage(_, { state }) {
  const controls = COLUMNS.map(([chinese, english, name, more]) => control({
    name, title: t(chinese, english), type: 'string', required: true, ...more,
    choices: name === 'care' ? careChoices() : undefined,
  }, state.typed?.[name]));
  const scan = /** @type {HTMLInputElement} */ (h('input', { type: 'file' }));
  const scanned = h('label', h('span', t('扫描件（第二次录入时）', 'A scan, with the second entry')), scan);
  const imported = h('div', { 'aria-live': 'polite' });
  const saveTemplate = async () =>
    download('paper-template.xlsx', await /** @type {Response} */ (await request('GET', '/templates/paper')).blob());
  /** @param {File[]} files */
  function takeTable([file]) {
    const box = dialog(t('导入表格', 'Import a table'), note(recorded(file.name)),
      form([tableControl('paper', file)], t('录入', 'Enter'), async (/** @type {any} */ { table }) => {
        imported.replaceChildren(h('div', await enter(file, undefined, table)));
        /** @type {HTMLDialogElement} */ (box).close();
      }));
  }
  /** @type {(values: any, say: import('./work.js').Say) => Promise<void>} */
  const send = async (values, say) => say(await enter(tableOf(values), scan.files?.[0]));
  return [
    heading({
      title: t('录入纸质票据', 'Enter a paper invoice'),
      actions: [state.back && button(t('回到报销单', 'Back to the claim'), () => go(state.back)),
        button(t('下载模板', 'Template'), saveTemplate),
        button(t('导入表格', 'Import a table'), () => chooseFiles(takeTable, {}))],
    }),
    imported,
    section(t('照原件填写', 'From the original'), null,
      note(t('两位经办人各录一次，互相看不到对方的内容。', "Two handlers each enter it, and neither sees the other's entry.")),
      note(t('数电发票不填票据代码，票据号码填全部 20 位。', 'A fully digital tax invoice has no code, and a number of 20 digits.')),
      form([...controls, { name: 'scan', element: scanned, read: () => undefined }], t('录入', 'Enter'), send)),
  ];
}
