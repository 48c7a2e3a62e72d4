// The fields of the counter's page, and the draft that outlasts a reload.

import { control } from '../forms.js';
import { us } from '../typed.js';
import { glossary, t } from '../words.js';

/** @typedef {{ key: string, invoices: string[], typed: Record<string, any> }} Draft */

/** @type {(typed: Record<string, any>) => (name: string, title: string, more?: object) => any} */
const optional = (typed) => (name, title, more) =>
  control({ name, title, type: 'string', ...more }, typed[name]);

export const careChoices = () => us.choices.care.map((/** @type {string} */ name) => ({ name, title: name }));

/**
 * The handler's word on what the papers leave open.
 * @param {Record<string, any>} typed
 */
export function statedControls(typed) {
  const [field, money] = [optional(typed), { type: 'sint64' }];
  return {
    care: field('care', t('医疗类别（票据没写或写错时）', "Kind of care, in the place of the invoice's"),
      { choices: careChoices() }),
    careDate: field('careDate', t('出院或就诊日期（票据上缺失或无法识别时）', 'Day of care, if it is unreadable or missing'),
      { type: 'uint32' }),
    admissionDate: field('admissionDate', t('入院日期（票据上没有时）', 'Day of admission, if the invoice states none'),
      { type: 'uint32' }),
    grade: field('grade', t('医院等级（链上不明确时）', "Institution's grade, if the ledger leaves it open")),
    policy: field('policy', t('适用政策（有多个时）', 'Policy, if several fit')),
    overLimitFen: field('overLimitFen', t('按纸质清单：超限价', 'By the fee list: above price limits'), money),
    classBFen: field('classBFen', t('按纸质清单：乙类先自付', 'By the fee list: paid first of class B'), money),
    uncoveredFen: field('uncoveredFen', t('按纸质清单：目录外', 'By the fee list: not listed'), money),
  };
}

/** @param {string} name */
export const relationWord = (name) => ({
  proxy: t('代领人', 'A proxy'), guardian: t('监护人', 'A guardian'), heir: t('继承人', 'An heir'),
  carer: t('本人无法办理的代办人', 'Somebody who acts for a patient who cannot'),
})[name] ?? name;

/**
 * @param {Record<string, any>} typed
 * @param {boolean} isCorrection Its person is fixed, and its payee may stay.
 */
export function entryControls(typed, isCorrection) {
  const field = optional(typed);
  /** @type {(attributes?: object) => object} */
  const ofPerson = (attributes) =>
    ({ required: true, attributes: { ...attributes, readonly: isCorrection } });
  const digits = (/** @type {string} */ pattern) => ({ inputmode: 'numeric', pattern });
  const insurances = Object.keys(glossary).filter((name) => /^\d{3}$/.test(name));
  const relation = field('relation', t('付给', 'Paid to'), {
    choices: us.choices.relation.map((/** @type {string} */ name) => ({ name, title: relationWord(name) })),
  });
  Object.assign(relation.element.querySelector('option'), { text: t('本人', 'The patient'), value: '' });
  return {
    person: field('person', t('身份证号', 'Identity number'), ofPerson({ class: 'masked', minlength: 5 })),
    name: field('name', t('姓名', 'Name'), ofPerson()),
    insurance: field('insurance', t('险种', 'Insurance'),
      { required: true, choices: insurances.map((name) => ({ name })) }),
    region: field('region', t('参保地区划代码', 'Region code of the insurance'), ofPerson(digits('\\d{6}'))),
    relation, holder: field('holder', t('户名', 'Holder')),
    account: field('account', isCorrection ? t('新的收款账号（不改就留空）', 'New account; empty keeps the old')
      : t('收款账号', 'Account'), { required: !isCorrection, attributes: digits('[\\d ]{10,39}') }),
    bank: field('bank', t('开户行', "Payee's bank")), city: field('city', t('开户地', "That bank's city")),
    phone: field('phone', t('本人实名手机号（调取外省票据或他人代领时，接收验证码）',
      "The person's phone, for a code: another province's invoice or a proxy needs it"),
    { attributes: digits('\\d{11}') }),
  };
}

/**
 * Only the address of its own page brings a draft back, and a logout ends it.
 * @param {Draft} draft
 */
export function keepDraft(draft) {
  sessionStorage.draft = JSON.stringify(draft);
  return `/claim/new?draft=${draft.key}`;
}

/** @type {(key?: string) => Draft | null} */
export function draftOf(key) {
  const draft = JSON.parse(sessionStorage.draft ?? 'null');
  return draft && draft.key === key ? draft : null;
}
