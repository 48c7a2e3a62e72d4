internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
internal import LedgerStore
internal import Wire

extension Ledger {
  /// C6. Finds a content among the versions of a record. An annulled record of the same name is
  /// another record, so the search ends at the first version of the present one.
  /// - Parameter newest: The log position of the record's newest event.
  func earlierContent(_ attachment: [UInt8], before newest: UInt64) throws(LedgerFault) -> Digest? {
    var position = newest
    while case .event(let bytes)? = try record(at: position),
      let event = try? AssetEvent(decoding: bytes)
    {
      let contents = event.draft?.contents ?? []
      if contents.contains(where: { $0.attachment.octets == attachment }) {
        return Digest(attachment)
      }
      guard event.sequence > 0, !event.beginsRecord, event.operation != Annulment.method else {
        return nil
      }
      position = event.previousPosition
    }
    return nil
  }
}
