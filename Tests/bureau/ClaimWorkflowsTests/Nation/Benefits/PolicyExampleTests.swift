import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A policy proves itself by its worked examples, and its words keep their meaning on a chain.
@Suite(.judged) struct PolicyExampleTests {
  private static let headings: String = "人员,就诊日期,医疗类别,医院等级,费用总额,全自费,统筹支付,大病支付"

  private static func book(_ visits: [String]) -> PolicyBook {
    var book = PolicyBook([
      "医疗类别=住院|医院等级=三级|起付线=800 400", "医疗类别=门诊|起付线=0|年度限额=80",
      "基金=大病|累计方式=年度|起付线=1万|支付比例=60%",
    ])
    book.examples = [headings] + visits
    return book
  }

  @Test("Visits add up by person and year, and a row that they reach may have a small limit")
  func reached() throws {
    let stays = [
      "甲,2025-03-10,住院,三甲,11000,1000,7360", "乙,,住院,三级,1万,,7360",
      "甲,2025-05-10,住院,三级,10000,,7680", "甲,2026-01-10,住院,三级,10000,,7360",
    ]
    #expect(try Self.book(stays).fault().code == "table.unlikely_figure")
    let notes = try Self.book(stays + [",,门诊,,200,,80"]).read().notes
    #expect(notes.filter { $0.meaning.contains("reaches") }.map(\.place) == ["sheet 政策, row 4"])
    #expect(notes.first?.meaning == "all 5 worked examples are right to the fen")
    let paid = notes.compactMap { $0.meaning.firstMatch(of: /this row pays (\S+)/)?.1 }
    #expect(paid == ["160.00", "80.00", "6384.00"])
  }

  @Test(
    "An example that the table misses, or that lacks a fact, is refused by its cell",
    arguments: [
      (",,住院,三级,10000,,7360.01", "table.example_differs", "cell 算例!G2, 统筹支付"),
      (",,住院,三级,100000,,79360", "table.example_differs", "cell 算例!H2, 大病支付"),
      (",,住院,二级,10000,,7360", "table.example_differs", "sheet 算例, row 2"),
      (",,住院,,10000,,7360", "document.value_missing", "cell 算例!D2, 医院等级"),
      (",,住院,三级,100,200,0", "table.unknown_value", "cell 算例!E2, 费用总额"),
    ])
  func missed(visit: String, code: String, place: String) throws {
    let fault = try Self.book([visit]).fault()
    #expect([fault.code, fault.place] == [code, place])
  }

  @Test("A forgotten day, a list with slashes and a single dated row get their own advice")
  func slips() throws {
    let stays = ["甲,2025-03-10,住院,三级,10000,,7360", "甲,,住院,三级,10000,,7680"]
    #expect(try Self.book(stays).fault().place == "cell 算例!B3, 就诊日期")
    #expect(try PolicyBook(["起付线=800/400"]).fault().remedy.contains("800 400 0"))
    let notes = try PolicyBook(["医疗类别=住院", "", "医疗类别=住院|开始日期=2025-07-01"]).read().notes
    #expect(notes.filter { $0.meaning.contains("ends all 2") }.map(\.place) == ["sheet 政策, row 4"])
  }

  @Test("An empty sheet of examples is accepted, and one with other headings is refused")
  func sheets() throws {
    var book = PolicyBook([""])
    book.examples = [Self.headings]
    #expect(try book.read().count == 1)
    book.examples = ["花费,报销", "1000,160"]
    #expect(try book.fault().place == "sheet 算例")
  }

  @Test("The shipped workbooks are imported, and their examples reach every row")
  func shipped() async throws {
    let clerk = try await PolicyStory(lifting: [.authors]).clerk
    let day = try #require(CalendarDate(number: 20_250_101))
    for name in ["employees", "residents", "outpatients"] {
      let file = Checkout.root.appending(path: "docs/examples/policy-\(name).xlsx")
      let table = try PolicyBook.read(Array(Data(contentsOf: file)))
      #expect(table.count > 3 && table.terms.flatMap(\.rows).allSatisfy { $0.isReached })
      let facts = PublicationFacts(.policy, title: name, document: "", from: day.number, until: 0)
      let record = "460100:\(name.uppercased())"
      try await clerk.submit(clerk.publish(record, facts, documents: []))
      _ = try await clerk.ledger.submit(
        table.plan(for: record, on: clerk.ledger), by: clerk.identity)
      let exported = try await clerk.ledger.policyRows(of: record)
      let again = PolicyBook(cells: [PolicyTable.columns.map(\.column.label)] + exported)
      #expect(try again.stored() == table.terms.flatMap(\.table.rows))
    }
  }

  @Test("Version 3 takes 16 bands, and refuses each other extension by its cell")
  func olderChain() async throws {
    let ledger = try await PolicyStory(rules: ["hainan": 3], lifting: [.authors]).clerk.ledger
    let bands = (2...16).map { "起点\($0)=\($0)万|比例\($0)=90%" }.joined(separator: "|")
    #expect(
      try await PolicyBook([bands]).read().plan(for: PolicyStory.policy, on: ledger).count == 1)
    for cell in ["基金=倾斜救助", "起付线=800 0", "就医地=省外", "人员类别=退休 低保", "周期限额=每日 80"] {
      let table = try PolicyBook(["医疗类别=住院|\(cell)", ""]).read()
      let fault = await #expect(throws: DocumentFault.self) {
        try await table.plan(for: PolicyStory.policy, on: ledger)
      }
      #expect(fault?.code == "table.needs_version")
      #expect(fault?.place.hasSuffix("2, \(cell.prefix { $0 != "=" })") == true)
    }
  }

  @Test("A grade that cannot be read stops a claim, until the handler states one")
  func unreadLicence() async throws {
    let province = try await Province(["统筹,310,,三级,,,每次,0,,,60%", "统筹,310,,,,,每次,0,,,90%"])
    let bill = try await province.bill(1_000_000)
    try await province.bureau.enter(.licence, "省级三甲", for: .unit(bill.hospital))
    let name = try await province.bureau.submit(bill)
    for word in ["", "03"] {
      #expect(
        await code { try await province.bureau.assess(name) { $0.grade = word } }
          == "claim.no_grade")
    }
    let result = try await province.bureau.assess(name) { $0.grade = "Ⅲ级" }
    #expect(result.assessment.grantedFen == 600_000)
  }

  @Test("Stored words that match nobody keep their amounts, and reviewers are warned")
  func storedWords() async throws {
    let province = try await Province()
    var item = PublicationItem()
    var rows = try PolicyBook(["医院等级=三级", "人员类别=退休", "起付线=0|支付比例=70%"]).stored()
    (rows[0].grade, rows[1].group) = ("三级定点医疗机构", "在职")
    (item.code, item.term.fromDate, item.term.scheme.rows) = ("310", 20_240_101, rows)
    let (handler, items) = (province.handler, [item])
    let plan = PublicationMethods.setItems { ($0.record, $0.items) = (PolicyStory.policy, items) }
    try await handler.submit(handler.naming(Bureau.staff("insurance"), in: plan))
    try await province.nation.approveChanges(of: "DY", in: "hainan")
    let bill = try await province.bill(1_000_000)
    try await province.bureau.enter(.licence, "三级甲等", for: .unit(bill.hospital))
    let name = try await province.bureau.submit(bill)
    #expect(await province.stop(of: name) == "claim.unread_condition")
    let result = try await province.bureau.assess(name)
    #expect(result.assessment.grantedFen == 700_000)
    #expect(result.notes.count { $0.refusalCode == "claim.unread_condition" } == 2)
  }
}
