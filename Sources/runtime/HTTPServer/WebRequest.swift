internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import Listening
internal import NIOCore

/// A request to a program that has routes of its own, and the bounds of this server.
public struct WebRequest: Sendable {
  /// Answers a request. A `Problem` that it throws is answered too.
  public typealias Handler = @Sendable (WebRequest) async throws -> WebResponse

  let request: Request
  let memory: Quota
  let caller: Caller

  /// In capitals.
  public var method: String { request.method.rawValue }
  /// Percent-encoded.
  public var path: String { request.uri.path }
  /// What follows the question mark, percent-encoded.
  public var query: String { request.uri.query ?? "" }

  /// The value of a header, if it was sent.
  public func header(_ name: String) -> String? {
    HTTPField.Name(name).flatMap { request.headers[$0] }
  }

  /// A number that is the same for the requests of one address while the program runs.
  public var origin: Int { caller.hashValue }

  /// Reads the body, which may be empty. It counts as the server's memory until `use` returns.
  /// - Throws: `Problem` before more than `limit` bytes are kept, or what ended the connection.
  public func withBody(
    limit: Int, _ use: ([UInt8]) async throws -> WebResponse
  ) async throws -> WebResponse {
    var reader = BodyReader(limit: limit, memory: memory, caller: caller)
    defer { withExtendedLifetime(reader) {} }
    let body: [UInt8]
    do { body = try await reader.read(request) } catch let problem as Problem
      where problem == .emptyBody
    {
      body = []
    }
    return try await use(body)
  }
}

/// The answer to a `WebRequest`.
public struct WebResponse: Sendable {
  /// Writes a body piece by piece, each when the client has taken the one before.
  public typealias Stream = @Sendable (_ write: ([UInt8]) async throws -> Void) async throws -> Void

  public var status: Int
  public var contentType: String
  public var headers: [String: String] = [:]
  public var body: [UInt8]
  /// Takes the place of `body`.
  public var stream: Stream?

  public init(status: Int = 200, contentType: String, _ body: [UInt8]) {
    (self.status, self.contentType, self.body) = (status, contentType, body)
  }

  var response: Response {
    var response = Answer.response(.init(code: status), contentType, ByteBuffer(bytes: body))
    if let stream {
      response = Response(
        status: response.status, headers: [.contentType: contentType],
        body: ResponseBody { writer in
          try await stream { try await writer.write(ByteBuffer(bytes: $0)) }
          try await writer.finish(nil)
        })
    }
    for (name, value) in headers {
      if let name = HTTPField.Name(name) { response.headers[name] = value }
    }
    return response
  }
}
