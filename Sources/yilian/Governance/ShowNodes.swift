internal import ArgumentParser
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// Shows who votes on blocks and who follows, as proven now.
struct ShowNodes: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "nodes", abstract: "Shows the validators and observers with their keys, proven.")

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  struct View: Encodable {
    struct Node: Encodable {
      var name: String
      var role: Words
      var key: String
    }

    var epoch: UInt64
    var nodes: [Node]
    var proven: ProvenState
  }

  func run(on ledger: RemoteLedger) async throws {
    let (record, answer) = try await ledger.nodes()
    let view = View(
      epoch: record.epoch,
      nodes: record.validators.validators.map { Self.node($0, "validator") }
        + record.observers.nodes.map { Self.node($0, "observer") },
      proven: ProvenState(answer.header))
    if json { return try Terminal.json(view) }
    let rows: [[Words]] = view.nodes.map { ["\($0.name)", $0.role, "\($0.key)"] }
    Terminal.print(table: [["NODE", "ROLE", "KEY"]] + rows)
    Terminal.print("proven", "epoch \(view.epoch), \(view.proven.words)")
  }

  private static func node(_ node: Validator, _ role: Words) -> View.Node {
    View.Node(name: node.name, role: role, key: node.publicKey.encoded.hex)
  }
}
