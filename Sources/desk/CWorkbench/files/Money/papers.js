// A paper invoice, which two handlers each type from the original.

import { call, Problem, request } from '../api.js';
import { download, h } from '../dom.js';
import { control, form } from '../forms.js';
import { tableControl } from '../Pages/tables.js';
import { chooseFiles, dialog, failure, message, note, recorded, section } from '../parts.js';
import { titleOfPost } from '../posts.js';
import { go } from '../router.js';
import { button, heading, us } from '../typed.js';
import { amount, listed, t } from '../words.js';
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
  ['医疗机构', "Institution's code", 'institution'],
  ['医疗机构名称', "Institution's name", 'institutionName'],
  ['就医地', "Region code, unless the institution's code has it", 'region', { required: false }],
  ['身份证号', 'Identity number', 'person', { attributes: { class: 'masked' } }], ['姓名', 'Name', 'name'],
  ['金额', 'Amount', 'amountFen', { type: 'sint64' }],
  ['基金支付', 'Paid by funds', 'fundedFen', { type: 'sint64' }],
  ['其中大病保险', 'Of that, by serious-illness insurance', 'seriousFen', { type: 'sint64', required: false }],
  ['其中医疗救助', 'Of that, by medical aid', 'aidFen', { type: 'sint64', required: false }],
  ['个人自费', 'Outside the catalogue', 'selfFundedFen', { type: 'sint64', required: false }],
];

/** @param {Blob} file */
export async function base64(file) {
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

/** The form's Chinese labels, where a column's heading does not say that it wants a code. */
const LABELS = { institution: '医疗机构代码', region: '就医地区划代码（机构代码里没有时）' };

/** The positions at which the second entry can be made. */
const secondPositions = () => listed(Object.keys(us.memberRoles).filter((member) => member !== us.member
  && us.members[member] === us.organisation && us.memberRoles[member].includes('handler')).map(titleOfPost));

/**
 * The form is sent as a table of one line, so a refusal names a column in the place of a field.
 * @param {any} problem
 */
function ofField(problem) {
  const [, named] = /^line \d+, (.+)$/.exec(problem.field) ?? [];
  const column = COLUMNS.find(([title]) => (named ? title === named
    : problem.code === 'document.value_missing' && problem.remedy.includes(title)));
  if (!column) return problem;
  const [chinese, english, field] = column;
  const remedy = {
    institution: t('请填票据上的机构代码，如 H46010000012，不要填名称。', 'Type its code, such as H46010000012, and not its name.'),
    region: t('请填六位的区划代码。', 'Type the region code of six digits.'),
  }[field] ?? problem.remedy;
  const title = t(Object(LABELS)[field] ?? chinese, english);
  return Object.assign(problem.saying(t(`“${title}”需要更正。`, `Correct "${title}".`), remedy), { field });
}

/** @param {any} fields */
function refusalOf(fields) {
  const problem = new Problem(fields);
  const words = {
    'record.same_member': [t('本岗位的同事已经录过一次。', 'A colleague has entered it at this position.'),
      t(`第二次须在另一个岗位录入：${secondPositions()}。它已在该岗位的待办里。`,
        `The second entry needs another position: ${secondPositions()}. It is in their queue.`)],
    'invoice.paper_differs': [t('与第一次录入的不一致。', 'It differs from the first entry.'),
      t('请再对一遍原件。确实无误的，请第一位经办人照原件重录。', 'Check the original again. If yours is right, the first handler enters it anew.')],
  }[/** @type {string} */ (fields.code)];
  return words ? problem.saying(...words) : problem;
}

/** @type {(table: Blob, scan?: Blob, choices?: Record<string, string>) => Promise<unknown>} */
async function enter(table, scan, choices = {}) {
  const { invoices } = await call('POST', `/papers?${new URLSearchParams(choices)}`,
    { table: await base64(table), scan: scan && await base64(scan) });
  /** @type {Record<string, unknown>} */
  const sentences = {
    entered: [t(' 已录入，等另一位经办人照原件再录一次。岗位：', ' is entered. Another handler enters it from the original, as: '),
      recorded(secondPositions())],
    recorded: t(' 两次录入一致，已上链，可以报销。', ' is recorded: both entries agree. It can be claimed.'),
    known: t(' 早已上链。', ' was recorded before.'),
  };
  dispatchEvent(new Event('step'));
  return invoices.map((/** @type {any} */ { invoice, entry, problem }) => (problem
    ? [note(recorded(invoice)), failure(refusalOf(problem))] : message('', recorded(invoice), sentences[entry])));
}

/** @type {(kind: any, visit: import('./work.js').Visit) => unknown} */
export function paperPage(_, { state, query }) {
  const [code, number] = query.invoice?.split(':') ?? [];
  const typed = state.typed ?? { code, number };
  const controls = COLUMNS.map(([chinese, english, name, more]) => control({
    name, title: t(Object(LABELS)[name] ?? chinese, english), type: 'string', required: true, ...more,
    choices: name === 'care' ? careChoices() : undefined,
  }, typed[name]));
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
  const send = async (values, say) => say(await enter(tableOf(values), scan.files?.[0])
    .catch((problem) => { throw ofField(problem); }));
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
