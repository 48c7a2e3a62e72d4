public import NIOCore

/// The proxies whose word about a request's caller is believed.
/// - Source: docs/operating/proxies.md.
public struct Proxies: Hashable, Sendable {
  private let addresses: Set<String>

  /// - Parameter addresses: IP addresses; any other text names no proxy.
  public init(_ addresses: [String]) {
    self.addresses = Set(addresses.compactMap { Self.address($0[...])?.plainAddress })
  }

  /// The caller whose places a connection takes, before any request has said more.
  public func holder(ofConnectionFrom peer: SocketAddress?) -> Caller {
    let caller = Caller(peer)
    return caller != .thisMachine && has(peer) ? .proxies : caller
  }

  /// The caller of a request, which is the last address on its way that is no proxy's.
  /// - Parameter forwardedFor: The request's forwarding header. Each proxy appends its own peer.
  public func caller(from peer: SocketAddress?, forwardedFor: String?) -> Caller {
    guard has(peer), let forwardedFor else { return Caller(peer) }
    var sender = peer
    for hop in forwardedFor.split(separator: ",").reversed() where has(sender) {
      guard let address = Self.address(hop) else { return .unnamed }
      // Another machine's loopback is not ours.
      guard Caller(address) != .thisMachine || Caller(sender) == .thisMachine else { break }
      sender = address
    }
    return Caller(sender)
  }

  private func has(_ address: SocketAddress?) -> Bool {
    !addresses.isEmpty && address?.plainAddress.map(addresses.contains) == true
  }

  private static func address(_ text: Substring) -> SocketAddress? {
    try? SocketAddress(ipAddress: String(text.filter { $0 != " " }), port: 0)
  }
}
