internal import ArgumentParser
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

extension NetworkCommand {
  struct Status: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "status",
      abstract: "Shows the status of each node: height, finality, memory, disk.")

    @Option(help: "The network's folder.")
    var dir: String?

    @Option(
      name: .customLong("node"),
      help: "Address of a node instead of --dir, e.g. http://127.0.0.1:7100. Repeat it for others.")
    var nodes: [String] = []

    @Option(help: "PEM file of the authorities that sign the nodes' certificates (with --node).")
    var caFile: String?

    @Flag(help: "Show in one line per node why the chain does not advance.")
    var why = false

    @Flag(help: .json) var json = false

    mutating func validate() throws {
      if nodes.isEmpty { dir = dir ?? FolderOption.usual }
      guard (dir == nil) != nodes.isEmpty else {
        throw ValidationError("Name the nodes: either --dir DIR, or --node URL.")
      }
    }

    func run() async throws {
      do {
        guard let dir else {
          var rows: [NodeStatus] = []
          for url in nodes {
            rows.append(try await NodeStatus(of: NodeAddress(url, authorities: caFile)))
          }
          return try show(rows, "no node answers")
        }
        if let chains = try ChainsNetwork(ifIn: dir) {
          let view = try await chains.status()
          if json { try Terminal.json(view) } else { view.show(why: why) }
          for chain in view.chains { try Self.check(chain.nodes, noneIsUp(dir)) }
        } else {
          try show(try await NodeStatus.all(in: NetworkFolder(dir)), noneIsUp(dir))
        }
      } catch {
        throw Failure(error)
      }
    }

    private func noneIsUp(_ dir: String) -> Words {
      "no node is up: start them with '\(StartHint.command(dir: dir))'"
    }

    private func show(_ rows: [NodeStatus], _ noneIsUp: Words) throws {
      if json { try Terminal.json(rows) } else { NodeStatus.show(rows, why: why) }
      try Self.check(rows, noneIsUp)
    }

    /// Scripts and monitoring learn from the exit code whether the chain takes transactions.
    private static func check(_ rows: [NodeStatus], _ noneIsUp: Words) throws {
      guard rows.contains(where: \.up) else { throw Failure.unreachable(noneIsUp) }
      guard rows.contains(where: \.ready) else {
        throw Failure.refused("no node accepts transactions: '--why' says what each waits for")
      }
    }
  }
}

/// The status of a node of a network folder.
struct NodeStatus: Encodable {
  var name: String
  var url: String
  var up: Bool
  /// Whether it accepts transactions.
  var ready = false
  var height: UInt64?
  var executedHeight: UInt64?
  var provenHeight: UInt64?
  var newestBlockMsAgo: UInt64?
  var waiting: UInt64?
  var residentBytes: UInt64?
  var diskBytes: UInt64?
  /// Version of the node's program.
  var version: String?
  /// Version of the chain's rules that is in force.
  var rulesVersion: UInt64?
  /// Newest version that the node's program has.
  var rulesKnown: UInt64?
  /// The oldest block whose content it has: 1, unless it lacks history.
  var heldFrom: UInt64?
  /// Whether its chain pays nothing before `yilian chain upgrade`.
  var needsUpgrade: Bool?
  var why: String

  static func all(in folder: NetworkFolder) async throws -> [NodeStatus] {
    var rows: [NodeStatus] = []
    for node in try NetworkNodes(folder).all {
      rows.append(try await NodeStatus(of: NodeAddress(node), name: node.name))
    }
    return rows
  }

  /// - Parameter name: As the node itself says without this.
  fileprivate init(of node: NodeAddress, name: String? = nil) async throws {
    let connection = try node.healthConnection(timeout: .seconds(5))
    self.name = name ?? ""
    url = node.url
    do {
      let status = try await connection.status()
      up = true
      self.name = name ?? status.node
      height = status.height
      executedHeight = status.executedHeight
      provenHeight = status.provenHeight
      newestBlockMsAgo = max(nowMs(), status.timeMs) - status.timeMs
      waiting = status.poolTransactions
      residentBytes = status.residentBytes
      diskBytes = status.diskBytes
      version = status.version
      rulesVersion = status.rulesVersion
      rulesKnown = status.rulesKnown
      heldFrom = status.heldFrom
      why = status.why
      ready = try await connection.obstacle(within: .seconds(5)).isEmpty
      if ready { needsUpgrade = try? await Self.settings(at: connection).needsUpgrade }
    } catch {
      up = false
      why = "\(LedgerClientFault.node(error))"
    }
    await connection.close()
  }

  /// The node's own word, as the rest of its status is.
  private static func settings(at connection: NodeConnection) async throws -> ChainSettings {
    let genesis = try await Genesis(document: connection.genesis())
    return try await RemoteLedger(connection: connection, genesis: genesis).settings()
  }

  /// - Parameter why: Whether to say of each node what it does or waits for.
  static func show(_ rows: [NodeStatus], why: Bool) {
    let header: [Words] = [
      "NODE", "STATE", "HEIGHT", "PROVEN", "WAITING", "MEMORY", "DISK", "VERSION", "RULES",
      "ADDRESS",
    ]
    let lines: [[Words]] = rows.map { row in
      let numbers: [Words] = [row.height, row.provenHeight, row.waiting].map(number)
      let sizes: [Words] = [row.residentBytes, row.diskBytes].map(megabytes)
      let state: Words = row.up ? row.ready ? "up" : "not ready" : "down"
      let program: [Words] = ["\(row.version ?? "-")", row.rules]
      return ["\(row.name)", state] + numbers + sizes + program + ["\(row.url)"]
    }
    Terminal.print(table: [header] + lines)
    for row in rows {
      if why {
        Terminal.print("\(row.name): \(Words(finished: row.why))")
      } else if let missing = row.missingHistory {
        Terminal.print(missing)
      }
    }
    guard rows.contains(where: { $0.needsUpgrade == true }) else { return }
    Terminal.print(
      "payments and readings under a consent wait, because the chain lacks protocol version 4 or a "
        + "safeguard: its governors run 'yilian chain upgrade'")
  }

  /// That the node lacks history, and the way on; `nil` if it has all, or does not answer.
  var missingHistory: Words? {
    guard let heldFrom, heldFrom > 1 else { return nil }
    return "node \(name) lacks the history before block \(heldFrom): 'yilian network status "
      + "--why' says whether it is fetching it, or needs disk or a backup"
  }

  /// The version in force of those that the program has.
  private var rules: Words {
    guard let rulesVersion, let rulesKnown else { return "-" }
    return "\(rulesVersion) of \(rulesKnown)"
  }

  private static func number(_ value: UInt64?) -> Words { value.map { "\($0)" } ?? "-" }

  private static func megabytes(_ bytes: UInt64?) -> Words {
    guard let bytes else { return "-" }
    return "\(bytes / 1_000_000).\(bytes / 100_000 % 10) MB"
  }
}
