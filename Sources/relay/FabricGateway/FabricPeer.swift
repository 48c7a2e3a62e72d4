internal import ForeignChains
internal import Foundation
package import GRPCCore
internal import GRPCNIOTransportCore
package import GatewayKit
internal import Wire

/// The Gateway service of one peer.
package protocol FabricPeer: Sendable {
  /// Makes one call, once.
  /// - Throws: `ChaincodeError`, or a `GatewayFault`.
  func call(_ method: FabricMethod, _ request: [UInt8]) async throws -> [UInt8]
  func close() async
}

package enum FabricMethod: String, CaseIterable, Sendable, Codable {
  case evaluate = "Evaluate"
  case endorse = "Endorse"
  case submit = "Submit"
  case commitStatus = "CommitStatus"
}

/// A chaincode answered with an error. Peers do not sign those.
package struct ChaincodeError: Error, Sendable {
  package let reason: String

  package init(_ reason: String) { self.reason = reason }
}

/// A peer over gRPC.
package struct PeerConnection: FabricPeer {
  /// Paths of PEM files.
  package struct Security: Sendable {
    package var trustRoots: String?
    /// The name in the peer's certificate, if that is not its host.
    package var serverName: String?
    package var client: (certificate: String, key: String)?

    package init() {}
  }

  /// Messages pass as bytes, because signatures are over those.
  package struct Bytes: MessageSerializer, MessageDeserializer {
    package init() {}

    package func serialize<Out: GRPCContiguousBytes>(_ message: [UInt8]) -> Out { Out(message) }

    package func deserialize<In: GRPCContiguousBytes>(_ bytes: In) -> [UInt8] {
      bytes.withUnsafeBytes { Array($0) }
    }
  }

  /// Fabric's own bound on a message.
  private static let answerBytes: Int = 100 * 1_024 * 1_024

  private let channel: PeerChannel

  /// - Parameter url: `grpcs://host:port`, or `grpc://host:port` without TLS.
  package init(url: String, security: Security) throws(GatewayFault) {
    guard let parts = url.wholeMatch(of: #/grpc(s?)://([^/]+):([0-9]{1,5})/#),
      let port = Int(parts.3), port <= UInt16.max
    else { throw .violation(reason: "url is '\(url)': give grpcs://host:port") }
    do {
      channel = try PeerChannel(
        host: String(parts.2), port: port, security: parts.1.isEmpty ? nil : security)
    } catch {
      throw .violation(reason: "trustRoots, tlsCertificate or tlsKey cannot be used: \(error)")
    }
  }

  package func close() async { await channel.close() }

  package func call(_ method: FabricMethod, _ request: [UInt8]) async throws -> [UInt8] {
    var options = CallOptions.defaults
    options.timeout = .seconds(method == .commitStatus ? 10 : 30)
    options.maxRequestMessageBytes = Self.answerBytes
    options.maxResponseMessageBytes = Self.answerBytes
    do {
      return try await channel.client().unary(
        request: ClientRequest(message: request),
        descriptor: MethodDescriptor(
          fullyQualifiedService: "gateway.Gateway", method: method.rawValue),
        serializer: Bytes(), deserializer: Bytes(), options: options
      ) { try $0.message }
    } catch var error as RPCError {
      error.cause = channel.failure ?? error.cause
      throw Self.fault(error)
    } catch {
      throw GatewayFault.unreachable(reason: "\(channel.failure ?? error)")
    }
  }

  private static func fault(_ error: RPCError) -> any Error {
    let details = error.metadata[binaryValues: "grpc-status-details-bin"].flatMap {
      (try? FabricDetails(foreign: $0))?.entries.map(\.failure.reason) ?? []
    }
    // With these words a peer tells a chaincode's own errors from its failures to run one.
    for reason in details + [error.message] {
      guard let own = reason.firstMatch(of: #/chaincode response [0-9]+, /#) else { continue }
      return ChaincodeError(String(reason[own.range.upperBound...]))
    }
    let cause = error.cause.map { ["\($0)"] } ?? []
    let reason = String(([error.message] + details + cause).joined(separator: ": ").prefix(400))
    return switch error.code {
    case .deadlineExceeded, .cancelled: GatewayFault.timedOut
    case .resourceExhausted: GatewayFault.busy(retryAfter: nil)
    case .invalidArgument, .permissionDenied, .unauthenticated:
      GatewayFault.violation(reason: reason)
    default: GatewayFault.unreachable(reason: reason)
    }
  }
}
