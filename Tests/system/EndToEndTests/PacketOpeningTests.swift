import BuiltinContracts
import Cryptography
import Foundation
import GatewayConformance
import GatewayKit
import LedgerClient
import LedgerModel
import LightVerifier
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire

extension EndToEnd {
  /// A node hands out a packet's content only to a member whose opening is on the ledger.
  @Suite("Openings of packets")
  struct PacketOpenings {
    private static let channel = "bureau"
    private static var nowMs: UInt64 { UInt64(Date().timeIntervalSince1970 * 1_000) }

    @Test("Recipients and gateways record their openings")
    func recorded() async throws {
      try await TestNetwork.with(participants: ChainRig.participants) { network in
        try await network.start()
        try await withLyingNode(of: network) { node, remote in
          let rig = try await ChainRig(network, channel: Self.channel, through: node, remote)
          try await received(rig)
          try await sent(rig)
        }
      }
    }

    private func received(_ rig: ChainRig) async throws {
      let document = try await rig.variety(.toPlace)[2]
      #expect(try await rig.gateway.deliver(document) == .done)
      let fault = await #expect(throws: ClientFault.self) { try await askUnrecorded(rig.network) }
      let code: String? = if case .refused(let report) = fault { report.code } else { nil }
      #expect(code == "query.not_opened")

      for _ in 1...2 { #expect(try await rig.taken().map(\.content) == [document.content]) }
      #expect(try await openings(rig, 1, sent: false) == ["clerk read"])
      let file = rig.network.folder.url.appending(path: "opened").path
      let opened = try await rig.network.run([
        "packet", "open", "\(Self.channel):1", "--as", "clerk", "--out", file, "--purpose", "受理",
      ])
      #expect(opened.status == 0, "\(opened)")
      #expect(try await openings(rig, 1, sent: false) == ["clerk read", "clerk 受理"])
    }

    private func sent(_ rig: ChainRig) async throws {
      let offered = try await rig.offer(Array(rig.variety(.fromPlace).dropFirst()))
      #expect(try await rig.gateway.documents(after: nil, limit: 9).documents == offered)
      #expect(try await openings(rig, 1, sent: true) == ["gateway carry"])

      // The same cursor gives the same documents, under the opening of that day.
      try await rig.gateway.settle(offered[0].id, as: .done)
      #expect(try await rig.gateway.documents(after: nil, limit: 9).documents == offered)
      #expect(try await openings(rig, 1, sent: true) == ["gateway carry"])
    }

    /// Asks the node for the first packet as a program that records nothing.
    private func askUnrecorded(_ network: TestNetwork) async throws {
      let suite = network.genesis.suite
      let body = WirePacketsQueryBody.with {
        ($0.chainID, $0.member, $0.timeMs) = (
          network.genesis.chainID.bytes.data, "clerk", Self.nowMs
        )
        ($0.channel, $0.received, $0.sequences) = (Self.channel, true, [1])
      }
      let signature = try suite.sign(
        suite.hash(.query, body.encoded).bytes.span, with: network.keys(of: "clerk").signing)
      let query = WireSignedQuery.with {
        ($0.body, $0.signature) = (body.encoded.data, signature.bytes.data)
      }
      _ = try await network.connection.packets(query.encoded)
    }

    /// Each opening of a packet, as its member and its purpose.
    private func openings(_ rig: ChainRig, _ sequence: UInt64, sent: Bool) async throws -> [String]
    {
      let asset = RelayContract.openings(Self.channel, sequence, sent: sent)
      return try await (rig.network.ledger.trail(of: asset).fact?.events ?? []).map {
        "\($0.actor) \(try AuthorisationReason(strict: $0.details, limit: 1_024).purpose)"
      }
    }
  }
}
