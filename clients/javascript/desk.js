// A client of a desk (docs/guides/desk.md). desk.d.ts documents the interface.

import { ask, checkAddress, lines, Refused, send, Unanswered } from './desk/connection.js';
import { agrees } from './desk/description.js';
import { follow } from './desk/events.js';
import { Routes, WORKFLOWS } from './desk/Generated/routes.js';
import { hex, unbase64 } from './src/bytes.js';
import { descriptionOf, GENERATED } from './src/description.js';
import { check, NotProven } from './src/errors.js';
import { completed, filed } from './src/keys.js';
import { checkedFiles } from './src/opened.js';
import { versionsOf } from './src/originals.js';
import { readRecord } from './src/records.js';
import { decode } from './src/wire.js';

export { Refused, Unanswered };

const DONE_ALREADY = ['invoice.already_posted', 'record.already_reader', 'record.duplicate'];
const TRAILS_AT_ONCE = 256;
const AS_JSON = { 'Content-Type': 'application/json' };

// Not asked of the desk: in another namespace it could prove any record absent.
const namespace = (kind) => (kind === 'publication' ? 'public.publication' : kind);
const expect = (condition, reason) => check(condition, 'otherAnswer', reason);
const path = (...parts) => parts.map(encodeURIComponent).join('/');
// It is no secret, and Node.js 18 has no global `crypto`.
const drawnKey = () => `${Date.now()}-${Math.random()}`;

export class Desk {
  #ask;
  #verifier;
  #ageMaxSeconds;
  #description;
  #region;
  #logSize = 0n;

  constructor(url, token, verifier, options = {}) {
    const { ageMaxSeconds = 300, description, region, protectedHosts = [] } = options;
    checkAddress(url, protectedHosts);
    const [root, bearer] = [`${url.replace(/\/$/, '')}/v1/`, { Authorization: `Bearer ${token}` }];
    this.#ask = (route, body = null, headers) => ask(root + route, body, { ...bearer, ...headers });
    this.routes = new Routes(caller(root, bearer));
    this.#verifier = verifier;
    this.#ageMaxSeconds = ageMaxSeconds;
    this.#description = description && descriptionOf(description);
    this.#region = region || (description ? description.region ?? '' : null);
  }

  record(kind, content, parameters = {}) {
    const { query, headers } = split(parameters);
    headers['Content-Type'] = 'application/octet-stream';
    headers['Idempotency-Key'] = drawnKey();
    return wellFormed(async () => {
      const answer = await this.#ask(path(kind) + query, content, headers);
      const ids = answer.receipts.map(({ transaction }) => transaction);
      const rows = [];
      for (let start = 0; start < answer.records.length; start += TRAILS_AT_ONCE) {
        const some = answer.records.slice(start, start + TRAILS_AT_ONCE);
        const keys = some.filter(({ outcome }) => outcome !== 'other').map(({ key }) => key);
        const trails = await this.#trails(kind, keys);
        for (const { file, outcome, notes, key } of some) {
          const writers = outcome === 'recorded' ? ids : null;
          const record = outcome === 'other' ? null
            : await this.#written(kind, key, writers, () => true, trails.get(key));
          rows.push({ file, outcome, notes, key: record && record.key, record });
        }
      }
      return rows;
    });
  }

