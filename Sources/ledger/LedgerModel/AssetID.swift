public import Cryptography

/// The name of anything with a value and a trail: an invoice, a payer, a member.
public struct AssetID: Hashable, Sendable {
  /// Most bytes of a namespace and of a key.
  public static let byteLimit = 128

  /// Which contract's assets, e.g. `invoice`.
  public let namespace: String
  /// The asset within its namespace, e.g. `46060225:9581498847`.
  public let key: String

  public init(namespace: String, key: String) {
    self.namespace = namespace
    self.key = key
  }

  /// The asset that a text names, e.g. `invoice/46060225:7766385917`; `nil` for another text.
  public init?(named name: String) {
    let parts = name.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
    guard parts.count == 2, 1...Limits.nameBytes ~= parts[0].utf8.count,
      1...Self.byteLimit ~= parts[1].utf8.count, name.utf8.allSatisfy({ 0x21...0x7e ~= $0 })
    else { return nil }
    self.init(namespace: String(parts[0]), key: String(parts[1]))
  }

  /// Equal names have equal bytes, as they have one place in the index; `String` would also equate
  /// K with the Kelvin sign.
  public static func == (left: AssetID, right: AssetID) -> Bool {
    haveSameBytes(left.key, right.key) && haveSameBytes(left.namespace, right.namespace)
  }

  private static func haveSameBytes(_ left: String, _ right: String) -> Bool {
    let (left, right) = (left.utf8Span.span, right.utf8Span.span)
    guard left.count == right.count else { return false }
    // The names of one call begin alike.
    for index in left.indices.reversed() where left[index] != right[index] { return false }
    return true
  }

  /// Hashes no more than what `==` compares.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(namespace)
    hasher.combine(key)
  }

  /// Namespaces that everybody may ask for beside those that begin so.
  private static let publicNamespaces: Set<String> = [
    "relay.client", "relay.epoch", "relay.header", "relay.channel", "relay.identity",
  ]

  /// Whether everybody may ask for the asset: who takes part, what was decided, and how far other
  /// chains are followed. These lie in the first half of the index: a proof that one of them is
  /// absent names its neighbours.
  public var isPublic: Bool {
    ["registry.", "governance.", "public."].contains { namespace.hasPrefix($0) }
      || Self.publicNamespaces.contains(namespace)
  }

  /// The asset's place in the index.
  /// - Source: docs/spec/04-state.md, rule S1.
  public func indexKey(_ suite: any CryptoSuite) -> Digest {
    let name = Array(namespace.utf8)
    precondition(name.count <= Self.byteLimit, "namespaces are short constants")
    return suite.hash(.assetKey, [UInt8(name.count)] + name + Array(key.utf8))
      .beginning(withBit: !isPublic)
  }
}

extension AssetID: CustomStringConvertible {
  public var description: String { "\(namespace)/\(key)" }
}
