// The second person's check of a payee. The handler's entry is never shown: it is no evidence.

import { h, joined } from '../dom.js';
import { control } from '../forms.js';
import { tourCard } from '../Pages/trial.js';
import { badge, note, pairs, payNothing, recorded, section } from '../parts.js';
import { us } from '../typed.js';
import { t } from '../words.js';
import { relationWord } from './entries.js';
import { ask } from './work.js';

/** @typedef {import('./work.js').Proven<'claim'>} Proven */

const relations = () => us.choices.relation.map((/** @type {string} */ name) => ({
  name,
  title: relationWord(name) + (name === 'proxy' ? t('：本人已用短信验证码指定', ': the patient named them, by SMS code')
    : t('：已验原件', ': I saw the originals')),
}));

/**
 * Whether an invoice names another payer. A masked name fits any holder.
 * @type {(holder: string, payers?: string[]) => boolean}
 */
function isOthers(holder, payers = []) {
  const letters = (/** @type {string} */ name) => name.toLowerCase().replace(/\P{L}/gu, '');
  return payers.some((name) => !/[*＊]/.test(name) && letters(name) !== letters(holder));
}

/**
 * The payee that one click confirms: that of a checked application. Otherwise it is typed.
 * @param {any} papers
 */
export function checkedPayee({ payee, payers }) {
  if (!payee) return null;
  const entry = { holder: payee.name, account: payee.account };
  if (!isOthers(payee.name, payers)) return entry;
  return { ...entry, relation: 'proxy' };
}

/**
 * The desk's own sentences for these refusals name commands.
 * @param {any} problem
 */
function inClerksWords(problem) {
  const code = /^claim\.\w+/.exec(problem.remedy ?? '')?.[0] ?? '';
  const [field, what, remedy] = {
    'claim.other_payee': ['account', t('户名或账号与受理岗录入的不同。', "Holder or account differs from the handler's entry."),
      t('请再对一遍原件。仍然不同的，请退回这张报销单。', 'Check the originals again. If it still differs, return the claim.')],
    'claim.no_relation': ['relation', t('户名不是本人。', 'The holder is not the patient.'),
      t('请验原件后选择其身份，或退回这张报销单。', 'See the originals and choose the relation, or return the claim.')],
    'claim.no_proxy': ['relation', t('本人没有用短信验证码指定这个代领账户。', 'The patient has not named this proxy with a code by SMS.'),
      t('请不予支付，由本人到窗口重新申报。', 'Refuse the claim; the patient makes it again at the counter.')],
  }[code] ?? [];
  return field ? Object.assign(problem.saying(what, remedy), { code, field, value: '' }) : problem;
}

/** The fields of a handler's entry. */
export const payeeControls = () => [
  ['holder', t('户名', 'Holder'), { required: true }],
  ['account', t('收款账号', 'Account'), { required: true, attributes: { inputmode: 'numeric', pattern: '[\\d ]{10,39}' } }],
  ['bank', t('开户行', "Payee's bank")], ['city', t('开户地', "That bank's city")],
].map(([name, title, more = {}]) => control({ name, title, type: 'string', ...Object(more) }, undefined));

/** @param {Record<string, string>} typed */
export const payeeOf = ({ holder, account, bank, city }) =>
  ({ holder, account: account.replaceAll(' ', ''), bank, city });

/**
 * Has the reviewer type the payee from the patient's papers.
 * @param {string} title
 * @param {{ payers?: string[], relation?: string }} papers
 * @param {(payee: object, say: import('./work.js').Say) => Promise<unknown>} confirm
 * @param {unknown} [stake] The sum that the same step passes.
 */
export function askForPayee(title, { payers, relation: stated }, confirm, stake) {
  /** @type {(name: string, title: string, more: object) => any} */
  const field = (name, title, more) => control({ name, title, type: 'string', ...more }, undefined);
  const holder = field('holder', t('户名', 'Holder'), { required: true });
  const account = field('account', t('收款账号', 'Account'),
    { required: true, attributes: { inputmode: 'numeric', pattern: '[\\d ]{10,39}' } });
  const relation = field('relation', t('户名不是本人的，其身份', 'Unless the holder is the patient'),
    { choices: relations() });
  holder.element.addEventListener('input', () => relation.element.querySelector('select')
    .toggleAttribute('required', isOthers(holder.read() ?? '', payers)));
  return ask(title,
    t('请照本人的银行卡或材料原件录入，不要用受理岗给的抄件、扫描件或表格。',
      "Type it from the patient's bank card or original papers, not from the handler's copy."),
    (values, say) => confirm({ ...values, account: values.account.replaceAll(' ', '') }, say)
      .catch((problem) => { throw inClerksWords(problem); }),
    {
      controls: [holder, account, relation],
      above: [stake, stated && note(t('受理岗登记的收款人：', 'The handler states the holder: '), relationWord(stated)),
        tourCard()],
    });
}

/** @type {(record: Proven, papers: any) => unknown} */
export function payeeSection(record, { payee, payers = [], relation }) {
  const known = record.value.payee;
  if (!known?.enteredBy) return null;
  return section(t('付给谁', 'Who is paid'),
    known.confirmedBy ? badge('proven', t('两人已核对', 'Two have checked it'))
      : h('small.wait', t('等第二人核对', 'A second person must check it')),
    payee && isOthers(payee.name, payers) && payNothing('bad',
      t('户名与票据上的交款人不同。请查明原因再通过。',
        "The holder is not the invoice's payer. Find out why before you approve.")),
    pairs([
      [t('票据上的交款人', 'Payer on the invoice'),
        payers.length > 0 && joined([...new Set(payers)].map(recorded))],
      relation && [t('付给', 'Paid to'), relationWord(relation)],
      payee && [t('户名', 'Holder'), recorded(payee.name)],
      payee && [t('收款账号', 'Account'), payee.account.replace(/\d{4}(?=\d)/g, '$& ')],
    ]),
    !payee && note(!known.confirmedBy && (known.late || payers.length > 0)
      ? t('这个账户不出自经过核验的申请。第二人照本人的材料原件录入。',
        "No checked application gives this account. The second person types it from the patient's papers.")
      : t('户名和账号已加密，批次审核时显示。', "Holder and account are sealed; the batch's review shows them.")));
}
