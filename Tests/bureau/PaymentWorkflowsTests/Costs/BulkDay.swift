import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Testing
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Runs each bulk command for so many persons and institutions, and notes its cost.
final class BulkDay {
  private(set) var costs: [String: WatchedClient.Cost] = [:]
  private let client: WatchedClient
  private let numbers: ClosedRange<Int>
  private var round = 1

  init(on chain: MemoryChain, size: Int) {
    (client, numbers) = (WatchedClient(of: chain), 1...size)
  }

  /// In a second round everybody has an earlier claim and payment, and the month a late settlement.
  func run(rounds: Int) async throws {
    _ = try await client.ledger.standing()
    let rows = numbers.map { "\(Self.person($0)),460100,310,2025-01-01" }
    try await record(Accounts.self, ["身份证号,统筹区,险种,开始日期"] + rows, as: "csv")
    while round <= rounds {
      try await allowances()
      try await month()
      round += 1
    }
  }

  private static func person(_ number: Int) -> String {
    let digits = "11010119700307\(100 + number)"
    return digits + IdentityNumber.checkDigit(of: digits.compactMap(\.wholeNumberValue))
  }

  private func measure(_ name: String, as member: String, _ work: (Session) async throws -> Void)
    async throws
  {
    costs["\(name), \(member), round \(round)"] = try await client.cost {
      try await work(client[member])
    }
  }

