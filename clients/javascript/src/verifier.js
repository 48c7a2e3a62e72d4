// Proves whole bundles (docs/spec/05-proofs.md, P8). index.d.ts documents the interface.

import { GENERATED } from './description.js';
import { Epochs, makeEpoch } from './epochs.js';
import { check, NotProven } from './errors.js';
import { refuseOtherKind, unpacked } from './files.js';
import { proveInAnyFormat } from './items.js';
import { completed, filed } from './keys.js';
import { readBundle } from './messages.js';
import { compare, knownOf } from './originals.js';
import { readRecord } from './records.js';
import { Domain, hash } from './suites.js';
import { decode } from './wire.js';

const GENESIS_BYTES_MAX = 4 << 20;
const ITEMS_MAX = 65_536;
const LATER_FIELDS = ['predecessor', 'registers', 'rules_version', 'rulesVersion'];
const SUITE_NUMBERS = new Map([['sm', 1], ['intl', 2], ['nist', 3]]);

export class Verifier {
  #chain;
  #limits;
  #links = [];

  constructor(chain, { bytes = 32 << 20, items = ITEMS_MAX, signatures = 10_000 } = {}) {
    this.#chain = { ...chain, signed: new Set() };
    this.#limits = { bytes, items: Math.min(items, ITEMS_MAX), signatures };
  }

  static async trust(genesis, suites, limits) {
    requireBytes(genesis);
    check(genesis.length <= GENESIS_BYTES_MAX, 'badGenesis', 'the file is too large');
    const { format, suiteName, validators, fields } = parseGenesis(genesis);
    const suiteNumber = SUITE_NUMBERS.get(suiteName);
    const due = fields.includes('predecessor') ? '2' : '1';
    check(format === due, 'badGenesis', `the format is not ${due}`);
    check(suiteNumber, 'badGenesis', 'the suite is unknown');
    const suite = suites[suiteName];
    if (!suite) throw new TypeError(`the chain uses the suite '${suiteName}': pass it in 'suites'`);
    const id = await hash(suite, Domain.genesis, genesis);
    const first = await makeEpoch(suite, 0n, validators, 0n).catch((error) => {
      throw error instanceof NotProven ? new NotProven('badGenesis', error.reason) : error;
    });
    const mayBeLegacy = !LATER_FIELDS.some((field) => fields.includes(field));
    return new Verifier({ id, suite, suites, suiteNumber, first, mayBeLegacy }, limits);
  }

  get chainId() {
    return new Uint8Array(this.#chain.id);
  }

  /** For the desk's client, which checks files with them. */
  get hashes() {
    const { suite, suites } = this.#chain;
    return { digest: (message) => suite.digest(message), suites };
  }

  async verify(file, options) {
    requireBytes(file);
    const legacy = options?.legacy === true;
    check(this.#chain.mayBeLegacy || !legacy, 'badGenesis', 'it is of a later release');
    const { bundle } = unpacked(file, this.#limits.bytes);
    return this.#prove(bundle, legacy).catch((error) => {
      refuseOtherKind(bundle);
      throw error;
    });
  }

  async records(file) {
    return (await this.#read(file)).records;
  }

  async record(file, kind, given) {
    const { proven, records } = await this.#read(file);
    const namespace = GENERATED.kinds[kind]?.namespace ?? kind;
    const key = await completed(kind, namespace, given, async () => '');
    const named = (name) => records.find((one) => one.kind === kind && one.key === name);
    const name = await filed(kind, key, async (one) => Boolean(named(one)));
    if (named(name)) return named(name);
    // A number that may be an identity number can have either name.
    for (const absent of [name, await filed(kind, key, async (other) => other !== key)]) {
      const isAbsent = proven.about(namespace, absent).kind === 'absence';
      check(isAbsent, 'otherKind', `'${kind}' is no kind of record`);
    }
    return null;
  }

  async compare(record, content, name = '', digests = record.digests) {
    requireBytes(content);
    if (digests === null || !record.value.head?.contents.length) {
      return { verdict: 'notComparable', versions: [], document: null, newest: false };
    }
    const text = digests instanceof Uint8Array ? new TextDecoder().decode(digests) : digests;
    return compare(this.hashes, await knownOf(this.hashes, record, text), content, name);
  }

  async #read(file) {
    requireBytes(file);
    const { bundle: proof, digests } = unpacked(file, this.#limits.bytes);
    const proven = await this.verify(proof);
    check(!proven.legacy, 'otherKind', 'this proof is of commit 4ac7929: `verify` gives its bytes');
    const { header } = proven;
    const records = proven.facts.flatMap((fact) => {
      const { kind: sort, namespace } = fact.current ?? fact;
      const kind = Object.keys(GENERATED.kinds)
        .find((name) => GENERATED.kinds[name].namespace === namespace);
      if (sort !== 'value' || !kind) return [];
      return readRecord(GENERATED, kind, { fact, header, proof, digests });
    });
    return { proven, records };
  }

  async #prove(bundle, legacy) {
    const limits = this.#limits;
    check(bundle.length <= limits.bytes, 'tooLarge', `the bundle has ${bundle.length} bytes`);
    // The facts point into these bytes, so the caller must be free to change its own.
    const copy = new Uint8Array(bundle);
    const { signed, items, links } = decode(copy, (r) => readBundle(r, limits.items));
    check(items.length > 0, 'malformed', 'the bundle proves nothing');
    const epochs = new Epochs(this.#chain, limits.signatures);
    const followed = await epochs.followAll(links, this.#links);
    if (followed.length >= this.#links.length) this.#links = followed;
    const header = await epochs.prove([signed]);
    check(header.epoch === epochs.newest, 'malformed', 'the links lead beyond the header');
    const trusted = { suite: this.#chain.suite, epochs, header };
    return new Proven(header, await proveInAnyFormat(trusted, items, legacy));
  }
}

class Proven {
  constructor(header, { facts, legacy }) {
    Object.assign(this, { header, facts }, legacy && { legacy });
  }

  about(namespace, key) {
    const fact = this.facts.find((fact) => {
      const named = fact.current ?? fact;
      return 'key' in named && named.namespace === namespace && named.key === key;
    });
    check(fact, 'otherAnswer', `the bundle says nothing about '${namespace}/${key}'`);
    return fact;
  }
}

function requireBytes(bytes) {
  if (!(bytes instanceof Uint8Array)) throw new TypeError("pass the file's bytes as a Uint8Array");
}

function parseGenesis(genesis) {
  try {
    const document = JSON.parse(new TextDecoder('utf-8', { fatal: true }).decode(genesis));
    const validators = document.validators.map((record) => {
      // Protobuf's JSON allows both spellings and both alphabets, with or without padding.
      const text = (record.signing_key ?? record.signingKey).replace(/-/g, '+').replace(/_/g, '/');
      const key = Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
      return { name: String(record.name ?? ''), key };
    });
    const fields = Object.keys({ ...document, ...document.settings });
    return { format: String(document.format), suiteName: document.suite, validators, fields };
  } catch {
    throw new NotProven('badGenesis', 'the file is not a genesis document');
  }
}
