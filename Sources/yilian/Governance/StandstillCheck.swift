internal import LedgerClient
internal import Wire
internal import Wording
internal import Workflows

extension RemoteLedger {
  /// Refuses a decision after which the chain would wait for validators that nobody runs.
  ///
  /// The chain itself sees to it that those who stay make a quorum (V4), but one or two validators
  /// are too few for that. There, a new key votes from the next block on, or nothing is ordered any
  /// more, not even the way back.
  /// - Parameter force: Whether to warn only.
  func checkStandstill(_ changes: [WireChange], force: Bool) async throws {
    guard let (reason, stopsChain) = try await absentValidators(after: changes) else { return }
    guard stopsChain else { return Terminal.error(reason) }
    guard force else {
      throw Failure.refused(
        "\(reason). Add the node as an observer first (--add-observer), or use --force and start "
          + "it with that key at once")
    }
    Terminal.error("warning: \(reason)")
  }
}
