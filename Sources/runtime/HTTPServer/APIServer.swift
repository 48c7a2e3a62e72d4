internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import Listening
public import Logging
internal import NIOCore
public import ServiceLifecycle

/// Serves routes over HTTP/1.1, or HTTPS if there is a certificate.
///
/// Runs until graceful shutdown or cancellation: requests in progress are then answered, event
/// streams end. Limits are those of `APIConfiguration.limits`.
/// - Source: docs/openapi.yaml.
public struct APIServer: Service {
  private let application: Application<RouteTable>
  /// Set for HTTPS.
  private let slot: CertificateSlot?
  /// Set for the client API.
  package var eventStreams: Quota?

  /// Prepares a server of pages, which has the same bounds.
  /// - Throws: `APIFault.certificate` if the files of HTTPS cannot be used.
  public init(
    pages: [Page], configuration: APIConfiguration, logger: Logger
  ) throws(APIFault) {
    try self.init(
      routes: pages.map(\.route), configuration: configuration, logger: logger,
      onServerRunning: { _ in })
  }

  /// Prepares a server with the same bounds for a program that finds its routes itself.
  /// - Throws: `APIFault.certificate` if the files of HTTPS cannot be used.
  public init(
    configuration: APIConfiguration, logger: Logger, handler: @escaping WebRequest.Handler
  ) throws(APIFault) {
    try self.init(
      routes: [], handler: handler, configuration: configuration, logger: logger,
      onServerRunning: { _ in })
  }

  package init(
    routes: [Route], handler: WebRequest.Handler? = nil, configuration: APIConfiguration,
    metrics: RequestMetrics? = nil, logger: Logger,
    onServerRunning: @escaping @Sendable (_ port: Int) async -> Void
  ) throws(APIFault) {
    let limits = configuration.limits
    slot = try configuration.tls.map(ServedCertificate.init).map(CertificateSlot.init)
    let proxies = Proxies(configuration.proxies)
    application = Application(
      // A certificate names the host: browsers let no page pass for another.
      responder: RouteTable(
        routes: routes, hosts: configuration.tls == nil ? HostNames(configuration) : nil,
        proxies: proxies, forwardingHeader: HTTPField.Name(configuration.forwardingHeader),
        answers: Quota(limits.answerBytesInFlight),
        other: handler.map { ($0, Quota(limits.bodyBytesInFlight)) }, metrics: metrics),
      server: Self.transport(slot, limits: limits),
      configuration: ApplicationConfiguration(
        address: .hostname(configuration.host, port: configuration.port),
        backlog: limits.backlog,
        availableConnectionsDelegate: .maximum(limits.connections, logger: logger)),
      onServerRunning: { channel in
        await Self.bound(channel, connections: limits.connections, proxies, logger: logger)
        await onServerRunning(channel.localAddress?.port ?? configuration.port)
      },
      logger: logger)
  }

  /// Listens and serves.
  /// - Throws: What the system says if the address cannot be bound.
  public func run() async throws {
    try await application.run()
  }

  /// When the served certificate expires, in seconds since 1970; `nil` for plain HTTP.
  public var certificateExpiry: Int? { slot?.certificate.expiry }

  /// Changes what new connections and new event streams meet; open ones stay.
  /// - Parameter certificate: Replaces the served one. It turns HTTPS neither on nor off.
  public func reload(certificate: ServedCertificate?, eventStreams limit: Int) {
    if let certificate { serve(certificate) }
    eventStreams?.limit = limit
  }

  /// Gives new connections another certificate. It does not turn HTTPS on.
  package func serve(_ certificate: ServedCertificate) { slot?.certificate = certificate }

  /// Bounds what the listener accepts.
  private static func bound(
    _ listener: any Channel, connections: Int, _ proxies: Proxies, logger: Logger
  ) async {
    // Fails only if it is closed already.
    try? await listener.eventLoop.submit {
      try listener.pipeline.syncOperations.addHandlers(
        [AcceptPause(logger: logger), ConnectionGate(connections: connections, proxies: proxies)],
        position: .first)
    }.get()
  }

  private static func transport(_ slot: CertificateSlot?, limits: APILimits) -> HTTPServerBuilder {
    let pace = ConnectionPace.Bounds(limits)
    let configuration = HTTP1Channel.Configuration(
      additionalChannelHandlers: [
        ConnectionGuard(bounds: pace, bodyBytesMax: limits.transactionBytes)
      ],
      httpDecoderConfiguration: .init(
        maxHeaderFieldSize: limits.headerBytes, maxHeaderListSize: limits.headerBytes,
        maxHeaderFieldCount: limits.headerFields))
    guard let slot else { return .http1(configuration: configuration) }
    return HTTPServerBuilder { responder in
      HTTPSChannel(
        http: HTTP1Channel(responder: responder, configuration: configuration), slot: slot)
    }
  }
}
