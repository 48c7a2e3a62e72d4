package import AsyncHTTPClient
package import NIOCore
internal import NIOSSL
internal import Synchronization

/// The HTTP client of every program: for nodes, external systems, webhooks and traces.
///
/// It speaks HTTP/1.1, follows no redirect, and reports a failed connection at once. A server's
/// certificate must name its host, unless it is one of `ServerTrust.pinned`.
/// Call `close()` at the end, unless the client lives as long as the program.
package final class WebClient: Sendable {
  private static let longestConnect: Duration = .seconds(10)

  private let byName: HTTPClient
  /// Accepts only pinned certificates. The library checks names for all servers or for none, so
  /// each check has a client of its own.
  private let byPin: HTTPClient?
  /// The origins whose last certificate was accepted by its pin. They are asked that way first.
  private let pinnedOrigins: Mutex<Set<String>> = Mutex([])
  private let isOwner: Bool

  /// - Parameters:
  ///   - timeout: Bounds connecting, to ten seconds at most.
  ///   - silence: The longest pause in a request or its answer; by default `timeout`.
  ///   - connections: How many may be open to one host; further requests wait their turn.
  package init(
    trust: ServerTrust = .external, timeout: Duration, silence: Duration? = nil,
    connections: Int = 8
  ) {
    let pause = TimeAmount(silence ?? timeout)
    var settings = HTTPClient.Configuration(
      tlsConfiguration: trust.tls, redirectConfiguration: .disallow,
      timeout: .init(connect: .init(min(timeout, Self.longestConnect)), read: pause, write: pause))
    settings.connectionPool.concurrentHTTP1ConnectionsPerHostSoftLimit = max(1, connections)
    settings.connectionPool.retryConnectionEstablishment = false
    settings.httpVersion = .http1Only
    settings.tracing.tracer = nil
    byName = HTTPClient(eventLoopGroupProvider: .singleton, configuration: settings)
    byPin = trust.pinned.isEmpty ? nil : Self.client(settings, accepting: trust.pinned)
    isOwner = true
  }

  /// Uses the caller's client with its settings. `close()` leaves it open.
  package init(borrowing client: HTTPClient) {
    byName = client
    byPin = nil
    isOwner = false
  }

  /// Sends a request once, and waits for the head of its answer.
  package func execute(
    _ request: HTTPClientRequest, timeout: TimeAmount
  ) async throws -> HTTPClientResponse {
    try await execute(request, deadline: .now() + timeout)
  }

  /// Sends a request once, and waits for the head of its answer.
  package func execute(
    _ request: HTTPClientRequest, deadline: NIODeadline
  ) async throws -> HTTPClientResponse {
    guard let byPin else { return try await byName.execute(request, deadline: deadline) }
    let origin = request.url.split(separator: "/", maxSplits: 2).prefix(2).joined()
    let wasPinned = pinnedOrigins.withLock { $0.contains(origin) }
    do {
      return try await (wasPinned ? byPin : byName).execute(request, deadline: deadline)
    } catch let error as NIOSSLExtraError where error == .failedToValidateHostname {
      // A certificate is refused before any byte of the request is sent.
      let response = try await (wasPinned ? byName : byPin).execute(request, deadline: deadline)
      pinnedOrigins.withLock { _ = wasPinned ? $0.remove(origin) : $0.update(with: origin) }
      return response
    }
  }

  /// Sends a request once, and blocks the thread until it has the whole answer. Pins do not count.
  /// - Parameter most: The bytes that the answer's body may have.
  package func wait(
    for request: HTTPClient.Request, most: Int, timeout: Duration
  ) throws -> HTTPClient.Response {
    try byName.execute(
      request: request, delegate: ResponseAccumulator(request: request, maxBodySize: most),
      deadline: .now() + TimeAmount(timeout)
    ).wait()
  }

  /// Ends all connections; requests in progress fail.
  package func close() async {
    guard isOwner else { return }
    // Fails only if it was shut down before, which is as good.
    try? await byName.shutdown()
    try? await byPin?.shutdown()
  }

  /// Whether a request, or the reading of its answer, failed for lack of time.
  package static func isTimeout(_ error: any Error) -> Bool {
    let timeouts: [HTTPClientError] = [
      .deadlineExceeded, .readTimeout, .writeTimeout, .connectTimeout, .tlsHandshakeTimeout,
      .getConnectionFromPoolTimeout,
    ]
    return (error as? HTTPClientError).map(timeouts.contains) ?? false
  }

  /// A client that checks the chain as usual, and the certificate itself in place of its name.
  private static func client(
    _ settings: HTTPClient.Configuration, accepting pinned: [NIOSSLCertificate]
  ) -> HTTPClient {
    var settings = settings
    settings.tlsConfiguration?.certificateVerification = .noHostnameVerification
    // Runs after the handshake, before the connection gets its first request.
    settings.http1_1ConnectionDebugInitializer = { channel in
      channel.eventLoop.makeCompletedFuture {
        let served = try? channel.pipeline.syncOperations.nioSSL_peerCertificate()
        if let served, pinned.contains(served) { return }
        // The pool must hear of the failure before it hears of the closing.
        channel.eventLoop.execute { channel.close(promise: nil) }
        throw NIOSSLExtraError.failedToValidateHostname
      }
    }
    return HTTPClient(eventLoopGroupProvider: .singleton, configuration: settings)
  }
}
