internal import BuiltinContracts
internal import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wording

/// The bank's files of a batch that were handed out so far.
package struct OrderCopies: Sendable {
  package let count: Int
  package let firstBy: String
  package let firstMs: UInt64

  /// For the caller who gets one more.
  func warning(of batch: String) -> Words {
    "warning: copy \(count + 1) of the order of \(batch), first written by \(firstBy) at "
      + "\(isoTime(firstMs)): ask the bank before you send it"
  }
}

extension Session {
  /// - Returns: `nil` if the batch has had no file. Version 1 of the rules records none, so there
  ///   the order counts as one.
  package func copies(of batch: String) async throws -> OrderCopies? {
    let events = try await ledger.trail(of: Funds.asset(batch)).fact?.events ?? []
    var written = events.filter { $0.operation == "write" }
    if written.isEmpty, try await ledger.standing().settings.rulesVersion == 1 {
      written = events.filter { $0.operation == "order" }
    }
    return written.first.map {
      OrderCopies(count: written.count, firstBy: $0.actor, firstMs: $0.timeMs)
    }
  }
}
