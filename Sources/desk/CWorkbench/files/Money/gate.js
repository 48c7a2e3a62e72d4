// The gate's verdict on a claim, shown before the reviewer decides.

import { call, pathOf } from '../api.js';
import { control } from '../forms.js';
import { message } from '../parts.js';
import { t } from '../words.js';
import { refusal } from './refusals.js';

/** @typedef {import('./work.js').Proven} Proven */
/** @typedef {{ cause: string, text: string, overridden: boolean }} Warning */
/** @typedef {{ warnings?: Warning[], problem?: unknown }} Verdict */

/**
 * A dry run of the review that is due. It overrides, so that it names every difference.
 * @type {(record: Proven, step: string | null) => Promise<Verdict>}
 */
export async function gateVerdict({ kind, key, value }, step) {
  // The calculation shows all warnings of a claim with invoices and a payee.
  const isShown = value.facts.invoices.length > 0 && value.payee?.enteredBy;
  if (isShown || !['review', 'decide', 'approve'].includes(step ?? '')) return {};
  const body = step === 'review' ? {} : { despiteDifferences: true };
  return call('POST', `${pathOf(kind, key)}/${step}?rehearse=true`, body)
    .catch((problem) => ({ problem }));
}

/**
 * The desk's own sentences for these needs name commands.
 * @param {string} text
 */
const needOfBatch = (text) => (text.includes('confirm-basis')
  ? t('另一名经办人确认依据后，才能列入批次。见“其他办理”。',
    'No batch takes the claim until a second handler confirms its basis. See "Other steps".')
  : t('两人录入收款账户后，才能列入批次。见“其他办理”。',
    'No batch takes the claim without a payee that two people entered. See "Other steps".'));

/**
 * @param {Verdict} verdict
 * @param {{ code: string }[]} [notes] The notes that the calculation shows.
 */
export const gateMessages = ({ warnings = [], problem }, notes = []) => [
  warnings.filter(({ cause }) => !notes.some(({ code }) => code === cause))
    .map(({ cause, text, overridden }) => message(overridden ? 'bad' : 'wait',
      cause === 'fund.unconfirmed' ? needOfBatch(text) : text)),
  problem && refusal(problem),
];

/**
 * The box that the last reviewer must tick to approve despite differences.
 * @param {Verdict} verdict
 * @param {{ code: string }[]} [notes] The calculation's notes. A dry run opens no invoice.
 */
export function overrideControls({ warnings = [] }, notes = []) {
  const hasOtherPayer = notes.some(({ code }) => code === 'claim.other_payer');
  if (!hasOtherPayer && !warnings.some(({ overridden }) => overridden)) return [];
  const title = t('已知有差异，仍然通过', 'Approve despite differences');
  return [control({ name: 'despiteDifferences', type: 'bool', title, required: true }, false)];
}
