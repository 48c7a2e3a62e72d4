import BuiltinContracts
import Clocks
import Documents
import Flows
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Two hospitals in Hainan that are paid by points in 2025. Each answers for itself.
struct PointStory {
  static let a = "H46010000012"
  static let b = "H46010000034"
  static let plan = "460100:DRG"
  static let terms = "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位,预算,结余留用,超支分担"
  static let sheets = [
    "\(terms)\n310,100,95%,0.5,2,100%,是,4,42000,85%,15%",
    "医疗机构,等级,系数\n\(a),三级,1.1\n\(b),二级,0.9",
    "病组编码,基准点数,次均费用,按床日\nG1,100,10000,\nG2,200,20000,\nKF,5,,是",
  ]
  static let withoutBudget = ["\(terms)\n310,100,95%,0.5,2,100%,是,4,,,"] + sheets.dropFirst()

  let nation: Nation
  let bureau: Bureau
  var chain: MemoryChain { bureau.chain }

  /// - Parameters:
  ///   - isNextYear: It is March 2026, and not October 2025.
  ///   - isAlone: The nation has no other chain, so the story has no invoices.
  init(sheets: [String]? = sheets, isNextYear: Bool = false, isAlone: Bool = false) async throws {
    nation = try await Nation(daysLater: isNextYear ? 145 : 0) { manifest in
      if isAlone {
        manifest.chains.removeLast(manifest.chains.count - 1)
        manifest.routers = []
        manifest.channels = []
      }
      for id in ["a", "b"] {
        try manifest.chains[0].participants?.add(id, of: id, roles: ["archivist"])
      }
    }
    bureau = Bureau(nation["hainan"])
    try chain.decide(
      [(Self.a, "a"), (Self.b, "b")].map { code, organisation in
        .with {
          ($0.setRegister.kind, $0.setRegister.prefix) = ("institution", code)
          $0.setRegister.organisation = organisation
        }
      })
    if let sheets { try await bureau.publishPlan(Self.plan, sheets) }
    try await bureau.publishPlan("460000:R7", [], sort: .rule)
  }

  func withdraw(_ publication: String) async throws {
    try await bureau.step("withdraw", Publications.asset(publication), as: "insurance")
    try await bureau.approvePlan(publication)
  }

  /// Records a stay in September, and gives its settlement's number.
  @discardableResult
  func settle(
    _ total: Int64, _ pooled: Int64, at hospital: String = a,
    change: (inout Bill) -> Void = { _ in }
  )
    async throws -> String
  {
    let isAlone = nation.chains.count == 1
    let earlier =
      isAlone
      ? chain.names(in: Settlements.name) : nation["finance"].names(in: InvoiceContract.name)
    let number = earlier.count + 1
    let bill = Bill(number, of: Visit(number).person, fen: total * 100) {
      ($0.hospital, $0.funds) = (hospital, ["310100": pooled * 100])
      change(&$0)
    }
    try await isAlone ? nation.recordSettlement(of: bill) : nation.record(bill)
    return bill.settlement
  }

  func refund(_ settlement: String) async throws {
    try await bureau.step("refund", Settlements.asset(settlement), as: "insurance")
    try await nation.settle()
  }

