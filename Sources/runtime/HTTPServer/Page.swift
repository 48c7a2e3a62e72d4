internal import HTTPTypes
internal import NIOCore

/// Something that a program tells everyone, made anew for each reader.
public struct Page: Sendable {
  let path: String
  let contentType: String
  let content: @Sendable () async -> (HTTPResponse.Status, [UInt8])

  public init(
    _ path: String, contentType: String, content: @escaping @Sendable () async -> [UInt8]
  ) {
    self.path = path
    self.contentType = contentType
    self.content = { (.ok, await content()) }
  }

  /// A page that answers 503 with a line for each obstacle, or 200 if there is none.
  package init(readiness path: String, obstacles: @escaping @Sendable () -> [String]) {
    self.path = path
    contentType = "text/plain; charset=utf-8"
    content = {
      let lines = obstacles()
      let text = (lines.isEmpty ? ["ok"] : lines).map { $0 + "\n" }.joined()
      return (lines.isEmpty ? .ok : .serviceUnavailable, Array(text.utf8))
    }
  }

  var route: Route {
    Route(.get, path) { _ in
      let (status, bytes) = await content()
      return Answer.response(status, contentType, ByteBuffer(bytes: bytes))
    }
  }
}
