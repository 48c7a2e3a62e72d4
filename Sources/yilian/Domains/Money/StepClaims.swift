internal import ArgumentParser
internal import BuiltinContracts
internal import Foundation
internal import NetworkLayout
internal import Wording
internal import Workflows

/// Takes one step with many claims, such as the allowances of a month.
struct StepClaims: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "each", abstract: "Takes one step with each claim that a file names.",
    discussion: """
      'assess' grants the requested amount of a claim without invoices, and 'approve' posts \
      nothing. Refused claims are listed with the reason. Repeating is safe.
      """)

  @Argument(help: "The step.")
  var step: String
  @Argument(help: "A file with one REGION:NUMBER in each line, or a table with a column 受理单号.")
  var file: String
  @OptionGroup var table: TableOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var why: ReasonOptions
  @Option(parsing: .unconditional, help: .total) var total: Yuan?
  @OptionGroup var differences: DifferencesOption

  func run() async throws {
    _ = try choice(step, "STEP", of: Claims.steps.map(\.name) + ["assess"])
    let names = try table.claimNames(in: file)
    var decision = differences.added(to: why.value)
    decision.totalFen = total?.fen
    var refusals = 0
    try await connection.act(as: Claims.recorder) { session in
      refusals = try await session.step(step, withClaims: names, decision) { name, outcome in
        Terminal.print("refused", "\(name): \(outcome.sentence)")
      }
    }
    Terminal.print("\(names.count - refusals) done, \(refusals) refused")
    guard refusals == 0 else { throw Failure.refused("\(refusals) were refused: see the reasons") }
  }
}

extension TableOptions {
  /// The names in a file of claims.
  func claimNames(in file: String) throws -> [String] {
    try Claims.names(
      in: Files.read(URL(filePath: file), atMost: Files.dataBytesMax), choices: choices()
    ) {
      Terminal.error("note: \(Words(note: $0))")
    }
  }
}
