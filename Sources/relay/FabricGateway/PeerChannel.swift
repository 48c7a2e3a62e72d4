internal import GRPCCore
internal import GRPCNIOTransportCore
internal import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import NIOTLS
internal import Synchronization

/// One HTTP/2 connection to a peer, which all calls share. The next call after its end dials again.
actor PeerChannel {
  typealias Transport = HTTP2ClientTransport.WrappedChannel

  private static let connectTimeout: TimeAmount = .seconds(5)

  private let host: String
  private let port: Int
  /// `nil` if the certificate must name the dialled address, which TLS takes as no name.
  private let serverName: String?
  private let tls: NIOSSLContext?
  private nonisolated let firstError: Mutex<(any Error)?> = Mutex(nil)
  private var dialled: Task<GRPCClient<Transport>, any Error>?
  private var serving: Task<Void, Never>?
  private var isClosed: Bool = false

  /// - Parameter security: `nil` for no TLS.
  init(host: String, port: Int, security: PeerConnection.Security?) throws {
    self.host = host
    self.port = port
    let isAddress = (try? SocketAddress(ipAddress: host, port: port)) != nil
    serverName = security?.serverName?.replacing(#/:[0-9]+$/#, with: "") ?? (isAddress ? nil : host)
    tls = try security?.context()
  }

  /// The socket's or TLS's reason for the end of the newest connection. A peer refuses a client's
  /// certificate after the handshake, and gRPC then only says that the connection has ended.
  nonisolated var failure: (any Error)? { firstError.withLock { $0 } }

  func client() async throws -> GRPCClient<Transport> {
    guard !isClosed else { throw CancellationError() }
    if let dialled { return try await dialled.value }
    let next = Task { try await dial() }
    dialled = next
    serving = Task {
      try? await next.value.runConnections()
      dialled = nil
    }
    return try await next.value
  }

  func close() async {
    isClosed = true
    serving?.cancel()
    await serving?.value
  }

  private nonisolated func dial() async throws -> GRPCClient<Transport> {
    firstError.withLock { $0 = nil }
    var settings = Transport.Config.defaults
    settings.http2.authority = "\(serverName ?? host):\(port)"
    let transport = try await Transport.wrapping(config: settings) { [self] configure in
      let (configured, handshake) = try await ClientBootstrap(
        group: NIOSingletons.posixEventLoopGroup
      )
      .connectTimeout(Self.connectTimeout)
      .connect(host: host, port: port) { channel in
        channel.eventLoop.makeCompletedFuture { try self.secure(channel) }
          .flatMap { handshake in
            configure(channel).map { configured in
              // SwiftNIO traps if this is dropped before its channel has closed.
              channel.closeFuture.whenComplete { _ in withExtendedLifetime(configured) {} }
              return (configured, handshake)
            }
          }
      }
      try await handshake.get()
      return configured
    }
    return GRPCClient(transport: transport)
  }

  /// - Returns: The outcome of the TLS handshake.
  private nonisolated func secure(_ channel: any Channel) throws -> EventLoopFuture<Void> {
    guard let tls else { return channel.eventLoop.makeSucceededVoidFuture() }
    let encryption = try NIOSSLClientHandler(context: tls, serverHostname: serverName)
    let watch = HandshakeWatch(of: channel, timeout: Self.connectTimeout) { error in
      self.firstError.withLock { $0 = $0 ?? error }
    }
    try channel.pipeline.syncOperations.addHandlers(encryption, watch)
    return watch.outcome.futureResult
  }
}

/// Bounds the TLS handshake, and reports its outcome and later errors.
private final class HandshakeWatch: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  let outcome: EventLoopPromise<Void>
  private let report: (any Error) -> Void

  init(of channel: any Channel, timeout: TimeAmount, report: @escaping (any Error) -> Void) {
    self.report = report
    let outcome = channel.eventLoop.makePromise(of: Void.self)
    let timer = channel.eventLoop.scheduleTask(in: timeout) {
      outcome.fail(ChannelError.connectTimeout(timeout))
    }
    channel.closeFuture.whenComplete { _ in outcome.fail(ChannelError.eof) }
    outcome.futureResult.whenComplete { _ in timer.cancel() }
    outcome.futureResult.whenFailure { _ in channel.close(promise: nil) }
    self.outcome = outcome
  }

  func userInboundEventTriggered(context: ChannelHandlerContext, event: Any) {
    if case .handshakeCompleted? = event as? TLSUserEvent { outcome.succeed() }
    context.fireUserInboundEventTriggered(event)
  }

  func errorCaught(context: ChannelHandlerContext, error: any Error) {
    report(error)
    outcome.fail(error)
    context.fireErrorCaught(error)
  }
}

extension PeerConnection.Security {
  fileprivate func context() throws -> NIOSSLContext {
    var tls = TLSConfiguration.makeClientConfiguration()
    (tls.minimumTLSVersion, tls.applicationProtocols) = (.tlsv12, ["h2"])
    if let trustRoots {
      tls.trustRoots = .certificates(try NIOSSLCertificate.fromPEMFile(trustRoots))
    }
    if let (certificate, key) = client {
      tls.certificateChain = try NIOSSLCertificate.fromPEMFile(certificate).map { .certificate($0) }
      tls.privateKey = .privateKey(try NIOSSLPrivateKey(file: key, format: .pem))
    }
    return try NIOSSLContext(configuration: tls)
  }
}
