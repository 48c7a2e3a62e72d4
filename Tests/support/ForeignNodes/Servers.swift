package import FISCOGateway
package import FabricGateway
internal import ForeignChains
internal import Foundation
internal import GRPCCore
internal import GRPCNIOTransportCore
internal import GatewayKit
internal import HTTPServer
internal import Logging
internal import NIOCore
internal import NIOPosix
internal import NIOSSL
internal import SwiftProtobuf
internal import Wire

// Nodes in memory behind real sockets on loopback. Each serves until its task is cancelled.

extension FabricPeer {
  /// Serves over gRPC with TLS, as `peer0.a` under the authority `a`.
  package func serve(on port: Int, checksClients: Bool = false) async throws {
    let folder = TestMember.folder.path
    var tls = TLSConfiguration.makeServerConfiguration(
      certificateChain: try NIOSSLCertificate.fromPEMFile("\(folder)/a-peer.pem").map {
        .certificate($0)
      },
      privateKey: .privateKey(try NIOSSLPrivateKey(file: "\(folder)/a-peer.key", format: .pem)))
    (tls.minimumTLSVersion, tls.applicationProtocols) = (.tlsv12, ["h2"])
    if checksClients {
      tls.certificateVerification = .noHostnameVerification
      tls.trustRoots = .certificates(try NIOSSLCertificate.fromPEMFile("\(folder)/a.pem"))
    }
    let transport = HTTP2ServerTransport.Custom(
      listenerFactory: TLSListener(port: port, tls: try NIOSSLContext(configuration: tls)))
    var router = RPCRouter<HTTP2ServerTransport.Custom<TLSListener>>()
    for method in FabricMethod.allCases {
      router.registerHandler(
        forMethod: MethodDescriptor(
          fullyQualifiedService: "gateway.Gateway", method: method.rawValue),
        deserializer: PeerConnection.Bytes(), serializer: PeerConnection.Bytes()
      ) { request, _ in
        let bytes = try await ServerRequest(stream: request).message
        return StreamingServerResponse(
          single: ServerResponse(message: try await answer(method, bytes)))
      }
    }
    try await GRPCServer(transport: transport, router: router).serve()
  }

  private func answer(_ method: FabricMethod, _ request: [UInt8]) async throws -> [UInt8] {
    do { return try await call(method, request) } catch let error as ChaincodeError {
      let details = FabricDetails.with {
        $0.entries = [.with { $0.failure.reason = "chaincode response 500, \(error.reason)" }]
      }
      throw RPCError(
        code: .aborted, message: "failed to endorse transaction",
        metadata: ["grpc-status-details-bin": .binary(details.encoded)])
    } catch {
      throw RPCError(
        code: error as? GatewayFault == .timedOut ? .deadlineExceeded : .unavailable,
        message: "\(error)")
    }
  }
}

/// gRPC's own listener would bring a second BoringSSL into the build.
private struct TLSListener: HTTP2ServerTransport.ListenerFactory {
  typealias Connections = HTTP2ServerTransport.ConnectionConfigurator

  let port: Int
  let tls: NIOSSLContext
  let eventLoopGroup: any EventLoopGroup = NIOSingletons.posixEventLoopGroup

  func makeListeningChannel(
    listenerConfigurator: HTTP2ServerTransport.ListenerConfigurator,
    connectionConfigurator: Connections
  ) async throws -> NIOAsyncChannel<Connections.ConnectionChannel, Never> {
    try await ServerBootstrap(group: eventLoopGroup)
      .serverChannelOption(.socketOption(.so_reuseaddr), value: 1)
      .serverChannelInitializer { listenerConfigurator.configure(channel: $0) }
      .bind(host: "127.0.0.1", port: port) { channel in
        channel.eventLoop.makeCompletedFuture {
          try channel.pipeline.syncOperations.addHandler(NIOSSLServerHandler(context: tls))
        }.flatMap {
          connectionConfigurator.configure(channel: channel, tls: .configured(requireALPN: false))
        }
      }
  }
}

extension FISCONode {
  /// Serves JSON-RPC over HTTP.
  package func serve(on port: Int) async throws {
    let logger = Logger(label: "fisco") { _ in SwiftLogNoOpLogHandler() }
    let configuration = APIConfiguration(host: "127.0.0.1", port: port)
    try await APIServer(configuration: configuration, logger: logger) { request in
      try await request.withBody(limit: 8 << 20) { body in
        let frame = ForeignValue(json: body)
        var answer: [String: ForeignValue] = ["jsonrpc": .text("2.0"), "id": frame?["id"] ?? .null]
        do {
          answer["result"] = try await call(
            frame?["method"]?.text ?? "", frame?["params"]?.elements ?? [])
        } catch let error as NodeError {
          answer["error"] = .fields([
            "code": .number("\(error.code)"), "message": .text(error.reason),
          ])
        }
        return WebResponse(contentType: "application/json", ForeignValue.fields(answer).json)
      }
    }.run()
  }
}
