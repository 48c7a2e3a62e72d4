internal import ArgumentParser
internal import Documents
internal import Foundation
internal import Layout
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Writes the table that people fill in for `import`.
struct WriteTemplate<Kind: RecordDomain>: ParsableCommand {
  static var configuration: CommandConfiguration {
    CommandConfiguration(
      commandName: "template",
      abstract: "Writes an empty workbook with the columns that 'import' reads (导入模板).",
      discussion: "Its second sheet says what to write in each column.")
  }

  @Argument(help: "The new file, whose name ends with .xlsx.")
  var file: String

  func validate() throws { try Self.checkName(ofWorkbook: file) }

  func run() throws {
    guard let table = Kind.table else { return }
    try Self.write(table.title, table.columns, to: file, for: "\(Kind.name) import")
  }
}

extension ParsableCommand {
  static func checkName(ofWorkbook file: String) throws {
    guard file.lowercased().hasSuffix(".xlsx") else {
      throw ValidationError("'\(file)' is not the name of a workbook: end it with .xlsx.")
    }
  }

  /// Writes a table that people fill in, and names the command that reads it.
  static func write(
    _ title: String, _ columns: [FormColumn], rows: [[String]] = [], examples: [FormColumn] = [],
    to file: String, for command: String
  ) throws {
    let workbook = try WorkbookWriter.template(
      title, columns: columns, rows: rows, examples: examples)
    try write(workbook, to: file, for: command)
  }

  static func write(_ workbook: [UInt8], to file: String, for command: String) throws {
    guard !FileManager.default.fileExists(atPath: file) else {
      throw Failure.usage("\(file) exists, and may be filled in: name a new file")
    }
    try Files.write(workbook, to: URL(filePath: file))
    Terminal.print("wrote \(file): fill it in, and give it to 'yilian \(command)'")
  }
}

/// The flags of an import that reads tables.
struct TableImportOptions: ImportOptions {
  @Option(help: "The six-digit region code (统筹区) for a table's rows that have none.")
  var place: String?
  @OptionGroup var table: TableOptions

  func choices() throws -> TableChoices { try table.choices() }

  var reading: LinesAndTables {
    var reading = LinesAndTables()
    reading.region = place
    return reading
  }
}
