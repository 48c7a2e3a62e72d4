internal import LedgerModel
internal import Wire

extension InvoiceFacts {
  /// I1. Facts are well formed: code, number, date, institution, region, amount.
  func check() throws(Refusal) {
    try code.checkElement("facts.code")
    try number.checkElement("facts.number")
    try issueDate.checkDate("facts.issue_date")
    try institution.checkText("facts.institution")
    try region.checkPlace("facts.region")
    if case .UNRECOGNIZED(let number) = signed {
      throw Refusal(Records.malformed, field: "facts.signed", value: "\(number)")
    }
    try amountFen.checkAmount("facts.amount_fen")
    if !institutionName.isEmpty { try institutionName.checkText("facts.institution_name") }
    if hasSettled { try settled.check() }
  }

  /// The invoice's name among records.
  var name: String { "\(code):\(number)" }
}

extension InvoiceSettled {
  fileprivate func check() throws(Refusal) {
    if !id.isEmpty { try id.checkElement("facts.settled.id") }
    if date != 0 { try date.checkDate("facts.settled.date") }
    try pooledFen.checkAmount("facts.settled.pooled_fen")
    try selfPaidFen.checkAmount("facts.settled.self_paid_fen")
  }
}
