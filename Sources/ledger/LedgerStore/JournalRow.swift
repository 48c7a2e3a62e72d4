internal import Cryptography
internal import LedgerModel
internal import Storage

/// A row of the table `journal`: consecutive records that one step wrote.
///
///     number 8                         → record
///     first number 8 ‖ last number 8   → (length 4 ‖ record) for each
///
/// Format 1 has the first form only.
struct JournalRow {
  let key: [UInt8]
  let value: [UInt8]

  var lastNumber: UInt64 { UInt64(bigEndian: key.suffix(8)) ?? 0 }

  static func put(_ entries: [JournalEntry], _ batch: inout WriteBatch) {
    var start = 0
    for (index, last) in entries.enumerated() {
      if index + 1 < entries.count, entries[index + 1].number == last.number &+ 1 { continue }
      defer { start = index + 1 }
      guard start < index else {
        batch.put(Tables.journal, last.number.bigEndianBytes, last.record)
        continue
      }
      batch.put(
        Tables.journal,
        key: { key in
          key.append(bigEndian: entries[start].number)
          key.append(bigEndian: last.number)
        },
        value: { value in
          for entry in entries[start...index] {
            value.append(bigEndian: UInt32(entry.record.count))
            value += entry.record
          }
        })
    }
  }

  func entries() throws(LedgerFault) -> [JournalEntry] {
    guard key.count == 16 else { return [JournalEntry(number: lastNumber, record: value)] }
    var (entries, rest) = ([JournalEntry](), value[...])
    while let length = UInt32(bigEndian: rest.prefix(4)), length <= rest.count - 4 {
      let record = Array(rest.dropFirst(4).prefix(Int(length)))
      entries.append(
        JournalEntry(number: key.integer(at: 0) &+ UInt64(entries.count), record: record))
      rest = rest.dropFirst(4 + record.count)
    }
    guard rest.isEmpty, entries.last?.number == lastNumber else {
      throw .malformed(what: "journal row", place: key.hex, reason: "its key names other records")
    }
    return entries
  }
}
