extension PayeeTable {
  /// The placeholder for the blinding of a claim without a payee.
  package static let noBlinding: String = "none"

  /// The one form in which a table is sealed: UTF-8, fixed columns, and nothing beside them.
  /// - Throws: If the file would not read as these payees.
  package static func file(of payees: [Payee]) throws(DocumentFault) -> [UInt8] {
    let hasCities = payees.contains { $0.city != nil }
    var text = "\u{feff}payment,claims,name,account,amount,replaces,bank,blindings"
    text += hasCities ? ",city\r\n" : "\r\n"
    for payee in payees {
      let cells = [
        payee.payment, payee.claims.joined(separator: " "), payee.name, payee.account,
        "\(payee.amount)", payee.replaces ?? "", payee.bank ?? "",
        payee.blindings.joined(separator: " "),
      ]
      let city = hasCities ? [payee.city ?? ""] : []
      text += (cells + city).map(quoted).joined(separator: ",") + "\r\n"
    }
    let file = Array(text.utf8)
    let read = try PayeeTable(file).payees
    let same = zip(payees, read).prefix { $0 == $1 }.count
    guard same == payees.count, same == read.count else {
      let payee = payees.dropFirst(same).first
      throw .malformedCode(
        place: "payment \(payee?.payment ?? "")", value: payee?.name ?? "",
        allowed: "plain text in each cell")
    }
    return file
  }

  /// A name and an account that somebody typed, read as a table's cells are.
  package static func holder(
    _ name: String, _ account: String, bank: String?, city: String?, ofClaim claim: String
  ) throws(DocumentFault) -> Payee {
    guard BankOrder.account(account) != nil else {
      throw .malformedCode(
        place: "account", value: account, allowed: "an account of 10 to 32 digits")
    }
    let row = [claim, name, account, bank ?? "", city ?? ""].map(quoted).joined(separator: ",")
    let table = try PayeeTable(
      Array("\u{feff}claims,name,account,bank,city\r\n\(row)".utf8), for: .holders)
    try table.checkNames()
    return table.payees[0]
  }

  /// The payees as people and programs see them.
  package var outline: Outline {
    var outline = Outline()
    outline.add("count", "总笔数", .count(payees.count))
    outline.add("total", "总金额", .text("\(total)"))
    outline.add("payees", "明细", .list(payees.map(\.outline)))
    return outline
  }

  private static func quoted(_ cell: String) -> String {
    let quote = UInt8(ascii: "\"")
    guard cell.utf8.contains(where: "\",;\t\r\n".utf8.contains) else { return cell }
    let bytes = cell.utf8.flatMap { $0 == quote ? [quote, quote] : [$0] }
    return "\"\(String(decoding: bytes, as: UTF8.self))\""
  }
}

extension Payee {
  fileprivate var outline: Outline {
    var outline = Outline()
    outline.add("payment", "进账单号", .text(payment))
    outline.add("claims", "受理单号", .text(claims.joined(separator: " ")))
    outline.add("name", "收款人", .text(name))
    outline.add("account", "收款账号", .text(account))
    outline.add("bank", "开户行", bank.map { .text($0) })
    outline.add("city", "开户地", city.map { .text($0) })
    outline.add("amount", "金额", .text("\(amount)"))
    return outline
  }
}
