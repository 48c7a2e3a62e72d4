internal import Cryptography
internal import Wire

extension AssetEvent {
  /// Details can be large, and followers read proven values instead.
  package var withoutDetails: AssetEvent {
    AssetEvent(
      asset: asset, sequence: sequence, previous: previous, previousPosition: previousPosition,
      operation: operation, valueDigest: valueDigest, actor: actor, transactionID: transactionID,
      callIndex: callIndex, height: height, timeMs: timeMs, details: [], origin: origin)
  }

  /// The bytes with which each encoded event of a namespace begins.
  package static func beginning(in namespace: String) -> [UInt8] {
    var writer = WireWriter(capacity: namespace.utf8.count + 3)
    writer.string(1, namespace)
    return writer.bytes
  }

  /// A page of the log never ends between two such events.
  package func isOfSameCall(as other: AssetEvent?) -> Bool {
    transactionID == other?.transactionID && callIndex == other?.callIndex
  }
}
