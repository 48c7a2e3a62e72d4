internal import Foundation
internal import HummingbirdCore
internal import Logging
internal import NIOCore
internal import NIOSSL
internal import Synchronization

/// A certificate chain with its key, read and ready to be served.
public struct ServedCertificate: Sendable {
  /// When the first certificate of the chain expires, in seconds since 1970.
  public let expiry: Int
  fileprivate let context: NIOSSLContext

  /// Reads both files; this blocks.
  /// - Throws: `APIFault.certificate` if one cannot be read, or they do not belong together.
  public init(_ files: APIConfiguration.TLSFiles) throws(APIFault) {
    for path in [files.certificateChain, files.privateKey]
    where !FileManager.default.isReadableFile(atPath: path) {
      throw .certificate(
        path: path, reason: "the program's user may not read it, or it does not exist")
    }
    let chain: [NIOSSLCertificate]
    let key: NIOSSLPrivateKey
    do { chain = try NIOSSLCertificate.fromPEMFile(files.certificateChain) } catch {
      throw .certificate(
        path: files.certificateChain, reason: "it is not a readable PEM certificate")
    }
    do { key = try NIOSSLPrivateKey(file: files.privateKey, format: .pem) } catch {
      throw .certificate(
        path: files.privateKey, reason: "it is not a readable PEM key without a passphrase")
    }
    var settings = TLSConfiguration.makeServerConfiguration(
      certificateChain: chain.map { .certificate($0) }, privateKey: .privateKey(key))
    settings.minimumTLSVersion = .tlsv12
    settings.applicationProtocols = ["http/1.1"]
    do { context = try NIOSSLContext(configuration: settings) } catch {
      throw .certificate(
        path: files.privateKey, reason: "it is not the key of \(files.certificateChain)")
    }
    expiry = chain.map(\.notValidAfter).min() ?? 0
  }
}

/// The certificate that a server gives to new connections.
final class CertificateSlot: Sendable {
  private let state: Mutex<ServedCertificate>

  init(_ certificate: ServedCertificate) { state = Mutex(certificate) }

  var certificate: ServedCertificate {
    get { state.withLock { $0 } }
    set { state.withLock { $0 = newValue } }
  }
}

/// HTTP within TLS. Hummingbird's own TLS channel keeps one certificate for as long as it listens.
struct HTTPSChannel: ServerChildChannel {
  let http: HTTP1Channel
  let slot: CertificateSlot

  func setup(channel: any Channel, logger: Logger) -> EventLoopFuture<HTTP1Channel.Value> {
    channel.eventLoop.makeCompletedFuture {
      try channel.pipeline.syncOperations.addHandler(
        NIOSSLServerHandler(context: slot.certificate.context))
    }.flatMap { http.setup(channel: channel, logger: logger) }
  }

  func handle(value: HTTP1Channel.Value, logger: Logger) async {
    await http.handle(value: value, logger: logger)
  }
}
