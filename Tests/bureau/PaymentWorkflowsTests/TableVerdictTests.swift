import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing
import Wire
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A new `TableKind` does not compile without a sample and an import here.
@Suite struct TableVerdictTests {
  private static let person: String = "460106201101199865"
  private static let policy: String = "460000:DY"
  private let chain: MemoryChain
  private let day: CalendarDate

  init() throws {
    chain = try MemoryChain(rules: TestRules.atLeast(4))
    day = try #require(CalendarDate(number: 20_250_101))
  }

  /// Headings, a right row, and a row that only the kind's own reader refuses.
  private static func sample(_ kind: TableKind) -> (head: String, row: String, bad: String) {
    let (account, paper) = (
      MemoryChain.account(1),
      "123456,46060125,2024-09-10,2024-09-10,住院,H46010000034,示例医院,\(person),周伟"
    )
    return switch kind {
    case .claim:
      (
        "受理单号,业务类别,险种,申请日期,身份证号,申请金额", "460000:T1,零星报销,310,2025-01-01,\(person),5",
        "460000:T2,报账,310,2025-01-01,\(person),5"
      )
    case .account:
      ("身份证号,统筹区,险种,开始日期", "\(person),460100,310,2025-01-01", "\(person),460100,310,2025-01-01")
    case .moves: ("身份证号,转出单位,转入单位", "\(person),A,B", "\(person),A,C")
    case .rights: ("角色,渠道,事项,范围", "经办,镇街端,findPerson,本单位", "经办,镇街端,events,全部")
    case .payees: ("进账单号,受理单号,收款人,收款账号,金额", MemoryChain.row(1), "P2,C2,N2,1234567,5")
    case .answer: ("收款账号,收款人,币种,处理结果,金额", "\(account),N1,人民币,成功,101", "\(account),N1,美元,成功,101")
    case .catalogue: ("目录编码,名称,收费项目等级", "XA01,示例药,甲", "XA02,示例药,丁")
    case .policy: ("基金,险种,累计方式,支付比例,起付线", "统筹,310,每次,80%,500", "大病,390,年度,60%,5000")
    case .paper:
      (
        "票据号码,票据代码,开票日期,就诊日期,医疗类别,医疗机构,医疗机构名称,身份证号,姓名,金额,基金支付",
        "\(paper),50000,39200", "7\(paper),100,200"
      )
    case .settlements: ("医疗费总额,结算ID,就诊ID,基金支付总额", "100,S1,M1,60", "100,,M2,60")
    case .claimPayees: ("受理单号,收款人,收款账号", "460000:C1,N1,\(account)", "460000:C2,N2,1234567")
    case .monthPayees: ("医疗机构,收款人,收款账号", "H1,甲院,\(account)", "H1,乙院,\(account)")
    case .codes: ("代码类别,代码,含义", "医疗类别,9901,门诊", "医疗类别,9902,大病")
    case .groups: ("结算ID,病组编码,床日", "460000:S1,按项目,3", "460000:S2,按项目,1.5")
    case .findings: ("结算ID,规则,基金,扣款金额", "460000:S1,R7,统筹,5", "460000:S2,R7,统筹,-5")
    case .plan:
      (
        "险种,点值,预付比例,低倍率,高倍率,追加比例,偏差乘系数,点数小数位", "310,100,95%,0.5,2,100%,是,4",
        "390,100,95%,0.5,2,100%,是,4"
      )
    case .distinct: ("结算ID,理由", "460000:S1,两个科室", "460000:S2,")
    case .claimList: ("受理单号,统筹区", "C1,460000", "110000:C2,460000")
    }
  }

