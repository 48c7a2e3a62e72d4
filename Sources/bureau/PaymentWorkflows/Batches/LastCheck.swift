internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

// The last look at a batch's claims before the bank gets it. From version 3 of the rules on a
// correction stops its payment itself, so only debts and the bank's later words are looked for.

extension Session {
  /// Payments that a refusal names.
  private static let namedMax: Int = 20
  /// Earlier payments of one claim that the bank looks at.
  private static let replacementsMax: Int = 32

  /// Refuses a batch with a payment that a later fact forbids.
  func checkClaims(of batch: WholeBatch) async throws {
    ledger.lookAgain()
    try batch.checkNotRecalled()
    let causes: [String: String]
    do {
      causes = try await stopCauses(in: batch)
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      // An ordered batch finishes, and money that comes back needs no check.
      guard batch.state.status == .approved, !batch.ordered.isEmpty else { return }
      throw Objection(
        "fund.unread_claims: \(identity.member) may not read the records of the claims of "
          + "\(batch.name), so nothing shows that they are still due: order it as a treasurer who "
          + "has the chain's index key")
    }
    if batch.state.status == .approved {
      let names = batch.ordered.map(\.state.facts).filter(\.institution.isEmpty).flatMap(\.claims)
      let claims = try await visible(names.map(Claims.asset)).values
      try await BackdatedClaims(among: claims, in: self).checkReview(of: batch.name)
      try await checkEntitlements(among: claims)
    }
    let named = (batch.ordered + batch.collected).compactMap { value, payment in
      payment.facts.claims.compactMap { causes[$0] }.first.map { "\(value.asset.key) (\($0))" }
    }
    guard !named.isEmpty else { return }
    throw LedgerClientFault.refused(
      code: "fund.not_approved", field: "payments",
      value: named.prefix(Self.namedMax).joined(separator: " "),
      remedy: "the record in brackets was cancelled, may have paid the same bill, or is money that "
        + "one side owes: use 'fund stop' for these payments, or have the bank report them as "
        + "failed if they are ordered")
  }

  /// Refuses, as the bank, an order that repeats a payment which was made after all.
  func checkReplaced(in batch: WholeBatch) async throws {
    ledger.lookAgain()
    try batch.checkNotRecalled()
    var earlier: [ProvenValue] = []
    var payments = batch.ordered.map(\.state)
    for _ in 0..<Self.replacementsMax {
      // Another bank's payments are not visible.
      let names = Set(payments.map(\.facts.replaces)).subtracting([""]).sorted()
      let values = try await visible(names.map(Payments.asset)).values
      payments = values.compactMap { FundPaymentState(stored: $0.value) }
      earlier += values
    }
    let claims = Set(batch.ordered.flatMap(\.state.facts.claims))
    let paid = earlier.filter { value in
      guard let payment = FundPaymentState(stored: value.value) else { return false }
      return payment.status == .paid && payment.facts.claims.contains(where: claims.contains)
    }
    guard let name = paid.first?.asset.key else { return }
    throw LedgerClientFault.refused(
      code: "fund.not_approved", field: "payments.replaces", value: name,
      remedy: "the file repeats this payment, which was made: pay nothing of the file, and report "
        + "its payments as failed")
  }

  /// The record that forbids each claim's payment, by the claim's name.
  private func stopCauses(in batch: WholeBatch) async throws -> [String: String] {
    // After the order only the bank ends a payment, and what it pays too much is a debt.
    let listed = try await ledger.debtList()
    let awaitsOrder = batch.state.status == .approved
    let indebted = try await ledger.read(
      ClaimState.self, listed.filter { awaitsOrder && $0.namespace == Claims.name })
    let owing = try await awaitsOrder ? debts(of: indebted, batch) : []
    let onDebtList = Set(listed)
    let owingPayees = Set(owing.map(\.facts.institution))
    let stopsSince = try await firstPositionOfStops()
    let names = batch.ordered.filter { value, payment in
      value.leaf.position < stopsSince || owingPayees.contains(payment.facts.institution)
        || payment.facts.claims.contains { onDebtList.contains(Claims.asset($0)) }
    }.flatMap(\.state.facts.claims)
    let claims = try await ledger.read(ClaimState.self, names.map(Claims.asset))
    let records = try await ledger.values { _ in claims.flatMap(\.value.facts.records) }
    var causes: [String: String] = [:]
    for (name, var claim) in claims {
      claim.debt = claim.debt(named: name) { records[$0] }
      causes[name] = claim.stopCause ?? owing.first { $0.forbids(claim.facts) }?.record
      // Older rules restore no posting, and only an invoice's turns show that it had others.
      let hadOthers = claim.facts.invoices.contains { name in
        let invoice = InvoiceState(stored: records[Invoices.asset(name)]) ?? InvoiceState()
        return invoice.turns.reduce(0) { $0 + $1.count } > 1
      }
      guard stopsSince > 0, hadOthers else { continue }
      try await PersonRecords(around: claim.facts.invoices, for: "fund order", by: nil, in: self)
        .checkNotPaid(except: name)
    }
    let orderedClaims = Set(batch.ordered.flatMap(\.state.facts.claims))
    for part in orderedClaims.sorted().chunks(of: Plan.claimsAtOnce) where awaitsOrder {
      for (name, stop) in try await BankWordCheck(in: self, by: nil).stops(among: part) {
        causes[name] = causes[name] ?? "\(stop.record)"
      }
      try await causes.merge(lateSettlements(besidePapersOf: part)) { first, _ in first }
    }
    if awaitsOrder { try await causes.merge(endedDebts(in: batch)) { first, _ in first } }
    guard !indebted.isEmpty else { return causes }
    return try await self.claims(among: orderedClaims, repeating: indebted).merging(causes) { $1 }
  }

