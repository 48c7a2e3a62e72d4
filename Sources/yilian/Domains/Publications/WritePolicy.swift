internal import ArgumentParser
internal import Layout
internal import LedgerClient
internal import Wording
internal import Workflows

struct WritePolicy: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "template",
    abstract: "Writes the workbook of a policy's table (待遇政策): empty, or with a policy's rows.",
    discussion: "'publication items' reads it. Its second sheet says what to write in each column.")

  @Argument(
    help: "'policy', 'codes' or 'plan' for an empty table, or a published policy as REGION:NUMBER.")
  var policy: String
  @Argument(help: "The new file, whose name ends with .xlsx.")
  var file: String = "policy.xlsx"
  @OptionGroup var connection: ConnectionOptions

  func validate() throws { try Self.checkName(ofWorkbook: file) }

  func run() async throws {
    guard policy != "codes" else {
      return try Self.write("代码含义", MeaningTable.columns, to: file, for: "publication items")
    }
    guard policy != "plan" else {
      let workbook = try WorkbookWriter.template(sheets: CaseColumn.sheets)
      return try Self.write(workbook, to: file, for: "publication publish --sort plan")
    }
    var rows: [[String]] = []
    if policy != "policy" {
      try await withLedger(connection) { rows = try await $0.policyRows(of: policy) }
      if rows.isEmpty {
        Terminal.error("note: \(policy) has no approved rows of a policy, so the table is empty")
      }
    }
    try Self.write(
      PolicyTable.title, PolicyTable.columns, rows: rows, examples: PolicyTable.exampleColumns,
      to: file, for: "publication items")
  }
}
