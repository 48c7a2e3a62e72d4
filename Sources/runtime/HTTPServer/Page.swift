internal import HTTPTypes
internal import Listening
internal import NIOCore

/// Something that a program tells its readers, made anew for each.
public struct Page: Sendable {
  private static let onlyLocal: Problem = Problem(
    "request.not_encrypted", status: 403, field: "address", value: "",
    remedy: "ask on the program's own machine, or list its host in protectedHosts if a proxy or a "
      + "private line protects it")

  let path: String
  let contentType: String
  let content: @Sendable (_ isReaderLocal: Bool) async throws -> (HTTPResponse.Status, [UInt8])

  /// - Parameter isLocal: Whether readers on other machines are refused.
  public init(
    _ path: String, contentType: String, isLocal: Bool = false,
    content: @escaping @Sendable () async -> [UInt8]
  ) {
    self.path = path
    self.contentType = contentType
    self.content = { isReaderLocal in
      guard isReaderLocal || !isLocal else { throw Self.onlyLocal }
      return (.ok, await content())
    }
  }

  /// A page that answers 503 with a line for each obstacle, or 200 if there is none.
  /// - Parameter isLocal: Whether readers on other machines get the status without the obstacles.
  package init(
    readiness path: String, isLocal: Bool = false, obstacles: @escaping @Sendable () -> [String]
  ) {
    self.path = path
    contentType = "text/plain; charset=utf-8"
    content = { isReaderLocal in
      let lines = obstacles()
      guard !lines.isEmpty else { return (.ok, Array("ok\n".utf8)) }
      let told = isReaderLocal || !isLocal ? lines : ["not ready"]
      return (.serviceUnavailable, Array(told.map { $0 + "\n" }.joined().utf8))
    }
  }

  var route: Route {
    Route(.get, path) { call in
      // A connection within one machine comes from the address to which it goes, or from loopback.
      let reader = call.connection.remoteAddress?.ipAddress ?? ""
      let isPeerLocal = reader == call.connection.localAddress?.ipAddress || reader == "127.0.0.1"
      let isReaderLocal = isPeerLocal && call.caller == Caller(call.connection.remoteAddress)
      let (status, bytes) = try await content(isReaderLocal)
      return Answer.response(status, contentType, ByteBuffer(bytes: bytes))
    }
  }
}
