internal import ArgumentParser
internal import LedgerClient
internal import Wire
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

  @Option(help: "Hours for voting, at block time.")
  var deadline: UInt64 = 168

  @Flag(help: "Propose it even if the chain then waits for a validator that nobody runs.")
  var force = false

  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      guard 1...8_784 ~= deadline else {
        throw Failure.usage("--deadline is \(deadline): use 1 to 8784 hours (366 days)")
      }
      var call = WirePropose()
      call.proposal = id
      call.changes = try options.read(ledger.suite, await ledger.registers().registers)
      call.changes += try await members.read(ledger, connection)
      guard !call.changes.isEmpty else {
        throw Failure.usage("name at least one change: see 'yilian governance propose --help'")
      }
      try await ledger.checkRules(of: call.changes)
      call.reason = reason
      call.deadlineMs = nowMs() + deadline * 3_600_000
      if !json {
        for change in call.changes { Terminal.print(change.words) }
      }
      try await ledger.checkStandstill(call.changes, force: force)
      try await perform(
        ledger.prepareDecision("propose", call), by: connection.identity(), on: ledger,
        done: "proposed \(id)", json: json)
    }
  }
}

/// Takes back a proposal that is not decided.
struct WithdrawProposal: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "withdraw", abstract: "Withdraws a proposal of this member's organisation.")

  @Argument(help: "The proposal's id.")
  var id: String

  @OptionGroup var connection: ConnectionOptions

  @Option(help: "The reason, for the voters.")
  var reason = "no longer wanted"

  @Flag(help: "One JSON document on standard output.")
  var json = false

  func run() async throws {
    try await withLedger(connection) { ledger in
      var call = WireWithdraw()
      call.proposal = id
      call.reason = reason
      try await perform(
        ledger.prepareDecision("withdraw", call), by: connection.identity(), on: ledger,
        done: "withdrew \(id)", json: json)
    }
  }
}
