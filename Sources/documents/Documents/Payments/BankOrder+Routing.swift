// The fields for each payee's bank in an order with a profile, and their limits.
extension BankOrder {
  /// `TOTAL` of 招商银行 has four digits.
  private static let cmbPaymentsMax: Int = 9_999

  /// Refuses an order that the bank would refuse, or would pay at another bank than the payee's.
  func checkRouting(_ format: Format, _ cells: borrowing BankCells) throws(DocumentFault) {
    let bytesMax =
      format == .icbc
      ? (number: 35, name: 100, bank: 60, city: 40) : (number: 30, name: 62, bank: 62, city: 62)
    guard format != .cmb || payees.count <= Self.cmbPaymentsMax else {
      throw DocumentFault(
        code: "payment.too_many", place: "总笔数", value: "\(payees.count)",
        description: "The order has \(payees.count) payments, and the bank takes "
          + "\(Self.cmbPaymentsMax).",
        remedy: "Divide the batch, or take payments out with 'fund stop'.")
    }
    try cells.check(number, fits: bytesMax.number, place: "批次号")
    for payee in payees {
      let place = "payment \(payee.payment)"
      try cells.check(payee.name, fits: bytesMax.name, place: place)
      guard let bank = payee.bank else { throw .noBank("开户行", place: place) }
      guard !payee.banks(with: format) else { continue }
      guard let city = payee.city else { throw .noBank("开户地", place: place) }
      try cells.check(bank, fits: bytesMax.bank, place: place)
      try cells.check(city, fits: bytesMax.city, place: place)
    }
  }
}

extension Payee {
  /// Most bytes of the element in which both banks repeat a payer's own number.
  private static let referenceBytesMax: Int = 20

  /// The payment's number, unless the bank would cut it.
  var reference: String? { payment.utf8.count <= Self.referenceBytesMax ? payment : nil }

  /// Whether the account is at the bank that gets the order.
  func banks(with format: BankOrder.Format) -> Bool {
    let names = format == .icbc ? ["工商银行", "工行", "icbc"] : ["招商银行", "招行", "cmb"]
    let bank = (bank ?? "").lowercased()
    // CMBC is 民生银行, and a town's name may end with 工 or 招.
    return bank.contains(names[0]) || bank.hasPrefix(names[1])
      || bank.prefix { $0.isASCII && $0.isLetter } == names[2]
  }
}

extension DocumentFault {
  fileprivate static func noBank(_ column: String, place: String) -> DocumentFault {
    DocumentFault(
      code: "payment.no_bank", place: place, value: "nothing",
      description: "The payee table has no \(column) for \(place), and a bank profile needs it.",
      remedy: "Fill in that column. In a batch that exists, stop this payment and put it into a "
        + "new table.")
  }
}
