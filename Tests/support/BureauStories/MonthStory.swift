import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import Flows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// One hospital in Hainan, which treats Hainan's and Beijing's insured in 2025.
struct MonthStory {
  static let hospital: String = "H46010000012"

  let nation: Nation
  let care: Bureau
  let home: Bureau

  /// Under older rules, an earlier release approves and orders until the move.
  init(care: UInt64, home: UInt64, without disabled: RuleChange? = nil) async throws {
    nation = try await Nation(rules: ["hainan": care, "beijing": home], without: disabled)
    self.care = Bureau(nation["hainan"], hasEarlierRelease: true)
    self.home = Bureau(nation["beijing"], hasEarlierRelease: true)
  }

  /// Records a stay with this pooled share.
  @discardableResult
  func settle(_ fen: Int64, of region: String = "110100", on day: UInt32 = 20_250_910) async throws
    -> Bill
  {
    let number = nation["finance"].names(in: InvoiceContract.name).count + 1
    let bill = Bill(number, of: Visit(number).person, fen: 2 * fen) {
      ($0.home, $0.funds, $0.day) = (region, ["310100": fen], day)
    }
    try await nation.record(bill)
    return bill
  }

  func refund(_ bill: Bill) async throws {
    try await care.step("refund", Settlements.asset(bill.settlement), as: "insurance")
    try await nation.settle()
  }

  /// Both provinces claim a month with each other.
  func clear(_ month: Int) async throws {
    for (bureau, region) in [(care, "460000"), (home, "110000")] {
      let made = try await bureau.month(month, as: "insurance").claimBetweenProvinces(
        in: region, .of("insurance"))
      #expect(made.rows.compactMap(\.refusal).map { "\($0)" } == [])
    }
    try await nation.settle()
  }

  /// Hainan claims the hospital's month, and its reviewers decide.
  /// - Returns: The approved amount, and the refusals.
  @discardableResult
  func claim(_ month: Int = 9) async throws -> (fen: Int64, refusals: [String]) {
    let made = try await care.month(month, as: "insurance").claim(in: "460000", .of("insurance"))
    let approved = try await care.approveMonth(month)
    // A claim that the first review refused still waits for it.
    let left = try await care.month(month, as: "review-1").decide(
      .review, .of("review-1"), despiteDifferences: false, totalFen: nil)
    let rows = made.rows + left.rows + approved.rows
    return (approved.changedFen, rows.compactMap(\.refusal).map { "\($0)" })
  }

  func approved(in bureau: Bureau) throws -> [String] {
    try bureau.chain.records(ClaimState.self, Claims.name)
      .filter { $0.state.status == .approved && !$0.state.head.hasOrigin }.map(\.name)
  }

  /// Beijing approves a month's claims, and pays all that are approved.
  func pay(_ month: Int) async throws {
    let rows = try await home.approveMonth(month).rows
    #expect(rows.compactMap(\.refusal).map { "\($0)" } == [])
    try await home.pay(approved(in: home), in: nation)
  }

  func owed(to bureau: Bureau) async throws -> [Int64] {
    try await bureau.chain["insurance"].debts().map(\.fen)
  }

  /// The causes of the to-dos about claims, once each has been tried again.
  func todos(of bureau: Bureau) async throws -> [String] {
    nation.pass(seconds: 3_600)
    try await nation.settle()
    return nation.desk("\(bureau.chain.name)/insurance").todos.compactMap(\.failure?.code)
      .filter { $0.hasPrefix("claim.") }
  }

  /// The settlements that September's JSON names as left out.
  func leftOut(in bureau: Bureau) async throws -> Set<String> {
    struct Entry: Decodable { let settlement: String }
    struct Row: Decodable { let leftOut: [Entry]? }
    let json = try await JSONEncoder().encode(bureau.month(as: "insurance").report().rows)
    return try Set(
      JSONDecoder().decode([Row].self, from: json).flatMap { $0.leftOut ?? [] }.map(\.settlement))
  }

  /// Clears the hospital's year by a new statement.
  @discardableResult
  func clearYear(due: Int64, granting fen: Int64) async throws -> String {
    let (handler, count) = (care.chain["insurance"], care.chain.names(in: Statements.name).count)
    let (statement, name) = ("460000:G\(count)", "460000:N\(count)")
    if count == 0 {
      try care.chain.decide([
        .with { ($0.setRegister.kind, $0.setRegister.organisation) = ("institution", "bank") }
      ])
    }
    let issue = MethodHandle<StatementIssue>(StatementContract.contract, "issue")
    try await handler.submit(
      issue {
        ($0.draft.name, $0.facts.sort) = (statement, .grouping)
        ($0.facts.recipient, $0.facts.insurance) = (Self.hospital, "310")
        ($0.facts.date, $0.facts.period) = (handler.today.number, 202_512)
        $0.facts.dueMs = handler.clock.nowMs() + 4 * 86_400_000
        $0.facts.lines = [StatementLine("DRG", fen: due)]
      })
    nation.pass(seconds: 4 * 86_400)
    try await nation.settle()
    try await care.step("uphold", Statements.asset(statement), as: "review-1")
    let facts: [String: Any] = [
      "business": "CLEARING", "agency": "bureau", "insurance": "310", "period": 202_512,
      "institution": Self.hospital, "date": handler.today.number, "askedFen": fen,
      "basis": "statement/\(statement)",
    ]
    try await care.importClaim(["name": name, "facts": facts], updates: false)
    try await care.assessAsAsked(name)
    try await care.step("review", Claims.asset(name), as: "review-1")
    try await care.approve(name)
    return name
  }
}
