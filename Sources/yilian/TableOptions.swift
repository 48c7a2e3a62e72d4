internal import ArgumentParser
internal import Documents
internal import Workflows

/// The options for a table that leaves something open.
struct TableOptions: ParsableArguments {
  @Option(help: "Which cells count where a sheet hides or strikes out some: visible or all.")
  var cells: String?
  @Option(help: "Names a table's column by its heading or letter, as 金额=应发数 or 金额=F.")
  var column: [String] = []

  func choices() throws -> TableChoices {
    do { return try TableChoices(cells: cells, columns: column) } catch {
      throw Failure.usage(FileFault(error).reason)
    }
  }
}
