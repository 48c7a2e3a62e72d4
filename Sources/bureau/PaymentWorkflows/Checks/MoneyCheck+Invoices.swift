internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// Each settlement of a month with its invoice (票实核对).
extension MoneyCheck {
  /// Compares a month's settlements with their invoices, and counts the outcomes.
  /// - Parameter read: The settlements that were read. Held-back ones are read in any case.
  mutating func checkInvoices(of read: Named<SettlementState>, in month: InstitutionMonth)
    async throws
  {
    let known = Set(read.map(\.name))
    let held = try await books.read(
      SettlementState.self,
      books.listed(in: month.held.map { [$0.list] } ?? []).filter { !known.contains($0) }
        .map(Settlements.asset)
    ).filter { _, settlement in
      let facts = settlement.facts
      return settlement.isLeftOut && facts.institution == month.institution
        && facts.insurance == insurance && facts.day.month == LedgerMonth(period)
    }
    var counts = ComparisonCounts()
    var namedInvoices: Set<String> = []
    let all = try await books.pairs(of: read + held)
    let linked = Set(all.map(\.settlement.invoice))
    for pair in all {
      var differing = pair.differing
      // Version 1 of the rules lets two settlements name one invoice.
      let name = InvoiceContract.tenDigitSpelling(of: pair.invoiceName)
      if !name.isEmpty, differing.isEmpty, pair.settlement.invoice.isEmpty,
        !namedInvoices.insert(name).inserted || linked.contains(pair.invoiceName)
      {
        differing = [PairFault.otherSettlement.rawValue]
      }
      if !differing.isEmpty {
        counts.differ += 1
        note(pair, differing: differing)
      } else if pair.invoice == nil {
        counts.notCompared += 1
        skip(pair)
      } else {
        counts.agree += 1
        noteDecision(about: pair)
        guard pair.isUnknownAtOrigin else { continue }
        skip(
          "settlement/\(pair.name)",
          words: "the origin of its invoice has not reserved its share: run 'settlement upload'")
      }
    }
    let unread = Int(clamping: month.count) - all.count
    if !readsRecords, unread > 0 {
      counts.notCompared += unread
      skip(InvoiceContract.name, words: "those of \(unread) settlements: add --records")
    }
    if counts.agree > 0 {
      note(
        .agree, InvoiceContract.name,
        words: "\(counts.agree) of \(month.count) settlements agree with their invoices")
    }
    pairs = counts
  }

  private mutating func note(_ pair: SettlementPairing, differing: [String]) {
    let settlement = "settlement/\(pair.name)"
    let facts = pair.settlement.facts
    let record = pair.invoiceName.isEmpty ? settlement : "invoice/\(pair.invoiceName)"
    let labels = SettlementFacts.labels(of: differing).listed
    note(
      .differ, record,
      words: pair.settlement.isHeld
        ? "\(settlement) is held back: \(labels)" : "\(settlement) differs: \(labels)")
    guard let invoice = pair.invoice?.facts else { return }
    if differing.contains("totalFen") {
      compare(record, "amount", invoice.amountFen, from: settlement, facts.totalFen)
    }
    if differing.contains("pooledFen") {
      compare(record, "pooled", invoice.settled.pooledFen, from: settlement, facts.pooledFen)
    }
  }

  private mutating func skip(_ pair: SettlementPairing) {
    let settlement = "settlement/\(pair.name)"
    if let wait = pair.settlement.wait(named: pair.name) {
      skip(settlement, words: wait)
    } else if pair.invoiceName.isEmpty {
      skip(settlement, words: "no invoice of it was found on this chain")
    } else {
      skip(
        "invoice/\(pair.invoiceName)", words: "\(settlement) names it, and it is not on this chain")
    }
  }

  private mutating func noteDecision(about pair: SettlementPairing) {
    guard !pair.accepted.isEmpty else { return }
    let labels = SettlementFacts.labels(of: pair.accepted).listed
    note(
      .agree, "invoice/\(pair.invoiceName)",
      words: "two members accepted that settlement/\(pair.name) differs: \(labels)")
  }

  /// Names the claim's postings that their invoice's origin does not have.
  mutating func checkTransfers(of invoices: [InvoiceState], for claim: String) {
    for invoice in invoices {
      for posting in invoice.postings(for: claim) {
        let record = "claim/\(claim)"
        let yuan = Fen(rawValue: posting.amountFen)
        if posting.transfer == .overpaid {
          note(
            .differ, record, words: "the origin of \(invoice.asset) refused \(yuan) yuan: overpaid")
        } else if posting.transfer == .due {
          skip(record, words: "the origin of \(invoice.asset) has yet to get \(yuan) yuan")
        }
      }
    }
  }
}
