package import LedgerModel
internal import SwiftProtobuf

// J10. A record's trail keeps the call that made each version.
extension AssetEvent {
  /// Whether the event made a record's first version.
  package var beginsRecord: Bool { operation == "put" }

  /// The owner and contents of the version that the event made; `nil` if it made none.
  package var draft: RecordDraft? {
    guard beginsRecord || operation == "update" else { return nil }
    // The draft is the first field of each such call, and the only field of this message.
    return try? RecordAttach(serializedBytes: details).draft
  }
}
