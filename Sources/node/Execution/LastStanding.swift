internal import LedgerModel
internal import Synchronization

/// The standing that was decoded last. It changes once in an epoch at most, and a chain with
/// thousands of registers would take longer to decode it than to execute a block.
final class LastStanding: Sendable {
  private let last: Mutex<(values: [AssetID: [UInt8]], standing: Standing)?> = Mutex(nil)

  /// As `Standing.init(read:)`.
  func decode(read: (AssetID) -> [UInt8]?) throws(ModelFault) -> Standing {
    var values: [AssetID: [UInt8]] = [:]
    for asset in Standing.assets { values[asset] = read(asset) }
    if let last = last.withLock({ $0 }), last.values == values { return last.standing }
    let standing = try Standing { values[$0] }
    // An empty block loads none of the assets.
    if !values.isEmpty { last.withLock { $0 = (values, standing) } }
    return standing
  }
}
