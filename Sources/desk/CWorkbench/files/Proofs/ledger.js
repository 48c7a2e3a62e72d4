// The only door through which records reach a page. Of the desk's answer it takes the proofs, and
// ignores the decoded values beside them.

import { call, desk, fromBase64, pathOf, Problem } from '../api.js';
import { NotProven, Verifier } from '../verifier/index.js';
import { hex } from '../verifier/src/bytes.js';
import { readBundle, readLink } from '../verifier/src/messages.js';
import { hashedName, isHashed } from '../verifier/src/names.js';
import { decode as decodeWire } from '../verifier/src/wire.js';
import { t } from '../words.js';
import { keep, whole } from './links.js';
import { decode } from './schemas.js';
import { suites } from './suites.js';

/** As on the command line: three of the slowest heartbeats. */
const AGE_MS_MAX = 300_000;

export const chain = { id: '', genesis: null, verifier: null };

export async function trust(genesis) {
  const bytes = fromBase64(genesis);
  chain.genesis = JSON.parse(new TextDecoder().decode(bytes));
  if (chain.genesis.suite !== 'sm' && !crypto.subtle) {
    throw new Problem({ remedy: t('请用 HTTPS 打开，浏览器才能核对这条链的证明。',
      'Open the desk by HTTPS; only then can the browser check the proofs of this chain.') });
  }
  chain.verifier = await Verifier.trust(bytes, suites);
  chain.id = hex(chain.verifier.chainId);
}

function demand(condition, reason) {
  if (!condition) throw new NotProven('otherAnswer', reason);
}

/** The proof being checked. Each waits for the one before, whose links it need not check again. */
let checking = Promise.resolve();

/** The facts of a proof in the desk's answer. */
export async function prove(encoded) {
  demand(typeof encoded === 'string', 'the answer has no proof');
  const proven = checking.then(() => proveWhole(whole(fromBase64(encoded)), keep));
  checking = proven.catch(() => {});
  return proven;
}

/** The facts of a proof that must be complete in itself, as a file is. */
export async function proveWhole(bytes, takeLinks = (_) => {}) {
  const { header, facts, legacy } = await chain.verifier.verify(bytes);
  const { signed, links } = decodeWire(bytes, (reader) => readBundle(reader, Infinity));
  takeLinks(links);
  const { validators } = links.length ? decodeWire(links.at(-1), readLink) : chain.genesis;
  const timeMs = Number(header.timeMs);
  const proof = {
    bytes, timeMs, legacy, height: Number(header.height), digest: hex(header.hash),
    isOld: Date.now() - timeMs > AGE_MS_MAX, validators: validators.length,
    signers: signed.certificate.votes.map(({ signer }) => validators[signer].name),
  };
  return facts.map((fact) => ({ ...fact.current, ...fact, proof }));
}

const proveAll = async (proofs) => (await Promise.all(proofs.map(prove))).flat();

// A true proof of another record is the easiest lie.
function about(facts, namespace, key) {
  const fact = facts.find((fact) => fact.namespace === namespace && fact.key === key);
  demand(fact, 'the proof is about another record');
  return fact;
}

/** @type {import('../Money/work.js').Turn} */
const NO_TURN = { steps: [], others: [], needs: [], hasHandled: false };

// The offered steps and the age of a copy's news are the desk's word. The chain decides each step.
function recordIn(facts, kind, key, { turn = NO_TURN, news } = {}) {
  const { value, events = [], complete, proof, closed } = about(facts, kind.namespace, key);
  return {
    kind, key, proof, complete, closed, turn, news, value: value ? decode(kind.value, value) : null,
    events: events.map((event) => ({ ...event, timeMs: Number(event.timeMs) })),
  };
}

function orAbsence(error) {
  if (error.status === 404 && error.proof) return error;
  throw error;
}

/** The events of a trail whose proof the desk withholds, because it has purposes of accesses. */
const reported = ({ events }) => events.map(({ details, transaction, ...event }) => ({
  ...event, details: fromBase64(details),
  transactionId: Uint8Array.from(transaction.match(/../g), (pair) => parseInt(pair, 16)),
}));

/**
 * A record with its events. Its value is `null` if it is proven absent.
 * @returns {Promise<import('../Money/work.js').Proven<any>>}
 */
export async function read(kind, key) {
  const answer = await call('GET', `${pathOf(kind, key)}/trail?steps=true`).catch(orAbsence);
  const facts = await prove(answer.proof);
  // The desk answers about a number as people write it under the name that the ledger has.
  const hashed = isHashed(key) && crypto.subtle && await hashedName(key, crypto.subtle);
  const record = recordIn(facts, kind, facts.some((fact) => fact.key === hashed) ? hashed : key, answer);
  if (answer.withheld) {
    return { ...record, isReported: true, complete: !answer.earlier, events: reported(answer) };
  }
  demand(!record.value || record.events.length > 0, 'the proof has no trail');
  return record;
}

/** A record without its events, from a proof that came with another answer. */
export const proven = async (kind, key, proof) => recordIn(await prove(proof), kind, key);

async function proveEvents(events) {
  const facts = await proveAll(events.map(({ proof }) => proof));
  demand(facts.every(({ event }) => event), 'the proof is of no event');
  return facts.map(({ event }) => ({
    event: { ...event, timeMs: Number(event.timeMs) },
    record: { kind: desk.kinds.find((kind) => kind.namespace === event.namespace), key: event.key },
  }));
}

/** The events of a block or a transaction. That none is missing is the desk's word. */
async function eventsIn({ events, more }, belongs) {
  const found = await proveEvents(events);
  demand(found.every(({ event }) => belongs(event)), 'an event is from elsewhere');
  return { found: found.filter(({ record }) => record.kind), more };
}

