internal import Foundation

/// The rule for plain text: beyond loopback only TLS, unless the setting `protectedHosts` says that
/// a proxy or a private line protects a host.
///
/// - Source: docs/operating/configuration.md.
package struct ProtectedHosts: Sendable {
  /// The setting for programs without a file of settings: hosts, separated by commas.
  package static let variable: String = "YILIAN_PROTECTED_HOSTS"

  private static let encryptedSchemes: Set<String> = ["https", "grpcs"]

  private let hosts: Set<String>

  /// The hosts that a file of settings names.
  package init(_ hosts: [String]?) { self.hosts = Set((hosts ?? []).map(Self.normalized)) }

  /// These hosts, and those that the environment names.
  package init(environmentAnd hosts: [String]) {
    let named = ProcessInfo.processInfo.environment[Self.variable] ?? ""
    self.init(hosts + named.split(separator: ",").map(String.init))
  }

  /// Whether only its own machine can reach a host.
  package static func isLoopback(_ host: String) -> Bool {
    let name = normalized(host)
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    let isAddress = parts.count == 4 && parts.allSatisfy { UInt8($0) != nil }
    return name == "localhost" || name == "::1" || isAddress && parts[0] == "127"
  }

  /// The host of an address; empty if it has none.
  package static func host(of url: String) -> String {
    normalized(URLComponents(string: url)?.host ?? "")
  }

  /// Whether a program may listen at a host, or connect to it, without TLS.
  package func allowPlainText(at host: String) -> Bool {
    Self.isLoopback(host) || !host.isEmpty && hosts.contains(Self.normalized(host))
  }

  /// Whether records, tokens and passwords may be sent to an address.
  package func allow(_ url: String) -> Bool {
    let scheme = url.prefix { $0 != ":" }.lowercased()
    return Self.encryptedSchemes.contains(scheme) || allowPlainText(at: Self.host(of: url))
  }

  /// Refuses the first address in a field of a file to which no records may be sent.
  package func check(_ urls: [String], field: String, file: String) throws(LayoutFault) {
    guard !urls.contains(where: HTTPAddress.hasImpossiblePort) else {
      throw .malformed(path: file, reason: "\(field) names a port above 65535: correct it")
    }
    guard let url = urls.first(where: { !allow($0) }) else { return }
    // The rest of an address may hold a secret.
    let host = Self.host(of: url)
    throw .malformed(
      path: file,
      reason: "\(field) would reach '\(host)' without TLS: use an address with TLS, or list the "
        + "host in protectedHosts if a proxy or a private line protects it")
  }

  private static func normalized(_ host: String) -> String {
    host.trimmingCharacters(in: CharacterSet(charactersIn: "[] ")).lowercased()
  }
}