  @Test(
    "Preview, import and 'read' give one verdict, and name the same parts",
    arguments: TableKind.allCases)
  func verdicts(_ kind: TableKind) async throws {
    if [.payees, .answer].contains(kind) { try await chain.approveAllowances(1) }
    if kind == .answer {
      try await chain.generate("B1", [MemoryChain.row(1)])
      try await chain.approve(batch: "B1")
      try await chain.order("B1")
    }
    if [.groups, .findings].contains(kind) { try await settleUnderRule() }
    let (head, row, bad) = Self.sample(kind)
    let others =
      kind == .plan ? [["医疗机构,系数", "H1,1"], ["病组编码,基准点数,次均费用", "G1,100,10000"]] : []
    var faulty = [Self.workbook(sheets: [[head, row, bad]] + others)]
    // A further sheet with one column is no table.
    if ![.claimList, .distinct].contains(kind) {
      let further = [head, row].map { String($0.drop { $0 != "," }.dropFirst()) }
      faulty.append(Self.workbook(sheets: [[head, row], further] + others))
    }
    if [.claim, .payees, .answer, .paper].contains(kind) {
      faulty.append(Self.workbook([head, row, "合计" + head.filter { $0 == "," } + "1"]))
    }
    for file in faulty {
      let text = String(decoding: file, as: UTF8.self)
      let shown = #expect(throws: (any Error).self, "\(text)") { try preview(kind, file) }
      let real = await #expect(throws: (any Error).self, "\(text)") { try await run(kind, file) }
      #expect(shown.map(Self.reason) == real.map(Self.reason), "\(text)")
      #expect(throws: DocumentFault.self, "\(text)") { try read(file) }
    }
    let file = Self.workbook(
      sheets: [[head + ",备注", row + ",急件,另议", "注：,退休人员另行规定"], ["封面"]] + others)
    let (shown, real) = (try preview(kind, file), try await run(kind, file))
    #expect(shown.allSatisfy { note in real.contains { $0.hasSuffix(note) } }, "\(shown) \(real)")
    for part in ["备注", "另议", "退休人员另行规定", "表2"] {
      #expect(shown.contains { $0.contains(part) }, "\(part): \(shown)")
    }
    try read(file)
  }

  @Test("Each reader of tables with headings belongs to a kind")
  func readers() throws {
    let sources = Checkout.fixtures.appending(path: "../../Sources").standardized
    let found = try FileManager.default.subpathsOfDirectory(atPath: sources.path).filter { path in
      guard path.hasSuffix(".swift"), !path.contains("Generated") else { return false }
      let text = try Data(contentsOf: sources.appending(path: path))
      return ["HeadedTable.all(", "HeadedTable.one(", " RecordTable(", " ContentRows("].contains {
        text.range(of: Data($0.utf8)) != nil
      }
    }
    let known: Set = [
      "CatalogueReader", "ClaimTable", "EnrolmentTable", "MeaningTable", "PaperTable", "PayeeTable",
      "PaymentTable", "CaseRows", "CasePlan+Reading", "MoveTable", "RightsTable",
      "PolicyTable", "RecordTable", "SettlementLine", "WholeMonth+Paying", "WholeMonth+Twins",
      // It is a `FileContent`, and its import refuses single rows. `ArchiveFilingTests` has both.
      "ArchiveDescription+Table",
    ]
    let names = found.map { URL(filePath: $0).deletingPathExtension().lastPathComponent }
    #expect(Set(names) == known, "give a new table a case of TableKind")
  }

  @Test(
    "Figures in a paper's unread column refuse it, and words and numbers do not",
    arguments: [
      ("大病保险支付", "3000", "table.unread_column"), ("", "3000.00", "table.unread_column"),
      ("补助", "0.3万", "table.unread_column"), ("其中大病保险（万元）", "0.3", "payment.other_unit"),
      ("大病保险支付", "0", nil), ("住院号", "3000", nil), ("电话", "13900000000", nil), ("科室", "内科", nil),
    ] as [(String, String, String?)])
  func paperColumn(heading: String, cell: String, code: String?) {
    let (head, row, _) = Self.sample(.paper)
    #expect(self.code(.paper, Self.workbook(["\(head),\(heading)", "\(row),\(cell)"])) == code)
  }

