import LedgerClient
import LedgerModel
import LightVerifier
import Testing

/// A client that asks another node each time how often an invoice was printed: less than before
/// would be an older state.
struct Reader: Sendable {
  private let network: ValidatorNetwork
  private let asset: AssetID
  private let seen = SeenState()

  init(_ network: ValidatorNetwork, _ asset: AssetID) {
    self.network = network
    self.asset = asset
  }

  /// Reads until the task is cancelled.
  /// - Returns: How often.
  func read() async -> Int {
    var (reads, newest) = (0, 0)
    while !Task.isCancelled {
      let ledger = RemoteLedger(
        nodes: network.connections.shuffled(), genesis: network.genesis, seen: seen)
      do {
        let prints = try await ledger.trail(of: asset).fact?.events.count ?? 0
        #expect(prints >= newest)
        newest = prints
        reads += 1
      } catch {
        if !Task.isCancelled { Issue.record("reader: \(error)") }
        return reads
      }
    }
    return reads
  }
}
