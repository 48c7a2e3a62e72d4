internal import Cryptography

extension AssetEvent {
  /// Details can be large, and followers read proven values instead.
  package var withoutDetails: AssetEvent {
    AssetEvent(
      asset: asset, sequence: sequence, previous: previous, previousPosition: previousPosition,
      operation: operation, valueDigest: valueDigest, actor: actor, transactionID: transactionID,
      callIndex: callIndex, height: height, timeMs: timeMs, details: [], origin: origin)
  }

  /// A page of the log never ends between two such events.
  package func isOfSameCall(as other: AssetEvent?) -> Bool {
    transactionID == other?.transactionID && callIndex == other?.callIndex
  }
}
