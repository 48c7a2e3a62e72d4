internal import ArgumentParser
internal import Wire
internal import Wording
internal import Workflows

/// Casts an organisation's vote; what is signed is what was proven and printed.
struct VoteOnProposal: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "vote",
    abstract: "Votes for this member's organisation on exactly the changes that are shown.")

  enum Answer: String, ExpressibleByArgument, CaseIterable { case yes, no }

  @Argument(help: "The proposal's id.")
  var id: String

  @Argument(help: "yes or no.")
  var answer: Answer

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "The reason; everybody can read it.")
  var opinion: String?

  @Flag(help: "Vote yes even if the chain then waits for a validator that is not running.")
  var force = false

  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let (proposal, view) = try await session.ledger.readProposal(id)
    if !json { view.show() }
    let plan = try await session.vote(
      on: id, proposal, approves: answer == .yes,
      opinion: opinion ?? (answer == .yes ? "in favour" : "against"),
      onStandstill: force ? .warn : .refuseUnlessForced
    ) { try await connection.keeper(on: session.ledger, sparing: proposal.changes) }
    try await perform(
      plan, in: session, done: answer == .yes ? "voted yes on \(id)" : "voted no on \(id)",
      json: json)
    guard !json else { return }
    let (_, after) = try await session.ledger.readProposal(id)
    Terminal.print("\(id) is \(after.status.words): \(after.count)")
  }
}
