// Money that was paid too much, and payments that a later fact has stopped.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { insuranceOf, kindNamed, linkTo } from '../kinds.js';
import { badge, note, payNothing, recorded, section, table } from '../parts.js';
import { heading } from '../typed.js';
import { amount, counted, t, word, yuan } from '../words.js';

/**
 * @typedef {import('./work.js').Proven} Proven
 * @typedef {{ claim: string, institution: string, insurance: string, period: number, fen: number,
 *   proposedFen: number, causes: string[] }} Debt
 */

/** @param {string} name As `KIND/NAME`. */
function causeLink(name) {
  const [kind, key] = name.split('/');
  return h('span', word(kind), ' ', linkTo({ kind: kindNamed(kind), key }));
}

/** @type {(record: Proven) => string[]} */
export const causesOf = ({ value }) => [...value.debt?.causes ?? [],
  ...value.overpaid.map((/** @type {string} */ payment) => `payment/${payment}`)];

/** @type {(record: Proven) => number} */
export const setOffOf = ({ value }) =>
  value.setOffs.reduce((/** @type {number} */ sum, /** @type {any} */ { fen }) => sum + fen, 0);

/** @param {number} fen */
const proposal = (fen) => fen > 0
  && t(` 核销 ${yuan(fen)}，待审核岗确认。`, ` A write-off of ${yuan(fen)} waits for a reviewer.`);

/**
 * What a claim's page says of a later fact.
 * @param {Proven} record
 */
export function lateNote(record) {
  const causes = causesOf(record);
  /** @type {Record<string, string>} */
  const next = {
    APPROVED: t('已止付。请未经手此单的审核岗撤销审核，再按有效的票据重新申报。',
      'It is stopped. A reviewer who has not worked on it annuls its review, and a new claim takes '
      + 'the invoices that count.'),
    PAYING: t('不应支付。请立即通知银行止付。', 'It must not be paid. Ask the bank at once to stop it.'),
  };
  return causes.length > 0 && payNothing('bad',
    next[record.value.status] ?? t('付款之后情况有变。如果还有欠款，会列在“欠款”里。',
      'Facts changed after the payment. Debts lists the claim while money is owed.'),
    proposal(record.value.debt?.proposedFen ?? 0), t(' 原因：', ' Cause: '), joined(causes.map(causeLink)));
}

export async function debtsPage() {
  /** @type {Debt[]} */
  const debts = (await call('GET', '/debts')).debts;
  const sum = yuan(debts.reduce((fen, debt) => fen + debt.fen, 0));
  if (debts.length === 0) return heading({ title: t('没有未结的欠款。', 'No debt is open.') });
  return [
    heading({
      title: t(`${debts.length} 笔欠款未结，共 ${sum}。`,
        `${counted(debts.length, 'open debt')}, ${sum} in all.`),
    }),
    section(word('debts'), badge('reported'),
      table([t('报销单或机构', 'Claim or institution'), t('险种', 'Insurance'), t('原因', 'Cause'),
        { right: t('欠款（元）', 'Owed (¥)') }],
      debts.map((debt) => [
        debt.claim ? linkTo({ kind: kindNamed('claim'), key: debt.claim })
          : recorded(`${debt.institution} · ${debt.period}`),
        insuranceOf(debt.insurance),
        debt.causes.length > 0 ? [joined(debt.causes.map(causeLink)), proposal(debt.proposedFen)]
          : t('月结之后有结算撤销', "Settlements ended after the month's approval"),
        amount(debt.fen)])),
      note(t('个人的欠款由重开票据的报销自动抵扣，否则请导入追回申报，或由两人核销。'
        + '机构的欠款由下一次月结自动抵扣，否则请重新申报该月。外省的欠款在下一次跨省清算时轧差。',
      "A claim on the reissued invoice sets a person's debt off. Else import a recovery, or have "
        + "two people write it off. An institution's next month sets its debt off. Else claim that "
        + "month again. A province's debt is netted with its next clearing."))),
  ];
}
