public import Storage

/// What a node keeps, table by table. Integers in keys are big-endian, so that they sort.
///
/// - Source: docs/spec/09-storage.md.
public enum Tables {
  /// Name → value: the format, the chain's id, the newest block.
  static let meta = Table("meta")
  /// Height 8 → `Block`.
  static let blocks = Table("blocks")
  /// Header hash 32 → `Block` without certificate, proposed and not yet final.
  static let proposals = Table("proposals")
  /// Batch digest 32 → `PeerBatch`: its transactions, without their attachments.
  static let batches = Table("batches", values: .large)
  /// The attachments of each batch, in order: see `BatchContents`.
  static let chunks = Table("contents", values: .sealed)
  /// Segment 8 → `StoredValue`s: all that blocks have set in the index, in order.
  static let values = Table("values")
  /// Index key 32, `ValueAddress` 8: some of the states of an asset that changes often.
  static let jumps = Table("jumps", values: .empty)
  /// Where contents and receipts are: see `Finder`.
  static let finder = Table("finder", values: .empty)

  // No block adds to the next five: they have what format 1, a snapshot with the history behind it,
  // or a first state left.

  /// Digest 32 → content.
  static let attachments = Table("attachments", values: .sealed)
  /// Transaction id 32 → height 8, first receipt's position 8, number of receipts 4.
  static let receipts = Table("receipts", values: .digests)
  /// Index key 32 → id 32 of the transaction that was executed under an idempotency key.
  static let submissions = Table("submissions", values: .digests)
  /// Index key 32 → `IndexLeaf`, closed part and value, with their lengths: the newest state.
  static let assets = Table("assets")
  /// Index key 32, height 8 → the state that the block of this height replaced.
  static let history = Table("history")

  /// Position of the first record 8 → `LogSegment`: the records of one block, or a part of them.
  static let log = Table("log")
  /// Level 1, index 8 → a full page of the log's tree.
  static let pages = Table("pages", values: .digests)
  /// Height 8 → `StateRecord`.
  static let states = Table("states")
  /// Number 8 → `EpochRecord`; the first epoch is the genesis document's.
  static let epochs = Table("epochs")
  /// Place in the index → hash 32 of what lies there and is still to come, while a node takes over
  /// a snapshot.
  static let missing = Table("missing")
  /// The consensus journal: see `JournalRow`.
  static let journal = Table("journal")

  /// Tables whose old entries can lie in an archive: what blocks order, and what came of it.
  public static let archived = contents + [log]
  /// The archived tables that are read only by digest, and that no proof needs.
  package static let contents: [Table] = [batches, attachments, chunks]
  /// The index of format 1, which the migration drops.
  static let retired: [Table] = ["leaves", "nodes", "stale"].map { Table($0) }

  /// Every table, as a store wants them when it is opened.
  public static let all = [
    meta, blocks, proposals, batches, attachments, receipts, submissions, assets,
    history, log, pages, states, epochs, missing, journal, chunks, values, jumps, finder,
  ]
}