  show(kind, key) {
    return this.#withKey(kind, key, async (whole) =>
      (await this.#read(kind, whole, [], ['value'])).record);
  }

  trail(kind, key) {
    return this.#withKey(kind, key, async (whole) =>
      (await this.#read(kind, whole, ['trail'], ['trail'])).record);
  }

  search(kind, filters, cursor) {
    const { query, headers } = split(cursor ? { ...filters, cursor } : filters);
    return wellFormed(async () => {
      const [seen, found, records] = [this.#logSize, new Map(), []];
      const answer = await this.#ask(path(kind) + query, null, headers);
      for (const proof of answer.proofs.map(unbase64)) {
        const { header, facts } = await this.#fresh(proof, seen);
        for (const fact of facts) {
          const isOfKind = fact.kind === 'value' && fact.namespace === namespace(kind);
          if (isOfKind) found.set(fact.key, { fact, header, proof });
        }
      }
      for (const hit of answer.records) {
        const proven = found.get(hit.key);
        expect(found.delete(hit.key), `'${hit.key}' has no proof of its own`);
        records.push(await this.#decoded(kind, hit, proven));
      }
      return { records, cursor: answer.cursor };
    });
  }

  step(kind, key, name, fields, idempotencyKey) {
    if (!idempotencyKey) throw new TypeError('a step needs an idempotency key');
    if (WORKFLOWS.includes(`${kind}/${name}`)) {
      throw new RangeError(`${kind}/${name} is a workflow, not a step: call it through 'routes'`);
    }
    const body = JSON.stringify(fields);
    const headers = { ...AS_JSON, 'Idempotency-Key': idempotencyKey };
    return this.#withKey(kind, key, async (whole) => {
      const answer = await this.#ask(path(kind, whole, name), body, headers);
      // A repeated request gets the first proof, so this one may have any age.
      const { facts } = await this.#verifier.verify(unbase64(answer.proof));
      // Over a channel, a packet takes an invoice's step: only the event has the step's name.
      const isSent = kind === 'invoice' && fields.channel !== undefined;
      const [contract, method] = isSent ? ['relay', 'send'] : [kind, name];
      // Other calls may prepare the step in its transaction.
      const receipt = facts.map((fact) => fact.receipt)
        .find((one) => one?.contract === contract && one.method === method);
      expect(receipt, 'the proof has no receipt of this step');
      const [id, already] = [hex(receipt.transactionId), !receipt.success];
      expect(id === answer.transaction, 'it is another receipt');
      expect(!already || DONE_ALREADY.includes(receipt.refusal.code), 'the step was refused');
      const fits = (event) => event.callIndex === receipt.callIndex
        && (!isSent || sentType(event) === `${kind}.${name}`);
      const record = await this.#written(kind, whole, already ? null : [id], fits);
      return { receipt, already, record };
    });
  }

  open(kind, key, fields) {
    const body = JSON.stringify(fields);
    return this.#withKey(kind, key, async (whole) => {
      const seen = this.#logSize;
      const answer = await this.#ask(path(kind, whole, 'open'), body, AS_JSON);
      const proof = unbase64(answer.proof);
      const proven = await this.#fresh(proof, seen);
      const fact = proven.about(namespace(kind), whole);
      expect(fact.kind !== 'absence', `'${whole}' is not on the ledger`);
      const { header } = proven;
      const record = readRecord(await this.#described(kind), kind, { fact, header, proof });
      const contents = (fields.version ?? null) === null
        ? record.value.head.contents : await this.#contents(record, Number(fields.version));
      return checkedFiles(this.#verifier.hashes, record, contents, answer);
    });
  }

  /** Only the trail has the contents of an earlier version, and `listing` may withhold it. */
  async #contents(opened, version) {
    const { record } = version === opened.value.head.version ? { record: opened }
      : await this.#read(opened.kind, opened.key, ['trail'], ['trail', 'value']);
    return versionsOf(record).contents.get(version);
  }

  #withKey(kind, given, work) {
    const region = async () => {
      this.#region ??= (await this.#ask('desk')).region ?? '';
      return this.#region;
    };
    return wellFormed(async () => {
      const whole = await completed(kind, namespace(kind), given, region);
      const exists = (key) => this.#read(kind, key, [], ['value']).then(
        ({ record }) => Boolean(record),
        (error) => {
          // The desk answers about the hash if the ledger has nothing under the number.
          if (key === whole && error instanceof NotProven) return false;
          throw error;
        });
      return work(await filed(kind, whole, exists));
    });
  }

  /** The desk is believed only about a kind that this library does not know. */
  async #described(kind) {
    if (this.#description) return this.#description;
    return Object.hasOwn(GENERATED.kinds, kind) ? GENERATED : descriptionOf(await this.#ask('desk'));
  }

  /** The desk's answers about many trails, by key. Those that it leaves out are asked for singly. */
  async #trails(kind, keys) {
    if (keys.length < 2) return new Map();
    const seen = this.#logSize;
    const body = JSON.stringify({ keys });
    const { trails } = await this.#ask(path(kind, 'trails'), body, AS_JSON).catch((error) => {
      // One record that the member may not see has the whole request refused.
      if (error instanceof Refused) return { trails: [] };
      throw error;
    });
    return new Map(trails.map((answer) => [answer.key, { answer, seen }]));
  }

  /** Receipts name no record: only an event shows that one of these transactions wrote it. */
  async #written(kind, key, ids, fits, fetched) {
    try {
      const wanted = ['trail', 'value'];
      const { record, fact, answer } = await (fetched
        ? this.#checked(kind, key, fetched.answer, wanted, fetched.seen)
        : this.#read(kind, key, ['trail'], wanted));
      expect(record, `'${key}' is not on the ledger`);
      if (!ids) return record;
      const events = fact.events ?? await this.#logged(kind, fact, answer, ids);
      const isThere = events.some((event) => ids.includes(hex(event.transactionId)) && fits(event));
      expect(isThere, `the trail of '${key}' lacks the transaction`);
      return record;
    } catch (error) {
      // The caller would take it for a refusal of what has happened.
      expect(!(error instanceof Refused), `the trail is withheld: ${error.message}`);
      throw error;
    }
  }

  /** Proves a value's events one by one, where the safeguard `listing` withholds its trail. */
  async #logged(kind, value, trail, ids) {
    const isNamed = (claim) => claim.kind === kind && claim.key === value.key;
    const events = [];
    for (const id of new Set(trail.events.map(({ transaction }) => transaction))) {
      if (!ids.includes(id)) continue;
      const route = path('transactions', id);
      let answer = await this.#ask(route);
      if (answer.more && !answer.events.some(isNamed)) {
        answer = await this.#ask(route + split({ kind, record: value.key }).query);
      }
      for (const { proof } of answer.events.filter(isNamed)) {
        const [{ event }] = (await this.#verifier.verify(unbase64(proof))).facts;
        expect(event, 'the proof has no event');
        const isOwn = event.namespace === value.namespace && event.key === value.key;
        expect(isOwn, 'the event is of another record');
        expect(event.sequence <= value.leaf.sequence, 'the value is older than its event');
        events.push(event);
      }
    }
    return events;
  }

  /** Returns the record or `null`, the fact that proves it, and the desk's answer. */
  async #read(kind, key, below, wanted) {
    const [seen, route] = [this.#logSize, path(kind, key, ...below)];
    const [answer, claimed] = await this.#ask(route).then((answer) => [answer, wanted], (error) => {
      if (error.code !== 'record.not_found') throw error;
      return [error.answer, ['absence']];
    });
    return this.#checked(kind, key, answer, claimed, seen);
  }

  async #checked(kind, key, answer, claimed, seen) {
    const proof = unbase64(answer.proof);
    const proven = await this.#fresh(proof, seen);
    const fact = proven.about(namespace(kind), key);
    expect(claimed.includes(fact.kind), `the proof says something else of '${key}'`);
    if (fact.kind === 'absence') return { record: null, fact, answer };
    const record = await this.#decoded(kind, answer, { fact, header: proven.header, proof });
    return { record, fact, answer };
  }

  /** `seen` is the log's size from before the request, as answers may overtake each other. */
  async #fresh(proof, seen) {
    const proven = await this.#verifier.verify(proof);
    const { timeMs, executed: { logSize } } = proven.header;
    const age = (Date.now() - Number(timeMs)) / 1000;
    check(age <= this.#ageMaxSeconds, 'tooOld', `the state is ${Math.round(age)} s old`);
    check(logSize >= seen, 'tooOld', 'a newer state was proven before');
    if (logSize > this.#logSize) this.#logSize = logSize;
    return proven;
  }

  async #decoded(kind, claim, proven) {
    const record = readRecord(await this.#described(kind), kind, proven);
    expect(agrees(record.value, claim.value), `'${record.key}' has another value in its proof`);
    return record;
  }
}

