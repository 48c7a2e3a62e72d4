internal import ArgumentParser
internal import BuiltinContracts
internal import Wording
internal import Workflows

/// The last reviewer's override of the gate.
struct DifferencesOption: ParsableArguments {
  @Flag(help: "Approve the claim despite the differences shown.")
  var despiteDifferences: Bool = false
  @Option(
    help: """
      With --despite-differences and --reason: also pass the objections that name this \
      institution's code.
      """)
  var institution: [String] = []

  func added(to decision: Decision) -> Decision {
    var decision = decision
    decision.despiteDifferences = despiteDifferences
    decision.institutions = Set(institution)
    return decision
  }
}

struct DecideClaim: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "decide",
    abstract: "Decides as the last reviewer that a claim is approved once it is posted (终审决定).",
    discussion: """
      The flow 'postings' of the handler's desk then posts the granted amount, and completes the \
      approval. Without that flow a handler runs 'yilian claim post' and 'yilian claim complete'. \
      Any new version of the claim ends the decision. Repeating is safe.
      """)

  @OptionGroup var name: RecordName<Claims>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var decision: StepOptions
  @OptionGroup var differences: DifferencesOption
  @OptionGroup var options: CallOptions

  func run() async throws {
    let done: Words = "\(name.record) is decided: its approval follows the postings"
    try await options.run(connection, as: Claims.recorder, done: done) { session in
      try await options.plan(in: session) {
        try await $0.decide(claim: name.record, differences.added(to: decision.value))
      }
    }
  }
}
