internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

/// All nodes of a network folder as processes of this machine.
struct NetworkNodes {
  private let first: [NodeProcess]
  private let joined: [NodeProcess]
  /// Why homes were left out.
  private let faults: [LayoutFault]
  /// What stands before a node's name, where there are several chains.
  private let prefix: String

  /// A home that cannot be read is named and left out, unless it is the only one.
  init(_ folder: NetworkFolder, prefix: String = "") throws {
    let (first, firstFaults) = try folder.firstNodes()
    if first.isEmpty, let fault = firstFaults.first { throw fault }
    let (joined, joinedFaults) = try folder.joinedNodes()
    faults = firstFaults + joinedFaults
    for fault in faults { Terminal.error("yilian: skipped: \(fault)") }
    self.first = first.map { NodeProcess(folder: folder, node: $0) }
    self.joined = joined.map { NodeProcess(folder: folder, node: $0) }
    self.prefix = prefix
  }

  var all: [LocalNode] { (first + joined).map(\.node) }

  /// Starts those that do not run, without waiting: a chain advances only with a quorum of them.
  func launch() throws {
    for process in first + joined { try process.launchUnlessRunning() }
  }

  /// The first nodes make up a chain, which may be waiting for those of other founders; one that
  /// joined may not be registered yet.
  private static let patience = (first: Duration.seconds(30), joined: Duration.seconds(5))

  /// Returns when all are up, and says of each what it waits for.
  /// - Throws: What is wrong with the last one that is not, after it has named the others.
  func waitUntilUp() async throws {
    let waits =
      first.map { process in
        (process.node, Task { try await process.waitUntilUp(forOthers: Self.patience.first) })
      }
      + joined.map { process in
        (process.node, Task { try await process.waitUntilUp(forOthers: Self.patience.joined) })
      }
    var failures: [Failure] = []
    var waiting: [LocalNode] = []
    for (node, wait) in waits {
      do {
        if let why = try await wait.value {
          waiting.append(node)
          Terminal.print("\(prefix)\(node.name) is up at \(node.url): \(why)")
        } else {
          Terminal.print("\(prefix)\(node.name) is up at \(node.url)")
        }
      } catch {
        failures.append(Failure(error))
      }
    }
    if let folder = first.first?.folder, !waiting.isEmpty {
      let genesis = try Genesis(document: Files.read(folder.genesis))
      try await Standstill(of: waiting, genesis: genesis)?.show(chain: genesis.name)
    }
    failures += faults.map { Failure($0) }
    for failure in failures.dropLast() { Terminal.error("yilian: \(failure.reason)") }
    if let last = failures.last { throw last }
  }

  func stop() async throws {
    for process in first + joined {
      let wasRunning = try await process.stop()
      Terminal.print(
        wasRunning
          ? "\(prefix)\(process.node.name) stopped"
          : "\(prefix)\(process.node.name) was not running")
    }
    // Whether their nodes run is not known.
    if let fault = faults.last { throw Failure(fault) }
  }
}
