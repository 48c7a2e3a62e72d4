internal import BuiltinContracts
internal import ChainWorkflows
internal import SwiftProtobuf
internal import Wire

/// The three bodies of `posting.feedback` (入账反馈). The field `form` tells them apart.
///
/// - Source: docs/spec/40-flows.md.
package enum Feedback {
  package static let messageType: String = "posting.feedback"

  /// All postings in force that a member has made of an invoice.
  struct OfInvoice: Encodable {
    let form: String = "invoice"
    let invoice: String
    let member: String
    let postings: [JSON]

    init(_ invoice: String, by member: String, _ postings: [InvoicePosting]) {
      self.invoice = invoice
      self.member = member
      self.postings = postings.map { JSON($0.encoded[...], as: InvoicePosting.protoMessageName) }
    }
  }

  /// The postings and the newest payment of a claim.
  package struct OfClaim: Encodable {
    package struct Posting: Encodable {
      package let invoice: String
      package let amountFen: Int64

      package init(invoice: String, amountFen: Int64) {
        self.invoice = invoice
        self.amountFen = amountFen
      }
    }

    let form: String = "claim"
    package let claim: String
    package let postings: [Posting]
    package let payment: String
    package let status: String
    /// The bank's number and time of the payment; empty and 0 if the bank gave none.
    package let entry: String
    package let timeMs: UInt64

    package init(
      claim: String, postings: [Posting], payment: String, status: String, entry: String,
      timeMs: UInt64
    ) {
      self.claim = claim
      self.postings = postings
      self.payment = payment
      self.status = status
      self.entry = entry
      self.timeMs = timeMs
    }
  }

  /// The result of a payment, as far as it concerns one invoice.
  package struct OfPayment: Encodable {
    package struct Share: Encodable {
      package let claim: String
      package let amountFen: Int64

      package init(claim: String, amountFen: Int64) {
        self.claim = claim
        self.amountFen = amountFen
      }
    }

    let form: String = "payment"
    package let invoice: String
    package let claims: [Share]
    package let amountFen: Int64
    package let payment: String
    package let status: String
    /// The bank's number and time of the payment; left out if the bank gave none.
    package let entry: String?
    package let timeMs: UInt64?

    package init(
      invoice: String, claims: [Share], amountFen: Int64, payment: String, status: String,
      entry: String?, timeMs: UInt64?
    ) {
      self.invoice = invoice
      self.claims = claims
      self.amountFen = amountFen
      self.payment = payment
      self.status = status
      self.entry = entry
      self.timeMs = timeMs
    }
  }
}
