internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// The treasurer's choices for a new batch, beside its payments.
package struct BatchTerms: Sendable {
  /// The bank's organisation.
  let bank: String
  /// The batch's day; `nil` for today.
  let date: UInt32?
  let summary: String
  /// The fund's account, if the reviewers are to see it.
  let payer: String?
  /// Refuses payments that make no order with it.
  let profile: BankProfile?
  /// The treasurer, at the member.
  let person: String
  /// The banks of picked claims' payees, by claim. They replace those that the claims name.
  package var payeeBanks: [String: (bank: String, city: String?)] = [:]

  package init(
    bank: String, date: UInt32? = nil, summary: String = "", payer: String? = nil,
    profile: BankProfile? = nil, person: String = ""
  ) {
    self.bank = bank
    self.date = date
    self.summary = summary
    self.payer = payer
    self.profile = profile
    self.person = person
  }
}

extension Session {
  /// Makes a batch of approved claims, without a table: each is one payment of its granted amount
  /// to its payee. The payments of batch `B` are `B-1`, `B-2` and so on. Repeating it resumes it.
  package func generate(batch name: String, paying picked: [String], _ terms: BatchTerms)
    async throws
  {
    let standing = try await ledger.require(.payeeChecks)
    guard 1...FundContract.Limit.payments ~= UInt64(picked.count) else {
      throw Objection.usage(
        "\(picked.count) claims are picked: pick 1 to \(FundContract.Limit.payments)")
    }
    let names = picked.map { Claims.key(printedAs: $0).inPlace(of: name) }
    var seen: Set<String> = []
    if let twice = names.first(where: { !seen.insert($0).inserted }) {
      throw Objection.usage("\(twice) is picked twice: name each claim once")
    }
    let claims = try await Dictionary(
      uniqueKeysWithValues: ledger.read(ClaimState.self, names.map(Claims.asset)))
    // Several claims may have been in one payment.
    let earlier = Set(claims.values.map(\.payment)).subtracting([""]).sorted()
    let payments = try await Dictionary(
      uniqueKeysWithValues: ledger.read(FundPaymentState.self, earlier.map(Payments.asset)))
    let rows = try zip(Self.netted(names, claims), 1...).map { group, line in
      let claim = group[0]
      let fen = group.reduce(0) { $0 + (claims[$1]?.grantedFen ?? 0) }
      guard let state = claims[claim] else {
        throw LedgerClientFault.foreseen("record.not_found", Claims.name, claim)
      }
      let payment = "\(name)-\(line)"
      let replaces = payments[state.payment]?.replaced(by: payment, named: state.payment)
      // Without the region code, so that it fits into the reference that banks repeat.
      return (payment.withoutRegion, group, Fen(rawValue: fen), replaces)
    }
    let table = try PayeeTable(paying: rows, banks: terms.payeeBanks)
    try await generate(batch: name, of: table, file: [], terms, standing)
  }

  /// The claims of each payment. A month's claims share one if one of them takes money back, so
  /// that the bank gets only the balance. So do a month and its adjustment. All months and
  /// clearings of a province or an institution share one, if money goes both ways.
  private static func netted(_ names: [String], _ claims: [String: ClaimState]) -> [[String]] {
    let shared = claims.filter { _, claim in
      // The contract gives a RECOVERY that corrects a claim a payment of its own.
      let standsAlone = claim.facts.business == .recovery && !claim.facts.corrects.isEmpty
      return claim.facts.isMonthly || (claim.isInAccount && !standsAlone)
    }
    let nettedDebtors = Dictionary(grouping: shared.values, by: \.facts.debtor).filter {
      Set($1.map { $0.grantedFen < 0 }).count > 1
    }
    func month(_ name: String) -> ClaimFacts? {
      guard let facts = shared[name]?.facts else { return nil }
      return facts.debtor.month(nettedDebtors[facts.debtor] == nil ? facts.period : 0)
    }
    let months = Dictionary(grouping: names, by: month).filter { month, group in
      month != nil
        && group.compactMap { claims[$0] }.contains { $0.grantedFen < 0 || $0.facts.isAdjustment }
    }
    return names.flatMap { name -> [[String]] in
      guard let group = months[month(name)] else { return [[name]] }
      return group.first == name ? Array(group.chunks(of: FundContract.Limit.claims)) : []
    }
  }
}

extension FundPaymentState {
  /// The payment without effect that a claim's next one replaces, given the claim's newest.
  fileprivate func replaced(by next: String, named name: String) -> String? {
    // The batch is there already, and must get the same table.
    guard name != next else { return facts.replaces.isEmpty ? nil : facts.replaces }
    return [.failed, .bounced, .stopped].contains(status) ? name : nil
  }
}

extension String {
  /// Whether `generate(batch:paying:_:)` gives this name to a payment of the batch. `B-2-1` is no
  /// payment of `B`, but of `B-2`.
  func isPayment(ofBatch batch: String) -> Bool {
    hasPrefix("\(batch)-") && UInt(dropFirst(batch.count + 1)) != nil
  }
}
