internal import Cryptography
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording

/// A chain of which a quorum of validators withholds its votes, as after all homes were copied.
struct Standstill {
  /// The time that nodes get to fetch the newest blocks from each other.
  private static let patience: Duration = .seconds(30)

  private let newest: BlockHeader
  /// As many as make a quorum.
  private let homes: [URL]

  /// - Returns: `nil` unless that holds for these nodes, and they have the same newest block.
  init?(of nodes: [LocalNode], genesis: Genesis) async throws {
    let end = ContinuousClock.now + Self.patience
    var (silent, quorum) = try await Self.silent(among: nodes, genesis: genesis)
    while silent.count >= quorum, Set(silent.map(\.header.height)).count > 1, .now < end {
      try await Task.sleep(for: .milliseconds(200))
      (silent, quorum) = try await Self.silent(among: nodes, genesis: genesis)
    }
    guard let newest = silent.map(\.header).max(by: { $0.height < $1.height }) else { return nil }
    self.newest = newest
    homes = silent.filter { $0.header.hash == newest.hash }.prefix(quorum).map(\.home)
    guard homes.count == quorum else { return nil }
  }

  private static func silent(among nodes: [LocalNode], genesis: Genesis) async throws
    -> (silent: [(home: URL, header: BlockHeader)], quorum: Int)
  {
    var silent: [(home: URL, header: BlockHeader)] = []
    var quorum = Int.max
    for node in nodes {
      let connection = try NodeAddress(node).healthConnection(timeout: .seconds(2))
      if let status = try? await connection.status(), status.isValidator, status.view == 0,
        let header = try? await RemoteLedger(connection: connection, genesis: genesis)
          .newestHeader()
      {
        quorum = Int(status.quorum)
        silent.append((node.home, header))
      }
      await connection.close()
    }
    return (silent, quorum)
  }

  func show(chain: String) {
    Terminal.error(
      "\(chain) stands still: a validator whose home was copied, unpacked or restored does not "
        + "vote, because its key may have voted elsewhere since")
    Terminal.error(
      "if the original nodes are stopped for good and none has a block above height "
        + "\(newest.height), stop this network, run the following, and start it again:")
    for home in homes {
      Terminal.error("yilian node resume --home \(home.path) --block \(newest.hash.hex)")
    }
  }
}
