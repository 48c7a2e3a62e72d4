// Requests to a desk. Nothing here is proven.

import { check, NotProven } from '../src/errors.js';

const ANSWER_BYTES_MAX = 128 << 20;
const ATTEMPTS = 5;
const FIRST_PAUSE_MS = 750; // All pauses together outlast the ten seconds of the desk's rate limit.
const TIMEOUT_MS = 120_000;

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

/** Returns the JSON of a success. Repeats only a GET, or what has an idempotency key. */
export async function ask(url, body, headers) {
  const attempts = body === null || 'Idempotency-Key' in headers ? ATTEMPTS : 1;
  const request = { method: body === null ? 'GET' : 'POST', body, headers, redirect: 'manual' };
  for (let attempt = 1; ; attempt += 1) {
    const { status, text, cause } = await exchange(url, request).catch((cause) => ({ cause }));
    if (cause instanceof NotProven) throw cause;
    if (status === 200) return JSON.parse(text);
    if (!cause && status !== 429 && status < 500) throw new Refused(status, JSON.parse(text));
    if (attempt === attempts) throw new Unanswered(cause?.message ?? `status ${status}`, { cause });
    await new Promise((resume) => setTimeout(resume, FIRST_PAUSE_MS << (attempt - 1)));
  }
}

async function exchange(url, request) {
  const response = await fetch(url, { ...request, signal: AbortSignal.timeout(TIMEOUT_MS) });
  const chunks = [];
  let size = 0;
  for await (const chunk of response.body) {
    size += chunk.length;
    check(size <= ANSWER_BYTES_MAX, 'tooLarge', 'the answer is too large');
    chunks.push(chunk);
  }
  return { status: response.status, text: await new Blob(chunks).text() };
}
