internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows

// One member can link an invoice to any person, and the invoice is then compared with that person's
// visits and year. So reviewers check the link against the file (CL24).

extension Session {
  /// The invoices whose file has another identity card than the patient's. Also those that are the
  /// patient's by one member's word alone.
  func ofOtherPayers(among invoices: [String], in papers: BilledInvoices, than patient: Digest?)
    async throws -> [String]
  {
    guard let patient, !invoices.isEmpty else { return [] }
    let indexes = try await ledger.blindIndexes(for: identity)
    // An account's former numbers do not count: one registrar states them.
    let unmatched = invoices.filter { invoice in
      guard let number = papers.payer(of: invoice)?.number else { return true }
      return !indexes.contains { $0.person(number) == patient }
    }
    guard !unmatched.isEmpty else { return [] }
    var others: [String] = []
    for invoice in unmatched {
      let payer = papers.payer(of: invoice)
      if payer?.hasCardNumber == true {
        others.append(invoice)
      } else if try await !isVouched(invoice, isOpen: payer != nil) {
        others.append(invoice)
      }
    }
    return others
  }

  /// Whether the invoice's issuer, or two members, linked it. The member who confirms a payer
  /// opens no file, so that counts only beside a file that has no identity card.
  private func isVouched(_ invoice: String, isOpen: Bool) async throws -> Bool {
    let link = try await ledger.events(of: Invoices.asset(invoice), since: 0).map(\.operation)
      .last(where: ["putBlue", "putPaper", "confirmPayer", "attribute"].contains)
    return link == "putBlue" || link == "putPaper" || (link == "confirmPayer" && isOpen)
  }
}

extension ClaimState {
  /// The invoices that its assessment lets reviewers read: the compared ones and its own.
  func forReviewers(beside compared: [AssetID]) -> [AssetID] {
    // In any other status the assessment is refused, and no reviewer needs a file.
    guard [.accepted, .assessed].contains(status) else { return [] }
    return compared + facts.invoices.map(Invoices.asset)
  }
}
