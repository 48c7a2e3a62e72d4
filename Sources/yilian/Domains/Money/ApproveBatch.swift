internal import ArgumentParser
internal import BuiltinContracts
internal import Workflows

/// The override of a batch's wait for news.
struct SilenceOption: ParsableArguments {
  @Flag(help: "With a --reason: go on although the chain that records an invoice is cut off.")
  var despiteSilence: Bool = false

  func added(to decision: Decision) -> Decision {
    var decision = decision
    decision.despiteSilence = despiteSilence
    return decision
  }
}

struct ApproveBatch: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "approve", abstract: "Takes the last review of a batch (复核).",
    discussion: """
      It waits while the chain that records one of the batch's invoices has been cut off for ten \
      minutes, or while no router says when that chain was last heard.
      """)

  @OptionGroup var name: RecordName<Funds>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @OptionGroup var silence: SilenceOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await StepRecord<Funds>.take(
      "approve", with: name, silence.added(to: decision.value), connection, options)
  }
}