  /// The payments for which a claim asks money back that the payee no longer keeps, by claim.
  private func endedDebts(in batch: WholeBatch) async throws -> [String: String] {
    let assets = batch.collected.flatMap(\.state.facts.claims).map(Claims.asset)
    let check = BankWordCheck(in: self, by: nil)
    var causes: [String: String] = [:]
    for (name, claim) in try await ledger.read(ClaimState.self, assets) where claim.evensOutPayment
    {
      causes[name] = try await check.stop(of: claim, named: name, among: []).map { "\($0.record)" }
    }
    return causes
  }

  /// The position in the log from which corrections stop payments by themselves.
  private func firstPositionOfStops() async throws -> UInt64 {
    guard !ledger.genesis.settings.has(.lateFacts) || ledger.genesis.predecessor != nil else {
      return 0
    }
    guard try await ledger.standing().settings.has(.lateFacts) else { return .max }
    return try await ledger.value(of: ChainSettings.asset).fact?.leaf.position ?? .max
  }

  /// The institutions' months that a batch pays. Their sums are read again, because a settlement
  /// may be held back before any desk has noted its debt.
  private func months(paidBy batch: WholeBatch) async throws -> [InstitutionMonth] {
    let names = batch.ordered.map(\.state.facts).filter {
      !$0.institution.isEmpty && $0.amountFen > 0
    }.flatMap(\.claims)
    var months: [InstitutionMonth] = []
    for part in names.chunks(of: Plan.claimsAtOnce) {
      let facts = try await ledger.read(ClaimState.self, part.map(Claims.asset)).map(\.value.facts)
      months += try await ledger.months(facts.filter(\.isMonthly))
    }
    return months
  }

  /// The debts that no invoice ties to a claim of the batch.
  private func debts(of claims: Named<ClaimState>, _ batch: WholeBatch)
    async throws -> [Owing]
  {
    let paid = try await months(paidBy: batch)
    let provinces = Array(Set(paid.map(\.debtor)).filter { $0.isProvince && $0.facts.paysMonth })
    let latestMonth = paid.map(\.facts.periodMonth).reduce(thisMonth, max)
    let unlisted = try await ledger.unlistedClaims(of: provinces, upTo: latestMonth.year)
    let claims = (claims + unlisted).filter { _, claim in
      guard claim.facts.invoices.isEmpty else { return false }
      return claim.isPaidWithoutGrant || (claim.status == .approved && claim.owedFen > 0)
    }
    let others = try await ledger.months(owedBy: provinces, before: latestMonth.number)
    let months = (paid + others.map(\.month)).filter { $0.unclaimedFen < 0 }
    return claims.map { Owing(record: "claim/\($0)", facts: $1.facts) }
      + months.map { Owing(record: "\($0.debtor.asset)", facts: $0.facts) }
  }
}

/// A debt, with the facts of the claim or month that it comes from.
private struct Owing {
  let record: String
  let facts: ClaimFacts

  /// Whether a claim pays for the same month or basis again. No month sets off a negative claim,
  /// so that claim goes into a batch before any further month is paid. None sets off a
  /// province's debt either.
  func forbids(_ other: ClaimFacts) -> Bool {
    guard facts.business == other.business, facts.debtor == other.debtor else { return false }
    guard facts.isMonthly else {
      return facts.basis == other.basis && facts.corrects == other.corrects
    }
    return facts.period == other.period || facts.askedFen < 0 || facts.business == .between
  }
}

extension WholeBatch {
  fileprivate func checkNotRecalled() throws {
    let names = payments.filter { $1.status == .waiting && !$1.recalled.isEmpty }
      .map(\.value.asset.key)
    guard !names.isEmpty else { return }
    throw LedgerClientFault.foreseen("fund.recalled", "payments", names.joined(separator: " "))
  }
}
