internal import ArgumentParser
internal import Wording
internal import Workflows

struct ReportEarlierRecords: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "report-earlier",
    abstract: "Reports this chain's earlier paper invoices and funds' shares to other chains.",
    discussion: """
      A desk's flow 'postings' does this after the chain's upgrade. Run it on a chain without a \
      desk, and after a neighbour's upgrade. Repeat it until nothing is left. A channel that has \
      carried no packet yet needs --channel and --to.
      """)

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions

  var defaultMember: String? { Claims.recorder }

  func run(in session: Session) async throws {
    let count = try await session.reportEarlierRecords(over: [crossing.value].compactMap(\.self))
    guard count > 0 else { return Terminal.print("nothing is left to report") }
    Terminal.print("sent \(count) reports: repeat this once they are answered")
  }
}
