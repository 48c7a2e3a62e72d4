// Calls to the desk. What they return is unproven; records come through Proofs/ledger.js.

import { hex } from './verifier/src/bytes.js';
import { t } from './words.js';

/** The desk's declaration (`GET /v1/desk`), filled at login. */
export const desk = { schemas: {} };

/** A refusal, with `status`, `code`, `field`, `value` and `remedy`. */
export class Problem extends Error {
  constructor(fields) {
    super(fields.code);
    Object.assign(this, fields);
    const words = forClerks(fields);
    if (words) this.saying(...words);
  }

  /** Tells `what` happened, and what a clerk can do, in place of the desk's remedy. */
  saying(what, remedy) {
    return Object.assign(this, { what, remedy });
  }

  /** The request may have been done, or be running still: that is what 429 says of its key. */
  get isUndecided() {
    return !this.status || this.status === 429 || this.status >= 500;
  }
}

// The desk's remedies for these are meant for programs and administrators.
function forClerks({ code, value }) {
  switch (code) {
    case 'registry.no_index_key':
      return [t('本单位不能按证件号查人。', 'Your unit cannot look up persons by their number.'),
        t('请按票据号码查询，或请本人出示授权码。',
          "Find the invoice by its number, or ask for the person's one-time code.")];
    case 'invoice.sum_differs': case 'document.amounts_differ':
      return [t(`文件中的金额 ${value} 与明细对不上，可能被改过。不要据此付款。`,
        `The file's amount ${value} is not the sum of its parts. Pay nothing on it.`),
      t('请向出具单位索取原件。', 'Ask who issued it for the original.')];
    case 'file.unknown_kind': case 'desk.other_kind': case 'document.form_unread':
      return [t('文件里没有这里能读的票据或其他记录。', 'The file has no invoice or other record for this page.'),
        t('请核对是否拿错了文件，或向出具单位索取原件。',
          'Check that it is the right file, or ask who issued it for the original.')];
    case 'desk.no_node': case 'node.cut_off':
      return [t('链现在没有应答。', 'The chain does not answer now.'), t('请稍后再试。', 'Try again later.')];
    default: return null;
  }
}

export const fromBase64 = (text) => Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0));
export const randomName = () => hex(crypto.getRandomValues(new Uint8Array(16)));
export const pathOf = (kind, key) => `/${kind.name}/${encodeURIComponent(key)}`;
export const hasRole = (role) => desk.roles.includes(role);

function disconnected() {
  throw new Problem({ remedy: t('连不上工作台。请检查网络后再试。',
    'The desk does not answer. Check the connection and try again.') });
}

export async function request(method, path, body, more = {}) {
  const { token } = sessionStorage;
  const isFile = body instanceof Blob;
  const headers = { 'Accept-Language': t('zh', 'en'), ...more };
  if (token) headers.Authorization = `Bearer ${token}`;
  if (body) headers['Content-Type'] = isFile ? 'application/octet-stream' : 'application/json';
  const options = { method, headers, body: isFile ? body : JSON.stringify(body) };
  options.redirect = 'error'; // A redirect would carry the body to another server.
  options.keepalive = method === 'DELETE'; // A logout goes on when its page is gone.
  const response = await fetch(`/v1${path}`, options).catch(disconnected);
  if (response.ok) return response;
  if (response.status === 401 && token) forgetLogin({ hasExpired: true });
  throw new Problem({ ...await response.json().catch(() => ({})), status: response.status });
}

export const call = async (...parts) => (await request(...parts)).json().catch(disconnected);

/** Loads the page anew, so that nothing of this operator stays in its memory. */
export function forgetLogin({ hasExpired }) {
  if (!sessionStorage.token) return;
  sessionStorage.clear();
  if (hasExpired) sessionStorage.hasExpired = 'yes';
  location.reload();
}
