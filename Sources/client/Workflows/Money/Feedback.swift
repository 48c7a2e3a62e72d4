internal import BuiltinContracts
internal import SwiftProtobuf
internal import Wire

/// The three bodies of `posting.feedback` (入账反馈). The field `form` tells them apart.
///
/// - Source: docs/spec/40-flows.md.
enum Feedback {
  static let messageType: String = "posting.feedback"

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
  struct OfClaim: Encodable {
    struct Posting: Encodable {
      let invoice: String
      let amountFen: Int64
    }

    let form: String = "claim"
    let claim: String
    let postings: [Posting]
    let payment: String
    let status: String
    /// The bank's number and time of the payment; empty and 0 if the bank gave none.
    let entry: String
    let timeMs: UInt64
  }

  /// The result of a payment, as far as it concerns one invoice.
  struct OfPayment: Encodable {
    struct Share: Encodable {
      let claim: String
      let amountFen: Int64
    }

    let form: String = "payment"
    let invoice: String
    let claims: [Share]
    let amountFen: Int64
    let payment: String
    let status: String
    /// The bank's number and time of the payment; left out if the bank gave none.
    let entry: String?
    let timeMs: UInt64?
  }
}
