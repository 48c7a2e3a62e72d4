import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// One province of a nation, with its first claim.
struct Office {
  let nation: Nation
  let bureau: Bureau
  private(set) var claim = ""
  private let province: String

  /// - Parameter rules: Under older ones, an earlier release approves and orders until the move.
  init(
    approving visit: Visit? = nil, in province: String = "hainan", rules: UInt64 = TestRules.version
  )
    async throws
  {
    nation = try await Nation(rules: Nation.everywhere(rules))
    bureau = Bureau(nation[province], hasEarlierRelease: true)
    self.province = province
    guard let visit else { return }
    try await nation.publish()
    claim = try await approve(visit)
  }

  var chain: MemoryChain { bureau.chain }

  /// The causes of the to-dos about the first claim.
  var todos: [String] {
    nation.desk("\(province)/insurance").todos.filter { $0.job.records == ["claim/\(claim)"] }
      .compactMap(\.failure?.code)
  }

  func paid(to account: String) -> Int64 {
    bureau.lines.filter { $0.isPaid && $0.account == account }.reduce(0) { $0 + $1.fen }
  }

  func debts() async throws -> [Int64] {
    try await nation.settle()
    return try await chain["insurance"].debts().map(\.fen)
  }

  func issue(_ invoice: String) async throws {
    try await nation.record(invoice: invoice)
    try await nation.settle()
  }

  func record(_ visit: Visit, day: String = "2025-07-07") async throws {
    let stated = "<SettlementDate>\(day.filter(\.isNumber))"
    try await issue(visit.invoiceFile().replacing("<SettlementDate>20250707", with: stated))
    guard visit.isSettled else { return }
    try await nation.record(settlement: visit.settlementFile(insuredIn: province, day: day))
    try await nation.settle()
  }

  func approve(_ visit: Visit) async throws -> String {
    try await record(visit)
    return try await approve(nation.apply(visit, in: province))
  }

  @discardableResult
  func approve(_ claim: String) async throws -> String {
    try await bureau.review(claim)
    try await bureau.decide(claim)
    try await nation.settle()
    try #require(bureau.claim(claim)?.status == .approved, "\(nation.desks.flatMap(\.todos))")
    return claim
  }

  /// The bank has not taken the file yet.
  @discardableResult
  func order(_ claims: [String]) async throws -> String {
    let batch = try await bureau.pick(claims)
    try await nation.settle()
    while try chain.value(FundState.self, Funds.asset(batch))?.status != .ordered,
      try await bureau.carryOn()
    {}
    return batch
  }

  @discardableResult
  func pay(_ claim: String) async throws -> String {
    let batch = try await bureau.pick([claim])
    try await finishBatches()
    return batch
  }

  /// The patient pays a recovery.
  func collect(_ claim: String, from visit: Visit) async throws {
    try await nation.settle()
    let payee = try PayeeEntry(claim: claim, name: Visit.patientName, account: visit.account)
    for member in ["insurance", "review-1"] {
      try await chain[member].submit(
        chain[member].namePayee(payee, .of(member), replaces: false).plan)
    }
    let batch = try await order([claim])
    try await chain["bank"].report(
      .one(("\(batch)-1", .paid, "", "")), to: batch, needsNumber: true)
  }

  func finishBatches() async throws {
    try await nation.settle()
    while try await bureau.carryOn() {}
    try await nation.settle()
  }
}

/// The code of the refusal that some work meets.
func code(of work: () async throws -> Void) async -> String? {
  do { try await work() } catch {
    return (error as? LedgerClientFault)?.refusalCode ?? "\(error)"
  }
  return nil
}
