import BuiltinContracts
import LedgerModel
import Wire

/// What a clerk with a notebook knows of one chain's money: only the calls that were carried out.
struct NaiveMoney {
  struct Payment {
    let batch: String
    let claims: [String]
    /// What each of the claims granted when the payment was made.
    let shares: [Int64]
    /// Whether the bank said that it was paid after all.
    var isPaidLate = false
    var status = FundPaymentState.Status.waiting

    var isLive: Bool { status == .waiting || status == .paid }
  }

  private var assessed: [String: Int64] = [:]
  /// What each approved claim grants.
  private(set) var approved: [String: Int64] = [:]
  private(set) var payments: [String: Payment] = [:]
  /// Who made each batch, and who reviewed it.
  private var makers: [String: Set<String>] = [:]
  private var reviewers: [String: Set<String>] = [:]
  private var ordered: Set<String> = []

  /// What has left the fund's account, less what came back.
  var balance: Int64 {
    payments.values.filter { $0.status == .paid }.reduce(0) { $0 + amount(of: $1) }
  }

  func amount(of payment: Payment) -> Int64 {
    payment.shares.reduce(0, +)
  }

  /// Notes a call that was carried out.
  /// - Returns: Why it should not have been.
  mutating func note(_ request: Request, by member: String, on chain: TestChain) throws -> String? {
    func call<Call: WireMessage>(_ type: Call.Type) throws -> Call {
      try Call(strict: request.arguments, limit: Limits.argumentBytes)
    }
    switch (request.contract, request.method) {
    case ("claim", "assess"):
      let call = try call(ClaimAssess.self)
      assessed[call.record] = call.assessment.grantedFen
    case ("claim", "approve"):
      let claim = try call(RecordStep.self).record
      approved[claim] = assessed[claim]
    case ("claim", "annulReview"):
      let claim = try call(RecordStep.self).record
      if isInPayment(claim) { return "\(claim) ended with money" }
      approved[claim] = nil
    case ("fund", "generate"): makers[try call(FundGenerate.self).draft.name] = [member]
    case ("fund", "add"): return add(try call(FundAdd.self), by: member)
    case ("fund", "review"), ("fund", "recheck"), ("fund", "approve"):
      reviewers[try call(RecordStep.self).record, default: []].insert(member)
    case ("fund", "order"): return order(try call(RecordStep.self).record)
    case ("fund", "stop"), ("fund", "release"):
      for name in try call(FundStop.self).payments where payments[name]?.status != .stopped {
        if ordered.contains(payments[name]?.batch ?? "") {
          return "\(name) stopped after its order"
        }
        payments[name]?.status = .stopped
      }
    case ("fund", "report"):
      return try call(FundReport.self).results.compactMap { take($0) }.first
    case ("fund", "correct"):
      let result = try call(FundCorrect.self).result
      if chain.settings.rulesVersion == 1 { return take(result) }
      // From version 2 on, a treasurer only proposes.
      if member.hasSuffix("bank") { return try takeLaterWord(result, on: chain) }
    default: break
    }
    return nil
  }

  /// From version 3 on, a payment that is not ordered may be stopped by a fact that forbids it.
  mutating func noteStops(on chain: BareChain) throws {
    guard chain.standing.settings.rulesVersion > 2 else { return }
    for (name, payment) in payments where payment.status == .waiting {
      guard !ordered.contains(payment.batch), try chain.chain.payment(name).status == .stopped,
        try payment.claims.contains(where: { try isForbidden($0, on: chain) })
      else { continue }
      payments[name]?.status = .stopped
    }
  }

  /// Whether a claim's record has ended, or the bank paid another claim on its invoice after all.
  private func isForbidden(_ name: String, on chain: BareChain) throws -> Bool {
    let facts = try chain.chain.claimed(name).facts
    var late = payments.values.filter { $0.isPaidLate && $0.status == .paid }.flatMap(\.claims)
    if chain.standing.settings.rulesVersion > 3 {
      // The payee has that money again after a bounced repayment.
      late += try payments.values.filter { $0.status == .bounced && amount(of: $0) < 0 }
        .flatMap(\.claims).map { try chain.chain.claimed($0).facts.corrects }.filter { !$0.isEmpty }
    }
    return try chain.hasEndedRecord(of: facts)
      || late.flatMap { try chain.chain.claimed($0).facts.invoices }
        .contains(where: facts.invoices.contains)
  }

  private func isInPayment(_ claim: String) -> Bool {
    payments.values.contains { $0.isLive && $0.claims.contains(claim) }
  }

  private func obstacle(toPaying claims: [String]) -> String? {
    claims.first { approved[$0] == nil || isInPayment($0) }.map { "\($0) is not there to be paid" }
  }

  private mutating func add(_ call: FundAdd, by member: String) -> String? {
    makers[call.record]?.insert(member)
    for entry in call.payments where payments[entry.name] == nil {
      if let obstacle = obstacle(toPaying: entry.claims) { return obstacle }
      payments[entry.name] = Payment(
        batch: call.record, claims: entry.claims, shares: entry.claims.map { approved[$0] ?? 0 })
    }
    return nil
  }

  private mutating func order(_ batch: String) -> String? {
    ordered.insert(batch)
    for (name, payment) in payments
    where payment.batch == batch && payment.status == .waiting && amount(of: payment) == 0 {
      payments[name]?.status = .paid
    }
    let others = reviewers[batch, default: []].subtracting(makers[batch] ?? [])
    return others.count >= 3 ? nil : "\(batch) was ordered with the consent of \(others)"
  }

  /// The bank's correction is never refused. It stops the further payments that are not ordered.
  private mutating func takeLaterWord(_ result: FundResult, on chain: TestChain) throws -> String? {
    guard let payment = payments[result.payment], ordered.contains(payment.batch) else {
      return "\(result.payment) was corrected and not ordered"
    }
    if try chain.payment(result.payment).unapplied == result {
      let isRecovery = try payments.values.filter(\.isLive).flatMap(\.claims).contains { name in
        let facts = try chain.claimed(name).facts
        return facts.business == .recovery
          && (payment.claims.contains(name) || payment.claims.contains(facts.corrects))
      }
      return isRecovery && result.status == .bounced ? nil : "\(result.payment) was not corrected"
    }
    if result.status == .paid, payment.status != .paid {
      payments[result.payment]?.isPaidLate = true
      for (name, other) in payments
      where !ordered.contains(other.batch) && other.claims.contains(where: payment.claims.contains)
      {
        payments[name]?.status = .stopped
      }
    }
    payments[result.payment]?.status = result.status
    return nil
  }

  private mutating func take(_ result: FundResult) -> String? {
    guard let payment = payments[result.payment], ordered.contains(payment.batch) else {
      return "\(result.payment) was answered and not ordered"
    }
    if !payment.isLive, result.status == .paid, let obstacle = obstacle(toPaying: payment.claims) {
      return obstacle
    }
    payments[result.payment]?.status = result.status
    return nil
  }
}
