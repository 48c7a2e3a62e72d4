public import AsyncHTTPClient
public import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import OutboundHTTP
internal import SwiftProtobuf
internal import Wire

/// Asks one node over its HTTP API, in protobuf.
///
/// Answers are the node's word: check proofs with `LightVerifier`. Nothing is tried twice here.
/// Call `close()` at the end, unless the HTTP client is yours.
public struct NodeConnection: Sendable {
  private static let mediaType = "application/x-protobuf"
  private static let problemType = "application/x-protobuf;message=Problem"
  /// Longest silence before an answer or between its parts: above the node's heartbeat.
  private static let silence = Duration.seconds(45)
  /// For connections to chains in memory, which need not be closed.
  private static let unusedClient: WebClient = WebClient(timeout: silence)

  /// The node's address, e.g. `https://node1.example:8443`, without a slash at the end.
  public private(set) var url: String
  let timeout: Duration
  private let client: WebClient
  /// Who asks, on which chain; without it a stranger.
  private var asker: (asker: Asker, genesis: Genesis)?
  private var responder: Responder?

  /// Answers a request in the place of a node. The member is `nil` for a stranger.
  package typealias Responder =
    @Sendable (_ path: String, _ body: [UInt8]?, _ member: String?) async throws(ClientFault)
    -> [UInt8]

  /// Prepares a connection; nothing is sent before the first question.
  /// - Parameters:
  ///   - url: `http://` or `https://`, a host and a port, and nothing else.
  ///   - trustRoots: A PEM file of the authorities to trust instead of the system's. Without it,
  ///     the variable `SSL_CERT_FILE` may name one.
  ///   - ownCertificates: PEM files with certificates that are trusted besides the authorities.
  ///     A node that presents one of them as its own need not be named by it; any other must be.
  ///   - timeout: Bounds each call from its start to the last byte of its answer.
  ///   - connections: How many may be open at once; further calls wait their turn.
  /// - Throws: `ClientFault.unreachable` if the address or the file cannot be used.
  public init(
    url: String, trustRoots: String? = nil, ownCertificates: [String] = [],
    timeout: Duration = .seconds(30), connections: Int = 8
  ) throws(ClientFault) {
    var trust: ServerTrust
    do throws(ServerTrust.Unreadable) {
      trust = try trustRoots.map(ServerTrust.only) ?? .nodes
      for file in ownCertificates { try trust.pin(file) }
    } catch {
      throw .unreachable(url: url, reason: "\(error.path): \(error.reason)")
    }
    self.url = try Self.checked(url)
    self.timeout = timeout
    client = WebClient(
      trust: trust, timeout: timeout, silence: max(timeout, Self.silence), connections: connections)
  }

  /// Prepares a connection on an HTTP client that the caller shuts down.
  ///
  /// Its redirects should be disallowed, its read timeout above 15 s, the events' heartbeat, and
  /// its write timeout above 30 s, for which a stream may be silent.
  /// - Throws: `ClientFault.unreachable` if the address cannot be used.
  public init(
    url: String, client: HTTPClient, timeout: Duration = .seconds(30)
  ) throws(ClientFault) {
    self.url = try Self.checked(url)
    self.timeout = timeout
    self.client = WebClient(borrowing: client)
  }

  /// A connection to a chain in memory: questions reach no socket.
  package init(responder: @escaping Responder) {
    url = "memory"
    timeout = .zero
    client = Self.unusedClient
    self.responder = responder
  }

  /// Another node over the same HTTP client: closing one closes both.
  /// - Throws: `ClientFault.unreachable` if the address cannot be used.
  public func sibling(url: String) throws(ClientFault) -> NodeConnection {
    var sibling = self
    sibling.url = try Self.checked(url)
    return sibling
  }

  /// The same connection for a member, who is answered more than a stranger.
  public func asked(by asker: Asker, on genesis: Genesis) -> NodeConnection {
    var copy = self
    copy.asker = (asker, genesis)
    return copy
  }

  /// Ends all connections; calls in progress fail.
  public func close() async { await client.close() }

  private static func checked(_ url: String) throws(ClientFault) -> String {
    let host = ["http://", "https://"].compactMap { scheme in
      url.hasPrefix(scheme) ? url.dropFirst(scheme.count) : nil
    }.first
    guard let host, !host.isEmpty, !host.contains("/"), !host.contains("?") else {
      throw .unreachable(url: url, reason: "not of the form http://host:port or https://host:port")
    }
    return url
  }

