package import LedgerModel
internal import Wire

// I39. A foreign contract may end a lock or a posting without comparing its unit. So it is sent
// only the end of what the sender's unit began.

extension InvoiceState {
  /// Refuses unless the unit set the invoice's last lock, which may have expired.
  package func checkLocked(by unit: String, untilMs expiry: UInt64) throws(Refusal) {
    guard hasHold, hold.party == Party(id: unit), hold.expiresMs == expiry else {
      throw Refusal(InvoiceContract.notLocked, field: "invoice", value: facts.name)
    }
    guard !hold.hasPassage else { throw hold.passage.isUnderWay }
  }

  /// A posting that was revoked only here leaves no mark but the turn of its unit.
  package func checkMayHavePosted(_ id: String, by unit: String) throws(Refusal) {
    let party = Party(id: unit)
    guard posting(id, of: party) == nil else { return }
    guard turnPlace(of: party) != nil, !postings.contains(where: { $0.postingID == id }) else {
      throw Refusal(InvoiceContract.postingNotFound, field: "posting_id", value: "\(party) \(id)")
    }
  }
}

extension CallScope {
  func leadsToForeignChain(_ channel: String) -> Bool {
    declared(Channel.asset(channel)).decoded(as: WireChannelRecord.self)?.trustRoot.isEmpty == false
  }
}
