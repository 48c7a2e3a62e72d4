package import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import RecordWorkflows
internal import Wording

/// The part of an invoice that claims can get: its amount, less the funds' shares and the postings.
///
/// It begins with the recorded figures. `Session.countingFunds` adds the shares that they lack.
package struct InvoiceRoom: Sendable {
  /// The invoice as the ledger has it.
  package let invoice: InvoiceState
  /// The payment of all funds at the hospital.
  private(set) var fundFen: Int64
  /// The pooled fund's part of `fundFen`.
  private(set) var pooledFen: Int64
  /// The postings that the invoice's origin reports beyond those of this chain.
  private(set) var elsewhereFen: Int64

  package init(_ invoice: InvoiceState) {
    self.invoice = invoice
    fundFen = invoice.fundFen
    pooledFen = invoice.pooledFen
    elsewhereFen = max(0, invoice.postedAtOriginFen - invoice.postedFen)
  }

  /// The amount that no fund paid at the hospital.
  var unfundedFen: Int64 { max(0, invoice.facts.amountFen - fundFen) }

  /// The amount that can still be posted.
  package var postableFen: Int64 { max(0, unfundedFen - invoice.postedFen - elsewhereFen) }

  /// The most that these claims can hold together, with their present postings.
  package func fen(for claims: Set<String>) -> Int64 {
    min(unfundedFen, postableFen + claims.map(invoice.postedFen(for:)).sum)
  }

  /// Counts a settlement by which all funds together paid `fen`.
  mutating func count(_ settlement: SettlementState, fen: Int64) {
    count(fen, pooled: settlement.facts.pooledFen)
    // The settlement's own chain may have posted this very share at the origin (Z15).
    if settlement.head.hasOrigin, elsewhereFen == fen - statedPooledFen { elsewhereFen = 0 }
  }

  /// Counts the stated pooled share, plus the other funds' shares in the invoice's file.
  mutating func count(fundsOf file: Invoice) {
    count(statedPooledFen + file.otherFundsFen, pooled: 0)
  }

  private var statedPooledFen: Int64 { max(0, invoice.facts.settled.pooledFen) }

  /// All sources speak of one payment, so the largest counts.
  private mutating func count(_ fen: Int64, pooled: Int64) {
    let amountFen = max(0, invoice.facts.amountFen)
    pooledFen = min(amountFen, max(pooledFen, pooled))
    fundFen = min(amountFen, max(fundFen, fen, pooled))
  }
}

extension [InvoiceRoom] {
  var unfundedFen: Int64 { map(\.unfundedFen).sum }

  /// Refuses an amount above `unfundedFen`, unless the contract refuses it by the recorded figures.
  func check(granted fen: Int64) throws {
    guard fen > unfundedFen, fen <= map({ InvoiceRoom($0.invoice) }).unfundedFen else { return }
    throw LedgerClientFault.refused(
      code: "claim.exceeds_unfunded", field: "grantedFen", value: "\(fen), \(unfundedFen) are left",
      remedy: "funds paid the rest at the hospital: assess the claim for at most what they left")
  }
}
