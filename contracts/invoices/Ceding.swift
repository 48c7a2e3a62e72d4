internal import Cryptography
public import LedgerModel
internal import Wire

// I32. The register decides which chain reimburses an invoice, whichever chain recorded it first.

extension Registers {
  /// Whether this chain recorded an invoice whose range belongs to another chain.
  public func hasCeded(_ invoice: InvoiceState) -> Bool {
    !invoice.head.hasOrigin && !invoice.hasTyped
      && register(InvoiceContract.name, for: invoice.facts.name)?.chain.isEmpty == false
  }
}

extension CallScope {
  /// Refuses an invoice that waits for its origin's share.
  func checkKeptHere(_ invoice: InvoiceState) throws(Refusal) {
    if standing.registers.awaitsNumber(invoice) {
      throw Refusal(InvoiceContract.paperWaits, field: "invoice", value: invoice.facts.name)
    }
    guard rules > 1, standing.registers.hasCeded(invoice) else { return }
    throw Refusal(InvoiceContract.ceded, field: "invoice", value: invoice.facts.name)
  }

  /// The origin's copy takes the place of this chain's own record. It inherits the postings, which
  /// their units have yet to send to the origin.
  mutating func replace(
    _ own: InvoiceState, by copy: inout InvoiceState, _ packet: RelayPacket
  ) throws(Refusal) {
    let (kind, asset) = (InvoiceContract.invoices, InvoiceContract.invoices.asset(own.facts.name))
    copy.postings = own.postings
    for index in copy.postings.indices { copy.postings[index].transfer = .due }
    copy.revoked = own.revoked
    copy.revokedByUnit = own.revokedByUnit
    copy.turns = own.turns
    if own.hasBill { copy.bill = own.bill }
    if own.hasUpload { copy.upload = own.upload }
    let isSame =
      !own.isAnnulled && own.facts.amountFen == copy.facts.amountFen
      && own.facts.issueDate == copy.facts.issueDate
      && own.facts.institution.utf8.elementsEqual(copy.facts.institution.utf8)
    if isSame, own.hasLink, own.facts.settled == copy.facts.settled { copy.link = own.link }
    // Another invoice under this name may concern somebody else.
    try write(
      copy, of: kind, at: asset, "replace", details: packet.name,
      subjects: isSame ? subjects(of: asset) : RecordSubjects())
  }
}

extension InvoiceState {
  /// Whether the invoice's origin does not have a unit's posting.
  func isOnlyHere(_ id: String, of unit: Party) -> Bool {
    posting(id, of: unit).map { postings[$0].transfer != .none } ?? false
  }

  /// Takes the origin's answer to a packet that transfers a posting.
  /// - Returns: Whether the packet does.
  mutating func settleTransfer(_ packet: RelayPacket, _ outcome: RelayAcknowledgement) -> Bool {
    let index = postings.firstIndex { $0.transfer != .none && packet.isNamed(by: $0.passage) }
    guard let index else { return false }
    postings[index].clearPassage()
    let isThere = outcome.result.octets == Array(InvoiceContract.alreadyPosted.name.utf8)
    if outcome.failure == .none || outcome.failure == .effect && isThere {
      postings[index].transfer = .none
    } else if outcome.failure == .effect, !RelayContract.isHubsRefusal(outcome.result.octets) {
      // Money may have moved, so the posting stays.
      postings[index].transfer = .overpaid
    }
    return true
  }
}
