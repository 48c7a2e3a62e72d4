internal import NIOCore

/// Which hosts a request may name: this keeps web pages out, which lead a name of their own to this
/// machine and read it with their visitor's browser (DNS rebinding).
///
/// No stranger owns an address, or a name without a dot. Others are those that the operator gives.
struct HostNames: Sendable {
  private let names: Set<String>

  init(_ configuration: APIConfiguration) {
    names = Set((configuration.hostNames + [configuration.host]).map { Self.plain($0[...]) })
  }

  /// - Parameter authority: Host and port; `nil` if a client names none, which no browser does.
  func allow(_ authority: String?) -> Bool {
    guard let authority, !authority.hasPrefix("[") else { return true }
    let host = Self.plain(authority.prefix { $0 != ":" })
    return !host.contains(".") || names.contains(host)
      || (try? SocketAddress(ipAddress: host, port: 0)) != nil
  }

  private static func plain(_ name: Substring) -> String {
    (name.hasSuffix(".") ? name.dropLast() : name).lowercased()
  }
}
