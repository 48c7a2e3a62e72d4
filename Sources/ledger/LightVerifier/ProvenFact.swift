public import LedgerModel

/// A bundle whose every part was proven; only `LightVerifier` makes one.
public struct VerifiedBundle: Sendable {
  /// The finalised header. The facts hold in the state of `header.executed.height`.
  public let header: BlockHeader
  public let facts: [ProvenFact]
  /// Whether values and details are in the schemas of commit 4ac7929, which today's would misread.
  public let isLegacy: Bool

  init(header: BlockHeader, facts: [ProvenFact], isLegacy: Bool) {
    self.isLegacy = isLegacy
    self.header = header
    self.facts = facts
  }
}

/// Something proven against a finalised header.
public enum ProvenFact: Sendable {
  case value(ProvenValue)
  case absence(AssetID)
  case trail(ProvenTrail)
  case event(AssetEvent, position: UInt64)
  case receipt(Receipt, position: UInt64)
  /// The log is unchanged since this older header.
  case consistency(older: BlockHeader)
}

/// An asset's value in the proven state.
public struct ProvenValue: Sendable {
  public let asset: AssetID
  public let leaf: AssetLeaf
  /// Its open part.
  public let value: [UInt8]
  /// Its closed part, empty if it has none; `nil` if the node left it out.
  public let closed: [UInt8]?

  init(asset: AssetID, leaf: AssetLeaf, value: [UInt8], closed: [UInt8]?) {
    self.asset = asset
    self.leaf = leaf
    self.value = value
    self.closed = closed
  }
}
