// Requests to a desk. Nothing here is proven.

import { check, NotProven } from '../src/errors.js';

const ANSWER_BYTES_MAX = 128 << 20;
const ATTEMPTS = 5;
const FIRST_PAUSE_MS = 750; // All pauses together outlast the ten seconds of the desk's rate limit.
const TIMEOUT_MS = 120_000;
const SILENCE_MS = 30_000; // A stream has a heartbeat every five seconds.
const BYTES_PER_MS = 8; // What is sent or has arrived buys time at this rate.
const LOOPBACK = /^(localhost|::1|127(\.\d+){3})$/;

export class Refused extends Error {
  constructor(status, answer) {
    const { code, field, value, remedy } = answer;
    check(typeof code === 'string', 'malformed', 'a refusal has no code');
    super(`${code}: ${field} is '${value}': ${remedy}`);
    Object.assign(this, { name: 'Refused', status, code, field, value, remedy, answer });
  }
}

export class Unanswered extends Error {
  name = 'Unanswered';
}

export const isAway = (status) => status === 408 || status === 429 || status >= 500;

/** Throws unless the address has TLS, is on loopback, or has a protected host. */
export function checkAddress(url, protectedHosts) {
  const bare = (name) => name.replace(/^\[|\]$/g, '').toLowerCase();
  // In a browser, the address may be relative to the page.
  const { protocol, hostname } = new URL(url, globalThis.location?.href);
  const host = bare(hostname);
  if (protocol === 'https:' || LOOPBACK.test(host)) return;
  if (protectedHosts.map(bare).includes(host)) return;
  throw new RangeError(`the token would reach '${host}' without TLS: use https://, or list the host `
    + 'in protectedHosts if a proxy or a private line protects it');
}

/** Returns the JSON of a success. */
export async function ask(url, body, headers) {
  return JSON.parse(await (await send(body === null ? 'GET' : 'POST', url, body, headers)).text());
}

/** Yields the lines of an answer that does not end. It is not repeated. */
export async function* lines(url, headers, closed) {
  const [stop, decoder] = [new AbortController(), new TextDecoder()];
  const watched = () => setTimeout(() => stop.abort(new Error('the desk is silent')), SILENCE_MS);
  const close = () => stop.abort();
  let watch = watched();
  closed.addEventListener('abort', close);
  try {
    const response = await fetch(url, { headers, redirect: 'manual', signal: stop.signal });
    if (isAway(response.status)) throw new Unanswered(`status ${response.status}`);
    if (response.status !== 200) throw new Refused(response.status, await response.json());
    let rest = '';
    for await (const chunk of response.body) {
      const whole = (rest + decoder.decode(chunk, { stream: true })).split('\n');
      rest = whole.pop();
      check(rest.length <= ANSWER_BYTES_MAX, 'tooLarge', 'a line is too long');
      // The time that the reader takes is no silence.
      clearTimeout(watch);
      yield* whole;
      watch = watched();
    }
  } catch (cause) {
    const isKnown = [NotProven, Refused, Unanswered].some((type) => cause instanceof type);
    throw isKnown ? cause : new Unanswered(cause.message, { cause });
  } finally {
    clearTimeout(watch);
    closed.removeEventListener('abort', close);
    stop.abort();
  }
}

/** Returns the body of a success. Repeats only a GET, or what has an idempotency key. */
export async function send(method, url, body, headers) {
  const attempts = method === 'GET' || 'Idempotency-Key' in headers ? ATTEMPTS : 1;
  const request = { method, body, headers, redirect: 'manual' };
  for (let attempt = 1; ; attempt += 1) {
    const { status, blob, cause } = await exchange(url, request).catch((cause) => ({ cause }));
    if (cause instanceof NotProven) throw cause;
    if (status === 200) return blob;
    if (!cause && !isAway(status)) throw new Refused(status, JSON.parse(await blob.text()));
    if (attempt === attempts) throw new Unanswered(cause?.message ?? `status ${status}`, { cause });
    await new Promise((resume) => setTimeout(resume, FIRST_PAUSE_MS << (attempt - 1)));
  }
}

async function exchange(url, request) {
  const stop = new AbortController();
  const startMs = performance.now();
  const sent = new Blob([request.body ?? '']).size;
  const chunks = [];
  let size = 0;
  const watch = setInterval(() => {
    const allowedMs = TIMEOUT_MS + (sent + size) / BYTES_PER_MS;
    if (performance.now() - startMs > allowedMs) stop.abort(new Error('no answer in time'));
  }, 1_000);
  try {
    const response = await fetch(url, { ...request, signal: stop.signal });
    for await (const chunk of response.body) {
      size += chunk.length;
      check(size <= ANSWER_BYTES_MAX, 'tooLarge', 'the answer is too large');
      chunks.push(chunk);
    }
    return { status: response.status, blob: new Blob(chunks) };
  } finally {
    clearInterval(watch);
  }
}
