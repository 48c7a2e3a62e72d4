// A paid claim is calculated again, and only the difference moves.

import { call, pathOf } from '../api.js';
import { fill } from '../dom.js';
import { control, valuesOf } from '../forms.js';
import { addressOf, kindNamed } from '../kinds.js';
import { announce, badge, closeDialogs, note, recorded } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { take } from '../steps.js';
import { button } from '../typed.js';
import { t, yuan } from '../words.js';
import { doubtControl } from './grant.js';
import { payeeControls, payeeOf } from './payee.js';
import { refusal } from './refusals.js';
import { sumsOf, sumWords } from './sums.js';
import { visitTables } from './visits.js';
import { ask, run } from './work.js';

/** @param {number | undefined} fen */
function differenceWords(fen) {
  if (fen === undefined) return t('现在算不出差额。', 'No difference can be calculated now.');
  if (fen === 0) return t('按现在的情况，没有差额。', 'Today there is no difference.');
  return fen > 0 ? t(`按现在的情况，应补付 ${yuan(fen)}。`, `Today ${yuan(fen)} more are due.`)
    : t(`按现在的情况，应追回 ${yuan(-fen)}。`, `Today ${yuan(-fen)} are to be repaid.`);
}

/**
 * Shows the claim that a correction would make, and then makes exactly that one.
 * @param {string} key Of the paid claim.
 * @param {string} title
 * @param {Record<string, string>} [typed] The entries with which it is calculated.
 */
export async function proposeCorrection(key, title, typed = {}) {
  const record = { kind: kindNamed('claim'), key };
  const open = (/** @type {string} */ name) => go(addressOf({ ...record, key: name }));
  const { correction, differenceFen, visits, problem } =
    await call('POST', `${pathOf(record.kind, key)}/correct?rehearse=true`, typed)
      .catch((error) => ({ problem: error }));
  if (correction) {
    return ask(title, [recorded(correction), t(` 正在办理：${sumWords(sumsOf([differenceFen]))}。`,
      ` is under way: ${sumWords(sumsOf([differenceFen]))}.`)], async () => open(correction), {
      action: t('打开它', 'Open it'),
      above: note(t('一个人的差额一次只办一张。它终审之后，再来办其余的。',
        "A person's differences are corrected one at a time. Come back for the rest after its approval.")),
    });
  }
  const facts = [
    control({ name: 'invoice', type: 'string',
      title: t('重开或补开的票据（代码:号码）', 'A reissued or further invoice (CODE:NUMBER)') }, typed.invoice),
    doubtControl(false, typed.distinct),
    control({ name: 'reason', type: 'string', title: t('理由', 'Reason') }, typed.reason),
  ];
  const [invoice, distinct] = facts;
  const isCalculated = () => !problem && invoice.read() === typed.invoice && distinct.read() === typed.distinct;
  const payee = differenceFen > 0 && !problem ? payeeControls() : [];
  const action = () => (isCalculated() ? t('确认', 'Confirm') : t('再试算', 'Calculate'));
  const box = ask(title, differenceWords(differenceFen), async (values, say) => {
    if (!isCalculated()) return proposeCorrection(key, title, valuesOf(facts));
    const { correction: made } = await run(record, 'correct', { ...valuesOf(facts), differenceFen }, 'assess', say);
    if (made && values.account) await take({ ...record, key: made }, 'namePayee', payeeOf(values), say);
    closeDialogs();
    return made ? open(made) : announce(badge('reported'), t('金额无误，不用补差或追回。', 'The amount is right.'));
  }, {
    controls: [...payee, ...facts], action: action(),
    above: [problem && refusal(problem), visitTables(visits),
      payee.length > 0 && note(t('请照本人的银行卡录入收款账户。初审岗会再录一次。',
        "Type the payee from the patient's bank card. The first reviewer types it again."))],
  });
  box.addEventListener('input', () => {
    fill(box.querySelector('.main'), action());
    box.querySelector('form')?.toggleAttribute('novalidate', !isCalculated());
  });
  return box;
}

/**
 * @param {import('./work.js').Proven<'claim'>} record
 * @param {string} [look]
 */
export function correctButton({ key, value: { status, facts, head } }, look) {
  const title = t('重算差额', 'Correct');
  return status === 'PAID' && !facts.corrects && !head.origin && worksAs('handler')
    && button(title, () => proposeCorrection(key, title), { look });
}

/**
 * The way from a to-do about money that is open to the claim that moves it.
 * @param {any} job
 */
export function correctionButton({ problem, records }) {
  const title = problem?.code === 'claim.bank_word' ? t('轧平差额', 'Even out') : t('追回', 'Recover');
  const key = problem?.code === 'claim.bank_word' ? problem.field.slice('claim/'.length)
    : ['claim.owed', 'claim.paid_twice'].includes(problem?.code)
      && records.find((/** @type {any} */ { kind }) => kind === 'claim')?.key;
  return key && worksAs('handler') && button(title, () => proposeCorrection(key, title));
}
