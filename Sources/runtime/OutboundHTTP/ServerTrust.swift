internal import Foundation
internal import NIOSSL

/// The certificates by which a `WebClient` authenticates servers.
package struct ServerTrust: Sendable {
  /// A PEM file that cannot be used.
  package struct Unreadable: Error {
    package let path: String
    package let reason: String
  }

  private(set) var tls: TLSConfiguration = .makeClientConfiguration()
  /// A server that presents one of these as its own certificate need not be named by it.
  private(set) var pinned: [NIOSSLCertificate] = []

  /// The file is read at the first HTTPS connection: it is often the system's whole bundle.
  private static var environmentFile: String? {
    ProcessInfo.processInfo.environment["SSL_CERT_FILE"].flatMap { $0.isEmpty ? nil : $0 }
  }

  /// For nodes: the authorities of `SSL_CERT_FILE`, or without it the system's.
  package static var nodes: ServerTrust {
    var trust = ServerTrust()
    if let environmentFile { trust.tls.trustRoots = .file(environmentFile) }
    return trust
  }

  /// For other servers: the authorities of `SSL_CERT_FILE` and the system's. A network's private
  /// authority does not sign for every system that its members call.
  package static var external: ServerTrust {
    var trust = ServerTrust()
    if let environmentFile { trust.tls.additionalTrustRoots = [.file(environmentFile)] }
    return trust
  }

  /// Only the authorities in a PEM file.
  package static func only(_ path: String) throws(Unreadable) -> ServerTrust {
    var trust = ServerTrust()
    trust.tls.trustRoots = .certificates(try certificates(in: path))
    return trust
  }

  /// Also trusts the certificates in a PEM file: as authorities, and as servers' own.
  package mutating func pin(_ path: String) throws(Unreadable) {
    let certificates = try Self.certificates(in: path)
    tls.additionalTrustRoots.append(.certificates(certificates))
    pinned += certificates
  }

  /// Presents a certificate to servers that ask for one.
  /// - Parameter checksName: `false` if an authority of its own certifies servers without hosts.
  package mutating func identify(certificate: String, key: String, checksName: Bool)
    throws(Unreadable)
  {
    tls.certificateChain = try Self.certificates(in: certificate).map { .certificate($0) }
    do { tls.privateKey = .privateKey(try NIOSSLPrivateKey(file: key, format: .pem)) } catch {
      throw Unreadable(path: key, reason: "\(error)")
    }
    if !checksName { tls.certificateVerification = .noHostnameVerification }
  }

  private static func certificates(in path: String) throws(Unreadable) -> [NIOSSLCertificate] {
    do {
      return try NIOSSLCertificate.fromPEMFile(path)
    } catch {
      throw Unreadable(path: path, reason: "\(error)")
    }
  }
}
