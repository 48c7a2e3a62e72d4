internal import ArgumentParser
internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

struct RetireChain: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "retire",
    abstract: "Retires another chain that has left, by governance proposal: proposes or votes.",
    discussion: """
      Its channels must be closed, and all their packets must have ended. Its postings, \
      reservations and debts stay in force. Its ranges stay for its successor, unless no record \
      has ever crossed. Each neighbour decides for itself. For a chain behind a hub, name the hub \
      with --other: the ranges are freed here only if the hub has freed them.
      """)

  @Option(help: "The genesis document or the connection profile of the chain that has left.")
  var chain: String

  @OptionGroup var connection: ConnectionOptions
  @OptionGroup var other: OtherChainOptions
  @OptionGroup var options: HubOptions

  func run(on ledger: RemoteLedger) async throws {
    try check(deadline: options.deadline)
    let file = URL(filePath: chain)
    let card = try? Files.decode(ChainCard.self, from: file)
    let id = try (card?.genesis() ?? Genesis(file: file)).lineageID.bytes
    guard let path = try await ledger.registers().registers.path(to: id) else {
      return try await retire(id, on: ledger, hub: nil)
    }
    try await withOther(other, of: path.hub.octets, beside: connection.dir) { hub in
      try await retire(id, on: ledger, hub: hub)
    }
  }

  private func retire(_ id: [UInt8], on ledger: RemoteLedger, hub: RemoteLedger?) async throws {
    let decision = try await JointDecision(on: ledger, json: options.json).retire(
      id, hub: hub, hours: options.deadline, by: connection.governors(on: ledger)
    ) { change in
      if !options.json { Terminal.print(change.words) }
    }
    guard decision == nil, !options.json else { return try options.show(decision) }
    Terminal.print("that chain is retired already")
  }
}
