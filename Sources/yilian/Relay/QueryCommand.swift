internal import ArgumentParser
internal import LedgerClient
internal import Wording
internal import Workflows

/// Asks another chain for a record, and waits for the answer.
struct AskForRecord: AsyncParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "query",
    abstract: "Asks another chain for a catalogue, a policy or a voucher, and shows the answer.",
    discussion: """
      A desk of that chain with the flow 'queries' answers. The exit code is 1 for a refusal, and \
      3 if no answer came in time: repeat the command to wait on.
      """)

  @Argument(help: "The record that is asked for: catalogue, policy or voucher.")
  var kind: String
  @Argument(help: "The name of the publication or of the settlement: REGION:NUMBER.")
  var name: String
  @Option(help: "Seconds to wait for the answer.")
  var wait: UInt16 = 60
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions

  func run() async throws {
    let query = try choice(kind, "KIND", of: RecordQuery.allCases)
    let way = try crossing.needed()
    try await connection.act { session in
      if let plan = try await session.ask(query, for: name, over: way, afterRefusal: true) {
        try await session.submit(plan)
      }
      let end = ContinuousClock.now + .seconds(wait)
      repeat {
        switch try await session.answer(to: query, for: name, over: way.channel) {
        case .arrived: return Terminal.print("\(name) is on this chain")
        case .refused(let reason): throw Objection(reason)
        case .notAsked, .waiting: try await Task.sleep(for: .milliseconds(200))
        }
      } while .now < end
      throw Objection.unreachable(
        "no answer has come: the other chain needs a running desk with the flow 'queries'")
    }
  }
}
