internal import ArgumentParser
internal import BuiltinContracts
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct CompareChain: LedgerCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "compare",
    abstract: "Shows and ends the holds on money after a succession or a restore.",
    discussion: """
      Any member can list the holds. The options are for governors: --chain and --waive propose \
      or vote, as 'chain link' does.
      """)

  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "After a restore: hold money until all banks and neighbours are compared.")
  var begin: Bool = false
  @Option(help: "A neighbour's genesis document, to compare the channels to it.")
  var chain: String?
  @Option(help: "A node of that neighbour.")
  var chainNode: String?
  @Option(help: "An invoice to stop, as CODE:NUMBER. Repeatable.")
  var stop: [String] = []
  @Option(
    help: """
      A bank or neighbour whose money stops waiting without a comparison, as the command lists it.
      """)
  var waive: String?
  @Option(help: "Hours for voting, by the chain's clock.")
  var deadline: UInt64 = 168
  @Flag(help: .json) var json: Bool = false

  func validate() throws {
    guard (chain == nil) == (chainNode == nil) else {
      throw ValidationError("Give --chain and --chain-node together.")
    }
  }

  func run(on ledger: RemoteLedger) async throws {
    try check(deadline: deadline)
    let comparison = try await ChainComparison(
      JointDecision(on: ledger, json: json), by: connection.governors(on: ledger), hours: deadline)
    if begin { try await comparison.begin() }
    try await comparison.stop(invoices: stop)
    if let waive { try await comparison.end(waive, because: "to go on without this comparison") }
    if let difference = try await differences(in: comparison).first { throw Objection(difference) }
    try await showHolds(in: comparison.session, json: json)
  }

  private func differences(in comparison: ChainComparison) async throws -> [Words] {
    guard let chain, let chainNode else { return [] }
    let genesis = try Genesis(
      document: Files.read(URL(filePath: chain), atMost: Limits.genesisBytes))
    let node = try NodeConnection(url: chainNode)
    do {
      let found = try await comparison.compare(
        with: RemoteLedger(connection: node, genesis: genesis))
      await node.close()
      return found
    } catch {
      await node.close()
      throw error
    }
  }
}

struct CompareOrders: SessionCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "compare",
    abstract: "States the bank's orders to a chain that may have lost records, as the bank.",
    discussion: """
      First repeat the reports and corrections of the lost time, where the chain has their \
      batches. Then name every order that arrived since the chain's last block, paid or not.
      """)

  @Argument(help: "The order files.")
  var files: [String] = []
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "State that no order arrived in that time.")
  var noOrders: Bool = false
  @Flag(help: .json) var json: Bool = false

  var defaultMember: String? { FundContract.bank }

  func validate() throws {
    guard files.isEmpty == noOrders else {
      throw ValidationError("Name either the order files or --no-orders.")
    }
  }

  func run(in session: Session) async throws {
    try await session.compare(
      orders: files.map { ($0, try Files.read(URL(filePath: $0), atMost: Files.dataBytesMax)) })
    try await showHolds(in: session, json: json)
  }
}

private func showHolds(in session: Session, json: Bool) async throws {
  let state = try await session.comparison()
  guard !json else { return try Terminal.json(["holds": state.holds]) }
  for line in state.lines { Terminal.print(line) }
  if state.holds.isEmpty { Terminal.print("nothing is held") }
}
