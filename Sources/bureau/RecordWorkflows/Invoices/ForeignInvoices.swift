package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import LedgerClient
internal import LedgerModel

extension Session {
  /// Opens a foreign chain's invoice unless the member's organisation has checked its evidence.
  /// If the member may not read it, the contract refuses the posting and names the remedy.
  package func verify(_ invoice: InvoiceState, for purpose: String) async throws {
    guard invoice.hasEvidence, invoice.needsVerifying(by: try await member().organisation),
      !invoice.head.contents(readableBy: identity.member).isEmpty
    else { return }
    let use = try await ledger.open(
      [invoice.asset], because: AuthorisationReason(purpose, by: identity.member), by: identity)
    _ = try await ledger.content(of: invoice.asset, under: use, by: identity, timeMs: clock.nowMs())
  }
}
