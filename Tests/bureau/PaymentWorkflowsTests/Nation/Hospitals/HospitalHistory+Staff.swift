import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// The staff's work with a month or a year, as the guide and each refusal tell them.
extension HospitalHistory {
  private static let attemptsMax = 5

  /// Approves a period's claims, and pays them.
  func close(_ period: Int) async throws {
    try await approve(period)
    let asPeriod = period < 10_000 ? period * 100 + 12 : period
    for hospital in [PointStory.a, PointStory.b] {
      let claims = try approved(of: hospital).filter { $1.facts.period == asPeriod }
      try await pay(claims.map(\.name))
    }
  }

  /// Collects all debts, and pays all that has waited for them.
  func payRest() async throws {
    while try await story.bureau.carryOn() { try await story.nation.settle() }
    for hospital in [PointStory.a, PointStory.b] {
      for isDebt in [true, false] {
        try await pay(approved(of: hospital).filter { ($1.grantedFen < 0) == isDebt }.map(\.name))
        while try await story.bureau.carryOn() { try await story.nation.settle() }
      }
    }
  }

  private func approve(_ period: Int) async throws {
    var refusals: [String] = []
    for _ in 0..<Self.attemptsMax {
      var made = try await story.claim(period)
      if try !story.statements(.issued).isEmpty {
        try await confirmStatements(.yearStatement)
        made = try await story.claim(period)
      }
      try await story.namePayees(period)
      let rows = try await made.rows + decide(period)
      let stopped = rows.compactMap { row in row.refusal.map { (row.institution, "\($0)") } }
        .filter { !$1.hasPrefix("claim.cleared") }
      refusals = stopped.map(\.1)
      story.nation.history += refusals.map { "\(period) is refused: \($0)" }
      guard !stopped.isEmpty else { return }
      try await follow(stopped, in: period)
      try await story.decide(.return, period)
    }
    throw Objection("\("\(period) stays refused: \(refusals)")")
  }

  /// Both reviews, of the whole month or claim by claim.
  private func decide(_ period: Int) async throws -> [MonthRow] {
    guard has(.settlement, .otherFrontEnd) else {
      return try await story.decide(.review, period).rows + story.decide(.approve, period).rows
    }
    var rows = try await story.steps(period, as: "review-1").report().rows
    for index in rows.indices {
      guard let (name, claim) = rows[index].open else { continue }
      do {
        if claim.status == .assessed {
          try await take("review", Claims.asset(name), as: "review-1", for: .settlement)
        }
        try await take("approve", Claims.asset(name), as: "review-2", for: .settlement)
      } catch {
        rows[index].refusal = "\("\(error)")"
      }
    }
    try await story.namePayees(period)
    return rows
  }

  private func follow(_ stopped: [(hospital: String, refusal: String)], in period: Int)
    async throws
  {
    let isNamed = { (text: String) in stopped.contains { $0.refusal.names(text) } }
    if let index = remedies.firstIndex(where: { isNamed($0.named) }) {
      return try await remedies.remove(at: index).mend()
    }
    for (hospital, refusal) in stopped {
      if let month = refusal.firstMatch(of: /yuan of (\d{6}) are not claimed/)?.1 {
        try await approve(Int(month) ?? 0)
      } else if let claim = refusal.firstMatch(of: /run 'claim withdraw (\S+)'/)?.1 {
        try await story.bureau.step("withdraw", Claims.asset(String(claim)), as: "insurance")
      } else if trueObjections.contains(where: refusal.names) || namesTrueDue(refusal) {
        try await story.override(period, of: hospital)
      }
    }
  }

  /// A budget that few stays share makes a point so dear that a true due is far above its bill.
  private func namesTrueDue(_ refusal: String) -> Bool {
    truth.stays.values.contains { stay in
      let due = Fen(rawValue: truth.wholeDueFen(of: stay))
      let bill = Fen(rawValue: stay.totalFen)
      return refusal.contains("is due \(due) yuan, which is over five times its bill of \(bill)")
    }
  }

  private func approved(of hospital: String) throws -> [(name: String, state: ClaimState)] {
    try story.chain.records(ClaimState.self, Claims.name).filter {
      $1.status == .approved && $1.facts.institution == hospital
    }
  }

  /// A batch that its last reviewer refuses is revoked, and its claims wait.
  private func pay(_ claims: [String]) async throws {
    guard !claims.isEmpty else { return }
    var batch = ""
    let refusal = try await Nation.refusal {
      batch = try await story.bureau.pick(claims)
      try await story.nation.settle()
      while let state = try story.chain.value(FundState.self, Funds.asset(batch)),
        !repayLate || state.status != .ordered || state.waiting.fen >= 0,
        let step = story.bureau.nextStep(with: batch, state)
      {
        try await step()
      }
    }
    if let refusal {
      story.nation.history.append("the payment of \(claims) is refused: \(refusal)")
      guard !batch.isEmpty else { return }
      try await story.chain["treasurer"].end(batch: batch, with: "revoke", .of("treasurer"))
    }
    try await story.nation.settle()
    for finding in try await story.nation.judge.wrongBalances() where !hasBudget && remedies.isEmpty
    {
      story.nation.judge.note(finding.kind, finding.words)
    }
  }
}

extension String {
  /// Whether it has a text, and no longer number that begins with it.
  fileprivate func names(_ text: String) -> Bool {
    ranges(of: text).contains { self[$0.upperBound...].first?.isNumber != true }
  }
}
