// A paid claim is calculated again, and only the difference moves.

import { call, pathOf } from '../api.js';
import { control } from '../forms.js';
import { addressOf, kindNamed } from '../kinds.js';
import { announce, badge, closeDialogs } from '../parts.js';
import { worksAs } from '../posts.js';
import { go } from '../router.js';
import { button } from '../typed.js';
import { t, yuan } from '../words.js';
import { doubtControl } from './grant.js';
import { visitTables } from './visits.js';
import { ask, run } from './work.js';

/** @param {import('./work.js').Proven} record */
export function correctButton(record) {
  const title = t('重算差额', 'Correct');
  const { status, facts } = record.value;
  async function propose() {
    const { differenceFen, visits } =
      await call('POST', `${pathOf(record.kind, record.key)}/correct?rehearse=true`, {});
    const invoice = control({ name: 'invoice', type: 'string',
      title: t('重开或补开的票据（代码:号码）', 'A reissued or further invoice (CODE:NUMBER)') }, undefined);
    const reason = control({ name: 'reason', type: 'string', title: t('理由', 'Reason') }, undefined);
    ask(title, t(`按现在的情况，差额是 ${yuan(differenceFen)}。`,
      `Today the difference is ${yuan(differenceFen)}.`), async (values, say) => {
      const { correction } = await run(record, 'correct', values, 'assess', say);
      closeDialogs();
      if (correction) await go(addressOf({ kind: record.kind, key: correction }));
      else announce(badge('reported'), t('金额无误，不用补差或追回。', 'The amount is right.'));
    }, { controls: [invoice, reason, doubtControl(false)], above: visitTables(visits) });
  }
  return status === 'PAID' && !facts.corrects && worksAs('handler') && button(title, propose);
}

/**
 * Makes the claim that moves the difference which a word of the bank has left.
 * @type {(job: any, question: string) => unknown}
 */
export function evenOutButton({ problem }, question) {
  const [title, kind] = [t('轧平差额', 'Even out'), kindNamed('claim')];
  return problem?.code === 'claim.bank_word' && worksAs('handler')
    && button(title, () => ask(title, question, async (_, say) => {
      const key = problem.field.slice('claim/'.length);
      const { correction } = await run({ kind, key }, 'correct', {}, 'assess', say);
      await go(addressOf({ kind, key: correction ?? key }));
    }));
}
