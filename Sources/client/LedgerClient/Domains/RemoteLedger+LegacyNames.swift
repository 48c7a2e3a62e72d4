public import BuiltinContracts
internal import Clocks
public import LedgerModel

// The methods that programs of commit 4ac7929 call. Those programs name no asker and no purpose, so
// each method asks as its caller, and records an opening under the method's own name.

extension RemoteLedger {
  /// Records that the member opens an invoice, and returns its original file.
  public func read(
    code: String, number: String, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> (state: InvoiceState, file: [UInt8]) {
    let ledger = asked(by: Asker(nowMs: { timeMs }) { identity })
    let use = try await ledger.open(
      [InvoiceContract.asset(code: code, number: number)],
      because: AuthorisationReason("invoice read", by: identity.member), by: identity)
    return try await ledger.read(
      code: code, number: number, under: use, by: identity, timeMs: timeMs)
  }

  /// Records that the member opens an invoice, and returns what shares it with another chain.
  public func share(
    of invoice: AssetID, by identity: Identity, timeMs: UInt64
  ) async throws(LedgerClientFault) -> (share: InvoiceShare, file: [UInt8]) {
    let ledger = asked(by: Asker(nowMs: { timeMs }) { identity })
    let use = try await ledger.open(
      [invoice], because: AuthorisationReason("invoice share", by: identity.member), by: identity)
    return try await ledger.share(of: invoice, under: use, by: identity, timeMs: timeMs)
  }

  /// `prepareReader` for an invoice.
  public func prepareAuthorisation(
    code: String, number: String, grantee: String, by identity: Identity
  ) async throws(LedgerClientFault) -> PreparedCall {
    try await asked(by: Asker(nowMs: ProgramClock.system.nowMs) { identity })
      .prepareReader(grantee, of: InvoiceContract.asset(code: code, number: number), by: identity)
  }
}