  @Test("A sum counts an invoice with several lines once, and 'read' takes it for no catalogue")
  func paperLines() throws {
    let (head, row, _) = Self.sample(.paper)
    let rows = ["序号,\(head),项目编码,项目名称,项目金额", "1,\(row),X1,药,20000", "2,\(row),X2,床位,30000"]
    let file = Self.workbook(rows + ["合计,,,,,,,,,,50000,39200,,,50000"])
    #expect(try read(file)?.kind.key == "paperTable")
    #expect(code(.paper, Self.workbook(rows + ["合计,,,,,,,,,,60000"])) == "document.amounts_differ")
  }

  @Test("A plan whose figures would fit a line of settlements is read as a plan")
  func planOfFractions() throws {
    let terms = [Self.sample(.plan).head, "310,100,0.95,0.5,2,0.8,是,4"]
    let file = Self.workbook(terms, ["医疗机构,系数", "H1,1"], ["病组编码,基准点数", "G1,100"])
    #expect(try read(file)?.kind.key == "plan")
  }

  @Test("A policy's further sheet with amounts refuses it, however few its headings")
  func smallSheet() {
    let (head, row, _) = Self.sample(.policy)
    #expect(
      code(.policy, Self.workbook([head, row], ["人员类别,起付线", "退休,300"])) == "table.unread_sheet")
  }

  @Test(
    "A publication is made with its table or not at all", arguments: [TableKind.policy, .catalogue])
  func publishing(_ kind: TableKind) async throws {
    let (head, row, bad) = Self.sample(kind)
    let other = Self.sample(kind == .policy ? .catalogue : .policy)
    for rows in [[head, row, bad], [head], [other.head, other.row]] {
      await #expect(throws: (any Error).self) { try await run(kind, Self.workbook(rows)) }
    }
    #expect(try await chain.ledger.record(Publications.asset(Self.policy)).record == nil)
    for _ in 1...2 { try await run(kind, Self.workbook([head, row])) }
    try await chain.approveChanges(of: Self.policy)
    let shown = try await PublishedRows(of: Self.policy, on: chain.ledger)
    let cells = shown.rows.flatMap(\.cells).map(\.new)
    #expect(shown.rows.count == 1 && cells.contains(kind == .policy ? "80%" : "示例药"), "\(cells)")
    let taken = try await objection {
      try await run(kind == .policy ? .catalogue : .policy, Self.workbook([other.head, other.row]))
    }
    #expect(taken.contains("published already"))
    guard kind == .policy else { return }
    let changed = Self.workbook([head, row.replacing("80%", with: "58%")])
    #expect(try await objection { try await run(kind, changed) }.contains("published already"))
  }

  @Test("Several files of one policy count as one table")
  func severalFiles() async throws {
    let head = Self.sample(.policy).head
    let (pooled, other) = ("统筹,310,每次,80%,500", "统筹,390,每次,60%,500")
    for second in ["大病,310,年度,60%,5000", "统筹,310,每次,70%,500", "统筹,390,每月,60%,500"] {
      await #expect(throws: (any Error).self, "\(second)") {
        try await run(.policy, Self.workbook([head, pooled]), Self.workbook([head, second]))
      }
      #expect(try await chain.ledger.record(Publications.asset(Self.policy)).record == nil)
    }
    try await run(.policy, Self.workbook([head, pooled]), Self.workbook([head, other]))
    try await chain.approveChanges(of: Self.policy)
    #expect(try await PublishedRows(of: Self.policy, on: chain.ledger).rows.count == 2)
  }

  @Test("A page of the national interface has its import's verdict in a preview and in 'read'")
  func page() async throws {
    let file = Checkout.fixtures.appending(path: "tables/offices/1312-own-class.json")
    let page = Array(
      try String(contentsOf: file, encoding: .utf8).replacing("\"04\"", with: "\"丁\"").utf8)
    await #expect(throws: DocumentFault.self) { try await run(.catalogue, page) }
    #expect(code(.catalogue, page) == "table.unknown_value")
    #expect(throws: DocumentFault.self) { try read(page) }
  }

  @Test("A missing scan enters no invoice of its table")
  func missingScan() async throws {
    let (head, row, _) = Self.sample(.paper)
    let papers = try PaperInvoice.all(in: Self.workbook([head, row, "7" + row]), today: day)
    let height = chain.height
    await #expect(throws: Objection.self) {
      try await chain["insurance"].enter(papers, by: "K1") { paper in
        guard paper.name == papers[0].name else { throw Objection("no such file") }
        return nil
      }
    }
    #expect(chain.height == height)
  }

  @Test("A cell's comment is named as not read")
  func comment() throws {
    let (head, row, _) = Self.sample(.policy)
    let file = String(decoding: Self.workbook([head, row]), as: UTF8.self)
      .replacing("80%</Data>", with: "80%</Data><Comment><Data>一级医院提高10个百分点</Data></Comment>")
    #expect(try preview(.policy, Array(file.utf8)).count { $0.contains("批注") } == 1)
  }

  private static func workbook(_ sheets: [String]...) -> [UInt8] { workbook(sheets: sheets) }

  private static func workbook(sheets: [[String]]) -> [UInt8] {
    let all = zip(1..., sheets).map { number, rows in
      let body = rows.map {
        "<Row><Cell><Data>\($0.replacing(",", with: "</Data></Cell><Cell><Data>"))</Data></Cell></Row>"
      }
      return "<Worksheet Name=\"表\(number)\"><Table>\(body.joined())</Table></Worksheet>"
    }
    return Array(
      "<?mso-application progid=\"Excel.Sheet\"?><Workbook>\(all.joined())</Workbook>".utf8)
  }

  private static func reason(_ error: any Error) -> String {
    let fault = error as? FileFault ?? (error as? DocumentFault).map { FileFault($0) }
    return fault?.reason.description ?? "\(error)"
  }

  private func code(_ kind: TableKind, _ file: [UInt8]) -> String? {
    do { _ = try preview(kind, file) } catch {
      return (error as? DocumentFault)?.code ?? "\(error)"
    }
    return nil
  }

  private func preview(_ kind: TableKind, _ file: [UInt8]) throws -> [String] {
    var options = TableReading.Options(today: day)
    (options.first, options.organisation) = (day, "insurance-bureau")
    return try kind.read(ByteSource(file, choices: TableChoices()), named: "file", options).lines
      .map(\.description)
  }

  @discardableResult
  private func read(_ file: [UInt8]) throws -> ImportTable? {
    let source = ByteSource(file)
    let known = Result { () throws(DocumentFault) in try FileReader().read(source) }
    let table = try ImportTable(source, named: "file", today: day, known: known)
    if table == nil { _ = try known.get() }
    return table
  }

  /// Calls the workflow of the kind's command.
  /// - Returns: Its notes.
  @discardableResult
  private func run(_ kind: TableKind, _ file: [UInt8], _ further: [UInt8]? = nil) async throws
    -> [String]
  {
    let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    try Data(file).write(to: folder.appending(path: "table.xls"))
    try further.map { try Data($0).write(to: folder.appending(path: "table2.xls")) }
    let notes = Mutex<[String]>([])
    let said: @Sendable (Words) -> Void = { note in notes.withLock { $0.append("\(note)") } }
    let noted = { (note: Note) in said(Words(note: note)) }
    var session = chain[kind == .payees ? "treasurer" : kind == .answer ? "bank" : "insurance"]
    session.notify = said
    switch kind {
    case .claim: try await record(Claims.self, folder).forEach(said)
    case .account: try await record(Accounts.self, folder).forEach(said)
    case .moves:
      try await EntryTables(in: session, by: nil).move(ByteSource(file, choices: TableChoices()))
        .notes.forEach(said)
    case .rights:
      let facts = PublicationFacts(.rule, title: "示例", document: "", from: day.number, until: 0)
      _ = try await session.publish("460000:RIGHTS-1", facts, documents: [file])
    case .payees:
      try await session.generate(
        batch: "460000:B1", from: file, BatchTerms(bank: "bank", payer: MemoryChain.payer))
    case .answer: _ = try await session.results(in: file, for: "460000:B1", needsNumber: false)
    case .catalogue, .policy, .codes:
      var work = CatalogueImport(
        into: kind == .codes ? "460000:CODES" : Self.policy, from: day, classBPercent: 0,
        on: chain.ledger, by: session.identity)
      work.newFacts = PublicationFacts(
        [.policy: .policy, .codes: .codes][kind] ?? .catalogue, title: "示例", document: "",
        from: day.number,
        until: 0)
      work.noted = said
      _ = try await work.run(FileList([folder.path]))
    case .paper: _ = try PaperInvoice.all(in: file, today: day, noted: noted)
    case .settlements:
      let sums = """
        {"infno": "3201", "input": {"data": {"insutype": "310", "stmt_begndate": "2025-01-01", \
        "stmt_enddate": "2025-01-01", "medfee_sumamt": 100, "fixmedins_setl_cnt": 1}}}
        """
      try Data(sums.utf8).write(to: folder.appending(path: "sums.json"))
      try await chain.ledger.reconcile(FileList([folder.path]), of: "H1").notes.forEach(said)
    case .claimPayees: _ = try PayeeEntry.all(in: file, region: nil, noted: noted)
    case .monthPayees:
      var month = WholeMonth(day, in: session)
      month.log = { _ in [] }
      _ = try await month.namePayees(from: file, Decision(), replaces: false)
    case .groups, .findings: try await record(Statements.self, folder).forEach(said)
    case .plan:
      let facts = PublicationFacts(.plan, title: "示例", document: "", from: day.number, until: 0)
      _ = try await session.publish("460000:DRG", facts, documents: [file])
    case .distinct:
      try DistinctTable(ByteSource(file, choices: TableChoices())).notes.forEach(noted)
    case .claimList: _ = try Claims.names(in: file, noted: noted)
    }
    return notes.withLock { $0 }
  }

  /// Records the settlement S1 of an institution that answers, and the rule R7.
  private func settleUnderRule() async throws {
    try chain.decide([
      .with { ($0.setRegister.kind, $0.setRegister.organisation) = ("institution", "bank") },
      .with { ($0.setMemberRoles.member, $0.setMemberRoles.roles) = ("review-1", ["publisher"]) },
    ])
    let session = chain["insurance"]
    let put = MethodHandle<SettlementPut>(SettlementContract.contract, "put")
    try await session.submit(
      put {
        ($0.draft.name, $0.facts.insurance, $0.facts.date) = ("460000:S1", "310", day.number)
        ($0.facts.carePlace, $0.facts.enrolmentPlace) = ("460100", "460100")
        ($0.facts.institution, $0.facts.institutionName) = ("H1", "甲院")
        ($0.facts.totalFen, $0.facts.pooledFen) = (1_000, 1_000)
      })
    let rule = PublicationFacts(.rule, title: "示例", document: "", from: day.number, until: 0)
    try await session.submit(session.publish("460000:R7", rule, documents: []))
    try await chain.step("approve", Publications.asset("460000:R7"), as: "review-1")
  }

  /// - Throws: The first refusal that is not the ledger's.
  private func record<Kind: RecordDomain>(_ kind: Kind.Type, _ folder: URL) async throws -> [Words]
  {
    var records = RecordImport(
      try await RecordSubmitter<Kind>(
        chain.ledger, as: chain["insurance"].identity, owner: nil, person: "", updates: false))
    var faults: [FileFault] = []
    records.clock = chain.clock
    records.judged = { _, name, verdict in
      if name == nil, case .refused(let fault) = verdict { faults.append(fault) }
    }
    let outcome = try await records.run(FileList([folder.path]), reading: Kind.Reading())
    if let fault = faults.first { throw fault }
    return outcome.notes ?? []
  }
}