/** A header, proven as one from which the log has only grown. */
export async function block(height) {
  const answer = await call('GET', `/blocks/${encodeURIComponent(height)}`);
  const [{ older: header, proof }] = await prove(answer.proof);
  demand(Number(header?.height) === Number(height), 'the proof is of another block');
  const changes = await eventsIn(answer, (event) => event.height === header.height);
  return { header, proof, changes, newest: answer.newest };
}

/** The receipts that this operator sees. The number of `calls` is the desk's word. */
export async function transaction(id) {
  const answer = await call('GET', `/transactions/${encodeURIComponent(id)}`);
  const facts = answer.proof ? await prove(answer.proof) : [];
  const isOurs = (one) => one && hex(one.transactionId) === id;
  demand(facts.every(({ receipt }) => isOurs(receipt)), 'a receipt is of another transaction');
  const receipts = facts.map(({ receipt }) => receipt);
  return {
    receipts, proof: facts[0]?.proof, calls: answer.calls, changes: await eventsIn(answer, isOurs),
    height: Number(receipts[0]?.height ?? answer.height),
  };
}

/** Events of all trails, the newest first. That none is missing is the desk's word. */
export async function changes(query) {
  const answer = await call('GET', `/changes?${new URLSearchParams(query)}`);
  const shown = answer.events.filter(({ operation, proof }) => proof || operation !== 'use');
  const found = await proveEvents(shown);
  // A true proof of another event must not pass for a hit.
  const matches = ({ event, record }) => record.kind
    && Object.entries({ ...event, kind: record.kind.name })
      .every(([name, value]) => !query[name] || query[name] === value);
  const withheld = answer.events.length - shown.length;
  return { found: found.filter(matches), withheld, cursor: answer.cursor };
}

/** Each hit is proven. That it matches, and that none is missing, is the desk's word. */
export async function search(kind, { text, ...query }) {
  const path = `/${kind.name}?${new URLSearchParams({ ...query, steps: true })}`;
  const headers = text ? { 'Yilian-Text': encodeURIComponent(text) } : {};
  const answer = await call('GET', path, undefined, headers);
  const facts = await proveAll(answer.proofs);
  const records = answer.records.map((told) => recordIn(facts, kind, told.key, told));
  return { records: records.filter(({ value }) => value), cursor: answer.cursor };
}

/** A list of the ledger. Its own trail names its records, so `unseen` counts what is left out. */
export async function list(kind, namespace, key) {
  const path = `/lists/${namespace}/${encodeURIComponent(key)}?steps=true`;
  const answer = await call('GET', path);
  const facts = await proveAll(answer.proofs);
  const told = new Map(answer.records.map((one) => [one.key, one]));
  const { value, events = [], complete, proof } = about(facts, namespace, key);
  demand(!value || complete, 'the list is not complete');
  const totals = decode('yilian.records.v1.Totals', value ?? []);
  const keys = events.map(({ details }) => decode('yilian.records.v1.Listed', details).record);
  const values = new Map(facts.filter((fact) => fact.namespace === kind.namespace && fact.value)
    .map((fact) => [fact.key, fact]));
  const listed = [...new Set(keys)].map((name) => values.get(name));
  const records = listed
    .filter((fact) => fact && (!namespace.endsWith('.person') || concerns(fact, key)))
    .map((fact) => recordIn([fact], kind, fact.key, told.get(fact.key)));
  const unseen = listed.filter((fact) => !fact).length;
  return { records, unseen, inForce: totals.records, fen: totals.fen, proof };
}

// A record that was found to concern somebody else stays in the trail of its first list.
const concerns = ({ closed }, listKey) => !closed
  || decode('yilian.records.v1.Subjects', closed).subjects
    .some(({ tag }) => listKey.startsWith(tag));

/** The newest packets. That none is missing, and the names of `chains`, are the desk's word. */
export async function packets() {
  const { proofs, chains } = await call('GET', '/packets');
  const facts = await proveAll(proofs);
  const of = (namespace, type, isSent) => facts
    .filter((fact) => fact.namespace === namespace && fact.value)
    .map(({ key, value, proof }) => ({ key, isSent, proof, value: decode(type, value) }));
  const found = [...of('relay.sent', 'yilian.relay.v1.SentPacket', true),
    ...of('relay.received', 'yilian.relay.v1.ReceivedPacket', false)];
  return { found: found.filter(({ value }) => value.packet), chains };
}

/** One packet with its events. Its value is `null` if it is proven absent. */
export async function packet(direction, key) {
  const path = `/packets/${encodeURIComponent(key)}/trail?direction=${direction}`;
  const answer = await call('GET', path).catch(orAbsence);
  const isSent = direction === 'sent';
  const value = `yilian.relay.v1.${isSent ? 'Sent' : 'Received'}Packet`;
  const kind = { namespace: `relay.${direction}`, value };
  const found = recordIn(await prove(answer.proof), kind, key);
  demand(!found.value || found.complete, 'the proof lacks a part of the way');
  return { ...found, isSent, chains: answer.chains };
}

/** Throws unless the answer proves that a step succeeded: this member's, unless `isBy` says. */
export async function confirm(answer, step, isBy = (member) => member === desk.member) {
  const fact = (await prove(answer.proof)).find(({ receipt }) => receipt?.success
    && hex(receipt.transactionId) === answer.transaction
    && isBy(receipt.member) && receipt.method === step);
  demand(fact, 'the receipt is not of this step');
}
