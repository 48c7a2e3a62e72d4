internal import HTTPTypes
internal import NIOCore

/// Something that a program tells everyone, made anew for each reader.
public struct Page: Sendable {
  let path: String
  let contentType: String
  let content: @Sendable () async -> [UInt8]

  public init(
    _ path: String, contentType: String, content: @escaping @Sendable () async -> [UInt8]
  ) {
    self.path = path
    self.contentType = contentType
    self.content = content
  }

  var route: Route {
    Route(.get, path) { _ in
      Answer.response(.ok, contentType, ByteBuffer(bytes: await content()))
    }
  }
}
