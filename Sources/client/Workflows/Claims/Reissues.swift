internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

// A debt and a later payment of the same treatment may share no record: the invoice was reissued.

extension Session {
  /// Those of some claims whose treatment the bank paid under a claim that had ended, each with
  /// that claim as `KIND/NAME`.
  func claims(among names: Set<String>, repeating ended: Named<ClaimState>) async throws
    -> [String: String]
  {
    var causes: [String: String] = [:]
    for (cause, paid) in ended where paid.isPaidWithoutGrant {
      let records = try await PersonRecords(
        around: paid.facts.invoices, for: "fund order", by: nil, in: self)
      for (name, claim) in records.claims where names.contains(name) {
        let found = try await reissues(
          of: paid, among: claim.facts.invoices, for: "fund order", isWary: paid.owedFen > 0)
        if !found.isEmpty { causes[name] = "\(Claims.asset(cause))" }
      }
    }
    return causes
  }

  /// The settlements of treatments for which the patient still owes, with the cause in words.
  func reimbursedBefore(among pairs: [SettlementPairing]) async throws -> [String: Words] {
    guard !pairs.isEmpty, try await !member().wrappedIndexKey.isEmpty else { return [:] }
    let listed = try await ledger.debtList().filter { $0.namespace == Claims.name }
    // FU20. Older rules leave a claim recovered when its repayment bounces.
    let hasOlderWords =
      !ledger.genesis.settings.has(.latestWord) || ledger.genesis.predecessor != nil
    let owing = try await ledger.read(ClaimState.self, listed).filter {
      $1.owedFen > 0 || hasOlderWords && $1.status == .recovered
    }
    guard !owing.isEmpty else { return [:] }
    let settlements = Dictionary(pairs.map { ($0.invoiceName, $0.name) }) { $1 }
    let institutions = Set(pairs.map(\.settlement.facts.institution))
    let ended = try await ledger.read(
      InvoiceState.self, owing.flatMap(\.value.facts.invoices).map(InvoiceRelease.asset)
    ).filter { !$1.counts }
    let alike = try await settlementsWithoutInvoices(among: pairs, like: ended)
    let reversed = Set(ended.filter { institutions.contains($1.facts.institution) }.map(\.name))
      .union(alike.keys)
    var causes: [String: Words] = [:]
    for (name, claim) in owing where !reversed.isDisjoint(with: claim.facts.invoices) {
      if claim.owedFen == 0, try await BankWord.stopping(name, in: self)?.isOpen != true {
        continue
      }
      let records = try await PersonRecords(
        around: claim.facts.invoices, for: "month", by: nil, in: self)
      let codes = records.own.map(\.facts.institution)
      let settled = records.others.filter { codes.contains($0.facts.institution) }
        .map(\.asset.key).filter { settlements[$0] != nil }
      let found = try await reissues(of: claim, among: settled, for: "month", isWary: false)
      let unpaired = claim.facts.invoices.flatMap { alike[$0] ?? [] }
      for settlement in found.compactMap({ settlements[$0] }) + unpaired {
        causes[settlement] =
          "claim \(name) paid the patient for the treatment of settlement \(settlement): recover "
          + "or write off that debt first, or revoke the settlement"
      }
    }
    return causes
  }

  /// Z16. By invoice, its person's settlements that may be of its treatment, and have no invoice on
  /// this chain whose file could tell.
  private func settlementsWithoutInvoices(
    among pairs: [SettlementPairing], like invoices: Named<InvoiceState>
  ) async throws -> [String: [String]] {
    let alone = pairs.filter { $0.invoice == nil && !$0.settlement.isLeftOut }
    var found: [String: [String]] = [:]
    for (name, invoice) in invoices {
      let treatment = Treatment(invoice)
      let alike = alone.filter { treatment.compare(with: $0.settlement) != .different }.map(\.name)
      guard !alike.isEmpty else { continue }
      let own = try await ledger.settlements(beside: [invoice]).joined().map(\.name)
      for settlement in own where alike.contains(settlement) {
        found[name, default: []].append(settlement)
      }
    }
    return found
  }

  /// - Parameter isWary: Takes any later invoice for a replacement if a file cannot be opened.
  private func reissues(
    of claim: ClaimState, among invoices: [String], for purpose: String, isWary: Bool
  ) async throws -> [String] {
    try await PersonRecords(around: invoices, for: purpose, by: nil, in: self)
      .pairs { !$1.counts && claim.facts.invoices.contains($1.asset.key) ? .visit : nil }
      .filter { pair in
        let follows = pair.own.invoice.facts.issueDate >= pair.other.invoice.facts.issueDate
        let isUnread = pair.needsFiles && (pair.own.visit == nil || pair.other.visit == nil)
        return pair.verdict != .different || isWary && follows && isUnread
      }.map(\.own.invoice.asset.key)
  }
}
