internal import Cryptography
package import LedgerModel
internal import Synchronization

extension RemoteLedger {
  /// Submits calls as one transaction, or in halves if that is too large for every node's proxy.
  ///
  /// The whole may have been executed all the same. So each call must stand by itself, and be
  /// harmless twice. The calls keep their order, and none is submitted after one that fits nowhere.
  package func submitInParts(
    _ calls: [Transaction.Call], attachments: [[UInt8]], at height: UInt64? = nil,
    by identity: Identity
  ) async throws(LedgerClientFault) -> [Receipt] {
    let whole = try await submit(
      calls, attachments: attachments, ofRecords: calls.count, at: height, by: identity)
    if let whole { return whole }
    let digests = attachments.map { suite.hash(.attachment, $0) }
    var receipts: [Receipt] = []
    for half in calls.halves {
      let named = Set(half.flatMap(\.attachments))
      let own = zip(attachments, digests).filter { named.contains($1) }.map(\.0)
      receipts += try await submitInParts(half, attachments: own, at: height, by: identity)
    }
    return receipts
  }

  /// Submits the calls of so many records, each of which must be harmless twice.
  /// - Returns: `nil` if there are several, and they are too large for every node's proxy. The
  ///   caller then submits each half of its records, with all calls that belong to them.
  package func submit(
    _ calls: [Transaction.Call], attachments: [[UInt8]], ofRecords count: Int,
    at height: UInt64? = nil, by identity: Identity
  ) async throws(LedgerClientFault) -> [Receipt]? {
    guard count > 1 else {
      return try await submit(calls, attachments: attachments, at: height, by: identity)
    }
    // For `submitting`, such a transaction ends without receipts: nobody need keep it.
    let isTooLarge = Mutex(false)
    var ledger = self
    ledger.submitting = { [submitting] (transaction, submit) async throws(LedgerClientFault) in
      try await submitting(transaction) { () async throws(LedgerClientFault) in
        do throws(LedgerClientFault) {
          return try await submit()
        } catch {
          guard error.isTooLargeForProxy else { throw error }
          isTooLarge.withLock { $0 = true }
          return []
        }
      }
    }
    let receipts = try await ledger.submit(
      calls, attachments: attachments, at: height, by: identity)
    return isTooLarge.withLock(\.self) ? nil : receipts
  }
}

extension Array {
  package var halves: [[Element]] { [Array(self[..<(count / 2)]), Array(self[(count / 2)...])] }
}
