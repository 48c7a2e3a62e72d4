internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel

extension BatchReview {
  /// Payments that a refusal names.
  private static let namedMax: Int = 20

  /// The marks that show a payment to be wrong. The others only ask for a second look.
  private static let wrong: KeyValuePairs<Mark, Refusal.Code> = [
    .dueLess: Refusal.Code(
      "fund.year_changed",
      "by the patient's year, the claims of the named payments are now due less: use "
        + "'fund stop' for these payments, then 'claim annulReview', and make the claims again"),
    .formerPayee: Refusal.Code(
      "fund.former_payee",
      "the named payments go to a standing payee that was changed or ended: use 'fund stop' for "
        + "them, and give their claims today's payee with 'claim payee --replace'. If the account "
        + "is right, two members confirm it again with 'account payee'"),
    .otherBank: Refusal.Code(
      "fund.other_bank",
      "the named payments go to the account of a standing payee, and one person has typed another "
        + "bank: use 'fund stop' for them, and pick them again with the standing payee's bank. If "
        + "the new bank is right, two members type it with 'account payee'"),
  ]

  /// Refuses the last review while such a payment pays money out.
  func checkMarks() throws {
    for (mark, cause) in Self.wrong {
      let payees = lines.filter { $0.marks.contains(mark) && $0.payee.amount > .zero }
      guard !payees.isEmpty else { continue }
      let names = payees.prefix(Self.namedMax).map(\.payee.payment)
      throw LedgerClientFault(cause, "payments", names.joined(separator: " "))
    }
  }
}
