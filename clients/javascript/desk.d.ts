import type { RouteFields, Routes } from './desk/Generated/routes.js';
import type { ProvenRecord, Receipt, Verifier } from './index.js';

export type { ProvenRecord };

/**
 * A client of a desk; docs/spec/41-desk.md says what it proves, and what not.
 * Every method may reject with `Refused`, `Unanswered` or `NotProven`.
 */
export class Desk {
  constructor(url: string, token: string, verifier: Verifier, options?: Options);
  /** A method for each route of the desk. Their answers are not proven. */
  readonly routes: Routes;
  /** Records a file or a ZIP archive, or lines of JSON if the `name` ends in `.jsonl`. */
  record(kind: string, file: Uint8Array, parameters?: Query): Promise<Row[]>;
  /** Returns the record, or `null` if it is proven to be absent. */
  show(kind: string, key: string): Promise<ProvenRecord | null>;
  /** Returns the record with its events, or `null` if it is proven to be absent. */
  trail(kind: string, key: string): Promise<ProvenRecord | null>;
  /** Returns a page of hits for filters such as `{ 'amountFen.min': 100, limit: 20 }`. */
  search(kind: string, filters: Query, cursor?: string | null): Promise<Page>;
  /** Takes a step once, however often it is called with this idempotency key in a week. */
  step(
    kind: string, key: string, name: string, fields: object, idempotencyKey: string,
  ): Promise<Step>;
  /** Opens the files, and checks them against the proven record. */
  open(
    kind: string, key: string,
    fields: { purpose: string; authorisation?: string; version?: number },
  ): Promise<File[]>;
}

export interface Options {
  /** Of a proven state; by default 300. */
  ageMaxSeconds?: number;
  /** A trusted answer to `GET /v1/desk`, in the place of this library's schemas. */
  description?: object;
  /** Its province completes a bare number; by default the region of the desk's member. */
  region?: string;
  /**
   * Hosts that a proxy or a private line protects. Beyond loopback, `http://` to any other host
   * throws a `RangeError`.
   */
  protectedHosts?: string[];
}

/** The fields that each method of `routes` takes, such as `Fields['claimMake']`. */
export type Fields = RouteFields;

export type Query = Record<string, string | number | boolean>;

/** What became of a file. With the outcome `other` it has neither key nor record. */
export interface Row {
  file: string;
  outcome: 'recorded' | 'known' | 'filed' | 'other';
  notes: string[];
  key: string | null;
  record: ProvenRecord | null;
}

/** Hits of a search. There may be more unless `cursor` is `null`. */
export interface Page { records: ProvenRecord[]; cursor: string | null }
/** A step that was taken now or `already`, and the record, with its trail unless withheld. */
export interface Step { receipt: Receipt; already: boolean; record: ProvenRecord }
/**
 * An opened file; `type` is the ending of its name. Unless `proven`, it is the desk's word. `name`
 * is its name in an archive's list of documents.
 */
export interface File { type: string; content: Uint8Array; proven: boolean; name: string | null }

/** The desk or the contract says no: `code` is for programs, `remedy` for people. */
export class Refused extends Error {
  readonly status: number;
  readonly code: string;
  readonly field: string;
  readonly value: string;
  readonly remedy: string;
  readonly answer: Record<string, any>;
}

/** No attempt got a verdict. What was asked for may have happened. */
export class Unanswered extends Error {
  /** Of a stream of events: where it goes on, as the parameter `lastEventId`. */
  readonly lastEventId?: string;
}
