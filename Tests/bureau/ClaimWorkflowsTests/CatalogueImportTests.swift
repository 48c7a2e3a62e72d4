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

@Suite struct CatalogueImportTests {
  private let chain: MemoryChain
  private let name = "460000:ML"
  private let day: CalendarDate

  init() async throws {
    chain = try MemoryChain()
    day = try #require(CalendarDate(number: 20_250_101))
    let facts = PublicationFacts(.catalogue, title: "目录", document: "", from: day.number, until: 0)
    try await chain["insurance"].submit(chain["insurance"].publish(name, facts, documents: []))
  }

  @Test(
    "An invoice is divided rightly however the catalogue writes class and share",
    arguments: [
      ("catalogue-right.csv", "83.54"), ("catalogue-class-column.csv", "86.40"),
      ("catalogue-class-words.csv", "83.54"), ("catalogue-share-in-percent.csv", "83.54"),
      ("catalogue-share-heading.csv", "83.54"), ("drug-list.xlsx", "86.40"),
    ])
  func eligible(_ file: String, _ yuan: String) async throws {
    let notes = try await run(Checkout.fixtures.appending(path: "tables/\(file)"))
    try await chain.approveChanges(of: name)
    let bytes = try Data(contentsOf: Checkout.fixtures.appending(path: "tables/invoice.xml"))
    let invoice = try InvoiceParser().parse(Array(bytes))
    let divided = try await chain.ledger.assess(
      invoice, InvoiceVisit(of: []), by: name, codes: nil, policy: nil)
    #expect(divided?.eligibleYuan == yuan)
    #expect(notes.contains { $0.contains("columns read: ") })
    #expect(notes.contains { $0.contains("state no share") } == (yuan == "86.40"))
  }

  @Test(
    "A doubt about money refuses the whole file, and names its cause",
    arguments: [
      ("目录编码,名称,甲乙类\nX1,药,甲\nX2,药,丁类\n", "丁类"), ("目录编码,名称\nX1,药\n", "table.no_class"),
      ("目录编码,名称,甲乙类,报销比例\nX1,药,乙,90%\n", "报销比例"),
      ("目录编码,名称,药品类别\nX1,药,甲\n", "药品类别"),
      ("目录编码,名称,甲乙类,医保支付标准\nX1,药,甲,5\n", "医保支付标准"),
      ("目录编码,名称,甲乙类\nX1,药,甲\nX1,药,乙\n", "line 3"),
      ("目录编码,名称,甲乙类,自付比例\nX1,药,乙(10%),0.2\n", "乙(10%)"),
      ("目录编码,甲乙类,医保支付价\nX1,甲,5\n", "医保支付价"), ("目录编码,甲乙类,协议有效期\nX1,甲,5\n", "协议有效期"),
      ("目录编码,甲乙类,目录编码\nX1,甲,X2\n", "could each be"),
      ("项目编码,医保目录编码,甲乙类\nH1,X1,甲\n", "could each be"),
      ("目录编码,甲乙类,开始日期,结束日期\nX1,甲,20250601,20250101\n", "2025-01-01"),
      ("目录编码,甲乙类\nX1,甲\nX00002/X00003,甲\n", "X00002/X00003"),
    ])
  func refused(_ text: String, _ cause: String) async throws {
    let error = await #expect(throws: (any Error).self) { try await run(text) }
    #expect(error.map { "\($0)" }?.contains(cause) == true, "\(error as Any)")
    #expect(try await charge("X1") == nil)
  }

  @Test("The class of all entries may be named, and a class A may have a share")
  func namedClass() async throws {
    try await run("目录编码,名称,自付比例\nX1,药,5%\n", grade: "A")
    let charge = try await charge("X1")
    #expect(charge?.grade == .a && charge?.firstSelfPaidBp == 500)
  }

  @Test("Rows of one code with later first days are its periods")
  func periods() async throws {
    try await run("目录编码,甲乙类,开始日期,版本号\nX1,甲,20250101,1\nX1,乙,20250601,2\n")
    #expect(try await charge("X1")?.grade == .a)
    #expect(try await charge("X1", on: 20_250_601)?.grade == .b)
  }

  @Test("Version V10 is newer than V9")
  func versions() async throws {
    try await run("目录编码,甲乙类,版本号\nX1,甲,V10\nX1,乙,V9\n")
    #expect(try await charge("X1")?.grade == .a)
  }

  @Test("A page of shares leaves the class that a code has")
  func pageOfShares() async throws {
    try await run("目录编码,名称,甲乙类,限价\nX1,药,乙,5\n")
    try await run(#"{"output": {"data": [{"hilist_code": "X1", "selfpay_prop": 0.2}]}}"#)
    let charge = try #require(try await charge("X1"))
    #expect((charge.name, charge.grade, charge.firstSelfPaidBp) == ("药", .b, 2_000))
    #expect(charge.limit == 50_000)
  }

  private func charge(_ code: String, on number: UInt32 = 20_250_101) async throws
    -> PublicationCharge?
  {
    let day = try #require(CalendarDate(number: number))
    try await chain.approveChanges(of: name)
    return try await chain.ledger.terms(of: [code], in: name, on: day).terms[0]?.charge
  }

  @Test("No share of class B is assumed")
  func missingShare() async throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data("目录编码,甲乙类,自付比例\nA1,甲,\nB1,乙,\n".utf8).write(to: file)
    let height = chain.height
    let objection = await #expect(throws: Objection.self) {
      _ = try await run(file, classBPercent: nil)
    }
    #expect(objection?.cause == "table.no_share")
    #expect(chain.height == height)
    try Data("目录编码,甲乙类,自付比例\nA1,甲,\nB1,乙,10%\n".utf8).write(to: file)
    _ = try await run(file, classBPercent: nil)
    #expect(chain.height > height)
  }

  private func run(_ text: String, grade: String? = nil) async throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(text.utf8).write(to: file)
    _ = try await run(file, grade: grade)
  }

  /// - Returns: The import's notes.
  private func run(_ file: URL, grade: String? = nil, classBPercent: UInt32? = 0) async throws
    -> [String]
  {
    var notes: [String] = []
    var catalogue = CatalogueImport(
      into: name, from: day, classBPercent: classBPercent, on: chain.ledger,
      by: chain["insurance"].identity)
    catalogue.grade = grade
    catalogue.noted = { notes.append("\($0)") }
    _ = try await catalogue.run(FileList([file.path]))
    return notes
  }
}
