internal import ArgumentParser
internal import Documents
internal import Workflows

/// The flags of `statement import` for a grouper's or an audit's table.
struct CaseImportOptions: ImportOptions {
  @Option(
    help: """
      For a table of groups (结算ID, 病组编码) or findings (结算ID, 规则, 基金, 扣款金额): the region \
      code of its settlements, and of the statements that are issued.
      """)
  var place: String?
  @Option(help: "The last day for an answer to such a table, yyyymmdd. (default: in ten days)")
  var due: String?
  @Option(help: "The fund of the findings that name none, such as 统筹.")
  var fund: String?
  @OptionGroup var table: TableOptions

  func choices() throws -> TableChoices { try table.choices() }

  var reading: CaseReading {
    var reading = CaseReading()
    (reading.region, reading.due) = (place, due)
    reading.fund = fund
    return reading
  }
}

extension Statements: ImportedDomain { typealias Options = CaseImportOptions }
