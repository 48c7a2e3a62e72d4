internal import GRPCCore
internal import GRPCNIOTransportCore
internal import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import NIOTLS

/// One HTTP/2 connection to a peer, which all calls share. The next call after its end dials again.
actor PeerChannel {
  typealias Transport = HTTP2ClientTransport.WrappedChannel

  private static let connectTimeout: TimeAmount = .seconds(5)

  private let host: String
  private let port: Int
  private let serverName: String
  private let tls: NIOSSLContext?
  private var dialled: Task<GRPCClient<Transport>, any Error>?
  private var serving: Task<Void, Never>?
  private var isClosed: Bool = false

  /// - Parameter security: `nil` for no TLS.
  init(host: String, port: Int, security: PeerConnection.Security?) throws {
    self.host = host
    self.port = port
    serverName = security?.serverName ?? host
    tls = try security?.context()
  }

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
    var settings = Transport.Config.defaults
    settings.http2.authority = "\(serverName):\(port)"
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
    // TLS takes no address as a server's name. The certificate must then name the address.
    let isAddress = (try? SocketAddress(ipAddress: serverName, port: port)) != nil
    let encryption = try NIOSSLClientHandler(
      context: tls, serverHostname: isAddress ? nil : serverName)
    let watch = HandshakeWatch(of: channel, timeout: Self.connectTimeout)
    try channel.pipeline.syncOperations.addHandlers(encryption, watch)
    return watch.outcome.futureResult
  }
}

/// Keeps the reason why a handshake failed: gRPC would only say that the connection ended.
private final class HandshakeWatch: ChannelInboundHandler {
  typealias InboundIn = ByteBuffer

  let outcome: EventLoopPromise<Void>

  init(of channel: any Channel, timeout: TimeAmount) {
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
