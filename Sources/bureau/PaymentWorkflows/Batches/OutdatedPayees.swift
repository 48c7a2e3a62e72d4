internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Wording

// Compares a batch's payees with the standing payees as they are today.

extension Session {
  /// The payments of a batch that go to a standing payee which was changed, ended or returned.
  func outdatedPayees(among rows: [(payee: Payee, payment: ProvenValue)]) async throws
    -> [String: BatchReview.Mark]
  {
    guard try await member().isKeeper else { return [:] }
    let indexes = try await ledger.blindIndexes(for: identity)
    let paid = rows.map { row, value -> (row: Payee, to: Beneficiary) in
      let code = FundPaymentState(stored: value.value)?.facts.institution ?? ""
      return (row, code.isEmpty ? .tagged(value.subjects?.tags ?? []) : .institution(code))
    }
    let books = try await payeeBooks(of: paid.map(\.to), indexes)
    let known = paid.filter { books[$0.to] != nil }
    let marks = try await each(of: known) { session, payment -> BatchReview.Mark? in
      let book = books[payment.to] ?? PayeeBook()
      let details: NamedAccount = (payment.row.name, payment.row.account)
      let isPaid = { (payee: ConfirmedPayee) in
        payee.typing.names(details.name, details.account, indexes)
      }
      let current = PayeeUse.allCases.compactMap(book.current).filter(isPaid)
      guard let newest = current.max(by: { $0.height < $1.height }) else {
        return book.confirmed.contains(where: isPaid) ? .formerPayee : nil
      }
      if current.allSatisfy({ $0.typing.hasOtherBank(than: payment.row, indexes) }) {
        return .otherBank
      }
      return try await session.bounce(after: newest, of: payment.to, paying: details) == nil
        ? nil : .bouncedPayee
    }
    return Dictionary(zip(known.map(\.row.payment), marks)) { $1 }.compactMapValues(\.self)
  }
}
