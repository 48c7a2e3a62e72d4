import AsyncHTTPClient
import Foundation
import HTTPServer
import NIOCore
import NIOPosix
import NodeAPI
import Testing

@Suite("Strangers", .serialized)
struct StrangerTests {
  private func get(_ path: String = "/v1/status", host: String, port: Int) async throws -> String {
    try await RawClient.connect(port: port) { client in
      try await client.write("GET \(path) HTTP/1.1\r\nhost: \(host)\r\nconnection: close\r\n\r\n")
      return await client.readToEnd().text
    }
  }

  @Test(
    "A web page that leads its own name to this machine reads nothing",
    arguments: ["evil.example", "EVIL.example:7100", "127.0.0.1.evil.example", "evil.example."])
  func rebinding(_ host: String) async throws {
    try await withServer(StubNode()) { port in
      let text = try await get(host: host, port: port)
      #expect(text.hasPrefix("HTTP/1.1 421 "), "\(text)")
      #expect(text.contains("request.unknown_host") && !text.contains("node-1"), "\(text)")
    }
  }

  @Test(
    "Addresses, names of this network and names that the operator gives are served",
    arguments: [
      "127.0.0.1:7100", "[::1]:7100", "192.0.2.7", "localhost", "node-0:7100",
      "ledger.example:443", "Ledger.Example.",
    ])
  func known(_ host: String) async throws {
    try await withServer(StubNode(), hostNames: ["ledger.example"]) { port in
      let text = try await get(host: host, port: port)
      #expect(text.hasPrefix("HTTP/1.1 200 "), "\(text)")
    }
  }

  @Test("An address that holds its share of connections is refused more, and others are served")
  func connections() async throws {
    var limits = APILimits()
    limits.connections = 8
    try await withServer(StubNode(), limits: limits) { port in
      // A first request: the listener is bounded a moment after it listens.
      #expect(try await send("GET", "/healthz", port: port).status == 200)
      var held: [any Channel] = []
      for _ in 0..<2 { held.append(try await Self.connect(from: "127.0.0.2", port: port)) }
      let refused = try await Self.connect(from: "127.0.0.2", port: port)
      try await refused.closeFuture.get()
      #expect(held.map(\.isActive) == [true, true])
      #expect(try await send("GET", "/healthz", port: port).status == 200)
      let other = try await Self.connect(from: "127.0.0.3", port: port)
      #expect(other.isActive)
      for channel in held + [other] { try await channel.close() }
    }
  }

  private static func connect(from address: String, port: Int) async throws -> any Channel {
    try await ClientBootstrap(group: .singletonMultiThreadedEventLoopGroup)
      .bind(to: SocketAddress(ipAddress: address, port: 0))
      .connect(host: "127.0.0.1", port: port).get()
  }

  @Test("A reader of events who hangs up makes room at once, though nothing happens")
  func hangUp() async throws {
    var limits = APILimits()
    limits.eventStreams = 1
    limits.heartbeat = .seconds(600)
    try await withServer(StubNode(), limits: limits) { port in
      for reader in 0..<3 {
        var isIn = false
        for _ in 0..<200 where !isIn {
          isIn = try await RawClient.connect(port: port) { client in
            try await client.write("GET /v1/events HTTP/1.1\r\nhost: x\r\n\r\n")
            return await client.read(until: "\r\n\r\n").hasPrefix("HTTP/1.1 200")
          }
          if !isIn { try await Task.sleep(for: .milliseconds(50)) }
        }
        #expect(isIn, "reader \(reader)")
      }
    }
  }

  @Test("JSON above its bound is refused, where as many bytes of protobuf are taken")
  func largeJSON() async throws {
    try await withServer(StubNode()) { port in
      let bytes = [UInt8](repeating: UInt8(ascii: " "), count: APILimits().jsonBytes + 1)
      for (type, status) in [("application/json", 413), ("application/x-protobuf", 400)] {
        let reply = try await send(
          "POST", "/v1/transactions", port: port, headers: [("content-type", type)],
          body: .bytes(ByteBuffer(bytes: bytes)))
        #expect(reply.status == status, "\(type)")
      }
    }
  }

  @Test("A node that cannot help says why, and lives")
  func readiness() async throws {
    try await withServer(StubNode(obstacle: "waits for node-2")) { port in
      let ready = try await send("GET", "/readyz", port: port)
      #expect(ready.status == 503)
      #expect(ready.text == "waits for node-2\n")
      #expect(try await send("GET", "/healthz", port: port).status == 200)
    }
    let ready = try await withServer(StubNode()) { port in
      try await send("GET", "/readyz", port: port)
    }
    #expect(ready.status == 200)
  }
}
