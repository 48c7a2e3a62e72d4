internal import Cryptography
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

// J8. Who opens what is sealed in a record says so in its trail first.

extension CallScope {
  /// Appends to a record's trail that the caller opens its contents. The record stays as it is, but
  /// for the count of openings: nothing that others do with it meanwhile is disturbed.
  /// - Returns: The digest of its main content; `nil` if there is none that the caller can open.
  mutating func open(
    _ record: AssetID, _ operation: String, details: some WireMessage
  ) throws(Refusal) -> Digest? {
    guard let content = mainContent(of: record) else { return nil }
    try countOpening(of: record, operation, details: details)
    return content
  }

  /// The digest of a record's main content; `nil` if there is none that the caller can open.
  func mainContent(of record: AssetID) -> Digest? {
    bytes(of: record).flatMap {
      BuiltinContracts.assets(in: record.namespace)?.contents(of: $0, readableBy: caller.id)?.first
    }
  }

  /// Appends an opening to the trail of a record that is there.
  mutating func countOpening(
    of record: AssetID, _ operation: String, details: some WireMessage
  ) throws(Refusal) {
    // The rest of the value is the kind's own, and is kept as unknown fields.
    guard let value = bytes(of: record),
      var common = try? RecordCommon(serializedBytes: value)
    else { return }
    try common.head.countOpening(by: caller.organisation)
    try append(to: record, operation, value: common, details: details)
  }
}

extension RecordHead {
  /// Nobody makes the history of another's record longer than so.
  fileprivate mutating func countOpening(by organisation: String) throws(Refusal) {
    let place =
      openings.firstIndex { $0.organisation.utf8.elementsEqual(organisation.utf8) }
      ?? openings.count
    if place == openings.count {
      var first = RecordOpenings()
      first.organisation = organisation
      openings.append(first)
    }
    guard openings[place].count < Records.Limit.openings else {
      throw Refusal(
        .tooLarge, field: "openings", value: "\(openings[place].count) of \(organisation)")
    }
    openings[place].count += 1
  }
}
