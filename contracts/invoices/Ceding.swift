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
    // Another invoice under this name may concern somebody else, and so may a printout's file.
    let keepsPerson = isSame && !(own.hasTyped && has(.billEntries))
    try write(
      copy, of: kind, at: asset, "replace", details: packet.name,
      subjects: keepsPerson ? subjects(of: asset) : RecordSubjects())
  }
}

extension Method {
  /// `attribute`, after which another person's claim on a copy's printout stops, or is a debt.
  var comparingClaimants: Method {
    followed(
      under: .billEntries, derives: { ClaimContract.assets(reachedFrom: $0, $1) },
      by: { changed, scope in
        for asset in changed where asset.namespace == InvoiceContract.name {
          scope.markOthersPostings(on: asset)
        }
      })
  }
}

extension CallScope {
  fileprivate mutating func markOthersPostings(on asset: AssetID) {
    guard let payer = subjects(of: asset).person?.tag else { return }
    for (index, posting) in (value(of: asset, as: InvoiceState.self)?.postings ?? []).enumerated()
    where !posting.claim.isEmpty {
      let claim = ClaimContract.asset(ClaimContract.claim(ofPosting: posting.postingID))
      // Tags under two index keys cannot be compared.
      guard let patient = declared(claim).subjects.person?.tag, patient != payer,
        patient.first == payer.first
      else { continue }
      try? revise(asset) { (invoice: inout InvoiceState) in invoice.postings[index].owed = true }
    }
    checkClaims(on: [asset])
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
