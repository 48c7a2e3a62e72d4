// The open debts, each with the ways to end it.

import { call } from '../api.js';
import { h, joined } from '../dom.js';
import { control } from '../forms.js';
import { insuranceOf, kindNamed, linkTo } from '../kinds.js';
import { badge, closeDialogs, link, note, recorded, section, table } from '../parts.js';
import { worksAs } from '../posts.js';
import { redraw } from '../router.js';
import { take } from '../steps.js';
import { button, heading, us } from '../typed.js';
import { amount, counted, t, word, yuan } from '../words.js';
import { proposeCorrection } from './corrections.js';
import { causeLink, proposalWords } from './debts.js';
import { ask } from './work.js';

/**
 * @typedef {{ claim: string, institution: string, insurance: string, period: number, fen: number,
 *   proposedFen: number, recoveringFen: number, causes: string[] }} Debt
 */

export const seesDebts = () => us.rulesVersion > 2 && ['handler', 'reviewer', 'treasurer'].some(worksAs);

/** @type {() => Promise<Debt[]>} */
export const readDebts = async () => (seesDebts() ? (await call('GET', '/debts?listedOnly=true')).debts : []);

/** @param {Debt} debt */
function writeOffDialog({ claim: key, fen, proposedFen }) {
  const isSecond = proposedFen > 0 && worksAs('reviewer');
  ask(word('writeOff'), t(`不再追回这 ${yuan(fen)}？`, `Give up these ${yuan(fen)}?`), async (values, say) => {
    await take({ kind: kindNamed('claim'), key }, 'writeOff', { ...values, amountFen: fen }, say);
    closeDialogs();
    await redraw();
  }, {
    above: note(recorded(key), ' · ', isSecond ? t('您确认后，欠款即告结束。', 'Your confirmation ends the debt.')
      : t('须由审核岗再确认。', 'A reviewer must confirm it.')),
    controls: [control({ name: 'reason', type: 'string', required: true, title: word('reason') }, '')],
  });
}

/**
 * @param {Debt} debt
 * @param {string} [look]
 */
export function debtButtons(debt, look) {
  const { claim, institution, fen, proposedFen, recoveringFen } = debt;
  if (!claim) return [];
  const title = t('追回', 'Recover');
  return [
    worksAs('handler') && !institution && recoveringFen < fen
      && button(title, () => proposeCorrection(claim, title), { look }),
    recoveringFen === 0 && worksAs(proposedFen > 0 ? 'reviewer' : 'handler')
      && button(word('writeOff'), () => writeOffDialog(debt), { look }),
  ];
}

/** @param {Debt[]} debts */
export const debtTable = (debts) => table(
  [t('报销单或机构', 'Claim or institution'), t('险种', 'Insurance'), t('原因', 'Cause'),
    { right: t('欠款（元）', 'Owed (¥)') }, t('办理', 'Remedy')],
  debts.map((debt) => [
    debt.claim ? linkTo({ kind: kindNamed('claim'), key: debt.claim })
      : link(`/month/${debt.period}`, recorded(`${debt.institution} · ${debt.period}`)),
    insuranceOf(debt.insurance),
    [debt.causes.length > 0 ? joined(debt.causes.map(causeLink))
      : t('月结之后有结算撤销', "Settlements ended after the month's approval"),
    proposalWords(debt.proposedFen), debt.recoveringFen > 0 && h('small',
      t(`已核定追回 ${yuan(debt.recoveringFen)}，等银行报告到账。`,
        `A recovery of ${yuan(debt.recoveringFen)} is approved, and waits for the bank.`))],
    amount(debt.fen), h('div.remedies', debtButtons(debt, 'plain'))]));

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
    section(word('debts'), badge('reported'), debtTable(debts),
      note(t('个人的欠款由重开票据的报销自动抵扣；没有新票据的，请追回，或由两人核销。'
        + '机构的欠款由下一次月结自动抵扣，否则请重新申报该月。外省的欠款在下一次跨省清算时轧差。',
      "A person's debt is deducted from the claim on the reissued invoice. If there is no such "
        + "invoice, recover the debt, or have two people write it off. An institution's debt is "
        + 'deducted from its next month; if it has none, claim the overpaid month again. '
        + "A province's debt is netted in its next clearing."))),
  ];
}
