import ClaimWorkflows
import Documents
import Foundation
import PaymentWorkflows
import RecordWorkflows
import TestSupport
import Testing

@Suite("Tables as offices lay them out")
struct OfficeLayoutTests {
  private static let folder = Checkout.fixtures.appending(path: "tables/offices")

  /// Each file with the values of its rows.
  private static func layouts() throws -> [[String]] {
    try String(contentsOf: folder.appending(path: "right.tsv"), encoding: .utf8).split(
      separator: "\n"
    )
    .dropFirst().map { $0.split(separator: "\t").map(String.init) }.map { [$0[1], $0[3]] }
  }

  @Test(arguments: try layouts())
  func layout(_ line: [String]) throws {
    // 40.2525 is no amount, though the sheet shows 40.25.
    guard line[0] != "payees-unrounded.xlsx" else {
      #expect(#expect(throws: DocumentFault.self) { try rows(of: line[0]) }?.value == "40.2525")
      return
    }
    let (found, right) = try (rows(of: line[0]), line[1].split(separator: "; "))
    #expect(found.count == right.count)
    for (row, values) in zip(found, right) {
      #expect(Set(values.split(separator: " ").map(String.init)).isSubset(of: row), "\(row)")
    }
  }

  @Test(arguments: ["answer-under-way.csv", "answer-system-error.csv", "answer-paid-less.csv"])
  func noLineIsDecided(_ name: String) throws {
    let rows = try rows(of: name)
    #expect(rows.count > 1 && rows.allSatisfy { $0.contains("pending") })
  }

  @Test(arguments: ["approve-filtered.xlsx", "claims-hidden-row.xlsx", "claims-struck-row.xlsx"])
  func unseenClaims(_ name: String) throws {
    let file = try bytes(of: name)
    let fault = #expect(throws: DocumentFault.self) { try Claims.names(in: file) }
    #expect(fault?.code == "table.hidden_cells" && fault?.value == "460000:C-2")
    var notes = ""
    let visible = try Claims.names(in: file, choices: TableChoices(cells: .visible)) {
      notes += "\($0)"
    }
    #expect(visible.prefix(2) == ["460000:C-1", "460000:C-3"] && notes.contains("460000:C-2"))
    #expect(try Claims.names(in: file, choices: TableChoices(cells: .all))[1] == "460000:C-2")
  }

  private func bytes(of name: String) throws -> [UInt8] {
    try Array(Data(contentsOf: Self.folder.appending(path: name)))
  }

  /// The values of each row, without those of a claim's proxy.
  private func rows(of name: String) throws -> [[String]] {
    let source = try ByteSource(bytes(of: name))
    var rows: [Outline] = []
    var whole: Outline?
    do {
      let content = try FileReader().read(source).content
      whole = content.outline
      if case .catalogue(let file) = content {
        var entries = try file.entries()
        while let entry = try entries.next() { rows.append(entry.outline) }
      }
    } catch {
      guard error.isUnknownFile else { throw error }
      whole = try ImportTable(
        source, named: name, today: CalendarDate(daysSince1970: 21_000), known: .failure(error))?
        .outline
    }
    for case .list(let own) in whole?.entries.map(\.value) ?? [] { rows += own }
    return rows.map { $0.entries.filter { $0.key != "applicant" }.compactMap(\.value.words) }
  }
}
