internal import BuiltinContracts
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier

// CL24. One member can link an invoice to any person, and the invoice is then compared with that
// person's visits and year. So reviewers check the link against the file.

extension Session {
  /// The invoices whose file has another identity card than the patient's. Under the safeguard
  /// `authors`, also those that are the patient's by one member's word alone.
  func ofOtherPayers(among invoices: [String], in papers: BilledInvoices, than patient: Digest?)
    async throws -> [String]
  {
    guard let patient, !invoices.isEmpty else { return [] }
    let indexes = try await ledger.blindIndexes(for: identity)
    func tags(of invoice: String) -> [Digest] {
      papers.payer(of: invoice)?.number.map { number in indexes.map { $0.person(number) } } ?? []
    }
    let unmatched = invoices.filter { !tags(of: $0).contains(patient) }
    guard !unmatched.isEmpty else { return [] }
    let hasAuthors = try await ledger.standing().settings.safeguards.contains(.authors)
    // The patient's account may know a number as a former one.
    let hasNumbers = unmatched.contains { !tags(of: $0).isEmpty }
    let known = try await hasNumbers ? Set(ledger.standings(of: [patient]).tags) : []
    var others: [String] = []
    for invoice in unmatched where known.isDisjoint(with: tags(of: invoice)) {
      if papers.payer(of: invoice)?.hasCardNumber == true {
        others.append(invoice)
      } else if hasAuthors, try await !isVouched(InvoiceRelease.asset(invoice), for: patient) {
        others.append(invoice)
      }
    }
    return others
  }

  /// Whether the invoice's issuer, or two members, linked it to the patient.
  private func isVouched(_ invoice: AssetID, for patient: Digest) async throws -> Bool {
    guard try await ledger.value(of: invoice).fact?.patient == patient else { return false }
    let vouching = ["putBlue", "putPaper", "confirmPayer"]
    // After `replace` or `annul`, the name has another file, which `adopt` may have linked.
    let link = try await ledger.events(of: invoice, since: 0).map(\.operation)
      .last(where: (vouching + ["attribute", "replace", Annulment.method]).contains)
    return link.map(vouching.contains) ?? false
  }
}

extension ClaimState {
  /// The invoices that its assessment lets reviewers read: the compared ones, and under the
  /// safeguard `authors` its own.
  func forReviewers(beside compared: [AssetID], under settings: ChainSettings) -> [AssetID] {
    // In any other status the assessment is refused, and no reviewer needs a file.
    guard [.accepted, .assessed].contains(status) else { return [] }
    return compared
      + (settings.safeguards.contains(.authors) ? facts.invoices.map(InvoiceRelease.asset) : [])
  }
}
