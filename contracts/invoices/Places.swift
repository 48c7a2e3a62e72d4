internal import LedgerModel
internal import Wire

// Which lock wins. A place without a chain, such as the Ministry of Finance's platform for
// cross-province reimbursement, locks invoices too. The origin decides first and the place second.
// The place can therefore only say no: its errors never make the ledger pay twice.

extension InvoiceState {
  /// I26. Whether money may move for a posting: the invoice's origin has acknowledged it, and so
  /// has the place that the invoice's register named when it was made.
  ///
  /// A posting that is being revoked is not settled. Neither is that of another chain's unit, since
  /// only its own chain asks the place.
  public func isSettled(_ posting: InvoicePosting) -> Bool {
    counts && posting.chain.isEmpty && !posting.hasPassage && posting.transfer == .none
      && (!posting.hasPlace || posting.place.status == .acknowledged) && !isStoppedByBill(posting)
  }

  /// Whether the invoice is neither reversed nor annulled, and its settlement has not ended.
  package var counts: Bool { status == .recorded && !link.ended }

  /// Ends a posting. If its place may hold it, it is kept until the place has learnt of its end.
  mutating func revokePosting(at index: Int) {
    let posting = postings.remove(at: index)
    guard posting.place.wasAcknowledged || posting.place.hasPassage else { return }
    var kept = InvoicePosting()
    (kept.postingID, kept.unit, kept.place) = (posting.postingID, posting.unit, posting.place)
    let own = revoked.indices.filter { !revokedByUnit || revoked[$0].unit == kept.unit }
    for index in own.dropLast(InvoiceContract.Limit.revoked - 1).reversed() {
      revoked.remove(at: index)
    }
    revoked.append(kept)
  }

  /// Where a unit's revoked posting is kept.
  func revokedPosting(_ id: String, of unit: String) -> Int? {
    revoked.firstIndex { $0.postingID == id && $0.unit == unit }
  }

  func isRefusedByPlace(_ id: String, of unit: Party) -> Bool {
    posting(id, of: unit).map { postings[$0].place.status == .refused } ?? false
  }

  /// I28. Takes the place's answer, if the packet is a report.
  mutating func settleReport(_ packet: RelayPacket, _ outcome: RelayAcknowledgement) {
    // A report that came too late was never judged: silence is neither consent nor refusal.
    let isLate = outcome.failure == .effect && outcome.result.octets == Array("gateway.late".utf8)
    if let index = revoked.firstIndex(where: { packet.isNamed(by: $0.place.passage) }) {
      let isOver = revoked[index].place.passage.ending && !isLate
      if isOver { revoked.remove(at: index) } else { revoked[index].place.clearPassage() }
    }
    guard let index = postings.firstIndex(where: { packet.isNamed(by: $0.place.passage) }) else {
      return
    }
    postings[index].place.clearPassage()
    if isLate {
      if packet.messageType == FeedbackMessage.name { postings[index].place.paymentSent = false }
    } else if outcome.failure == .none {
      postings[index].place.status = .acknowledged
    } else if postings[index].place.wasAcknowledged {
      // Money may have moved since. Freeing the amount would let the ledger pay it again.
      postings[index].place.status = .disputed
    } else if head.hasOrigin {
      postings[index].place.status = .refused
    } else {
      postings.remove(at: index)
    }
  }
}

extension InvoicePlace {
  /// Whether the posting was settled at some time.
  var wasAcknowledged: Bool { status == .acknowledged || status == .disputed }
}

extension InvoiceContract {
  /// I29. The unit says when it paid how much, and under which transaction number. A later report
  /// replaces an earlier one, as after a payment that bounced.
  static let reportPayment = Method(
    "reportPayment", roles: [reimburser], arguments: InvoiceReportPayment.self,
    touches: { call in [asset(code: call.code, number: call.number)] },
    perform: { (call, scope) throws(Refusal) in
      var (asset, invoice) = try scope.invoice(call.code, call.number)
      let unit = scope.unit(ofPosting: call.postingID, in: invoice)
      guard let index = invoice.posting(call.postingID, of: unit) else {
        throw Refusal(postingNotFound, field: "posting_id", value: "\(unit) \(call.postingID)")
      }
      try invoice.postings[index].record(call.payment, atMs: scope.timeMs)
      _ = try invoice.takeTurn(of: unit)
      try scope.write(invoice, of: invoices, at: asset, "reportPayment", details: call)
    })
}

extension InvoicePosting {
  /// I29. Keeps the payment; its place has yet to learn of it.
  mutating func record(_ paid: InvoicePayment, atMs now: UInt64) throws(Refusal) {
    try paid.transaction.checkElement("payment.transaction")
    guard 1...amountFen ~= paid.amountFen else {
      throw Refusal(Records.malformed, field: "payment.amount_fen", value: "\(paid.amountFen)")
    }
    guard 1...now + RelayContract.Limit.clockDriftMs ~= paid.timeMs else {
      throw Refusal(Records.malformed, field: "payment.time_ms", value: "\(paid.timeMs)")
    }
    guard !hasPassage else { throw passage.isUnderWay }
    guard !hasPlace || place.wasAcknowledged else {
      throw Refusal(InvoiceContract.notSettled, field: "place", value: place.name)
    }
    guard paid != payment else {
      throw Refusal(Records.duplicate, field: "payment.transaction", value: paid.transaction)
    }
    payment = paid
    if hasPlace { place.paymentSent = false }
  }
}
