/// One line of a payee table: a payment, the claims that it pays, and where the money goes.
public struct Payee: Hashable, Sendable {
  /// The payment's number (进账单号), with or without its place.
  public let payment: String
  /// The numbers of its claims (受理单号), with or without their place.
  public let claims: [String]
  /// Whose account it is (收款人).
  public var name: String
  /// The account's digits (收款账号).
  public var account: String
  /// The amount (金额); below zero the payee pays.
  public let amount: Fen
  /// The payment that had no effect, if this one replaces it (原进账单号).
  public let replaces: String?
  /// The payee's bank (开户行), if the table names it.
  public var bank: String?
  /// For each claim, the blinding of its commitment to name and account; empty if it has none.
  public var blindings: [String] = []
}

/// The payments of a batch as a treasurer lists them: a table with a row of names, in any encoding.
///
/// Money follows this file, so nothing is guessed: a doubtful unit, currency or account is refused.
public struct PayeeTable: Sendable {
  /// The columns, each with the names that it may have.
  private enum Column: CaseIterable {
    case payment, claims, name, account, amount, replaces, currency, bank, blindings

    var headings: [String] {
      switch self {
      case .payment: ["进账单号", "payment"]
      case .claims: ["受理单号", "申报", "claims"]
      case .name: ["收款人", "户名", "name"]
      case .account: ["收款账号", "账号", "account"]
      case .amount: ["金额", "拨付金额", "amount"]
      case .replaces: ["原进账单号", "replaces"]
      case .currency: ["币种", "currency"]
      case .bank: ["开户行", "收款银行", "bank"]
      case .blindings: ["blindings"]
      }
    }
  }

  /// The purpose for which a table is read.
  package enum Use: Sendable {
    case batch
    /// A row may leave out both name and account, which are then empty.
    case draft
    /// Only claims, names and accounts: the first claim stands for the payment, of 0 yuan.
    case holders
  }

  /// Most rows of titles above the names.
  private static let titlesMax = 10
  /// Most bytes of a name, in UTF-8: banks take 60 Chinese characters.
  private static let nameBytes = 180

  /// In the order of the file.
  public private(set) var payees: [Payee] = []
  /// What all payments make.
  public private(set) var total = Fen.zero

  private var columns: [Column: Int] = [:]
  private let use: Use

  /// Reads a table with commas, semicolons or tabs. A row that begins with 合计 must have the sum.
  /// - Throws: `DocumentFault`, which names the line.
  public init(_ bytes: [UInt8]) throws(DocumentFault) { try self.init(bytes, for: .batch) }

  package init(_ bytes: [UInt8], for use: Use) throws(DocumentFault) {
    self.use = use
    for form in try TableForm.all(of: TextSource(ByteSource(bytes)), today: nil) {
      var rows = try form.rows()
      guard try readNames(&rows) else { continue }
      var lines: [String: Int] = [:]
      while let row = try rows.next() {
        guard !row.isEmpty else { continue }
        if !row.isSum { try add(row, &lines) } else if use != .holders { try checkSum(row) }
      }
      guard !payees.isEmpty else { throw .missing("明细", sought: ["the payments of the batch"]) }
      return
    }
    let first: Column = use == .holders ? .claims : .payment
    throw .missing(first.headings[0], sought: first.headings)
  }

  /// - Returns: Whether one of the first rows names the columns.
  private mutating func readNames(_ rows: inout RowReader) throws(DocumentFault) -> Bool {
    for _ in 0..<Self.titlesMax {
      guard let row = try rows.next() else { break }
      columns = [:]
      var hasTwoBanks = false
      for place in 0..<row.count {
        guard let text = row[place] else { continue }
        // The unit stands in a title, or in brackets after the name.
        if text.contains("万元") { throw .otherUnit(place: "line \(row.line)", value: text) }
        let parts = text.lowercased().split { "()（）".contains($0) }.map {
          String($0).withoutSpaceAround
        }
        guard let column = Column.allCases.first(where: { $0.headings.contains(parts.first ?? "") })
        else { continue }
        // A table may name the banks of both sides. Then neither is taken for the payee's.
        if column == .bank, columns[.bank] != nil {
          hasTwoBanks = true
          continue
        }
        guard columns.updateValue(place, forKey: column) == nil else {
          throw .repeated(text, line: row.line, first: row.line)
        }
        if column == .amount, let unit = parts.dropFirst().first, !Payment.isYuan(unit) {
          throw .otherUnit(place: "line \(row.line)", value: text)
        }
      }
      guard columns[use == .holders ? .claims : .payment] != nil else { continue }
      if hasTwoBanks { columns[.bank] = nil }
      let isOpen = use == .draft && columns[.name] == nil && columns[.account] == nil
      let needed: [Column] =
        [.claims] + (isOpen ? [] : [.name, .account]) + (use == .holders ? [] : [.amount])
      for column in needed where columns[column] == nil {
        throw .missing(column.headings[0], sought: column.headings)
      }
      return true
    }
    return false
  }

