import BuiltinContracts
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  @Suite("Unknown rules")
  struct UnknownRules {
    private static let newest = BuiltinContracts.rules.newest
    private static let unknown = newest + 1
    private static let remedy = "install a newer release and start the node again"

    @Test("A node that lacks proposed rules warns, and stops with the reason once they are decided")
    func stops() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let governors = try network.folder.readManifest().members.filter {
          $0.hasSuffix("-governor")
        }
        let careful = try await network.yilian(
          "governance", "propose", "p", "--rules-version", "\(Self.unknown)", "--as", governors[0])
        #expect(
          careful.status == 1
            && careful.error.contains("knows protocol versions up to \(Self.newest)"),
          "\(careful)")

        // Another client may not ask.
        try await propose(network, by: governors[0])
        let status = try await network.connection.status()
        #expect(status.rulesVersion == Self.newest && status.rulesKnown == Self.newest)
        #expect(status.why.contains("protocol version \(Self.unknown)"), "\(status.why)")

        for governor in governors { await vote(network, by: governor) }
        try await expectReason(network)
        // So it is at every start until a release has the rules.
        _ = await network.stop()
        try FileManager.default.removeItem(at: network.log)
        try network.launch()
        try await expectReason(network)
      }
    }

    private var change: WireChange {
      var change = WireChange()
      change.setSettings.rulesVersion = Self.unknown
      return change
    }

    private func propose(_ network: TestNetwork, by governor: String) async throws {
      var call = WirePropose()
      call.proposal = "p"
      call.changes = [change]
      call.reason = "the next release"
      call.deadlineMs = UInt64(Date.now.timeIntervalSince1970 * 1_000) + 3_600_000
      let ledger = network.ledger
      _ = try await ledger.submit(
        [ledger.prepareDecision("propose", call).call], by: network.identity(governor))
    }

    /// The node may stop before it has answered the vote that decides.
    private func vote(_ network: TestNetwork, by governor: String) async {
      var call = WireCastVote()
      call.proposal = "p"
      call.changes = [change]
      call.approve = true
      call.opinion = "in favour"
      let ledger = network.ledger
      _ = try? await ledger.submit(
        [ledger.prepareDecision("vote", call).call], by: network.identity(governor))
    }

    private func expectReason(_ network: TestNetwork) async throws {
      for _ in 0..<400 where !network.logText.contains(Self.remedy) {
        try await Task.sleep(for: .milliseconds(50))
      }
      #expect(network.logText.contains(Self.remedy), "\(network.logText.suffix(1_000))")
    }
  }
}