  @discardableResult
  func `import`(_ table: String, as member: String = "insurance", fund: String? = nil) async throws
    -> RecordImport<Statements>.Outcome
  {
    let session = chain[member]
    var records = RecordImport(
      try await RecordSubmitter<Statements>(
        session.ledger, as: session.identity, owner: nil, person: Bureau.staff(member),
        updates: false))
    records.clock = session.clock
    var reading = CaseReading()
    reading.region = "460000"
    reading.fund = fund
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).csv")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(table.utf8).write(to: file)
    return try await records.run(FileList([file.path]), reading: reading)
  }

  /// Imports rows of 结算ID, 病组编码, 床日 and 病例系数, and has them confirmed.
  func group(_ rows: String...) async throws {
    let outcome = try await `import`((["结算ID,病组编码,床日,病例系数"] + rows).joined(separator: "\n"))
    try #require(outcome.refused.isEmpty, "\(outcome.refused)")
    try await confirm()
  }

  /// The same for rows of 结算ID, 规则, 基金 and 扣款金额.
  func find(_ rows: String..., confirms: Bool = true) async throws {
    let outcome = try await `import`((["结算ID,规则,基金,扣款金额"] + rows).joined(separator: "\n"))
    try #require(outcome.refused.isEmpty, "\(outcome.refused)")
    if confirms { try await confirm() }
  }

  func statements(_ status: StatementState.Status) throws -> [(name: String, state: StatementState)]
  {
    try chain.records(StatementState.self, Statements.name).filter { $1.status == status }
  }

  /// Each hospital confirms its statements, after its own calculation of a year's.
  func confirm() async throws {
    for (name, statement) in try statements(.issued) {
      let member = statement.facts.recipient == Self.a ? "a" : "b"
      let session = chain[member]
      let plan = try await Statements.plan(
        "confirm", with: name, statement, .of(member), in: session)
      try await session.submit(#require(plan))
    }
  }

  /// - Parameter period: A month of 2025 from 1, any month as yyyymm, or a year.
  func steps(_ period: Int, as member: String) throws -> WholeMonth {
    WholeMonth(
      try #require(MonthOrYear("\(period > 12 ? period : 202_500 + period)")), in: chain[member])
  }

  @discardableResult
  func claim(_ period: Int = 9) async throws -> MonthReport {
    try await steps(period, as: "insurance").claim(in: "460000", .of("insurance"))
  }

  @discardableResult
  func decide(_ step: WholeMonth.Step, _ period: Int = 9) async throws -> MonthReport {
    let member = step == .approve ? "review-2" : "review-1"
    return try await steps(period, as: member).decide(
      step, .of(member), despiteDifferences: false, totalFen: nil)
  }

  /// The last reviewer passes the objections to a hospital's claims by its name.
  @discardableResult
  func override(_ period: Int = 9, of hospital: String = a, because reason: String = "已核实")
    async throws -> MonthReport
  {
    var named = try steps(period, as: "review-2")
    named.institutions = [hospital]
    return try await named.decide(
      .approve, Decision(reason: reason, by: Bureau.staff("review-2")), despiteDifferences: true,
      totalFen: nil)
  }

  /// Takes a period through its claims and both reviews, and gives all that stopped any of them.
  func objections(_ period: Int = 9) async throws -> String {
    let made = try await claim(period)
    try await namePayees(period)
    let reports = try await [made, decide(.review, period), decide(.approve, period)]
    return reports.flatMap(\.refusals).joined(separator: "\n")
  }

  /// The pooled money that a hospital's approved claims grant, by region.
  func granted(to hospital: String = a) throws -> [String: Int64] {
    let claims = try chain.records(ClaimState.self, Claims.name).map(\.state)
      .filter { $0.isGranted && $0.facts.institution == hospital }
    return Dictionary(claims.flatMap(\.regions).map { ($0.code, $0.fen) }, uniquingKeysWith: +)
  }

  func debts() async throws -> [Int64] { try await chain["insurance"].allDebts(by: nil).map(\.fen) }

  func namePayees(_ period: Int) async throws {
    let rows = [Self.a, Self.b].map {
      "\($0),\(Visit.hospitalName),\(Visit.account(ofInstitution: $0))"
    }
    for member in ["insurance", "review-1"] {
      _ = try await steps(period, as: member).namePayees(
        from: Array((["医疗机构,收款人,收款账号"] + rows).joined(separator: "\n").utf8), .of(member),
        replaces: false)
    }
  }

  /// Takes a period through its claims and both reviews.
  /// - Parameter objection: A part of the objection that hospital A's last review overrides.
  /// - Returns: The approved amounts, as `A month 100.00`.
  @discardableResult
  func approveAll(_ period: Int = 9, despite objection: String? = nil) async throws -> [String] {
    let made = try await claim(period)
    try await namePayees(period)
    var reports = try await [made, decide(.review, period), decide(.approve, period)]
    if let objection {
      #expect(reports[2].refusals.first?.contains(objection) == true, "\(reports[2].refusals)")
      reports[2] = try await override(period)
    }
    #expect(reports.flatMap(\.refusals).filter { !$0.hasPrefix("claim.cleared") } == [])
    return reports[2].rows.filter(\.isChanged).map { row in
      let words = [
        row.institution == Self.a ? "A" : "B", row.sort?.lowercased() ?? "month", row.fund,
      ]
      return (words.compactMap(\.self) + ["\(Fen(rawValue: row.fen))"]).joined(separator: " ")
    }
  }

  /// Issues the year's statements, has them confirmed, and approves the clearings.
  @discardableResult
  func clear() async throws -> [String] {
    #expect(try await claim(2_025).refusals == [])
    try await confirm()
    return try await approveAll(2_025)
  }

  @discardableResult
  func value(of plan: String = plan, through month: UInt32 = 202_512, approves: Bool = true)
    async throws -> String
  {
    let session = chain["insurance"]
    let (name, value, proposal) = try await session.proposeValue(
      of: plan, through: month, by: Bureau.staff("insurance"), progress: { _ in })
    if let proposal { try await session.submit(proposal) }
    if approves { try await bureau.approvePlan(name) }
    return "\(value.value)"
  }

  /// Tells the judge the pooled money that each hospital should have now.
  func expect(a: Int64, b: Int64 = 0) {
    nation.judge.papers.dues[Self.a, default: [:]][.pooled] = a
    nation.judge.papers.dues[Self.b, default: [:]][.pooled] = b
  }

  /// Pays a period in one batch.
  /// - Returns: The amounts of its payments, the least first.
  @discardableResult
  func pay(_ period: Int = 9) async throws -> [Int64] {
    let batch = "460000:P\(chain.names(in: Funds.name).count + 1)"
    _ = try await steps(period, as: "treasurer").pay(
      batch: batch,
      BatchTerms(bank: "bank", payer: Bureau.fundAccount, person: Bureau.staff("treasurer")))
    return try await finish(batch)
  }

  /// Takes a batch up to the bank's answer.
  func finish(_ batch: String) async throws -> [Int64] {
    try await nation.settle()
    while try await bureau.carryOn() { try await nation.settle() }
    return try chain.records(FundPaymentState.self, Payments.name).map(\.state)
      .filter { $0.facts.batch == batch && $0.status == .paid }.map(\.facts.amountFen).sorted()
  }

  /// Takes a batch of these claims through its reviews.
  /// - Returns: The marks that a reviewer sees, and the cause of the last review's refusal.
  func review(paying claims: [String]) async throws -> (marks: [BatchReview.Mark], refusal: String?)
  {
    let batch = try await bureau.pick(claims)
    try await nation.settle()
    let lines = try await chain["review-2"].inspect(batch: batch, for: "初审", by: nil).lines
    try await bureau.review(batch, "review", as: "review-1")
    try await bureau.review(batch, "recheck", as: "review-2")
    let refusal = await code { try await bureau.review(batch, "approve", as: "review-3") }
    return (lines.flatMap(\.marks), refusal)
  }

  /// A typed claim of hospital A, assessed.
  func type(
    _ business: String, _ fen: Int64, basis: String, period: Int = 202_512, corrects: String = ""
  ) async throws
    -> String
  {
    let name = "460000:T\(chain.names(in: Claims.name).count)"
    let facts: [String: Any] = [
      "business": business, "agency": "bureau", "insurance": "310", "period": period,
      "institution": Self.a, "date": chain["insurance"].today.number, "askedFen": fen,
      "basis": basis, "corrects": corrects,
    ]
    try await bureau.importClaim(["name": name, "facts": facts], updates: false)
    try await bureau.assessAsAsked(name)
    return name
  }

  /// A typed and confirmed statement of hospital A's year.
  /// - Returns: It as a claim's basis.
  func typeYear(_ fen: Int64, confirms: Bool = true) async throws -> String {
    let (session, name) = (chain["insurance"], "460000:G\(chain.names(in: Statements.name).count)")
    let facts = StatementFacts.with {
      ($0.sort, $0.recipient, $0.insurance, $0.period) = (.grouping, Self.a, "310", 202_512)
      ($0.dueMs, $0.lines) = (
        session.clock.nowMs() + 4 * 86_400_000, [StatementLine("DRG", fen: fen)]
      )
    }
    try await session.submit(session.issue([(name, facts)], updates: false, by: ""))
    if confirms { try await confirm() }
    return "statement/\(name)"
  }

  /// The clerk publishes a plan's next value by hand.
  /// - Returns: Its name.
  func typeValue(_ known: PlanValue, as figure: Figure) async throws -> String {
    let clerk = chain["insurance"]
    let count = chain.names(in: Publications.asset("").namespace).count {
      $0.hasPrefix("\(known.plan)-DZ")
    }
    let name = "\(known.plan)-DZ\(count + 1)"
    let typed = PlanValue(
      plan: known.plan, through: known.through, stays: known.stays, points: known.points,
      pooledFen: known.pooledFen, othersFen: known.othersFen, value: figure)
    let facts = PublicationFacts(
      .plan, title: "点值 \(known.value)", document: "", from: 20_250_101, until: 20_251_231)
    try await clerk.submit(
      clerk.publish(name, facts, documents: [typed.sortedJSON()], by: Bureau.staff("insurance")))
    return name
  }

  /// Both reviewers take one claim through the gate.
  func pass(_ claim: String) async throws {
    let (session, state) = (chain["review-1"], try #require(try bureau.claim(claim)))
    try await session.submit(
      ClaimGate.plan(.review, with: state, named: claim, .of("review-1"), in: session))
    try await bureau.approve(claim)
  }

  func view(of hospital: String = a, as member: String) async throws -> YearView {
    var year = try steps(2_025, as: member)
    year.institutions = [hospital]
    return try await #require(year.stays(by: nil).first)
  }

  /// The causes of the desk's to-dos.
  func todos() async throws -> [String] {
    try await nation.settle()
    return nation.desk("hainan/insurance").todos.compactMap(\.failure?.code).filter {
      ["claim.year_reopened", "publication.plan_unclear"].contains($0)
    }
  }
}

extension MonthReport {
  var refusals: [String] { rows.compactMap(\.refusal).map { "\($0)" } }
  var toDo: String { rows.flatMap(\.notes).map { "\($0)" }.joined(separator: "\n") }
}

/// The text of the error that some work ends with.
func failure(of work: () async throws -> Void) async -> String {
  do { try await work() } catch { return "\(error)" }
  return "nothing is refused"
}

extension Bureau {
  func publishPlan(
    _ name: String, _ sheets: [String], sort: PublicationFacts.Sort = .plan, year: UInt32 = 2_025
  ) async throws {
    let session = chain["insurance"]
    let facts = PublicationFacts(
      sort, title: "方案", document: "", from: year * 10_000 + 101, until: 0)
    try await session.submit(
      session.publish(
        name, facts, documents: sheets.map { Array($0.utf8) }, by: Bureau.staff("insurance")))
    try await approvePlan(name)
  }

  func approvePlan(_ publication: String) async throws {
    try await FrontEnd.commandLine.take(
      "approve", Publications.asset(publication), .of("review-1"), in: chain["review-1"])
  }
}