  /// - Parameter lines: Where each payment and claim was seen.
  private mutating func add(_ row: TableRow, _ lines: inout [String: Int]) throws(DocumentFault) {
    let payee = try payee(in: row)
    for (kind, number) in [("进账单号", payee.payment)] + payee.claims.map({ ("受理单号", $0) }) {
      guard let first = lines.updateValue(row.line, forKey: kind + number) else { continue }
      throw .repeated(number, line: row.line, first: first)
    }
    guard let sum = total.adding(payee.amount) else {
      throw .malformedAmount(place: "line \(row.line)", value: "\(payee.amount)")
    }
    total = sum
    payees.append(payee)
  }

  private func payee(in row: TableRow) throws(DocumentFault) -> Payee {
    let place = "line \(row.line)"
    if let currency = cell(.currency, in: row), !Payment.isYuan(currency) {
      throw .otherUnit(place: place, value: currency)
    }
    let isOpen = use == .draft && cell(.name, in: row) == nil && cell(.account, in: row) == nil
    let (name, account) = isOpen ? ("", "") : try holder(in: row)
    let claims = try needed(.claims, in: row).split { $0.isWhitespace || ",;，；、".contains($0) }
    guard !claims.isEmpty else { throw .missing(Column.claims.headings[0], sought: [place]) }
    return Payee(
      payment: use == .holders ? String(claims[0]) : try needed(.payment, in: row),
      claims: claims.map(String.init), name: name, account: account,
      amount: use == .holders ? .zero : try amount(in: row), replaces: cell(.replaces, in: row),
      bank: cell(.bank, in: row),
      blindings: cell(.blindings, in: row)?.split(separator: " ").map(String.init) ?? [])
  }

  private func holder(in row: TableRow) throws(DocumentFault) -> (name: String, account: String) {
    let place = "line \(row.line)"
    let (name, written) = (try needed(.name, in: row), try needed(.account, in: row))
    let isPlain = name.unicodeScalars.allSatisfy { $0 >= " " && $0 != "|" }
    guard isPlain, name.utf8.count <= Self.nameBytes else {
      throw .malformedCode(place: place, value: name, allowed: "a name of at most 60 characters")
    }
    guard let account = BankOrder.account(written) else {
      throw .malformedCode(place: place, value: written, allowed: "an account of 10 to 32 digits")
    }
    return (name, account)
  }

  private func amount(in row: TableRow) throws(DocumentFault) -> Fen {
    let text = try needed(.amount, in: row)
    // Capitals such as 壹万元 are yuan; digits before 万 are not.
    let isScaled = text.contains("万") && text.withoutWideLetters.utf8.contains(where: \.isDigit)
    guard !isScaled, !text.contains(where: { $0.isCurrencySymbol && !"¥￥".contains($0) }) else {
      throw .otherUnit(place: "line \(row.line)", value: text)
    }
    guard let fen = Fen(yuan: text) else {
      throw .malformedAmount(place: "line \(row.line)", value: text)
    }
    return fen
  }

  private func checkSum(_ row: TableRow) throws(DocumentFault) {
    let stated = try amount(in: row)
    guard stated == total else {
      throw .amountsDiffer(
        place: "总金额", stated: stated, sum: DecimalNumber(total), of: "the payments")
    }
  }

  private func cell(_ column: Column, in row: TableRow) -> String? {
    columns[column].flatMap { row[$0] }
  }

  private func needed(_ column: Column, in row: TableRow) throws(DocumentFault) -> String {
    guard let text = cell(column, in: row) else {
      throw .missing(column.headings[0], sought: ["line \(row.line)"])
    }
    return text
  }
}

extension Payment {
  /// Whether a unit or currency is the yuan: `001` is 工商银行's code, `10` 招商银行's.
  static func isYuan(_ unit: String) -> Bool {
    ["元", "人民币", "人民币元", "yuan", "cny", "rmb", "156", "001", "10"].contains(unit.lowercased())
  }
}

extension DocumentFault {
  /// An amount is in 万元, or in a foreign currency.
  static func otherUnit(place: String, value: String) -> DocumentFault {
    DocumentFault(
      code: "payment.other_unit", place: place, value: value,
      description: "\(place) has another unit or currency than yuan: “\(clipped(value))”.",
      remedy: "Ask for a file with exact amounts in yuan; nothing is converted.")
  }

  /// A payment, a claim or a column is in a table twice.
  fileprivate static func repeated(_ value: String, line: Int, first: Int) -> DocumentFault {
    DocumentFault(
      code: "payment.repeated", place: "line \(line)", value: value,
      description: "Line \(line) repeats “\(clipped(value))” of line \(first).",
      remedy: "Name each payment, claim and column once.")
  }
}
