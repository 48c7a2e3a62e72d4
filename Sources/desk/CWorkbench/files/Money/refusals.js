// The counter's refusals in a clerk's words. The desk's own remedies speak to sending systems.

import { Problem } from '../api.js';
import { h } from '../dom.js';
import { addressOf, kindNamed } from '../kinds.js';
import { failure, link, recorded } from '../parts.js';
import { t } from '../words.js';

/** @type {() => Record<string, [string, string]>} */
const sentences = () => ({
  'application.unknown_invoice': [t('开票方没有登记这张票据。', 'The issuer has not recorded this invoice.'),
    t('请核对代码和号码，或请本人联系开票医院。', 'Check code and number, or have the hospital asked.')],
  'application.other_payer': [t('这张票据不是此人的。', "This is not the person's invoice."),
    t('请核对身份证号。', 'Check the identity number.')],
  'application.ended_invoice': [t('票据是红票或已冲红，不能报销。', 'The invoice is red or reversed.'),
    t('请本人向医院索取新票。', 'The person must ask the hospital for the new one.')],
  'invoice.posted_in_full': [t('票据已全部报销，不能再报。', 'The invoice is reimbursed in full.'),
    t('请把它移出这张报销单。', 'Take it out of this claim.')],
  'claim.in_claim': [t('这张票据已在另一张报销单里。', 'Another claim has this invoice.'),
    t('不能重复报销。', 'It cannot be claimed twice.')],
  'application.no_check': [t('身份核验没有通过。', 'The identity check failed.'),
    t('请核对姓名、身份证号和本人实名的手机号。', "Check the name, the number and the person's own phone.")],
  'application.no_voucher': [t('票据写有医保结算，但还找不到这笔结算。', 'Its settlement cannot be found.'),
    t('请就医地上传结算后再试。', 'Try again once the region of care has uploaded it.')],
  'application.no_catalogue': [t('没有适用于这些项目的医保目录。', 'No catalogue lists these items.'),
    t('请在“补充说明”里按纸质清单填各项扣除（没有就填 0），或手工核定。',
      'Type the deductions from the fee list under "Further facts", 0 for none, or assess by hand.')],
  'claim.no_breakdown': [t('票据没有收费明细。', 'The invoice has no breakdown of its costs.'),
    t('请在“补充说明”里按纸质清单填各项扣除（没有就填 0），或手工核定。',
      'Type the deductions from the fee list under "Further facts", 0 for none, or assess by hand.')],
  'application.no_policy': [t('这个险种没有适用的待遇政策。', 'No policy applies to this insurance.'),
    t('请核对险种和参保地，或手工核定。', 'Check insurance and region, or assess by hand.')],
  'claim.not_enrolled': [t('就诊当日，此人不在这个险种参保。', 'On the day of care the person did not have this insurance.'),
    t('请核对险种，更正参保登记，或移出这张票据。', 'Check the insurance, correct the enrolment, or remove the invoice.')],
  'claim.no_enrolment': [t('链上没有此人的参保登记。', 'The ledger has no enrolment of this person.'),
    t('请登记岗在其账户页登记参保。', "A registrar enters it on the person's account.")],
  'claim.no_care': [t('票据没有写可识别的医疗类别。', 'The invoice names no known kind of care.'),
    t('请在“补充说明”里选择。', 'Choose it under "Further facts".')],
  'claim.no_day': [t('票据上的出院或就诊日期缺失或无法识别。', "The invoice's day of care is unreadable or missing."),
    t('请在“补充说明”里填写；日期不同的票据请分开申报。',
      'State it under "Further facts". Claim invoices of different days separately.')],
  'claim.no_admission': [t('票据没有入院日期，而出院前一年内待遇资格有变化。',
    'The invoice states no admission, and the entitlement changed in the year before the discharge.'),
    t('请受理岗按出院小结，在“补充说明”里填写入院日期。', 'A handler states the day of admission under "Further facts".')],
  'claim.other_admission': [t('这个入院日期不能采用。', 'This day of admission does not fit.'),
    t('请填不晚于出院的日期；几次住院都没有入院日期的，请分开申报。',
      'State a day up to the discharge. Claim several such stays separately.')],
  'claim.not_opened': [t('本岗位打不开这张票据。', 'Your position cannot open this invoice.'),
    t('请票据的保管方准许调阅。', 'Ask its owner for the right.')],
  'claim.no_grade': [t('链上没有这家医院的等级，或有两个。', 'The ledger has no grade of the institution, or two.'),
    t('请登记或更正其资质，或在“补充说明”里填写。', 'Have its licences corrected, or state it under "Further facts".')],
  'application.other_amount': [t('试算的金额变了。', 'The calculated amount has changed.'),
    t('请看新的试算再办。', 'Read the new calculation first.')],
  'claim.like_paper': [t('这张票据与另一条记录可能是同一次就医，其中有纸质票据。', 'A paper invoice and another record may be of one visit.'),
    t('重复的请不予支付；不是同一次的，由受理岗核定时写明理由。', 'Refuse a duplicate. If the visits differ, a handler assesses it with a reason.')],
  'claim.like_invoice': [t('这张票据与一张已报销或已结算的票据无法区分。', 'Nothing tells this invoice from a claimed or settled one.'),
    t('重复的请不予支付；不是重复的，由受理岗核定时写明理由。', 'Refuse a duplicate. If the bills differ, a handler assesses it with a reason.')],
  'claim.other_payer': [t('票据上没有患者本人的身份证号，或本岗位打不开这张票据。',
    "The invoice lacks the patient's identity number, or your position cannot open it."),
    t('请核实交款人是谁、本次就医是否已报销，再决定通过或不予支付。打不开的，请票据的保管方准许调阅。',
      'Check who its payer is, and that nobody was paid for the visit. Then approve or refuse the '
      + "claim. The invoice's owner can let you open it.")],
  'claim.not_compared': [t('本岗位打不开需要比对的票据。',
    'Your position cannot open an invoice that must be compared.'),
    t('请退回重新核定，或请票据的保管方准许调阅。', 'Return the claim for a new assessment, or ask the owner for the right.')],
  'record.not_reader': [t('本岗位没有获准调阅这些票据。', 'Your position may not open these invoices.'),
    t('请票据的保管方准许调阅。', 'Ask their owner for the right.')],
});

/** @param {any} fields A problem of the desk, or an error. */
export function refusal(fields) {
  const problem = fields instanceof Error ? fields : new Problem(fields);
  const words = sentences()[fields.code];
  if (words && problem instanceof Problem) problem.saying(...words);
  const [kind, key] = fields.code === 'claim.in_claim' ? ['claim', fields.value]
    : (String(fields.code).startsWith('claim.like_') ? fields.value.split('/') : []);
  const other = key && link(addressOf({ kind: kindNamed(kind), key }), t('查看 ', 'See '), recorded(key));
  return [failure(problem), other && h('p', other)];
}
