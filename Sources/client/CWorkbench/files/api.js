// Calls to the desk. What they return is unproven; records come through Proofs/ledger.js.

import { hex } from './verifier/src/bytes.js';
import { t } from './words.js';

/** The desk's declaration (`GET /v1/desk`), filled at login. */
export const desk = { schemas: {} };

/** A refusal, with `status`, `code`, `field` and `remedy`. */
export class Problem extends Error {
  constructor(fields) {
    super(fields.code);
    Object.assign(this, fields);
  }
}

export const fromBase64 = (text) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
export const randomName = () => hex(crypto.getRandomValues(new Uint8Array(16)));
export const pathOf = (kind, key) => `/${kind.name}/${encodeURIComponent(key)}`;
export const hasRole = (role) => desk.roles.includes(role);

export async function request(method, path, body, more = {}) {
  const { token } = sessionStorage;
  const isFile = body instanceof Blob;
  const headers = { 'Accept-Language': t('zh', 'en'), ...more };
  if (token) headers.Authorization = `Bearer ${token}`;
  if (body) headers['Content-Type'] = isFile ? 'application/octet-stream' : 'application/json';
  const options = { method, headers, body: isFile ? body : JSON.stringify(body) };
  options.keepalive = method === 'DELETE'; // A logout goes on when its page is gone.
  const response = await fetch(`/v1${path}`, options).catch(() => {
    throw new Problem({ remedy: t('连不上工作台。请检查网络后再试。',
      'The desk does not answer. Check the connection and try again.') });
  });
  if (response.ok) return response;
  if (response.status === 401 && token) forgetLogin({ hasExpired: true });
  throw new Problem({ ...await response.json().catch(() => ({})), status: response.status });
}

export const call = async (...parts) => (await request(...parts)).json();

/** Loads the page anew, so that nothing of this operator stays in its memory. */
export function forgetLogin({ hasExpired }) {
  if (!sessionStorage.token) return;
  sessionStorage.clear();
  if (hasExpired) sessionStorage.hasExpired = 'yes';
  location.reload();
}
