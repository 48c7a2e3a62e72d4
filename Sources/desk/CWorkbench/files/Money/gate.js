// The gate's verdict on a claim, shown before the reviewer decides.

import { call, pathOf } from '../api.js';
import { control } from '../forms.js';
import { message, withCode } from '../parts.js';
import { t } from '../words.js';
import { refusal } from './refusals.js';

/** @typedef {import('./work.js').Proven} Proven */
/** @typedef {{ cause: string, text: string, overridden: boolean }} Warning */
/** @typedef {{ warnings?: Warning[], skipped?: string[], problem?: unknown }} Verdict */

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
 * @param {Verdict} verdict
 * @param {{ code: string }[]} [notes] The notes that the calculation shows.
 */
export const gateMessages = ({ warnings = [], problem }, notes = []) => [
  // The page says in its own words what a batch needs, and lists a month's settlements.
  warnings.filter(({ cause }) => !['fund.unconfirmed', 'claim.settlement_noted'].includes(cause)
    && !notes.some(({ code }) => code === cause))
    .map(({ text, overridden }) => message(overridden ? 'bad' : 'wait', withCode(text))),
  problem && refusal(problem),
];

/**
 * The box that the last reviewer must tick to approve despite differences.
 * @param {Verdict} verdict
 * @param {{ code: string }[]} [notes] The calculation's notes. A dry run opens no invoice.
 */
export function overrideControls({ warnings = [], skipped = [] }, notes = []) {
  const hasOtherPayer = notes.some(({ code }) => code === 'claim.other_payer');
  const required = hasOtherPayer || warnings.some(({ overridden }) => overridden);
  // Nor does it open case tables, so a typed clearing may turn out to differ.
  if (!required && !skipped.includes('claim.typed_clearing')) return [];
  const title = t('已知有差异，仍然通过', 'Approve despite differences');
  return [control({ name: 'despiteDifferences', type: 'bool', title, required }, false)];
}
