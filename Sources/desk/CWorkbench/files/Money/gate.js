// The gate's verdict on a claim, shown before the reviewer decides.

import { call, pathOf } from '../api.js';
import { control, textControl } from '../forms.js';
import { message, withCode } from '../parts.js';
import { t, word } from '../words.js';
import { refusal } from './refusals.js';

/** @typedef {import('./work.js').Proven<'claim'>} Proven */
/** @typedef {{ cause: string, text: string, overridden: boolean }} Warning */
/** @typedef {{ warnings?: Warning[], skipped?: string[], problem?: unknown }} Verdict */

/** The objections that pass only with the institution's code and a reason. */
export const BY_NAME = ['claim.above_bills', 'claim.above_bill', 'claim.above_fund', 'claim.row_ended',
  'claim.one_author', 'claim.typed_clearing'];

/** @type {(required: boolean) => any} */
export const institutionsControl = (required) => control({ name: 'institutions', type: 'string',
  repeated: true, required, title: t('异议已核实的机构编码', 'Codes of the institutions whose objections you pass') });

/**
 * A dry run of the review that is due. It overrides, so that it names every difference.
 * @type {(record: Proven, step: string | null) => Promise<Verdict>}
 */
export async function gateVerdict({ kind, key, value }, step) {
  // The calculation shows all warnings of a claim with invoices and a payee.
  const isShown = value.facts.invoices.length > 0 && value.payee?.enteredBy;
  if (isShown || !['review', 'decide', 'approve'].includes(step ?? '')) return {};
  const { institution } = value.facts;
  const naming = institution ? { institutions: [institution], reason: '-' } : {};
  const body = step === 'review' ? {} : { despiteDifferences: true, ...naming };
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
  const causes = [...notes.map(({ code }) => code), ...warnings.map(({ cause }) => cause)];
  const needsName = causes.some((cause) => BY_NAME.includes(cause));
  const required = hasOtherPayer || needsName || warnings.some(({ overridden }) => overridden);
  // Nor does it open case tables, so a typed clearing may turn out to differ.
  if (!required && !skipped.includes('claim.typed_clearing')) return [];
  const title = t('已知有差异，仍然通过', 'Approve despite differences');
  const despite = control({ name: 'despiteDifferences', type: 'bool', title, required }, false);
  if (!needsName) return [despite];
  return [despite, institutionsControl(true), textControl('reason', word('reason'))];
}