/** Sends the requests of `Routes`. */
function caller(root, bearer) {
  function fetched(method, route, { key, fields, file, parameters = {}, idempotencyKey, once }) {
    const { query, headers } = split(parameters);
    // Without a key of the caller's, a drawn one makes the attempts of one call safe.
    if (once) headers['Idempotency-Key'] = idempotencyKey ?? drawnKey();
    const body = fields ? JSON.stringify(fields) : file ?? null;
    if (body !== null) headers['Content-Type'] = `application/${fields ? 'json' : 'octet-stream'}`;
    const url = root + route.replace('{key}', path(key)) + query;
    return send(method, url, body, { ...bearer, ...headers });
  }
  return {
    json: (...call) => wellFormed(async () => JSON.parse(await (await fetched(...call)).text())),
    file: (...call) => wellFormed(
      async () => new Uint8Array(await (await fetched(...call)).arrayBuffer())),
    stream(_, route, { parameters = {} }) {
      const stop = new AbortController();
      const connect = ({ lastEventId, ...others }) => lines(root + route + split(others).query,
        { ...bearer, ...lastEventId && { 'Last-Event-ID': lastEventId } }, stop.signal);
      const events = (async function* known() {
        try {
          yield* follow(connect, parameters, stop.signal);
        } catch (error) {
          throw asKnown(error);
        }
      })();
      // A generator's own `return` would wait for the next event.
      const end = events.return.bind(events);
      events.return = (value) => {
        stop.abort();
        return end(value);
      };
      return events;
    },
  };
}

/** Returns the message type of the packet that an event sent (relay.M11), or `null`. */
function sentType({ operation, details }) {
  if (operation !== 'send') return null;
  return decode(details, (r) => [r.text(1), r.uint64(2), r.text(3), r.bytes(4)])[2];
}

function asKnown(error) {
  if ([NotProven, Refused, Unanswered].some((type) => error instanceof type)) return error;
  return new NotProven('malformed', `this is no answer of a desk: ${error}`);
}

function wellFormed(work) {
  return work().catch((error) => {
    throw asKnown(error);
  });
}

/** What may name a person stays out of the address. */
function split(parameters) {
  const [pairs, headers] = [[], {}];
  for (const entry of Object.entries(parameters)) {
    const [name, value] = entry.map(encodeURIComponent);
    if (name === 'about' || name === 'text') headers[`yilian-${name}`] = value;
    else pairs.push(`${name}=${value}`);
  }
  return { query: `?${pairs.join('&')}`, headers };
}
