import FabricGateway
import ForeignNodes
import Foundation
import GatewayKit
import Testing

@Suite("The connection to a Fabric peer")
struct PeerConnectionTests {
  private struct Echo: FabricPeer {
    func call(_ method: FabricMethod, _ request: [UInt8]) -> [UInt8] { request }
    func close() {}
  }

  private func connection(
    _ port: Int, scheme: String = "grpcs", trusting authority: String = "a",
    name: String = "peer0.a", as client: String = "a-client"
  ) throws -> PeerConnection {
    var security = PeerConnection.Security()
    security.trustRoots = TestMember.folder.appending(path: "\(authority).pem").path
    security.serverName = name
    let files = TestMember.folder.appending(path: client).path
    security.client = ("\(files).pem", "\(files).key")
    return try PeerConnection(url: "\(scheme)://127.0.0.1:\(port)", security: security)
  }

  /// Serves until `body` ends, which begins once `peer` is answered.
  private func serving(
    on port: Int, _ peer: PeerConnection, _ body: () async throws -> Void
  ) async throws {
    try await withThrowingTaskGroup { group in
      group.addTask { try? await Echo().serve(on: port, checksClients: true) }
      defer { group.cancelAll() }
      for _ in 0..<600 {
        if (try? await peer.call(.evaluate, [1])) != nil { break }
        try await Task.sleep(for: .milliseconds(100))
      }
      try await body()
    }
  }

  private func whyUnreachable(_ peer: PeerConnection) async -> String? {
    do { _ = try await peer.call(.evaluate, [1]) } catch {
      if case GatewayFault.unreachable(let reason) = error { return reason }
    }
    return nil
  }

  @Test("It serves calls side by side, again after the peer's restart, and none once closed")
  func restart() async throws {
    let (peer, large) = (try connection(30_911), [UInt8](repeating: 7, count: 1 << 20))
    for round in 1...2 {
      #expect(await whyUnreachable(peer) != nil)
      try await serving(on: 30_911, peer) {
        async let other = peer.call(.endorse, large)
        let answers = try await [peer.call(.submit, [2]), other]
        #expect(answers == [[2], large])
        guard round == 2 else { return }
        await peer.close()
        #expect(await whyUnreachable(peer) != nil)
      }
    }
  }

  @Test("A certificate of another authority or name is refused, with the reason")
  func strangers() async throws {
    let peer = try connection(30_912, name: "peer0.a:7051")
    let refused = [
      "CERTIFICATE_VERIFY_FAILED": try connection(30_912, trusting: "b"),
      "failedToValidateHostname": try connection(30_912, name: "peer0.b"),
      "cannotUseIPAddressInSNI": try connection(30_912, name: "127.0.0.2"),
      "ALERT": try connection(30_912, as: "b-client"),
    ]
    let plain = try connection(30_912, scheme: "grpc")
    try await serving(on: 30_912, peer) {
      for (words, connection) in refused {
        var reason: String?
        // The peer's reset can overtake its alert.
        for _ in 0..<10 where reason?.contains(words) != true {
          reason = await whyUnreachable(connection)
          #expect(reason != nil)
        }
        #expect(reason?.contains(words) == true, "\(reason ?? "answered")")
      }
      #expect(await whyUnreachable(plain) != nil)
    }
    for connection in refused.values + [peer, plain] { await connection.close() }
    #expect(throws: GatewayFault.self) { try connection(30_912, trusting: "absent") }
  }
}
