import AsyncHTTPClient
import Foundation
import HTTPServer
import NIOCore
import NodeAPI
import SwiftProtobuf
import Testing
import Wire

@Suite("A stream of submissions", .serialized)
struct SubmissionStreamTests {
  private static let head =
    "POST /v1/submissions/stream HTTP/1.1\r\nhost: x\r\ntransfer-encoding: chunked\r\n"
    + "content-type: application/x-protobuf\r\n\r\n"
  private static let end = "0\r\n\r\n"

  /// A chunk with one transaction, which `StubNode` answers by its signature.
  private static func chunk(_ signature: String) -> String {
    let signed = WireSignedTransaction.with { $0.signature = Data(signature.utf8) }
    let bytes = WireSubmissions.encoded(list: [signed.encoded])
    return "\(String(bytes.count, radix: 16))\r\n\(String(decoding: bytes, as: UTF8.self))\r\n"
  }

  @Test("Each answer comes while the request is still open, also after longer than a body may take")
  func duplex() async throws {
    var limits = APILimits()
    limits.bodyGrace = .milliseconds(100)
    try await withServer(StubNode(), limits: limits) { port in
      try await RawClient.connect(port: port) { client in
        try await client.write(Self.head)
        #expect(await client.read(until: "\r\n\r\n").hasPrefix("HTTP/1.1 200"))
        for (signature, answer) in [("a", "register"), ("busy", "pool.full"), ("b", "register")] {
          try await Task.sleep(for: .milliseconds(150))
          try await client.write(Self.chunk(signature))
          #expect(await client.read(until: answer).contains(answer))
        }
        try await client.write(Self.chunk("conflict") + Self.end)
        let rest = await client.readToEnd().text
        #expect(rest.contains("transaction.conflict") && rest.hasSuffix(Self.end))
      }
    }
  }

  @Test("A stream that never completes a transaction is ended, however often it sends a byte")
  func silent() async throws {
    var limits = APILimits()
    (limits.idle, limits.linger) = (.seconds(1), .milliseconds(200))
    try await withServer(StubNode(), limits: limits) { port in
      try await RawClient.connect(port: port) { client in
        try await client.write(Self.head + "ff\r\n\n\u{7f}")
        let outbound = client.outbound
        let drip = Task {
          for _ in 0..<120 {
            try await Task.sleep(for: .milliseconds(100))
            try await outbound.write(ByteBuffer(string: "x"))
          }
        }
        defer { drip.cancel() }
        let (text, time) = await client.readToEnd()
        #expect(text.hasSuffix(Self.end) && time < .seconds(10))
      }
    }
  }

  @Test("A node that stops answers what it has taken, and does not wait for the stream's end")
  func shutdown() async throws {
    let node = StubNode(delay: .milliseconds(1_500))
    let reading = try await withServer(node) { port in
      let reading = Task {
        try await RawClient.connect(port: port) { client in
          try await client.write(Self.head + Self.chunk("a"))
          return await client.readToEnd()
        }
      }
      while node.submitted.isEmpty { try await Task.sleep(for: .milliseconds(10)) }
      return reading
    }
    let (text, time) = try await reading.value
    #expect(text.contains("register") && text.hasSuffix(Self.end) && time < .seconds(20))
  }

  @Test("Without memory for its bytes a stream ends with that answer, and JSON is refused at once")
  func refused() async throws {
    var limits = APILimits()
    limits.bodyBytesInFlight = 1
    try await withServer(StubNode(), limits: limits) { port in
      let text = try await RawClient.connect(port: port) { client in
        try await client.write(Self.head + Self.chunk("a"))
        return await client.readToEnd().text
      }
      #expect(text.contains("node.overloaded") && !text.contains("register"))
      let json = try await send(
        "POST", "/v1/submissions/stream", port: port,
        headers: [("content-type", "application/json")], body: .bytes(ByteBuffer(string: "{}")))
      #expect(json.status == 415)
    }
  }
}
