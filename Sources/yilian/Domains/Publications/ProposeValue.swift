internal import ArgumentParser
internal import Wording
internal import Workflows

struct ProposeValue: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "value",
    abstract: "Calculates the value of a plan's points from its budget, and proposes it (点值).",
    discussion: """
      Each stay up to the month needs a row in a final table of groups. The value is a further \
      plan, NAME-DZ1 and so on. A second publisher's 'publication approve' calculates it again.
      """)

  @OptionGroup var name: RecordName<Publications>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The last month whose stays count, yyyymm. A clearing needs December.")
  var through: Month
  @OptionGroup var staff: StaffOption
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    let (proposed, value, plan) = try await session.proposeValue(
      of: name.record, through: through.number, by: staff.person,
      progress: Terminal.report(progress:))
    Terminal.progress("")
    if options.json { Terminal.error(value.words) } else { Terminal.print(value.words) }
    guard let plan else {
      return try options.json
        ? Terminal.json(["already": true]) : Terminal.print("\(proposed) has this value already")
    }
    try await options.run(
      plan, in: session,
      done: "proposed \(proposed): a second publisher runs 'yilian publication approve \(proposed)'"
    )
  }
}
