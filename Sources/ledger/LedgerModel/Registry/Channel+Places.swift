public import Cryptography
public import Wire

// Channels whose other end is a place without a chain.

extension WireChannelRecord {
  /// Whether the other end is a place without a chain: nothing is proven there.
  public var leadsToPlace: Bool { !gateway.isEmpty || !place.isEmpty }

  /// Makes the other end a place of this name, for which the member speaks. The local chain is set.
  public mutating func lead(
    to place: String, through gateway: String, suite: any CryptoSuite
  ) {
    self.place = place
    self.gateway = gateway
    carriers = [gateway]
    remoteChain = Channel.placeID(place, of: localChain.octets, suite: suite).bytes.data
  }
}

extension Channel {
  /// What packets name as the chain of a place.
  /// - Parameters:
  ///   - name: By which this chain knows the place.
  ///   - chain: The id of this chain: places of different chains are never taken for one another.
  /// - Source: docs/spec/20-relay.md, rule R40.
  public static func placeID(
    _ name: String, of chain: [UInt8], suite: any CryptoSuite
  ) -> Digest {
    suite.hash(.place, chain + Array(name.utf8))
  }

  static func checkPlaceName(_ name: String, field: String) throws(ModelFault) {
    guard try !name.checkedName(field: field).utf8.contains(UInt8(ascii: "/")) else {
      throw .invalid(field: field, value: name, remedy: "leave out the slash")
    }
  }

  /// Most bytes of a trust root: with the other terms it fits the arguments of a proposal.
  public static let trustRootBytes: Int = 48 * 1_024

  /// Only clients read a trust root, so only its size is checked here.
  static func checkTrustRoot(_ terms: WireChannelRecord) throws(ModelFault) {
    guard terms.trustRoot.count <= (terms.leadsToPlace ? trustRootBytes : 0) else {
      throw .invalid(
        field: "channel.trust_root", value: "\(terms.trustRoot.count) bytes",
        remedy: "use at most \(trustRootBytes) bytes, on a channel to an external system")
    }
  }

  /// Nobody stands between this chain and the place but the gateway member.
  static func checkPlace(_ terms: WireChannelRecord) throws(ModelFault) {
    let gateway = try terms.gateway.checkedName(field: "channel.gateway")
    try checkPlaceName(terms.place, field: "channel.place")
    guard terms.carriers == [gateway] else {
      throw .invalid(
        field: "channel.carriers", value: terms.carriers.joined(separator: " "),
        remedy: "name only the gateway member")
    }
    guard terms.mechanism.isEmpty else {
      throw .invalid(
        field: "channel.mechanism", value: terms.mechanism,
        remedy: "omit it: routers exchange no content with an external system")
    }
    guard terms.remoteRouters.isEmpty else {
      throw .invalid(
        field: "channel.remote_routers", value: "\(terms.remoteRouters.count)",
        remedy: "name none: an external system has no routers")
    }
  }
}

extension Registry {
  /// The place has the id that follows from its name, and a member speaks for it.
  func checkPlace(_ terms: WireChannelRecord, _ field: String) throws(Refusal) {
    let id = Channel.placeID(terms.place, of: terms.localChain.octets, suite: suite)
    guard terms.remoteChain.octets == id.bytes else {
      throw Refusal(
        .malformedChange, field: "\(field).remote_chain", value: terms.remoteChain.octets.hex)
    }
    guard members[terms.gateway] != nil else {
      throw Refusal(.unknownSubject, field: "\(field).gateway", value: terms.gateway)
    }
  }
}
