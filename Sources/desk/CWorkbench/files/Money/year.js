// A person's visits of a year, and the deductibles and caps that are left.

import { call } from '../api.js';
import { control, form } from '../forms.js';
import { insuranceOf } from '../kinds.js';
import { badge, dialog, note, recorded, table } from '../parts.js';
import { amount, day, dayAt, t } from '../words.js';

/** @param {{ visits: any[], limits: any[], pending: string[] }} year */
export function yearReport({ visits, limits, pending }) {
  const right = (/** @type {string[]} */ ...titles) => titles.map((title) => ({ right: title }));
  /** @type {(whole: number, left: number) => string} */
  const left = (whole, rest) => (whole > 0 ? `${amount(rest)} / ${amount(whole)}` : '–');
  return [
    visits.length === 0 ? note(t('这一年还没有就诊。', 'The year has no visit yet.')) : table([t('就诊日期', 'Day of care'), t('险种', 'Insurance'),
      ...right(t('政策范围内', 'Eligible'), t('统筹', 'Pooled'), t('大病', 'Serious illness'), t('救助', 'Aid'))],
    visits.map((one) => [day(one.careDate), insuranceOf(one.insurance),
      ...[one.eligibleFen, one.pooledFen, one.seriousFen, one.aidFen].map(amount)])),
    limits.length > 0 && table(
      [t('政策条目', 'Policy row'), ...right(t('起付线尚余', 'Deductible left'), t('限额尚余', 'Cap left'))],
      limits.map((one) => [recorded(`${one.policy} ${one.conditions}`),
        left(one.deductibleFen, one.deductibleLeftFen), left(one.capFen, one.capLeftFen)])),
    pending.length > 0 && note(t('在办，尚未计入：', 'Open, and not counted yet: '), recorded(pending.join(' '))),
  ];
}

/** @param {string} person */
export function yearDialog(person) {
  const year = control({ name: 'year', type: 'uint32', title: t('年度', 'Year'), required: true },
    Math.floor(dayAt(Date.now()) / 10_000));
  const policies = control({ name: 'policies', type: 'string', repeated: true,
    title: t('政策（没有报销单时）', 'Policy, if no claim names one') }, undefined);
  /** @type {(values: object, say: import('./work.js').Say) => Promise<void>} */
  const send = async (values, say) => say(badge('reported'), yearReport(await call('POST', '/years', { person, ...values })));
  dialog(t('个人累计', "The person's year"), form([year, policies], t('查询', 'Show'), send));
}
