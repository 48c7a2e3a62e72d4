import Foundation
import Testing

/// Holds docs/compliance to the tests and the code that it names.
@Suite struct ComplianceDocumentTests {
  private static let tables = ["GBT-39786.md", "GMT-0111.md"]

  private func text(_ path: String) throws -> String {
    try String(contentsOf: TidyTests.root.appending(path: path), encoding: .utf8)
  }

  @Test("Every test that a compliance table names exists", arguments: tables)
  func namedTests(_ table: String) throws {
    let named = try text("docs/compliance/\(table)").matches(of: #/`([^`\s]+)#([^`\s]+)`/#)
    #expect(named.count > 20)
    for match in named {
      let tests = ((try? text("Tests/\(match.1).swift")) ?? "").split(separator: "@Test")
        .dropFirst()
      #expect(tests.contains { $0.firstMatch(of: #/func (\w+)/#)?.1 == match.2 }, "\(match.0)")
    }
  }

  @Test("Every clause has a status, and none is provided without a test", arguments: tables)
  func statuses(_ table: String) throws {
    let rows = try text("docs/compliance/\(table)").split(separator: "\n")
      .filter { $0.hasPrefix("| ") && !$0.hasPrefix("| 条款") }
    #expect(rows.count > 10)
    for row in rows {
      let cells = row.split(separator: "|").map { $0.trimmingCharacters(in: .whitespaces) }
      try #require(cells.count == 5, "\(row)")
      #expect(["已提供", "部分提供", "未满足", "运营方负责"].contains(cells[1]), "\(row)")
      #expect(!["已提供", "部分提供"].contains(cells[1]) || cells[3].contains("#"), "\(row)")
    }
  }

  @Test("The documents explain exactly the deviations that a report can have")
  func deviations() throws {
    let reported = try text("Sources/yilian/Compliance/Deviation.swift")
      .matches(of: #/Deviation\(\s*"(\w+)"/#).map(\.1)
    let explained = try text("docs/compliance/README.md").matches(of: #/\n\| `(\w+)` \|/#).map(\.1)
    #expect(!reported.isEmpty && reported.sorted() == explained.sorted())
  }
}
