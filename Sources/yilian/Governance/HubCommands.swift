internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

/// A joint decision that makes this chain a hub.
struct BecomeHub: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "hub", abstract: "Makes this chain a hub: proposes or votes.",
    discussion: """
      A hub passes on the records that its channels' sharing rules name, and carries postings to \
      an invoice's origin. Each of its neighbours decides with 'yilian register follow' for which \
      chains it trusts the hub.
      """)

  @Argument(help: "The organisation of this chain that passes records on between other chains.")
  var organisation: String

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var options: HubOptions

  func run(on ledger: RemoteLedger) async throws {
    try check(deadline: options.deadline)
    try options.show(
      await JointDecision(on: ledger, json: options.json).becomeHub(
        runBy: organisation, hours: options.deadline, by: connection.governors(on: ledger),
        show: options.show))
  }
}

/// A joint decision that reaches another chain through a hub.
struct FollowThroughHub: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "follow", abstract: "Reaches another chain through a hub: proposes or votes.",
    discussion: """
      This chain then accepts from the hub the ranges that the other chain records, and the locks \
      and postings of that chain's units. Both chains decide it, each for the other. Repeat it \
      when the other chain gets a new range: its nodes (--other) know of those that its genesis \
      document does not have.
      """)

  @Argument(
    help: """
      The genesis document of a chain that is reached only through the national chain (the hub).
      """)
  var chain: String

  @Option(help: "The channel from this chain to the national chain (the hub).")
  var through: String

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var other: OtherChainOptions
  @OptionGroup var options: HubOptions

  func run(on ledger: RemoteLedger) async throws {
    try check(deadline: options.deadline)
    let origin = try Genesis(
      document: Files.read(URL(filePath: chain), atMost: Limits.genesisBytes))
    let ranges = try await withOther(other, of: origin.lineageID.bytes, beside: connection.dir) {
      try await $0?.registers().registers ?? origin.registers
    }
    try options.show(
      await JointDecision(on: ledger, json: options.json).follow(
        origin, ranges, through: through, hours: options.deadline,
        by: connection.governors(on: ledger), show: options.show))
  }
}

/// The options of both decisions, and how their outcome is shown.
struct HubOptions: ParsableArguments {
  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168

  @Flag(help: .json) var json: Bool = false

  private struct View: Encodable {
    /// Absent if all was in force before.
    var decision: DecisionView?
  }

  func show(_ register: WireRegister) {
    if !json { Terminal.print(register.words) }
  }

  func show(_ decision: DecisionView?) throws {
    if json { return try Terminal.json(View(decision: decision)) }
    if let missing = decision?.missing { Terminal.print(missing) }
    if decision == nil { Terminal.print("these registers are already in force") }
  }
}
