internal import ArgumentParser
internal import LedgerClient
internal import Wording
internal import Workflows

/// Proposes changes of the registry to all organisations.
struct ProposeChanges: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "propose",
    abstract: "Proposes changes of the registry; the organisations then vote on them.")

  @Argument(help: "The proposal's id; it must be new.")
  var id: String

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: ChangeOptions
  @OptionGroup var members: MemberOptions

  @Option(help: "The reason, for the voters.")
  var reason = "as the changes say"

  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168

  @Flag(help: "Propose it even if the chain then waits for a validator that is not running.")
  var force = false

  @Flag(help: .json) var json = false

  func run() async throws {
    try check(deadline: deadline)
    try await connection.act { session in
      let ledger = session.ledger
      var changes = try options.read(ledger.suite, await ledger.registers().registers)
      let admission = members.admit.isEmpty ? nil : try await PartAdmission(id, on: ledger)
      changes += try await members.read(ledger, connection, admitted: admission?.organisations)
      let id = admission?.id ?? id
      var later = 0
      if let admission { (changes, later) = try admission.next(of: changes) }
      guard !changes.isEmpty else {
        throw Failure.usage("name at least one change: see 'yilian governance propose --help'")
      }
      let plan = try await session.propose(
        id, changes, because: reason, hours: deadline,
        onStandstill: force ? .warn : .refuseUnlessForced
      ) { if !json { Terminal.print($0.words) } }
      try await perform(plan, in: session, done: "proposed \(id)", json: json)
      guard later > 0 else { return }
      Terminal.error(
        "\(later) changes remain: repeat this command when \(id) is in force. The new "
          + "organisations vote on those too")
    }
  }
}

/// Takes back a proposal that is not decided.
struct WithdrawProposal: SessionCommand {
  static let configuration = CommandConfiguration(
    commandName: "withdraw", abstract: "Withdraws a proposal of this member's organisation.")

  @Argument(help: "The proposal's id.")
  var id: String

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "The reason, for the voters.")
  var reason = "no longer wanted"

  @Flag(help: .json) var json = false

  func run(in session: Session) async throws {
    let plan = session.withdraw(proposal: id, because: reason)
    try await perform(plan, in: session, done: "withdrew \(id)", json: json)
  }
}
