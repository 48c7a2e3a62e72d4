public import Foundation

/// A node whose home is in a network folder, as its own `node.json` has it now.
public struct LocalNode: Hashable, Sendable {
  public let name: String
  public let home: URL
  /// Address of its client API, for programs on this machine.
  public let url: String
  /// Path of its certificate in PEM, if it serves HTTPS.
  public let certificate: String?
  /// The hosts at which it may be asked without TLS, besides loopback.
  public let protectedHosts: [String]

  /// Reads the `node.json` of a home.
  public init(home: URL) throws(LayoutFault) {
    let configuration = try NodeConfiguration(home: home)
    name = configuration.name
    self.home = home
    url = configuration.apiURL
    protectedHosts = configuration.protectedHosts ?? []
    certificate = configuration.tlsCertificate.map { path in
      path.hasPrefix("/") ? path : home.appending(path: path).path
    }
  }
}
