internal import ArgumentParser
internal import Documents
internal import Foundation
internal import Wording
internal import Workflows

/// Shows what files say, and where several disagree. It needs no network and no ledger.
struct ReadCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "read",
    abstract: "Shows the content of files from hospitals, platforms, banks and archives, offline.",
    discussion: """
      Reads e-invoices, settlements and their lists, reconciliations, vouchers, catalogues, \
      accounting forms, archive packages, payments, and tables of payees, claims, enrolments, \
      policies and paper invoices. A table is checked as its import checks it. \
      Files about the same settlement or invoice are compared. \
      Exit code 1: a file was refused, or files differ.
      """)

  @Argument(help: "Files, ZIP archives, or folders with everything in them.")
  var paths: [String]

  @OptionGroup var dialects: DialectOptions
  @OptionGroup var table: TableOptions

  @Flag(help: .json) var json = false

  func run() throws {
    let reader = FileReader(invoices: try dialects.parser())
    var choices = try table.choices()
    // Nothing is written, and notes name what is hidden.
    choices.cells = choices.cells ?? .all
    let list = try FileList(paths, choices: choices)
    guard !list.files.isEmpty else {
      throw Failure.usage("there is no file in \(paths.joined(separator: ", "))")
    }
    var output: any ReadOutput = json ? JSONOutput() : TextOutput()
    var comparison = FileComparison()
    var refused = 0
    for file in list.files {
      do throws(DocumentFault) {
        guard let content = try show(file, of: list, by: reader, on: &output) else { continue }
        comparison.add(URL(filePath: file.name).lastPathComponent, content)
      } catch {
        refused += 1
        output.show(file.name, error)
      }
    }
    do throws(DocumentFault) {
      try comparison.finish()
    } catch {
      // The file was refused above, with the same fault.
    }
    output.finish(comparison)
    let differing =
      comparison.findings.count { !$0.agrees } + comparison.reconciliations.count { !$0.agrees }
    if refused > 0 { throw Failure.refused("\(refused) of \(list.files.count) files were refused") }
    if differing > 0 { throw Failure.refused("the files differ in \(differing) places") }
  }

  /// - Returns: `nil` for a table that people fill in, which is compared with nothing.
  private func show(
    _ file: OriginalFile, of list: FileList, by reader: FileReader, on output: inout any ReadOutput
  ) throws(DocumentFault) -> FileContent? {
    let source = try list.source(of: file)
    let known = Result { () throws(DocumentFault) in
      try reader.read(source, in: list.folder(of: file))
    }
    let today = CalendarDate(atMs: nowMs())
    let table = try ImportTable(source, named: file.name, today: today, known: known) {
      Terminal.error("note: \(file.name): \($0)")
    }
    if let table {
      output.show(file.name, table)
      return nil
    }
    let reading = try known.get()
    try output.show(file.name, reading)
    return reading.content
  }
}

/// Where `yilian read` shows what it reads, file by file.
protocol ReadOutput {
  /// - Throws: A fault that was met in the rows of a table.
  mutating func show(_ file: String, _ reading: FileReading) throws(DocumentFault)
  mutating func show(_ file: String, _ fault: DocumentFault)
  mutating func show(_ file: String, _ table: ImportTable)
  mutating func finish(_ comparison: FileComparison)
}