  private func record<Kind: RecordDomain>(
    _: Kind.Type, _ lines: [String], as ending: String = "jsonl"
  )
    async throws
  {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).\(ending)")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(lines.joined(separator: "\n").utf8).write(to: file)
    try await measure("\(Kind.name) import", as: Kind.recorder) { session in
      var records = RecordImport(
        try await RecordSubmitter<Kind>(
          session.ledger, as: session.identity, owner: nil, person: Bureau.staff(Kind.recorder),
          updates: false))
      let outcome = try await records.run(FileList([file.path]), reading: Kind.Reading())
      try #require(outcome.recorded == numbers.count, "\(outcome.refused)")
    }
  }

  private func each(_ step: String, _ names: [String], as member: String) async throws {
    try await measure("claim each \(step) of \(names[0])", as: member) {
      _ = try await $0.step(step, withClaims: names, .of($0)) {
        Issue.record("\($0): \($1.sentence)")
      }
    }
  }

  private func allowances() async throws {
    let names = numbers.map { "460000:C\(round)-\($0)" }
    try await record(
      Claims.self,
      zip(numbers, names).map { number, name in
        """
        {"name": "\(name)", "person": "\(Self.person(number))", "facts": {"business": \
        "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310", "date": 20251009, \
        "askedFen": 10000, "basis": "filing/\(name)"}}
        """
      })
    for step in ["accept", "assess"] { try await each(step, names, as: "insurance") }
    let payees = try zip(numbers, names).map {
      try PayeeEntry(claim: $1, name: "示例人", account: MemoryChain.account($0))
    }
    for member in ["insurance", "review-1"] {
      try await measure("claim payees", as: member) { try await $0.namePayees(payees, .of($0)) }
    }
    try await measure("claim confirm-basis", as: "review-1") {
      try await $0.confirmBasis(ofClaims: names, .of($0))
    }
    try await each("review", names, as: "review-1")
    try await each("approve", names, as: "review-2")
    try await measure("fund pick", as: "treasurer") {
      try await $0.generate(batch: "460000:B\(round)", paying: names, terms)
    }
    try await pay("460000:B\(round)")
  }

  private var terms: BatchTerms {
    BatchTerms(bank: "bank", payer: MemoryChain.payer, person: Bureau.staff("treasurer"))
  }

  private func pay(_ batch: String) async throws {
    try await client.chain.step("accept", Funds.asset(batch), as: "treasurer")
    for (number, step) in zip(1..., ["review", "recheck", "approve"]) {
      try await measure("fund \(step) \(batch)", as: "review-\(number)") {
        try await $0.submit($0.review(batch: batch, step: step, .of($0)))
      }
    }
    var order: [UInt8] = []
    try await measure("fund order \(batch)", as: "treasurer") {
      try await $0.order(
        batch: batch, as: .text, from: MemoryChain.payer, over: nil, .of($0), checksPayees: true
      ) { file, _ in order = file }
    }
    try await measure("fund receive \(batch)", as: "bank") {
      try await $0.submit($0.receive(order: order, of: batch, .of($0)))
    }
    let lines = order.split { $0 == 10 || $0 == 13 }
    let answer = lines[0] + [10] + lines.dropFirst().flatMap { $0 + Array("|0000|\n".utf8) }
    try await measure("fund report \(batch)", as: "bank") {
      try await $0.report(.file(Array(answer), name: "answer"), to: batch, needsNumber: true)
    }
    try await measure("statement check \(batch)", as: "auditor") { session in
      let first = try #require(CalendarDate(number: 20_251_001))
      var check = MoneyCheck(session.ledger, insurance: "310", month: first, readsRecords: true)
      try await check.check(bank: "bank", form: nil)
      #expect(check.differences.isEmpty && check.counts.agree > 0)
    }
    try await measure("statement report \(batch)", as: "insurance") { session in
      var reports = FundReports(
        try #require(CalendarDate(number: 20_251_001)), by: nil, in: session)
      reports.insurance = "310"
      #expect(try await reports.issue().contains { $0.bankFen > 0 })
    }
  }

  private func month() async throws {
    try await record(
      Settlements.self,
      numbers.map { number in
        """
        {"name": "460000:S\(round)-\(number)", "person": "\(Self.person(number))", "facts": \
        {"carePlace": "460000", "enrolmentPlace": "460100", "date": 2025090\(round), \
        "institution": "H\(number)", "institutionName": "H", "insurance": "310", \
        "totalFen": 30000, "pooledFen": 20000, "cashFen": 10000}}
        """
      })
    try await month("claim", as: "insurance") { try await $0.claim(in: "460000", .of($0.session)) }
    let rows = ["医疗机构,收款人,收款账号"] + numbers.map { "H\($0),示例医院,\(MemoryChain.account($0))" }
    let table = round == 1 ? Array(rows.joined(separator: "\n").utf8) : nil
    if table == nil { try await typeStandingPayees() }
    for member in ["insurance", "review-1"] {
      try await month("payees", as: member) {
        try await $0.namePayees(from: table, .of($0.session), replaces: false)
      }
    }
    for (step, member) in [(WholeMonth.Step.review, "review-1"), (.approve, "review-2")] {
      try await month("\(step)", as: member) {
        try await $0.decide(step, .of($0.session), despiteDifferences: false, totalFen: nil)
      }
    }
    try await month("pay", as: "treasurer") { try await $0.pay(batch: "460000:M\(round)", terms) }
    try await pay("460000:M\(round)")
  }

  private func typeStandingPayees() async throws {
    for number in numbers {
      let unit = AccountOwner.unit("H\(number)")
      try await client["insurance"].openMissingAccount(of: unit, name: nil, region: "460000")
      let payee = try StandingPayee(
        for: .medical, name: "示例医院", account: MemoryChain.account(number))
      for session in [client["insurance"], client["review-1"]] {
        try await session.submit(#require(session.typePayee(payee, of: unit, .of(session)).plan))
      }
    }
  }

  private func month(
    _ name: String, as member: String, _ work: (WholeMonth) async throws -> MonthReport
  )
    async throws
  {
    let first = try #require(CalendarDate(number: 20_250_901))
    try await measure("month \(name)", as: member) { session in
      let report = try await work(WholeMonth(first, in: session))
      #expect(report.changed == numbers.count, "\(name): \(report.rows.map(\.refusal))")
    }
  }
}

extension Decision {
  fileprivate static func of(_ session: Session) -> Decision { .of(session.identity.member) }
}
