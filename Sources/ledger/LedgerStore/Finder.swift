internal import Cryptography
internal import Storage

/// Leads from a digest to a place in a table that is written in order.
///
///     kind 1 ‖ the first 8 bytes of the digest ‖ place
///
/// These are keys without values. Digests may share their first bytes, so a reader checks what it
/// finds at each place.
enum Finder: UInt8 {
  case content = 1
  case receipts = 2

  /// The first word of a digest, and a number for its place.
  typealias Row = (prefix: UInt64, place: UInt64)

  private static let prefixBytes: Int = 9

  /// Adds rows in the order of their keys, in which the store inserts them fastest.
  /// - Parameter append: Appends the place that a row's number stands for.
  func put(_ rows: [Row], _ batch: inout WriteBatch, append: (UInt64, inout [UInt8]) -> Void) {
    for row in rows.sorted(by: { $0.prefix < $1.prefix }) {
      batch.put(
        Tables.finder,
        key: { key in
          key.append(rawValue)
          key.append(bigEndian: row.prefix)
          append(row.place, &key)
        }, value: { _ in })
    }
  }

  /// The first answer that `read` has for one of the digest's places.
  func first<Value>(
    for digest: Digest, in store: any KeyValueStore,
    read: (_ place: [UInt8]) throws(LedgerFault) -> Value?
  ) throws(LedgerFault) -> Value? {
    var found: Value?
    let range = KeyRange(prefix: [rawValue] + digest.bytes.prefix(Self.prefixBytes - 1))
    try store.each(Tables.finder, in: range) { (key, _) throws(LedgerFault) in
      found = try read(Array(key.dropFirst(Self.prefixBytes)))
      return found == nil
    }
    return found
  }
}
