internal import LedgerClient
internal import LedgerModel
internal import Wording

/// The writing that a rehearsing session is allowed (J17).
package enum DryRun: Sendable {
  case writesNothing
  /// The plan follows from sealed files, and nobody reads those without a record.
  case recordsReadings
}

extension Session {
  /// The session in which a plan is made for a dry run.
  package func rehearsing(_ dryRun: DryRun = .writesNothing) -> Session {
    var session = self
    session.dryRun = dryRun
    session.ledger.submitting = { (transaction, submit) async throws(LedgerClientFault) in
      let methods = transaction.calls.map { "\($0.contract).\($0.method)" }
      guard dryRun == .recordsReadings else {
        throw .refused(
          code: "client.dry_run", field: "method", value: methods.first ?? "",
          remedy: "a dry run submits nothing: only the real step can make this call")
      }
      guard let other = methods.first(where: { $0 != "authorisation.use" }) else {
        return try await ledger.submitting(transaction, submit)
      }
      notify("warning: the dry run skips the call \(other), so the real step may differ")
      return []
    }
    return session
  }
}
