/// Finds the lines of an order that the payments of an answer are about.
struct OrderLines {
  private struct Transfer: Hashable {
    let account: String?
    let amount: Fen?
  }

  /// Lines from 1, by the payment's number.
  private let named: [String: Int]
  private let transfers: [Transfer: [Int]]
  /// Whether the answer has as many payments as the order.
  private let isWhole: Bool
  /// Whether each payment of the answer has the number of one that was ordered. A payment that is
  /// ordered again gets a new number.
  let areNamed: Bool

  init(_ payees: [Payee], answer: PaymentBatch) {
    let numbers = payees.enumerated().map { ($1.payment.withoutRegion, $0 + 1) }
    let named = Dictionary(numbers) { first, _ in first }
    self.named = named
    transfers = Dictionary(grouping: payees.indices.map { $0 + 1 }) { line in
      Transfer(account: payees[line - 1].account, amount: payees[line - 1].amount)
    }
    isWhole = answer.payments.count == payees.count
    areNamed = answer.payments.allSatisfy { $0.label.flatMap { named[$0] } != nil }
  }

  func has(_ payment: String) -> Bool { named[payment] != nil }

  /// The line's number as the answer writes it; else found by the payment's number, or by account
  /// and amount. The caller compares the payment with that line.
  /// - Parameter place: Of the payment in the answer, from 0.
  /// - Throws: If a part of an answer fits several lines.
  func line(of payment: Payment, place: Int, taken: Set<Int>) throws(DocumentFault) -> String {
    if let number = payment.number, !payment.mayCountRows { return number }
    if let line = payment.label.flatMap({ named[$0] }) { return "\(line)" }
    let lines = transfers[Transfer(account: payment.account, amount: payment.amount)] ?? []
    guard isWhole || lines.count < 2 else {
      throw DocumentFault(
        code: "payment.other_line", place: "payment \(place + 1)", value: payment.account ?? "",
        description: "Payment \(place + 1) has no number, and \(lines.count) lines of the order "
          + "have its account and amount.",
        remedy: "Fetch the answer to the whole batch, or use 'fund report --payment'.")
    }
    if let line = payment.number.flatMap({ Int($0) }), lines.contains(line) { return "\(line)" }
    return "\(lines.first { !taken.contains($0) } ?? lines.first ?? place + 1)"
  }
}

extension Payment {
  /// The payer's own number of the payment, where the bank repeats it.
  var label: String? {
    let code = purpose.flatMap { $0.utf8.contains(where: \.isDigit) ? CodeText.read($0) : nil }
    return (reference ?? code)?.withoutRegion
  }
}

extension String {
  /// A payment's number, which tables and answers write with or without its region code.
  package var withoutRegion: String {
    let hasRegion = utf8.prefix(while: \.isDigit).count == 6 && dropFirst(6).first == ":"
    return hasRegion ? String(dropFirst(7)) : self
  }
}
