internal import ArgumentParser
internal import BuiltinContracts
internal import LedgerClient
internal import Wording
internal import Workflows

// Commands about a settlement and its invoice.

struct ReserveSettlement: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "reserve", abstract: "Has a settlement compared with its invoice again (票实核对).",
    discussion: """
      Use it once a difference is gone, and for records of protocol version 1, which made no \
      reservation. Any member may. Exit code 1: the settlement is held back.
      """)

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "An invoice that states the settlement's number, as CODE:NUMBER.")
  var invoice: String = ""
  @Flag(help: .json) var json: Bool = false

  func run(in session: Session) async throws {
    try await perform(
      session.reserve(settlement: name.record, invoice: invoice), in: session,
      done: "\(name.record) has made its reservation", json: json)
    let state = try await session.ledger.existing(
      SettlementState.self, Settlements.asset(name.record))
    if let difference = state.difference(named: name.record) {
      throw Failure.refused("they differ: \(difference)")
    }
    guard !json else { return }
    if let wait = state.wait(named: name.record) { Terminal.print("held back", wait) }
    if state.invoice.isEmpty {
      Terminal.print("not compared", "no invoice of it was found on this chain")
    } else {
      Terminal.print("agree", "invoice/\(state.invoice)")
    }
  }
}

/// The decision that a settler proposes, and a reviewer repeats.
struct VerdictOptions: ParsableArguments {
  @Argument(
    help: """
      accept: they are a pair, and the settlement counts. release: they are no pair. waive: it \
      counts although the invoice's origin takes no reservation.
      """)
  var verdict: String
  @Option(help: "The invoice, as CODE:NUMBER. (default: the one that the settlement has or names)")
  var invoice: String?
  @OptionGroup var why: ReasonOptions

  func value() throws -> SettlementDecide.Verdict {
    try choice(verdict, "VERDICT", of: [SettlementDecide.Verdict.accept, .release, .waive])
  }
}

struct DecidePair: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "decide",
    abstract: "Proposes to accept a pair that differs, or to end a reservation (差异处理).",
    discussion: "A settler proposes. It takes effect with 'yilian settlement confirm-decision'.")

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var decision: VerdictOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    let plan = try await session.decide(
      decision.value(), settlement: name.record, invoice: decision.invoice, decision.why.value)
    try await options.run(
      plan, in: session, done: "the decision on \(name.record) awaits a reviewer")
  }
}

struct ConfirmPair: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "confirm-decision",
    abstract: "Confirms what a settler proposed about a settlement and an invoice (差异复核).",
    discussion: "A reviewer who recorded neither repeats the proposal's verdict and invoice.")

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var decision: VerdictOptions
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: CallOptions

  func run(in session: Session) async throws {
    let plan = try await session.confirm(
      decision.value(), settlement: name.record, invoice: decision.invoice, decision.why.value)
    try await options.run(plan, in: session, done: "the decision on \(name.record) is in force")
  }
}

struct UploadSettlement: RecordCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "upload",
    abstract: "Reserves the fund's share on the chain that recorded the invoice (结算信息上传).",
    discussion: "The member needs the roles reimburser and sender.")

  @OptionGroup var name: RecordName<Settlements>
  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var crossing: CrossingOptions
  @Flag(help: "Frees the funds' part of the invoice again, after the settlement was revoked.")
  var revoke: Bool = false
  @Flag(help: .json) var json: Bool = false

  func run(in session: Session) async throws {
    let plan = try await session.upload(
      settlement: name.record, revokes: revoke, over: crossing.needed())
    try await perform(plan, in: session, done: "forwarded \(name.record)", json: json)
  }
}
