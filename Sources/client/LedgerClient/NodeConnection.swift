public import AsyncHTTPClient
public import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import NetworkLayout
internal import OutboundHTTP
internal import SwiftProtobuf
internal import Wire

/// Asks one node over its HTTP API, in protobuf.
///
/// Answers are the node's word: check proofs with `LightVerifier`. A request is repeated only with
/// a corrected time or another key.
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
  private let protected: ProtectedHosts
  /// Who asks, on which chain; without it a stranger.
  private var asker: (asker: Asker, genesis: Genesis)?
  private var responder: Responder?
  /// With it, proofs come without the links up to this epoch.
  var knownEpoch: KnownEpoch?
  var health: NodeHealth = NodeHealth()

  /// The member who asks; `nil` for a stranger.
  var identity: Identity? { try? asker?.asker.identity() }
  /// The time by the clock of the member who asks.
  var askerMs: UInt64? { asker?.asker.nowMs() }

  /// Answers a request in the place of a node. The member is `nil` for a stranger.
  package typealias Responder =
    @Sendable (_ path: String, _ body: [UInt8]?, _ member: String?, _ known: KnownEpoch?)
    async throws(ClientFault) -> [UInt8]

  /// Prepares a connection; nothing is sent before the first question.
  /// - Parameters:
  ///   - url: `http://` or `https://`, a host, a port, and the path under which a proxy serves it.
  ///   - trustRoots: A PEM file of the authorities to trust instead of the system's. Without it,
  ///     the variable `SSL_CERT_FILE` may name one.
  ///   - ownCertificates: PEM files with certificates that are trusted besides the authorities.
  ///     A node that presents one of them as its own need not be named by it; any other must be.
  ///   - protectedHosts: Hosts that may be asked over `http://`, because a proxy or a private line
  ///     protects them. Loopback and those of the variable `YILIAN_PROTECTED_HOSTS` always may.
  ///   - timeout: Bounds each call, from its start or from the newest progress of a large one.
  ///   - connections: How many may be open at once; further calls wait their turn.
  /// - Throws: `ClientFault.unreachable` if the address or the file cannot be used, and
  ///   `ClientFault.refused` if records would travel in the clear.
  public init(
    url: String, trustRoots: String? = nil, ownCertificates: [String] = [],
    protectedHosts: [String] = [], timeout: Duration = .seconds(30), connections: Int = 32
  ) throws(ClientFault) {
    var trust: ServerTrust
    do throws(ServerTrust.Unreadable) {
      trust = try trustRoots.map(ServerTrust.only) ?? .nodes
      for file in ownCertificates { try trust.pin(file) }
    } catch {
      throw .unreachable(url: url, reason: "\(error.path): \(error.reason)")
    }
    protected = ProtectedHosts(environmentAnd: protectedHosts)
    self.url = try Self.checked(url, protected)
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
    url: String, client: HTTPClient, protectedHosts: [String] = [],
    timeout: Duration = .seconds(30)
  ) throws(ClientFault) {
    protected = ProtectedHosts(environmentAnd: protectedHosts)
    self.url = try Self.checked(url, protected)
    self.timeout = timeout
    self.client = WebClient(borrowing: client)
  }

  /// A connection for a program's health and status, which may be asked in the clear.
  package init(healthAt url: String, timeout: Duration) throws(ClientFault) {
    try self.init(url: url, protectedHosts: [ProtectedHosts.host(of: url)], timeout: timeout)
  }

  /// A connection to a chain in memory: questions reach no socket.
  package init(responder: @escaping Responder) {
    url = "memory"
    timeout = .zero
    client = Self.unusedClient
    protected = ProtectedHosts([])
    self.responder = responder
  }

  /// Another node over the same HTTP client: closing one closes both.
  /// - Throws: `ClientFault.unreachable` if the address cannot be used.
  public func sibling(url: String) throws(ClientFault) -> NodeConnection {
    var sibling = self
    sibling.url = try Self.checked(url, protected)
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

  private static func checked(
    _ url: String, _ protected: ProtectedHosts
  ) throws(ClientFault) -> String {
    guard HTTPAddress.isWellFormed(url) else {
      throw .unreachable(url: url, reason: "not of the form http://host:port or https://host:port")
    }
    guard protected.allow(url) else {
      throw .refused(
        ProblemReport(
          code: "connection.not_encrypted", status: 400, field: "url", value: url,
          remedy: "use https://, or list the host in YILIAN_PROTECTED_HOSTS if a proxy or a "
            + "private line protects it", retryAfter: nil))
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
      let member = isPublic ? nil : try asker?.asker.identity()?.member
      return try await responder(path, body, member, knownEpoch)
    }
    let transfer = Transfer(timeout: timeout)
    let turn = asker?.asker.turn
    do {
      return try await ask(path, post: body, isPublic: isPublic, transfer: transfer) {
        (response) async throws(ClientFault) in
        let bytes = try await read(response, transfer)
        let isProblem = response.headers.first(name: "content-type") == Self.problemType
        if !isProblem, accepting.contains(response.status.code) { return bytes }
        throw refusal(response, bytes, sentBytes: body?.count ?? 0)
      }
    } catch {
      guard !isPublic, error.isOfAsker, let turn, asker?.asker.passOn(from: turn) == true else {
        throw error
      }
      return try await fetch(path, post: body, accepting: accepting, isPublic: isPublic)
    }
  }

  /// Sends a request, signed unless everybody may ask it.
  /// - Parameter take: Reads the answer, or throws the node's refusal.
  func ask<Value: Sendable>(
    _ path: String, post body: [UInt8]? = nil, isPublic: Bool, transfer: Transfer,
    _ take: @escaping @Sendable (HTTPClientResponse) async throws(ClientFault) -> Value
  ) async throws(ClientFault) -> Value {
    func send(_ authorization: String?) async throws(ClientFault) -> Value {
      try await unlessLeft { try await take(open(path, post: body, authorization, transfer)) }
    }
    guard !isPublic, let (asker, genesis) = asker, let identity = try asker.identity() else {
      return try await send(nil)
    }
    let target = "\(body == nil ? "GET" : "POST") \(path)"
    return try await signing(as: identity, atMs: asker.nowMs()) {
      (key, timeMs) async throws(ClientFault) in
      try await send(
        Asker.header(target, body: body, genesis, by: identity.member, key, atMs: timeMs))
    }
  }

  private func open(
    _ path: String, post body: [UInt8]?, _ authorization: String?, _ transfer: Transfer
  ) async throws -> HTTPClientResponse {
    let isLarge = body?.count ?? 0 > Transfer.sliceBytes
    var request = request(
      path,
      post: body.map { body in
        isLarge
          ? .stream(transfer.slices(of: body), length: .known(Int64(body.count)))
          : .bytes(ByteBuffer(bytes: body))
      })
    if let authorization { request.headers.add(name: "authorization", value: authorization) }
    guard isLarge else { return try await open(request, deadline: transfer.due) }
    let response = try await transfer.run { [request] in
      try await open(request, deadline: .distantFuture)
    }
    guard let response else { throw ClientFault.timedOut(url: url) }
    return response
  }

  func request(_ path: String, post body: HTTPClientRequest.Body?) -> HTTPClientRequest {
    var request = HTTPClientRequest(url: url + path)
    request.headers = HTTPHeaders([("accept", Self.mediaType)])
    if let knownEpoch { request.headers.add(name: KnownEpoch.field, value: knownEpoch.hex) }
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
    _ response: HTTPClientResponse, _ transfer: Transfer
  ) async throws(ClientFault) -> [UInt8] {
    var bytes: [UInt8] = []
    do {
      for try await chunk in response.body {
        guard bytes.count + chunk.readableBytes <= Limits.bundleBytes else {
          throw ClientFault.protocolViolation(
            reason: "the answer has more than \(Limits.bundleBytes) bytes")
        }
        transfer.credit(chunk.readableBytes)
        guard NIODeadline.now() < transfer.due else { throw ClientFault.timedOut(url: url) }
        bytes.append(contentsOf: chunk.readableBytesView)
      }
    } catch {
      throw fault(error)
    }
    return bytes
  }

  /// The node's problem. Without one, a proxy has refused, or answers for a node that is away.
  func refusal(
    _ response: HTTPClientResponse, _ bytes: [UInt8], sentBytes: Int = 0
  ) -> ClientFault {
    let status = Int(response.status.code)
    let isProblem = response.headers.first(name: "content-type") == Self.problemType
    guard isProblem, let problem = try? WireProblem(serializedBytes: bytes), !problem.code.isEmpty
    else {
      if [408, 429].contains(status) || 500..<600 ~= status {
        return .unreachable(url: url, reason: "HTTP status \(status)")
      }
      return !isProblem && 300..<500 ~= status
        ? ClientFault(proxyStatus: status, at: url, sentBytes: sentBytes)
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
