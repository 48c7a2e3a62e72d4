internal import ArgumentParser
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

  func validate() throws {
    guard file.lowercased().hasSuffix(".xlsx") else {
      throw ValidationError("'\(file)' is not the name of a workbook: end it with .xlsx.")
    }
  }

  func run() throws {
    guard let table = Kind.table else { return }
    guard !FileManager.default.fileExists(atPath: file) else {
      throw Failure.usage("\(file) exists, and may be filled in: name a new file")
    }
    let workbook = try WorkbookWriter.template(table.title, columns: table.columns)
    try Files.write(workbook, to: URL(filePath: file))
    Terminal.print("wrote \(file): fill it in, and give it to 'yilian \(Kind.name) import'")
  }
}

/// The flags of an import that reads tables.
struct TableImportOptions: ImportOptions {
  @Option(help: "The region code of a table's rows that have none.")
  var place: String?

  var reading: LinesAndTables {
    var reading = LinesAndTables()
    reading.region = place
    return reading
  }
}
