// Calls to the page's own listener, and the login.

import { t } from './language.js';

/** @typedef {{ token: string, confirmation: string, idleSeconds: number }} Login */

export const isFramed = window.top !== window;

/** A frame keeps its login in memory: the embedder's next customer must not find it. */
const storage = isFramed ? null : sessionStorage;

/** @type {Login | null} */
export let login = JSON.parse(storage?.getItem('login') ?? 'null');
let idleTimer = 0;

/**
 * Tells the page by the event `login`.
 * @param {Login | null} value
 */
export function setLogin(value) {
  login = value;
  storage?.setItem('login', JSON.stringify(value));
  dispatchEvent(new Event('login'));
}

export function logOut() {
  if (!login) return;
  // A login that the listener did not hear end runs out by itself.
  call('DELETE', '/login').catch(() => {});
  setLogin(null);
}

/** @param {string} code @param {string} field */
function wordsFor(code, field) {
  /** @type {Record<string, string>} */
  const words = {
    not_verified: t('没有通过核验。请核对姓名、证件号、手机号和验证码。',
      'You were not verified. Check name, number, phone and code.'),
    too_many_attempts: t('试的次数太多。请一小时后再试，或到窗口办理。',
      'Too many attempts. Try again in an hour, or go to a counter.'),
    not_logged_in: t('登录已过期。请回到原来的页面重新登录。', 'The login has expired. Go back and log in again.'),
    unknown: t('没有找到给您的这份申请。', 'No such request was found for you.'),
    closed: t('这份申请已经答复过，或已过期。', 'This request was answered already, or has expired.'),
    unfit_records: t('您的记录有变化。请回到原来的页面再打开一次。', 'Your records changed. Go back and open it again.'),
    refused: t('这件事不能在本页办理。请到参保地的窗口办理。',
      'This cannot be done here. Go to a counter where you are insured.'),
    invalid: t('填写的内容格式不对，请核对。', 'An entry has the wrong form. Check it.'),
  };
  return (field === 'code' ? words.not_verified : words[code])
    ?? t('现在没有得到答复。请再试一次，不会重复办理。', 'No answer came. Try again: nothing is done twice.');
}

export class Refusal extends Error {
  /** @param {{ code?: string, field?: string }} problem */
  constructor({ code = '', field = '' }) {
    super(wordsFor(code.replace('patient.', ''), field));
  }
}

/**
 * Keys of requests whose answers were lost.
 * @type {Map<string, string>}
 */
const unanswered = new Map();

/**
 * @param {string} method @param {string} path @param {object} [fields] @param {string} [token]
 * @returns {Promise<any>}
 */
export async function call(method, path, fields, token = login?.token ?? '') {
  const body = JSON.stringify(fields);
  const key = unanswered.get(path + body) ?? crypto.getRandomValues(new Uint32Array(4)).join('-');
  unanswered.set(path + body, key);
  const headers = {
    Authorization: `Bearer ${token}`, 'Content-Type': 'application/json', 'Idempotency-Key': key,
  };
  const lost = () => { throw new Refusal({}); };
  const response =
    await fetch(`/v1${path}`, { method, headers, body, redirect: 'error' }).catch(lost);
  const answer = await response.json().catch(lost);
  if (response.status < 500) unanswered.delete(path + body);
  if (response.status === 401 && token === login?.token) setLogin(null);
  clearTimeout(idleTimer);
  if (login) idleTimer = window.setTimeout(logOut, 1000 * login.idleSeconds);
  if (!response.ok) throw new Refusal(answer);
  return answer;
}
