internal import Foundation
internal import Layout
internal import NetworkLayout
internal import Wording
internal import Workflows

extension ImportRow {
  private static var title: Words { "Refused files" }
  private static var heads: [Words] {
    ["FILE", "INVOICE", "REFUSAL", "PLACE IN THE FILE", "VALUE", "REASON"]
  }

  /// Writes a line for each refused file: a workbook if the name ends with `.xlsx`, else CSV.
  static func writeReport(_ rows: [ImportRow], to file: URL) throws {
    guard file.namesWorkbook else { return try Files.write(report(rows), to: file, isSecret: true) }
    let sheet = Worksheet("\(title)", heads: heads.map(\.description), texts: refusals(rows))
    try Files.write(WorkbookWriter.file([sheet]), to: file, isSecret: true)
  }
}
