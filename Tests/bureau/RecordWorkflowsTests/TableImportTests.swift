import BuiltinContracts
import ChainWorkflows
import ClaimWorkflows
import Documents
import Foundation
import LedgerClient
import PaymentWorkflows
import RecordWorkflows
import TestSupport
import Testing
import Wording

@testable import MemoryNation

@Suite struct TableImportTests {
  private static let claims = """
    受理单号,身份证号,业务类型,险种,申请日期,申报金额（元）,依据
    460000:C1,990101198001010110,退费,职工医保,2025/10/9,170.97,task/460000:T1

    """

  private let chain: MemoryChain

  init() throws {
    chain = try MemoryChain()
  }

  @Test("A row of claims is recorded, and a bad row beside it is named")
  func claimRows() async throws {
    let bad = "460000:C2,9.90101E+17,退费,310,45939,1,task/460000:T2\n460000:C3,X3,退款,310,45939,1,\n"
    let (outcome, said) = try await run(Claims.self, Self.claims + bad)
    #expect(outcome.recorded == 1 && outcome.refused.count == 2)
    let facts = try await chain.ledger.existing(ClaimState.self, Claims.asset("460000:C1")).facts
    #expect((facts.business, facts.insurance, facts.date) == (.refund, "310", 20_251_009))
    #expect(facts.askedFen == 17_097 && facts.agency == "insurance-bureau")
    for part in ["申报金额（元） → 申请金额", "the agency is", "line 3, 身份证号", "“退款”", "零星报销"] {
      #expect(said.contains(part), "\(part)")
    }
  }

  @Test("A table without a needed column records nothing, and names the headings that it may have")
  func missingColumn() async throws {
    let (outcome, said) = try await run(Claims.self, Self.claims.replacing("申报金额", with: "钱"))
    #expect(outcome.recorded == 0 && said.contains("no column 申请金额") && said.contains("申报金额"))
  }

  @Test("A wrong sum, another currency and a second region code record nothing")
  func contradictions() async throws {
    func adding(_ heading: String, _ cell: String) -> String {
      Self.claims.replacing("依据", with: "依据,\(heading)").replacing("T1", with: "T1,\(cell)")
    }
    let tables = [Self.claims + "合计,,,,,999,\n", adding("币种", "USD"), adding("统筹区", "110000")]
    for (table, value) in zip(tables, ["999", "USD", "110000"]) {
      let (outcome, said) = try await run(Claims.self, table)
      #expect(outcome.recorded == 0 && said.contains(value), "\(said)")
    }
  }

  @Test("An enrolment that has ended needs its last day, and stands in one row")
  func enrolmentDoubts() async throws {
    let table = """
      身份证号,统筹区,险种,参保日期,参保状态,结束日期
      X1,460100,310,20250101,停保,
      X2,460100,301,20250101,正常,
      X2,460100,301,20250101,停保,20250630

      """
    let (outcome, said) = try await run(Accounts.self, table)
    #expect(outcome.recorded == 1 && outcome.refused.count == 2)
    for part in ["“停保”", "an earlier row", "not a national code"] { #expect(said.contains(part)) }
  }

  @Test(
    "A text that identifies nobody becomes no person, by any way",
    arguments: ["460106********9865", "460106201101199000"])
  func nobody(_ text: String) async throws {
    let line = #"{"name": "460000:C1", "person": "\#(text)", "facts": {}}"#
    let runs = try await [
      run(Claims.self, Self.claims.replacing("990101198001010110", with: text)).said,
      run(Claims.self, line, ending: "jsonl").said,
      run(Accounts.self, "身份证号,统筹区,开始日期,登记类别\n\(text),460000,2025-01-01,黑名单\n").said,
    ]
    #expect(try await chain.ledger.record(Claims.asset("460000:C1")).record == nil)
    for said in runs {
      #expect(said.contains("person.not_identified") && !said.contains(text))
    }
    let clerk = chain["insurance"]
    await #expect(throws: DocumentFault.self) {
      try await clerk.change(accountOf: .person(text), .open(region: "460000", insurance: "310"))
    }
    // What a release recorded under it is still found.
    let tag = try await chain.ledger.blindIndex(for: clerk.identity).person(text)
    #expect(try await clerk.tags(of: .person(text)) == [tag])
  }

  @Test("A table with a hidden row records nothing")
  func hiddenRow() async throws {
    let (outcome, said) = try await run(Claims.self, fixture: "offices/claims-hidden-row.xlsx")
    #expect(outcome.recorded == 0 && said.contains("--cells visible"))
  }

  @Test("A claim's region code is never assumed")
  func region() async throws {
    let bare = Self.claims.replacing("460000:C1", with: "C1")
    #expect(try await run(Claims.self, bare).said.contains("统筹区"))
    #expect(try await run(Claims.self, bare, region: "460000").outcome.recorded == 1)
  }

  @Test("The workbook of claims is read, and the ledger asks for the invoices that it lacks")
  func claimWorkbook() async throws {
    let said = try await run(Claims.self, fixture: "claims.xlsx", region: "460000").said
    #expect(said.contains("460000:C-9") && said.contains("facts.invoices"), "\(said)")
  }

