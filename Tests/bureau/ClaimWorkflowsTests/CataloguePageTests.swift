import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import SwiftProtobuf
import TestSupport
import Testing
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

@Suite("Pages of classes, limits and shares", .enabled(if: TestRules.reach(3)))
struct CataloguePageTests {
  private static let name = "460000:ML"
  private let chain: MemoryChain

  init() async throws { try await self.init(MemoryChain(rules: TestRules.atLeast(3))) }

  private init(_ chain: MemoryChain) async throws {
    self.chain = chain
    let facts = PublicationFacts(.catalogue, title: "目录", document: "", from: 20_240_101, until: 0)
    try await chain["insurance"].submit(chain["insurance"].publish(Self.name, facts, documents: []))
  }

  @Test(arguments: [
    ("1312 1318 1319", "62.88"), ("1312 1319 1318-expired", "80.68"),
    ("1312 1319-withdrawn-row", "80.68"),
    ("1312 1318 1319 1312", "62.88"), ("1318 1319 1312", "62.88"),
    ("1312 1319 1318-older-start", "62.88"),
  ])
  func covered(_ files: String, _ yuan: String) async throws {
    for file in files.split(separator: " ") { try await run("offices/\(file).json") }
    #expect(try await covered() == yuan)
  }

  @Test(arguments: [
    ("1319-other-group", "table.other_group"), ("1319-two-groups", "--only group=390"),
    ("1318-other-province", "table.other_region"),
  ])
  func refused(_ file: String, _ cause: String) async throws {
    for file in ["1312", "1318", "1319"] { try await run("offices/\(file).json") }
    let error = await #expect(throws: Objection.self) { try await run("offices/\(file).json") }
    #expect("\(error as Any)".contains(cause))
    #expect(try await covered() == "62.88")
  }

  @Test("A province's own class and type of share count by their published meanings")
  func ownCodes() async throws {
    let pages = ["offices/1312-own-class.json", "offices/1319-direct-ratio.json"]
    for page in pages {
      let fault = await #expect(throws: LedgerClientFault.self) { try await run(page) }
      #expect(fault?.refusalCode == "publication.unknown_code")
    }
    let facts = PublicationFacts(.codes, title: "代码", document: "", from: 20_240_101, until: 0)
    let publisher = chain["insurance"]
    try await publisher.submit(publisher.publish("460000:CODES", facts, documents: []))
    try await run("offices/meanings.csv", into: "460000:CODES")
    try await chain.approveChanges(of: "460000:CODES")
    for page in pages + ["offices/1319.json"] { try await run(page) }
    #expect(try await covered() == "80.68")
  }

  @Test("The user chooses the group, and missing pages are named")
  func choosing() async throws {
    try await run("offices/1312.json")
    try await run("offices/1319-two-groups.json", only: ["group=390"])
    #expect(try await covered() == "72.10")
    #expect(try await run("offices/1318-page-1-of-3.json").contains("lacks the pages 2, 3"))
  }

  @Test("A table leaves the limits of pages, and its class holds against them")
  func tables() async throws {
    for file in ["offices/1318.json", "offices/1312.json", "offices/catalogue-plain.csv"] {
      try await run(file)
    }
    #expect(try await covered() == "62.88")
    try await run("offices/catalogue-merged-class.xlsx")
    try await run("offices/1318.json")
    #expect(try await covered() == "54.88")
  }

  @Test("A choice of type decides only where rows differ, also against a row that the ledger has")
  func types() throws {
    func row(_ property: PublicationSource.Property, _ value: Int64, sort: String = "")
      -> PublicationSource
    {
      PublicationSource.with {
        ($0.property, $0.value, $0.sort, $0.fromDate) = (property, value, sort, 20_250_101)
      }
    }
    let choice = try RowChoice(["limit-type=1"])
    var periods = CodePeriods("X1", nil)
    func limit() -> [Int64] {
      periods.derive(grade: nil, classB: 0, keepsRows: true)
      return periods.terms.map(\.charge.limit)
    }
    for row in [row(.grade, 1), row(.limit, 30, sort: "2")] {
      try periods.add(row, name: nil, choice)
    }
    #expect(limit() == [30])
    #expect(throws: Objection.self) { try periods.add(row(.limit, 20, sort: "1"), name: nil) }
    for row in [row(.limit, 20, sort: "1"), row(.limit, 30, sort: "2")] {
      try periods.add(row, name: nil, choice)
    }
    #expect(limit() == [20])
  }

