/// What joint decisions say about who may do what; the same for all of an epoch.
public struct Standing: Hashable, Sendable {
  public var roster = Roster(active: [])
  public var permissions = Permissions()
  public var registers = Registers()
  public var settings = ChainSettings.standard

  /// The assets that it is read from.
  public static let assets = [
    ChainSettings.asset, Roster.asset, Permissions.asset, Registers.asset,
  ]

  public init() {}

  /// - Parameter read: The value of one of `assets`, if the ledger has it.
  public init(read: (AssetID) -> [UInt8]?) throws(ModelFault) {
    if let bytes = read(ChainSettings.asset) { settings = try ChainSettings(decoding: bytes) }
    if let bytes = read(Roster.asset) { roster = try Roster(decoding: bytes) }
    if let bytes = read(Permissions.asset) { permissions = try Permissions(decoding: bytes) }
    if let bytes = read(Registers.asset) { registers = try Registers(decoding: bytes) }
  }
}
