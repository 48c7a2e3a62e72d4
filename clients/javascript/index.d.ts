/** Verifies the bundles of one chain. It checks each link between epochs only once. */
export class Verifier {
  private constructor();
  /** Trusts a genesis file, given byte for byte. Rejects with `NotProven` for any other file. */
  static trust(genesis: Uint8Array, suites: Suites, limits?: Limits): Promise<Verifier>;
  readonly chainId: Uint8Array;
  /**
   * Returns what a bundle or a certificate (PDF) proves. Rejects with `NotProven` if any part fails.
   * Pass `legacy` only if you know that the chain runs the programs of commit 4ac7929.
   */
  verify(bundle: Uint8Array, options?: Format): Promise<Proven>;
  /** Verifies a bundle or a certificate, and reads each record that it proves. */
  records(file: Uint8Array): Promise<ProvenRecord[]>;
  /** The same for the record that you asked for; `null` if it is proven to be absent. */
  record(file: Uint8Array, kind: string, key: string): Promise<ProvenRecord | null>;
  /**
   * Says whether a file is one of the record's, in any version. `digests` is the text of
   * `archive show --digests`, or a blinding in hexadecimal; a certificate with originals has its
   * own. With a `name`, swapped documents are found too.
   */
  compare(
    record: ProvenRecord, content: Uint8Array, name?: string, digests?: string | Uint8Array,
  ): Promise<Finding>;
}

export interface ProvenRecord {
  kind: string;
  key: string;
  /** In the desk's spelling. A number is a `bigint` only where a `number` would be inexact. */
  value: Record<string, any>;
  /** Only a trail has them, oldest first: all of them if `complete`. */
  events: Event[];
  complete: boolean;
  /** The same events, read. */
  trail: Entry[];
  /** Of an invoice or a claim. */
  money: Money | null;
  /** Of a copy. What happened to the record later may stand only on that chain. */
  origin: { chain: string; channel: string } | null;
  /** What a certificate with originals discloses, for `compare`. */
  digests: string | null;
  /** Bad news about it. */
  warnings: Array<'ended' | 'locked' | 'checkFailed'>;
  header: Header;
  proof: Uint8Array;
}

/** An event, read. `details` is `null` if its form is not known; `packet` unless one did it. */
export interface Entry {
  sequence: bigint;
  timeMs: bigint;
  operation: string;
  actor: string;
  details: Record<string, any> | null;
  packet: Record<string, any> | null;
}

/** An invoice has the first four, and a claim the others. What nobody knows is `null`. */
export interface Money {
  amountFen?: number;
  fundsFen?: number | null;
  reimbursedFen?: number;
  remainingFen?: number | null;
  askedFen?: number;
  grantedFen?: number;
  paidFen?: number;
}

/** `versions` have the file, and `document` is its name in the record's list of documents. */
export interface Finding {
  verdict: 'original' | 'misnamed' | 'foreign' | 'notComparable';
  versions: number[];
  document: string | null;
  /** Whether the newest version has it. */
  newest: boolean;
}

export interface Format { legacy?: boolean }

/** The most that one bundle may have; by default 32 MiB, 65,536 items and 10,000 signatures. */
export interface Limits { bytes?: number; items?: number; signatures?: number }

/** A refusal: `fault` is for programs, `reason` for people. */
export class NotProven extends Error {
  constructor(fault: Fault, reason: string);
  readonly fault: Fault;
  readonly reason: string;
  /** With `otherChain`: the chain id that the proof names, in hexadecimal. It is not verified. */
  readonly chain?: string;
}

export type Fault =
  | 'badGenesis' | 'tooLarge' | 'malformed' | 'otherChain' | 'otherValidators' | 'unknownEpoch'
  | 'brokenLink' | 'notLinked' | 'contradiction' | 'notFinalised' | 'notInIndex'
  | 'absenceNotShown' | 'wrongValue' | 'brokenTrail' | 'notInLog' | 'notConsistent' | 'otherAnswer'
  | 'tooOld' | 'otherKind' | 'otherCommitment';

/** All the cryptography that a verifier needs. */
export interface Suite {
  digest(message: Uint8Array): Uint8Array | Promise<Uint8Array>;
  /** Tells whether any bytes are a public key, as docs/spec/01-encoding.md defines it. */
  isKey(key: Uint8Array): boolean | Promise<boolean>;
  /** Checks a signature of 64 bytes; the key has passed `isKey`. */
  isSigned(key: Uint8Array, message: Uint8Array, signature: Uint8Array): boolean | Promise<boolean>;
}

/** A verifier needs only the suite that its genesis file names. */
export interface Suites { sm?: Suite; intl?: Suite; nist?: Suite }

export function sm(libraries: { elliptic: object; sm3: Suite['digest'] }): Suite;
export function intl(libraries: { elliptic: object; subtle: SubtleCrypto }): Suite;
export function nist(libraries: { subtle: SubtleCrypto }): Suite;

/** Facts that hold in the state of height `header.executed.height`. */
export interface Proven {
  header: Header;
  facts: Fact[];
  /** Whether values and details are in the schemas of commit 4ac7929. */
  legacy?: boolean;
  /** Returns the first fact about an asset; a bundle about others throws `NotProven`. */
  about(namespace: string, key: string): Value | Absence | Trail;
}

export type Fact = Value | Absence | Trail | LoggedEvent | LoggedReceipt | Consistency;

export interface Value {
  kind: 'value';
  namespace: string;
  key: string;
  leaf: { sequence: bigint; position: bigint; head: Uint8Array; valueDigest: Uint8Array };
  value: Uint8Array;
  /** The closed part: empty if the value has none, `null` if it is withheld. */
  closed: Uint8Array | null;
}

export interface Absence { kind: 'absence'; namespace: string; key: string }
/** An asset's newest events, oldest first. They are its whole history only if `complete`. */
export interface Trail { kind: 'trail'; current: Value; events: Event[]; complete: boolean }
export interface LoggedEvent { kind: 'event'; position: bigint; event: Event }
export interface LoggedReceipt { kind: 'receipt'; position: bigint; receipt: Receipt }
/** Nothing in the log was rewritten since the older header. */
export interface Consistency { kind: 'consistency'; older: Header }

export interface Header {
  chainId: Uint8Array;
  epoch: bigint;
  height: bigint;
  view: bigint;
  parent: Uint8Array;
  timeMs: bigint;
  batchesRoot: Uint8Array;
  executed: { height: bigint; indexRoot: Uint8Array; logRoot: Uint8Array; logSize: bigint };
  validatorSet: Uint8Array;
  nextValidatorSet: Uint8Array;
  hash: Uint8Array;
}

/** One step in the history of an asset. */
export interface Event {
  namespace: string;
  key: string;
  sequence: bigint;
  previous: Uint8Array;
  operation: string;
  valueDigest: Uint8Array;
  actor: string;
  transactionId: Uint8Array;
  callIndex: number;
  height: bigint;
  timeMs: bigint;
  details: Uint8Array;
  origin: { chainId: Uint8Array; transactionId: Uint8Array } | null;
  previousPosition: bigint;
}

/** The outcome of one call: either `success` or `refusal`. */
export interface Receipt {
  transactionId: Uint8Array;
  callIndex: number;
  height: bigint;
  member: string;
  contract: string;
  method: string;
  success: { events: number } | null;
  refusal: { code: string; field: string; value: string } | null;
}
