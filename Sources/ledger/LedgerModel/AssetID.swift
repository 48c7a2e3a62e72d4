public import Cryptography
internal import Wire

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
    left.key.hasBytes(of: right.key) && left.namespace.hasBytes(of: right.namespace)
  }

  /// Hashes no more than what `==` compares.
  public func hash(into hasher: inout Hasher) {
    hasher.combine(key)
  }

  private static let publicPrefixes = ["registry.", "governance.", "public."]
  /// Namespaces that everybody may ask for beside those that begin so.
  private static let publicNamespaces = [
    "relay.client", "relay.epoch", "relay.header", "relay.channel", "relay.identity",
  ]

  /// Whether everybody may ask for the asset: who takes part, what was decided, and how far other
  /// chains are followed. These lie in the first half of the index: a proof that one of them is
  /// absent names its neighbours.
  public var isPublic: Bool {
    Self.publicPrefixes.contains { namespace.utf8.starts(with: $0.utf8) }
      || Self.publicNamespaces.contains(namespace)
  }

  /// The asset's place in the index.
  /// - Source: docs/spec/04-state.md, rule S1.
  public func indexKey(_ suite: any CryptoSuite) -> Digest {
    suite.hash(.assetKey, hashedName).beginning(withBit: !isPublic)
  }

  /// The places of many assets.
  public static func indexKeys(of assets: [AssetID], _ suite: any CryptoSuite) -> [Digest] {
    zip(assets, suite.hashes(.assetKey, assets.map(\.hashedName))).map {
      $1.beginning(withBit: !$0.isPublic)
    }
  }

  /// Reads what `hashedName` writes.
  package init(hashedName name: Span<UInt8>) {
    let end = 1 + Int(name[0])
    self.init(namespace: name.extracting(1..<end).text, key: name.extracting(end...).text)
  }

  /// `length of the namespace 1 ‖ namespace ‖ key`.
  package var hashedName: [UInt8] {
    precondition(namespace.utf8.count <= Self.byteLimit, "namespaces are short constants")
    var bytes = [UInt8](capacity: 1 + namespace.utf8.count + key.utf8.count)
    bytes.append(UInt8(namespace.utf8.count))
    bytes += namespace.utf8
    bytes += key.utf8
    return bytes
  }
}

extension AssetID: CustomStringConvertible {
  public var description: String { "\(namespace)/\(key)" }
}
