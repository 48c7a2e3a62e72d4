// The screen is turned to a person at the counter. Only the clerk's password turns it back.

import { desk, Problem } from '../api.js';
import { $ } from '../dom.js';
import { textControl } from '../forms.js';
import { go } from '../router.js';
import { t } from '../words.js';

export const isFacing = () => Boolean(sessionStorage.facing);

/** Keeps the tab at its present address, also after a reload or the back button. */
export function face() {
  sessionStorage.facing = location.pathname;
  document.body.classList.add('facing');
}

/** @param {string} address */
export function leave(address) {
  sessionStorage.removeItem('facing');
  return go(address);
}

export const passwordControl = () => textControl('password',
  t('经办人的口令', "The clerk's password"), '', { type: 'password', autocomplete: 'new-password' });

/**
 * Logs in once more and out again. `call` would end the login after a wrong password.
 * @param {string} password
 */
export async function checkClerk(password) {
  /** @type {RequestInit} */
  const options = { redirect: 'error', headers: { 'Content-Type': 'application/json' } };
  const body = JSON.stringify({ operator: /** @type {any} */ (desk).operator, password });
  const response =
    await fetch('/v1/sessions', { ...options, method: 'POST', body }).catch(() => null);
  if (!response?.ok) {
    throw new Problem({ remedy: response?.status === 401
      ? t('口令不对。请由经办人输入。', 'The password is wrong. The clerk enters it.')
      : t('现在不能核对口令。请稍后再试。', 'The password cannot be checked now. Try again later.') });
  }
  const headers = { Authorization: `Bearer ${(await response.json()).token}` };
  await fetch('/v1/sessions', { ...options, method: 'DELETE', headers }).catch(() => null);
}

// The router reads the address after this event.
addEventListener('arrival', () => {
  if (isFacing()) history.replaceState(null, '', sessionStorage.facing);
  document.body.classList.toggle('facing', isFacing());
});
// Neither shortcuts, nor a scanner, nor a dropped file may open a dialog of the clerk's.
addEventListener('keydown', (event) => {
  if (isFacing() && !$('dialog')) event.stopImmediatePropagation();
});
addEventListener('drop', (event) => isFacing() && event.preventDefault(), true);