  /// Asks and reads one message.
  /// - Parameters:
  ///   - accepting: Statuses whose body is the message; all others are problems.
  ///   - isPublic: Whether everybody may ask this, so that nobody need sign it.
  func ask<M: Message>(
    _ type: M.Type, _ path: String, post body: [UInt8]? = nil, accepting: [UInt] = [200],
    isPublic: Bool = true
  ) async throws(ClientFault) -> M {
    let bytes = try await fetch(path, post: body, accepting: accepting, isPublic: isPublic)
    do {
      if type == WireProofBundle.self { try FieldCounts.bundle.check(bytes, of: path) }
      return try M(serializedBytes: bytes)
    } catch {
      throw .protocolViolation(reason: "\(path): the answer is not a \(M.protoMessageName)")
    }
  }

  /// Asks and reads the bytes of the answer, `Limits.bundleBytes` at most.
  func fetch(
    _ path: String, post body: [UInt8]? = nil, accepting: [UInt] = [200], isPublic: Bool = true
  ) async throws(ClientFault) -> [UInt8] {
    if let responder {
      return try await responder(path, body, isPublic ? nil : asker?.asker.identity?.member)
    }
    let deadline = NIODeadline.now() + TimeAmount(timeout)
    let turn = asker?.asker.turn
    let response = try await open(path, post: body, isPublic: isPublic, deadline: deadline)
    let bytes = try await read(response, deadline: deadline)
    let isProblem = response.headers.first(name: "content-type") == Self.problemType
    if !isProblem, accepting.contains(response.status.code) { return bytes }
    let fault = refusal(response, bytes)
    if !isPublic, fault.isOfAsker, let turn, asker?.asker.passOn(from: turn) == true {
      return try await fetch(path, post: body, accepting: accepting, isPublic: isPublic)
    }
    throw fault
  }

  /// Sends a request and waits for the head of its answer.
  func open(
    _ path: String, post body: [UInt8]? = nil, isPublic: Bool = true, deadline: NIODeadline
  ) async throws(ClientFault) -> HTTPClientResponse {
    var request = request(path, post: body.map { .bytes(ByteBuffer(bytes: $0)) })
    if !isPublic, let (asker, genesis) = asker,
      let header = asker.header(
        "\(body == nil ? "GET" : "POST") \(path)", body: body, genesis: genesis)
    {
      request.headers.add(name: header.0, value: header.1)
    }
    return try await open(request, deadline: deadline)
  }

  func request(_ path: String, post body: HTTPClientRequest.Body?) -> HTTPClientRequest {
    var request = HTTPClientRequest(url: url + path)
    request.headers = HTTPHeaders([("accept", Self.mediaType)])
    if let body {
      request.method = .POST
      request.headers.add(name: "content-type", value: Self.mediaType)
      request.body = body
    }
    return request
  }

  func open(
    _ request: HTTPClientRequest, deadline: NIODeadline
  ) async throws(ClientFault) -> HTTPClientResponse {
    do {
      return try await client.execute(request, deadline: deadline)
    } catch {
      throw fault(error)
    }
  }

  /// Reads a body to its end.
  func read(
    _ response: HTTPClientResponse, deadline: NIODeadline
  ) async throws(ClientFault) -> [UInt8] {
    var bytes: [UInt8] = []
    do {
      for try await chunk in response.body {
        guard bytes.count + chunk.readableBytes <= Limits.bundleBytes else {
          throw ClientFault.protocolViolation(
            reason: "the answer has more than \(Limits.bundleBytes) bytes")
        }
        guard NIODeadline.now() < deadline else { throw ClientFault.timedOut(url: url) }
        bytes.append(contentsOf: chunk.readableBytesView)
      }
    } catch {
      throw fault(error)
    }
    return bytes
  }

  /// The node's problem. Without one, a proxy may be answering for a node that is away.
  func refusal(_ response: HTTPClientResponse, _ bytes: [UInt8]) -> ClientFault {
    let status = Int(response.status.code)
    guard response.headers.first(name: "content-type") == Self.problemType,
      let problem = try? WireProblem(serializedBytes: bytes), !problem.code.isEmpty
    else {
      return [408, 429].contains(status) || 500..<600 ~= status
        ? .unreachable(url: url, reason: "HTTP status \(status)")
        : .protocolViolation(reason: "HTTP status \(status) without a problem")
    }
    return .refused(
      ProblemReport(
        code: problem.code, status: status, field: problem.field, value: problem.value,
        remedy: problem.remedy,
        retryAfter: response.headers.first(name: "retry-after").flatMap { Int($0) }))
  }

  func fault(_ error: any Error) -> ClientFault {
    if let fault = error as? ClientFault { return fault }
    if WebClient.isTimeout(error) { return .timedOut(url: url) }
    return .unreachable(url: url, reason: ClientFault.words(error))
  }
}