  @Test("Under version 2 of the rules the ledger keeps no rows, and the pages still add up")
  func earlierRules() async throws {
    let earlier = try await CataloguePageTests(MemoryChain(rules: 2))
    for file in ["1318", "1319", "1312", "1312"] {
      #expect(try await earlier.run("offices/\(file).json").contains("keeps no rows"))
    }
    #expect(try await earlier.covered() == "62.88")
    let item = PublicationItem.with { ($0.code, $0.sources) = ("X1", PublicationSources()) }
    await #expect(throws: (any Error).self) {
      try await earlier.chain["insurance"].submit(
        PublicationMethods.setItems { ($0.record, $0.items) = (Self.name, [item]) })
    }
  }

  @Test("Any order and repetition of rows makes the same terms")
  func anyOrder() throws {
    func row(
      _ property: PublicationSource.Property, _ value: Int64, from: UInt32, until: UInt32 = 0,
      updated: UInt64 = 20_250_101, id: String = "", withdrawn: Bool = false
    ) -> PublicationSource {
      PublicationSource.with {
        ($0.property, $0.value, $0.fromDate, $0.untilDate) = (property, value, from, until)
        ($0.updated, $0.id, $0.withdrawn) = (updated * 1_000_000, id, withdrawn)
        if property == .grade { $0.classBBp = 1_000 }
      }
    }
    let rows = [
      row(.grade, 2, from: 20_250_101), row(.grade, 1, from: 20_251_101),
      row(.limit, 30, from: 20_240_601), row(.limit, 20, from: 20_240_601, updated: 20_250_102),
      row(.limit, 15, from: 20_250_301, until: 20_250_331),
      row(.share, 2_000, from: 20_250_201, id: "a"),
      row(.share, 2_000, from: 20_250_201, updated: 20_250_630, id: "a", withdrawn: true),
    ]
    let right = [
      "20250101 b 1000 20", "20250201 b 2000 20", "20250301 b 2000 15", "20250401 b 2000 20",
      "20250701 b 1000 20",
      "20251101 a 0 20",
    ]
    for seed in 0..<100 as Range<UInt64> {
      var chance = SeededGenerator(seed: seed)
      var state = PublicationItemState()
      for row in (rows + rows.shuffled(using: &chance).prefix(3)).shuffled(using: &chance) {
        var periods = CodePeriods("X1", state)
        try periods.add(row, name: nil)
        periods.derive(grade: nil, classB: row.classBBp, keepsRows: true)
        (state.terms, state.sources.rows) = (periods.terms, periods.rows)
      }
      let found = state.terms.map {
        "\($0.fromDate) \($0.charge.grade) \($0.charge.firstSelfPaidBp) \($0.charge.limit)"
      }
      #expect(found == right, "seed \(seed)")
    }
  }

  @Test(
    "All types of a limit are offered, and each can be chosen", arguments: [1, 2, 3] as [Int64])
  func threeTypes(chosen: Int64) throws {
    let rows: [(row: PublicationSource, name: String?)] = (1...3).map { (type: Int64) in
      var row = PublicationSource()
      (row.property, row.value, row.sort, row.fromDate) = (.limit, type, "\(type)", 20_250_101)
      return (row, nil)
    }
    var periods = CodePeriods("X1", nil)
    let objection = #expect(throws: Objection.self) { try periods.add(rows, RowChoice()) }
    #expect(objection?.description.contains("--only limit-type=\(chosen)") == true)
    try periods.add(rows, RowChoice(["limit-type=\(chosen)"]))
    #expect(periods.rows.map(\.value) == [chosen])
  }

  private func covered() async throws -> String? {
    try await chain.approveChanges(of: Self.name)
    let bytes = try Data(contentsOf: Checkout.fixtures.appending(path: "tables/invoice.xml"))
    return try await chain.ledger.assess(
      InvoiceParser().parse(Array(bytes)), InvoiceVisit(of: []), by: Self.name, codes: nil,
      policy: nil)?.eligibleYuan
  }

  /// - Returns: The import's notes.
  @discardableResult
  private func run(_ file: String, only: [String] = [], into name: String = Self.name) async throws
    -> String
  {
    var notes = ""
    var catalogue = CatalogueImport(
      into: name, from: try #require(CalendarDate(number: 20_240_101)), classBPercent: 0,
      on: chain.ledger,
      by: chain["insurance"].identity)
    catalogue.choice = try RowChoice(only)
    catalogue.noted = { notes += "\($0)\n" }
    _ = try await catalogue.run(
      FileList([Checkout.fixtures.appending(path: "tables/\(file)").path]))
    return notes
  }
}
