package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The claims on an invoice, and the part of a claim that is posted on it.

extension Session {
  /// The claims of this chain that name an invoice and have not ended, by its person's lists.
  package func claims(naming invoice: String) async throws -> [String] {
    guard let value = try await ledger.value(of: Invoices.asset(invoice)).fact else {
      return []
    }
    let tags = (value.subjects?.subjects ?? []).compactMap { Digest($0.tag.octets) }
    let lastYear = thisYear
    let issueYear = try ledger.invoiceState(value.value).facts.issueDay.year
    let firstYear = min(lastYear, max(lastYear - Self.pastYearsSearched, issueYear))
    let listed = try await ledger.records(
      of: [Claims.name], in: firstYear...lastYear, concerning: tags)
    return listed.filter { value in
      guard let claim = BuiltinContracts.record(value.value, in: Claims.name) as? ClaimState
      else { return false }
      return claim.facts.invoices.contains(invoice)
        && ![.refused, .withdrawn, .annulled, .recovered].contains(claim.status)
    }.map(\.asset.key)
  }

  /// Refuses a new posting for a claim that no reviewer has decided.
  package func requireUpgraded(toPost posting: String, on invoice: AssetID) async throws {
    guard posting.contains(":"), let refusal = try await ledger.standing().settings.upgradeRefusal
    else { return }
    let name = Claims.asset(ClaimContract.claim(ofPosting: posting))
    let values = try await visible([name, invoice]).values
    guard let claim = ClaimState(own: values.first { $0.asset == name }?.value),
      !claim.isDecided, !claim.isGranted
    else { return }
    let postings = InvoiceState(stored: values.first { $0.asset == invoice }?.value)?.postings ?? []
    guard postings.contains(where: { $0.postingID == posting }) else { throw refusal }
  }
}

/// The part of a claim that one invoice is still to get.
package struct ClaimShare: Sendable {
  package let invoice: InvoiceState
  package let fen: Int64

  package init(invoice: InvoiceState, fen: Int64) {
    self.invoice = invoice
    self.fen = fen
  }

  package var invoiceName: String { invoice.asset.key }
}
