internal import Foundation

/// The address of a node or a router, to which clients append their paths.
package enum HTTPAddress {
  package static func isWellFormed(_ url: String) -> Bool {
    let host = ["http://", "https://"].compactMap { scheme in
      url.hasPrefix(scheme) ? url.dropFirst(scheme.count) : nil
    }.first
    guard let host, !host.isEmpty, !host.hasPrefix("/"), !host.hasSuffix("/") else { return false }
    return !host.contains(where: "?#".contains) && !hasImpossiblePort(url)
  }

  /// The HTTP client would trap on it.
  static func hasImpossiblePort(_ url: String) -> Bool {
    URLComponents(string: url)?.port.map { UInt16(exactly: $0) == nil } ?? false
  }
}
