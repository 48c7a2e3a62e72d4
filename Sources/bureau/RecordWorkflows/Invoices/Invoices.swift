package import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

/// E-invoices and paper invoices, as other records name them.
package enum Invoices {
  /// - Parameter invoice: Its code and number, as `CODE:NUMBER`.
  package static func asset(_ invoice: String) -> AssetID {
    AssetID(namespace: InvoiceContract.name, key: invoice)
  }
}

extension InvoiceState {
  /// The amount that units of this chain have posted under a claim's name.
  package func postedFen(for claim: String) -> Int64 {
    postings(for: claim).reduce(0) { $0 + $1.amountFen }
  }

  /// The postings of this chain's units for a claim.
  package func postings(for claim: String) -> [InvoicePosting] {
    postings.filter {
      $0.chain.isEmpty
        && [$0.postingID, ClaimContract.claim(ofPosting: $0.postingID)].contains(claim)
    }
  }

  package var asset: AssetID { facts.asset }

  /// Whether a settlement in force belongs to the invoice: a link joins them, or one names the
  /// other, whatever their institutions' codes.
  package func isPaid(by settlement: SettlementState, named name: String) -> Bool {
    guard settlement.isInForce, !settlement.isReleased(from: asset.key) else { return false }
    let isLinked = [link.settlement, copyLink.settlement].contains(name)
    let isNamedBySettlement =
      InvoiceContract.tenDigitSpelling(of: settlement.paidInvoice)
      == InvoiceContract.tenDigitSpelling(of: asset.key)
    return isLinked || names(name) || isNamedBySettlement
  }
}

extension InvoiceFacts {
  package var asset: AssetID { InvoiceContract.asset(code: code, number: number) }
}
