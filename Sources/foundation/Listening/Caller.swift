public import NIOCore

/// Whose connection it is, as far as an address tells.
public struct Caller: Hashable, Sendable {
  /// Programs of this machine, or of a proxy on it.
  public static let thisMachine = Caller(network: [])
  /// The connections of the named proxies on other machines, which carry everybody's requests.
  static let proxies: Caller = Caller(network: [0])
  /// All callers for whom a proxy gives no address.
  static let unnamed: Caller = Caller(network: [1])

  /// An IPv4 address, or the first half of an IPv6 address: one host has all that begin with it.
  private let network: [UInt8]

  private init(network: [UInt8]) { self.network = network }

  /// - Parameter address: `nil` if it is not known any more: the connection has ended.
  public init(_ address: SocketAddress?) {
    guard let text = address?.plainAddress, text != "127.0.0.1", text != "::1" else {
      self = .thisMachine
      return
    }
    self.init(text[...])
  }

  private init(_ text: Substring) {
    guard text.contains(":") else {
      self = Caller(network: Array(text.utf8))
      return
    }
    // Groups left out stand for zeros; only the first four matter.
    let halves = text.split(separator: "::", maxSplits: 1, omittingEmptySubsequences: false)
    let first = halves[0].split(separator: ":")
    let last = halves.count > 1 ? halves[1].split(separator: ":") : []
    let zeros = [Substring](repeating: "0", count: max(0, 8 - first.count - last.count))
    let groups = halves.count > 1 ? first + zeros + last : first
    network = Array(groups.prefix(4).joined(separator: ":").utf8)
  }
}

extension SocketAddress {
  /// The IP address, without the prefix that a listener for both kinds puts before IPv4's.
  var plainAddress: String? {
    let mapped = "::ffff:"
    guard let text = ipAddress, text.hasPrefix(mapped), text.contains(".") else { return ipAddress }
    return String(text.dropFirst(mapped.count))
  }
}
