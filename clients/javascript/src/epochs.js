// Proves headers, from the validators of the genesis file on (P1, P9, P10).

import { bigEndian, equal, hex, join, utf8 } from './bytes.js';
import { check } from './errors.js';
import { readHeader, readLink, VALIDATORS_MAX } from './messages.js';
import { Domain, hash } from './suites.js';
import { decode } from './wire.js';

const EXECUTION_LAG_MAX = 8n;
const FINALIZE = 3;
// Votes whose signatures were right. The proofs of one state share their certificate.
const VOTES_KEPT = 4096;

const endsEpoch = (header) => !equal(header.nextValidatorSet, header.validatorSet);

/** Returns the period of office of one set of validators. */
export async function makeEpoch(suite, number, validators, after) {
  const count = validators.length;
  check(count >= 1 && count <= VALIDATORS_MAX, 'malformed', `an epoch has ${count} validators`);
  const parts = [bigEndian(number, 8), [count]];
  for (const { name, key } of validators) {
    check(/^[!-~]{1,64}$/.test(name), 'malformed', 'a validator has a bad name');
    check(await suite.isKey(key), 'malformed', `validator ${name} has a bad key`);
    parts.push(bigEndian(name.length, 2), utf8(name), bigEndian(key.length, 2), key);
  }
  const [names, keys] = [validators.map(({ name }) => name), validators.map(({ key }) => key)];
  check(new Set(names).size === count, 'malformed', 'two validators have one name');
  check(new Set(keys.map(hex)).size === count, 'malformed', 'two validators have one key');
  // Any two quorums must share an honest validator; 2f + 1 is too few unless n is 3f + 1.
  const quorum = Math.floor((count + Math.floor((count - 1) / 3) + 2) / 2);
  return { keys, after, quorum, hash: await hash(suite, Domain.validatorSet, ...parts) };
}

/** The epochs that the links of one bundle lead to. */
export class Epochs {
  #chain;
  #epochs;
  #lastHeaders = [];
  #signaturesLeft;

  constructor(chain, signaturesMax) {
    this.#chain = chain;
    this.#epochs = [chain.first];
    this.#signaturesLeft = signaturesMax;
  }

  get newest() {
    return BigInt(this.#lastHeaders.length);
  }

  /** Follows encoded links. As far as they repeat the known ones, they are only counted. */
  async followAll(links, known) {
    const followed = [];
    for (const link of known) {
      if (!equal(link.encoded, links[followed.length] ?? [])) break;
      this.#count(link.signatures);
      this.#epochs.push(link.epoch);
      this.#lastHeaders.push(link.last);
      followed.push(link);
    }
    for (const bytes of links.slice(followed.length)) {
      // The caller gets facts that share the bundle's buffer.
      const [encoded, left] = [bytes.slice(), this.#signaturesLeft];
      await this.follow(decode(encoded, readLink));
      const [epoch, last] = [this.#epochs.at(-1), this.#lastHeaders.at(-1)];
      followed.push({ encoded, epoch, last, signatures: left - this.#signaturesLeft });
    }
    return followed;
  }

  /** Trusts the epoch that a link leads to (P10). */
  async follow({ last, validators }) {
    const header = await this.#header(last.encoded);
    const epoch = this.#epochs.at(-1);
    const next = await makeEpoch(this.#chain.suite, this.newest + 1n, validators, header.height);
    const [fault, link] = ['brokenLink', `link ${this.newest}`];
    check(header.epoch === this.newest, fault, `${link} is of epoch ${header.epoch}`);
    check(equal(header.validatorSet, epoch.hash), fault, `${link} is of other validators`);
    check(header.height > epoch.after, fault, `${link} lies before its epoch`);
    // The hash covers the epoch's number, so this also shows that the header ends its epoch.
    check(equal(header.nextValidatorSet, next.hash), fault, `${link} names other successors`);
    await this.#checkVotes(header, last.certificate, epoch, fault);
    this.#epochs.push(next);
    this.#lastHeaders.push(header);
  }

  /** Proves consecutive headers by the last one's certificate; returns the first (P1, P9). */
  async prove(list) {
    const headers = [];
    for (const { encoded, certificate } of list) {
      const [parent, header] = [headers.at(-1), await this.#header(encoded)];
      const epoch = this.#epochOf(header);
      headers.push(header);
      if (certificate || endsEpoch(header) || headers.length === list.length) {
        await this.#checkVotes(header, certificate, epoch, 'notFinalised');
      }
      if (parent) {
        const reason = `header ${header.height} does not follow from the one before`;
        check(header.height === parent.height + 1n, 'notLinked', reason);
        check(equal(header.parent, parent.hash), 'notLinked', reason);
        check(equal(header.validatorSet, parent.nextValidatorSet), 'notLinked', reason);
      }
    }
    return headers[0];
  }

  async #header(encoded) {
    const header = decode(encoded, (r) => readHeader(r, this.#chain));
    return { ...header, hash: await hash(this.#chain.suite, Domain.header, encoded) };
  }

  #epochOf(header) {
    const [epoch, last] = [this.#epochs[header.epoch], this.#lastHeaders[header.epoch]];
    const [fault, name] = ['contradiction', `header ${header.height}`];
    check(epoch, 'unknownEpoch', `no link leads to epoch ${header.epoch}`);
    const isTheirs = equal(header.validatorSet, epoch.hash);
    check(isTheirs, 'otherValidators', `${name} names other validators than its epoch`);
    check(header.height > epoch.after, fault, `${name} lies before its epoch`);
    if (last && !equal(header.hash, last.hash)) {
      check(header.height < last.height, fault, `${name} is too late`);
      check(!endsEpoch(header), fault, `${name} is not the last of its epoch`);
    }
    const lag = header.height - header.executed.height;
    check(lag > 0n, fault, `${name} names a state that is not below it`);
    check(lag <= EXECUTION_LAG_MAX, fault, `${name} names a state ${lag} blocks below it`);
    return epoch;
  }

  #count(signatures) {
    this.#signaturesLeft -= signatures;
    check(this.#signaturesLeft >= 0, 'tooLarge', 'the bundle has too many signatures');
  }

  async #checkVotes(header, certificate, { keys, quorum }, fault) {
    const name = `the certificate of header ${header.height}`;
    check(certificate, fault, `${name} is missing`);
    const { epoch, view, parentView, block, votes } = certificate;
    check(equal(block, header.hash), fault, `${name} is for another header`);
    check(epoch === header.epoch, fault, `${name} is of another epoch`);
    // A block may be proposed again, and become final in a later view.
    check(view >= header.view, fault, `${name} is of an earlier view`);
    check(votes.length >= quorum, fault, `${name} has ${votes.length} of ${quorum} votes`);
    this.#count(votes.length);
    const statement = join(
      utf8('SIMPLEX1'), this.#chain.id, bigEndian(epoch, 8), [FINALIZE], bigEndian(view, 8),
      bigEndian(parentView, 8), block);
    const { suite, signed } = this.#chain;
    for (const { signer, signature } of votes) {
      check(signer < keys.length, fault, `${name} has the unknown signer ${signer}`);
      const vote = [keys[signer], statement, signature].map(hex).join();
      const isSigned = signed.has(vote) || await suite.isSigned(keys[signer], statement, signature);
      check(isSigned, fault, `${name} has a wrong signature of signer ${signer}`);
      if (signed.size >= VOTES_KEPT) signed.clear();
      signed.add(vote);
    }
  }
}
