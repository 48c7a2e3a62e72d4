internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording

/// A node of a network folder as a process of this machine.
struct NodeProcess {
  let folder: NetworkFolder
  let node: LocalNode
  private let process: HomeProcess

  init(folder: NetworkFolder, node: LocalNode) {
    self.folder = folder
    self.node = node
    process = HomeProcess(home: node.home)
  }

  /// Starts the node unless it runs.
  func launchUnlessRunning() throws { try process.launchUnlessRunning(node.name) }

  /// Stops the node.
  /// - Returns: Whether it ran.
  func stop() async throws -> Bool { try await process.stop(node.name) }

  /// Returns when the node answers and takes part in a chain that has a block.
  /// - Parameter patience: After this time it counts as up though it waits for other nodes.
  /// - Returns: What it then waits for, in its own words.
  func waitUntilUp(forOthers patience: Duration) async throws -> Words? {
    let chainID = try Genesis(document: Files.read(folder.genesis)).chainID
    let connection = try NodeAddress(node).healthConnection(timeout: .seconds(2))
    var status: WireStatusResponse?
    var answersSince: ContinuousClock.Instant?
    var stuckSince: ContinuousClock.Instant?
    await process.wait {
      status = try? await connection.status()
      // It knows the quorum once it has looked at itself, a moment after its first answer.
      guard let status, status.chainID.octets == chainID.bytes, status.quorum > 0 else {
        return false
      }
      let since = answersSince ?? .now
      answersSince = since
      // A peer is in view 0 for a moment at its start, so one such answer proves nothing.
      stuckSince = status.needsResuming ? stuckSince ?? .now : nil
      return status.takesPart || .now >= since + patience
        || stuckSince.map { .now >= $0 + .seconds(1) } == true
    }
    await connection.close()
    guard let status else { throw process.notStarted(node.name) }
    guard status.chainID.octets == chainID.bytes else {
      throw Failure.refused(
        "\(node.url) serves another chain: stop that node, or name another port in "
          + "\(node.home.appending(path: NodeConfiguration.fileName).path)")
    }
    return status.takesPart ? nil : Words(finished: status.why)
  }
}

extension WireStatusResponse {
  /// Whether the node has a block, and votes if it is to. Who holds office and does not vote is in
  /// view 0 (N8).
  fileprivate var takesPart: Bool { height > 0 && (!isValidator || view > 0) }

  /// Whether the node reports that no quorum remembers its votes, which no waiting changes.
  fileprivate var needsResuming: Bool { why.contains("never-voted") }
}
