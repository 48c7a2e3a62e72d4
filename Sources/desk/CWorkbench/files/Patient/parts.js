// The parts that the patient's pages share.

import { fill, h } from '../dom.js';
import { day, time } from '../words.js';
import { Refusal } from './api.js';
import { t } from './language.js';

/**
 * @typedef {{ number: string, grantee: string, purpose: string, kinds: string[], fromDate: number,
 *   untilDate: number, expiresMs: number, uses: number, status: string, grantedMs: number
 * }} Consent
 * @typedef {(news?: string) => Promise<void>} Redraw
 */

/**
 * Recorded text is never translated.
 * @param {string} text
 */
export const recorded = (text) => h('bdi', { lang: /\p{sc=Han}/u.test(text) && 'zh-CN' }, text);

/** @param {string} text */
export const note = (text) => h('p.note', text);

/** @param {string} tone @param {...unknown} content */
export const message = (tone, ...content) =>
  h(`div.message.${tone}`, { role: tone === 'bad' ? 'alert' : 'status' }, content);

/** @param {string} text @param {() => unknown} onclick */
export const button = (text, onclick, look = '') =>
  h(`button.${look}`, { type: 'button', onclick }, text);

/** @param {unknown} error */
export function failure(error) {
  if (!(error instanceof Refusal)) console.error(error);
  return message('bad', (error instanceof Refusal ? error : new Refusal({})).message);
}

/** @param {string} name @param {string} label @param {object} attributes */
export const field = (name, label, attributes) => h('label', h('span', label),
  h('input', { name, required: true, autocomplete: 'off', ...attributes }));

export const codeField = () => field('code', t('短信验证码', 'Code from the SMS'),
  { inputmode: 'numeric', autocomplete: 'one-time-code', maxlength: 12 });

/** @param {string} phoneEnd @param {boolean} isStandIn */
export const sentNote = (phoneEnd, isStandIn) => note(isStandIn
  ? t('模拟核验不发短信，验证码是 123456。', 'The mock provider sends no SMS: the code is 123456.')
  : t(`验证码已发到尾号 ${phoneEnd} 的手机。不要告诉任何人。`,
    `A code was sent to the phone ending in ${phoneEnd}. Tell it to nobody.`));

/**
 * A second tap does nothing while the first is under way. After a refusal the entries stay.
 * @param {unknown} content @param {string} action
 * @param {(values: Record<string, string>) => Promise<unknown>} send
 */
export function form(content, action, send, look = 'main') {
  const outcome = h('div');
  /** @param {Event} event */
  async function onsubmit(event) {
    event.preventDefault();
    if (element.hasAttribute('aria-busy')) return;
    element.setAttribute('aria-busy', 'true');
    fill(outcome);
    // A Chinese keyboard types full-width digits.
    const values = [...element.querySelectorAll('input')].map(({ name, value }) =>
      [name, (name === 'name' ? value : value.normalize('NFKC').replace(/\s/g, '')).trim()]);
    await send(Object.fromEntries(values)).catch((error) => fill(outcome, failure(error)));
    element.removeAttribute('aria-busy');
  }
  /** @type {HTMLElement} */
  const element = h('form', { onsubmit }, content, outcome, h(`button.${look}`, action));
  return element;
}

/**
 * Replaces what a box shows, and keeps the keyboard in it.
 * @param {HTMLElement} box @param {...unknown} content
 */
export function advance(box, ...content) {
  fill(box, content);
  /** @type {HTMLElement | null} */ (box.querySelector('input, button'))?.focus();
}

/** @param {string} kind */
export function kindWord(kind) {
  /** @type {Record<string, string>} */
  const words = {
    invoice: '票据', settlement: '结算单', archive: '档案', claim: '报销单', account: '账户',
  };
  return t(words[kind] ?? '其他记录', kind);
}

/** @param {Consent} consent */
export const kindsOf = ({ kinds }) =>
  kinds.map((kind) => kindWord(kind) + t('', 's')).join(t('、', ', '));

/** @param {Consent} consent */
export const question = (consent) =>
  [recorded(consent.grantee), t('想看您的', ' wants to see your '), kindsOf(consent)];

/** @param {Consent} consent @param {number} [count] Of the records that it would open. */
export function terms(consent, count) {
  const { purpose, fromDate, untilDate, expiresMs, uses } = consent;
  const from = fromDate ? t(`${day(fromDate)} 起`, `from ${day(fromDate)}`) : '';
  const until = untilDate ? t(`至 ${day(untilDate)}`, `until ${day(untilDate)}`) : '';
  return h('dl', [
    [t('为什么', 'Why'), recorded(purpose)],
    [t('看什么', 'What'), kindsOf(consent), count ? t(`，共 ${count} 份`, `, ${count} in all`) : '',
      h('small', `${from} ${until}`.trim() || t('不限日期', 'of any day'))],
    [t('期限', 'Until'), time(expiresMs),
      h('small', uses ? t(`最多看 ${uses} 次`, `At most ${uses} times`)
        : t('不限次数', 'Any number of times'))],
    [t('看不到', 'Not shown'), t('您的其他记录', 'Your other records')],
  ].map(([label, ...value]) => h('div', h('dt', label), h('dd', value))));
}

/** @param {Consent} consent */
export function outcomeOf({ status }) {
  /** @type {Record<string, string>} */
  const words = {
    granted: t('已同意', 'Consent given'), refused: t('已拒绝', 'Declined'),
    revoked: t('已撤回', 'Revoked'), expired: t('已到期', 'Expired'),
  };
  return words[status];
}

export const promise = () => note(t(
  '不同意也能办事，只是要您自己带材料。您随时可以撤回，已看过的收不回来。谁看过都会记下来给您看。',
  'If you decline, you only have to bring the papers yourself. You can revoke at any time, but '
    + 'what was read cannot be recalled. You are shown every reading.'));
