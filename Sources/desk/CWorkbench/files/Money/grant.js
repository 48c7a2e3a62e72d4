// The counter's last step: the amount that goes to the reviewers.

import { fill, h } from '../dom.js';
import { control, form } from '../forms.js';
import { note } from '../parts.js';
import { t, yuan } from '../words.js';

/** @typedef {(grant: { grantedFen: number, reason?: string }, say: import('./work.js').Say) => Promise<void>} Send */

/** The failures of a calculation after which the handler may type the amount. */
export const BY_HAND = [
  'application.no_catalogue', 'application.no_policy', 'application.ambiguous', 'claim.no_breakdown',
  'claim.open_return', 'claim.no_parts', 'claim.no_place', 'claim.no_group', 'claim.year_open',
  'claim.year_unclear', 'claim.no_quantity', 'claim.other_day_unread', 'publication.unknown_code',
];

/** The facts against a calculated amount, after which the handler types an amount and a reason. */
export const OPEN_FACTS = [
  'claim.part_of_stay', 'claim.changed_in_stay', 'claim.above_settlement', 'claim.other_group',
  'claim.other_catalogue', 'claim.unread_condition', 'claim.unmatched_entry', 'claim.above_policy',
  'claim.other_enrolment',
];

/** The funds' parts of a typed amount. Without them the policy's dues are filled in order. */
export const fundControls = () => [
  control({ name: 'seriousFen', type: 'sint64', title: t('其中大病', 'Of which serious illness') }, undefined),
  control({ name: 'aidFen', type: 'sint64', title: t('其中救助', 'Of which medical aid') }, undefined),
];

/**
 * The handler's reason where another bill may be of the same visit.
 * @param {boolean} required
 * @param {string} [value]
 */
export const doubtControl = (required, value) => control({ name: 'distinct', type: 'string', required,
  title: t('不是重复票据的理由', 'Why the bills are different') }, value);

/**
 * Sends the calculated amount, or another one with a reason.
 * @param {number | undefined} calculatedFen Without it the amount must be typed.
 * @param {string} action
 * @param {Send} send
 * @param {boolean} [isDoubted] Another bill may be of the same visit.
 */
export function grantForm(calculatedFen, action, send, isDoubted = false) {
  const isByHand = calculatedFen === undefined;
  const own = [
    control({ name: 'grantedFen', type: 'sint64', required: isByHand,
      title: isByHand ? t('核定支付', 'Granted') : t('改为', 'Grant instead') }, undefined),
    control({ name: 'reason', type: 'string', title: t('理由', 'Reason'), required: isByHand }, undefined),
    ...fundControls(),
  ];
  const label = (/** @type {number | undefined} */ fen) =>
    (fen === undefined ? action : `${action}${t(' ', ': ')}${yuan(fen)}`);
  const doubt = doubtControl(isDoubted);
  // Without a calculation, only the refusal shows a doubt.
  doubt.element.hidden = !isDoubted;
  const sending = form([...own, doubt], label(calculatedFen),
    (/** @type {any} */ values, /** @type {any} */ say) =>
      send({ grantedFen: calculatedFen, ...values }, say).catch((problem) => {
        if (/^claim\.like_/.test(problem.code)) doubt.element.hidden = false;
        throw problem;
      }));
  sending.prepend(isByHand
    ? note(t('手工核定：写明金额和理由，审核岗会看到提示。',
      'Assess by hand: give the amount and a reason. The reviewers see a mark.'))
    : h('details', h('summary', t('改金额', 'Change the amount')), own.map(({ element }) => element)));
  sending.addEventListener('input', () => {
    const fen = own[0].read();
    own[1].element.querySelector('input')?.toggleAttribute('required', isByHand || fen !== undefined);
    fill(sending.querySelector('.main'), label(Number.isInteger(fen) ? fen : calculatedFen));
  });
  return sending;
}