  @Test("The same claims are known after their assessment, and other ones are not")
  func importedAgain() async throws {
    _ = try await run(Claims.self, Self.claims)
    let clerk = chain["insurance"]
    for step in ["accept", "assess"] {
      #expect(try await clerk.step(step, withClaims: ["460000:C1"], Decision()) { _, _ in } == 0)
    }
    #expect(try await run(Claims.self, Self.claims).outcome.known == 1)
    for (old, new) in [("170.97", "170.98"), ("990101198001010110", "X2")] {
      let other = Self.claims.replacing(old, with: new)
      #expect(try await run(Claims.self, other).outcome.refused.count == 1)
    }
  }

  @Test("An enrolment opens its account and waits for a second member; repeating is safe")
  func enrolments() async throws {
    #expect(try await run(Accounts.self, fixture: "enrolment.xlsx").outcome.recorded == 1)
    let owner = AccountOwner.person("990101198001010110")
    let asset = Accounts.asset(try await chain["insurance"].account(of: owner))
    let entry = try await chain.ledger.existing(AccountState.self, asset).standings[0]
    #expect((entry.kind, entry.place, entry.scope) == (.enrolment, "460100", "390"))
    #expect(entry.fromDate == 20_250_101 && entry.status == .proposed)
    #expect(try await run(Accounts.self, fixture: "enrolment.xlsx").outcome.known == 1)
    let reviewer = chain["review-1"]
    let confirmation = try await chain["insurance"].change(
      accountOf: owner, .confirm((.enrolment, entry.number), reason: ""))
    try await reviewer.submit(reviewer.naming(Bureau.staff("review-1"), in: confirmation))
    #expect(try await run(Accounts.self, fixture: "enrolment.xlsx").outcome.known == 1)
    let list = "证件号码,统筹区,名单类别,开始日期\n990101198001010110,460100,黑名单,2025-02-01\n"
    #expect(try await run(Accounts.self, list).outcome.recorded == 1)
    let kinds = try await chain.ledger.existing(AccountState.self, asset).standings.map(\.kind)
    #expect(kinds == [.enrolment, .black])
  }

  @Test(
    "A bad line of JSON names its field and value",
    arguments: [
      (#""facts": {"business": "refund"}"#, #"'facts.business' is "refund": use REMOTE, "#),
      (#""facts": {"askedFen": 170.97}"#, "'facts.askedFen' is 170.97: give a whole number of fen"),
      (#""facts": {"date": "2025-10-09"}"#, #"'facts.date' is "2025-10-09": give the day"#),
      (#""facts": {"invoices": "1:2"}"#, #"'facts.invoices' is "1:2": give a list"#),
      (#""facts": {"invoices": ["1:2", 3]}"#, "'facts.invoices[1]' is 3: give a text"),
      (#""facts": {"assessment": {"fen": 1}}"#, "'facts.assessment' has no field 'fen'"),
      (#""facts": {}, "person": 990101198001010110"#, "'person' is not a text"),
    ])
  func badLines(_ members: String, _ reason: String) async throws {
    let said = try await run(Claims.self, #"{"name": "460000:C1", \#(members)}"#, ending: "jsonl")
      .said
    #expect(said.contains(reason), "\(said)")
  }

  @Test("A list of claims is a text of names, a table, or a workbook")
  func lists() throws {
    for text in [
      "\u{FEFF}460000:C1\r\n460000:C2", "受理单号\n460000:C1 460000:C2",
      "统筹区,受理号\n460000,C1\n460000,C2\n",
    ] {
      #expect(try Claims.names(in: Array(text.utf8)) == ["460000:C1", "460000:C2"])
    }
  }

  private func run<Kind: RecordDomain>(
    _ kind: Kind.Type, _ text: String, ending: String = "csv", region: String? = nil
  ) async throws -> (outcome: RecordImport<Kind>.Outcome, said: String)
  where Kind.Reading == LinesAndTables {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).\(ending)")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(text.utf8).write(to: file)
    return try await run(kind, file, region: region)
  }

  private func run<Kind: RecordDomain>(_ kind: Kind.Type, fixture: String, region: String? = nil)
    async throws -> (outcome: RecordImport<Kind>.Outcome, said: String)
  where Kind.Reading == LinesAndTables {
    try await run(kind, Checkout.fixtures.appending(path: "tables/\(fixture)"), region: region)
  }

  private func run<Kind: RecordDomain>(_ kind: Kind.Type, _ file: URL, region: String?)
    async throws -> (outcome: RecordImport<Kind>.Outcome, said: String)
  where Kind.Reading == LinesAndTables {
    var said = ""
    var records = RecordImport(
      try await RecordSubmitter<Kind>(
        chain.ledger, as: chain["insurance"].identity, owner: nil,
        person: Bureau.staff("insurance"), updates: false))
    records.show = { said += "\($1)\n" }
    records.tableNoted = { said += "\($1)\n" }
    var reading = LinesAndTables()
    reading.region = region
    let outcome = try await records.run(FileList([file.path]), reading: reading)
    return (outcome, said)
  }
}
