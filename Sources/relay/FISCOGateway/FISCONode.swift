internal import AsyncHTTPClient
package import ForeignChains
internal import GatewayKit
internal import NIOCore
internal import NIOHTTP1
package import OutboundHTTP

/// The JSON-RPC of one node.
package protocol FISCONode: Sendable {
  var name: String { get }
  /// Makes one call, once.
  /// - Returns: Its result.
  /// - Throws: `NodeError`, or a `GatewayFault`.
  func call(_ method: String, _ parameters: [ForeignValue]) async throws -> ForeignValue
  func close() async
}

/// An error of JSON-RPC.
package struct NodeError: Error, Sendable, CustomStringConvertible {
  package let code: Int
  package let reason: String

  package init(code: Int, reason: String) {
    self.code = code
    self.reason = String(reason.prefix(200))
  }

  package var description: String { "the node answers \(code), '\(reason)'" }
}

/// A node over HTTP.
package struct NodeOverHTTP: FISCONode {
  private static let answerBytes: Int = 32 * 1_024 * 1_024
  private static let timeout: Duration = .seconds(30)

  /// Its address.
  package let name: String
  private let client: WebClient

  package init(url: String, trust: ServerTrust) {
    name = url
    // Each call of a wave keeps a connection until its block.
    client = WebClient(trust: trust, timeout: Self.timeout, connections: 96)
  }

  package func close() async { await client.close() }

  package func call(_ method: String, _ parameters: [ForeignValue]) async throws -> ForeignValue {
    var request = HTTPClientRequest(url: name)
    request.method = .POST
    request.headers = ["content-type": "application/json"]
    let frame = ForeignValue.fields([
      "jsonrpc": .text("2.0"), "id": .number("1"), "method": .text(method),
      "params": .list(parameters),
    ])
    request.body = .bytes(ByteBuffer(bytes: frame.json))
    let (status, body): (UInt, ByteBuffer)
    do {
      let response = try await client.execute(request, timeout: TimeAmount(Self.timeout))
      (status, body) = (
        response.status.code, try await response.body.collect(upTo: Self.answerBytes)
      )
    } catch {
      throw WebClient.isTimeout(error)
        ? GatewayFault.timedOut : GatewayFault.unreachable(reason: "\(name): \(error)")
    }
    guard ![429, 503].contains(status) else { throw GatewayFault.busy(retryAfter: nil) }
    guard status == 200 else { throw GatewayFault.unreachable(reason: "HTTP status \(status)") }
    guard let answer = ForeignValue(json: Array(body.readableBytesView)) else {
      throw GatewayFault.violation(reason: "\(name) does not answer in JSON")
    }
    guard let error = answer["error"], error != .null else { return answer["result"] ?? .null }
    throw NodeError(
      code: error["code"]?.text.flatMap { Int($0) } ?? 0, reason: error["message"]?.text ?? "")
  }
}
