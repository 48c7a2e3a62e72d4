import Foundation
import NIOCore
import NIOPosix
import Testing

@testable import NodeAssembly

/// What a start finds out before it touches the store.
struct ListeningAddressTests {
  private static let group = MultiThreadedEventLoopGroup.singleton

  /// At a port below those that connections leave from: a client that happened to leave from the
  /// port that it connects to would be connected with itself.
  private static func listener() async throws -> any Channel {
    for _ in 0..<100 {
      let port = Int.random(in: 21_500..<22_000)
      let listener = try? await ServerBootstrap(group: group).bind(host: "127.0.0.1", port: port)
        .get()
      if let listener { return listener }
    }
    return try await ServerBootstrap(group: group).bind(host: "127.0.0.1", port: 0).get()
  }

  @Test("Who connects while a starting node tries its port is not left without an answer")
  func letsNobodyIn() async throws {
    let listener = try await Self.listener()
    let port = try #require(listener.localAddress?.port)
    try await listener.close()
    let starts = Thread {
      while !Thread.current.isCancelled {
        _ = ListeningAddress.obstacle([ListeningAddress(host: "127.0.0.1", port: port)])
      }
    }
    starts.start()
    defer { starts.cancel() }
    var connections: [any Channel] = []
    // Most come when nobody listens.
    for _ in 0..<30_000 where connections.count < 20 {
      let connection = try? await ClientBootstrap(group: Self.group)
        .connect(host: "127.0.0.1", port: port).get()
      if let connection { connections.append(connection) }
    }
    try #require(!connections.isEmpty, "no client came at the right moment")
    // Clients speak first. One whose handshake ended just as the port closed learns it only then.
    for connection in connections { try? await connection.writeAndFlush(ByteBuffer(string: "?")) }
    let deadline = ContinuousClock.now + .seconds(10)
    while connections.count(where: { $0.isActive }) > 0, ContinuousClock.now < deadline {
      try await Task.sleep(for: .milliseconds(10))
    }
    #expect(connections.count { $0.isActive } == 0)
  }

  @Test("A port that is taken, or named twice, is found and named")
  func obstacles() async throws {
    let listener = try await Self.listener()
    let taken = ListeningAddress(
      host: "127.0.0.1", port: try #require(listener.localAddress?.port))
    let found = await Task.detached { ListeningAddress.obstacle([taken]) }.value
    #expect(found?.at == 0 && found?.reason.contains("\(taken)") == true)
    try await listener.close()
    let twice = await Task.detached { ListeningAddress.obstacle([taken, taken]) }.value
    #expect(twice?.at == 1)
  }
}
