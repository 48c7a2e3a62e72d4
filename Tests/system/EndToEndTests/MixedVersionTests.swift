import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import NodeCore
import Testing
import Wire

extension EndToEnd {
  /// What a node says of peers whose program is not its own.
  @Suite("Mixed versions")
  struct MixedVersions {
    @Test("A peer of another version is named in status, metrics and log, and can forge no line")
    func mixed() async throws {
      try await ValidatorNetwork.with(isolated: false, count: 1, observers: 1) { network in
        try await network.start()
        let own = try await network.status(0)
        let peer = try FloodingObserver(network, home: network.folder.home(of: "observer-0"))
        /// Reports a program until the node shows it.
        func report(
          _ version: String, rules: UInt64 = own.rulesKnown, shownAs shown: String? = nil
        ) async throws -> (why: String, metrics: String) {
          let status = PeerStatus(
            epoch: 0, view: 0, height: 0, executedHeight: 0, logSize: 0, version: version,
            rulesKnown: rules)
          try await network.eventually("the node hears of version \(version)") {
            peer.send(.status(status))
            let seen = try await network.status(0).peers.first
            return seen?.version == shown ?? version && seen?.rulesKnown == rules
          }
          return (try await network.status(0).why, try await network.connections[0].metrics())
        }

        try await peer.linked {
          var (why, metrics) = try await report(Release.version)
          #expect(!why.contains("mixed") && metrics.contains("\nyilian_peers_of_other_version 0"))

          (why, metrics) = try await report(Release.version, rules: 99)
          #expect(why.contains("mixed network") && why.hasSuffix("observer-0 \(own.version)/99"))

          (why, metrics) = try await report("1\"} 1\nyilian_ready 0", shownAs: "unknown")
          #expect(!(why + metrics).contains("yilian_ready 0"))

          (why, metrics) = try await report("9.0.0")
          #expect(metrics.contains("\nyilian_peers_of_other_version 1"))
          #expect(metrics.contains(#"yilian_peer_info{peer="observer-0",version="9.0.0"} 1"#))
          try await network.eventually("the log says so") {
            network.logText(0).contains("others=observer-0 9.0.0/")
          }
        }
      }
    }
  }
}
