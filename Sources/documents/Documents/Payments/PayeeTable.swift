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
  /// The city of that bank (开户地), if the table names it.
  public var city: String?
  /// For each claim, the blinding of its commitment to name and account; empty if it has none.
  public var blindings: [String] = []
}

/// The payments of a batch as a treasurer lists them: a table with a row of names, in any encoding.
///
/// Money follows this file, so nothing is guessed: a doubtful unit, currency or account is refused.
public struct PayeeTable: Sendable {
  private enum Column {
    static let payment = TableColumn("进账单号", "payment")
    static let claims = TableColumn("受理单号", "申报", "claims")
    static let name = TableColumn("收款人", "户名", "name")
    static let account = TableColumn("收款账号", "账号", "account")
    static let amount = TableColumn("金额", "拨付金额", "amount")
    static let replaces = TableColumn("原进账单号", "replaces")
    static let currency = TableColumn("币种", "currency")
    static let bank = TableColumn("开户行", "收款银行", "开户银行", "收款开户行", "bank")
    static let city = TableColumn("开户地", "开户城市", "开户行所在地", "city")
    static let region = TableColumn("统筹区", "region")
    static let blindings = TableColumn("blindings")
    static let single = [payment, claims, name, account, amount, replaces, currency, blindings]
    static let ofBatch: ColumnNames = ColumnNames(single + [bank, city])
    static let ofHolders: ColumnNames = ColumnNames(single + [bank, city, region])
  }

  /// The purpose for which a table is read.
  package enum Use: Sendable {
    case batch
    /// A table that a batch may have sealed already: it opens with the values that were reviewed.
    case sealed
    /// A row may leave out both name and account, which are then empty.
    case draft
    /// Only claims, names and accounts: the first claim stands for the payment, of 0 yuan.
    case holders
  }

  /// Most bytes of a name, in UTF-8: banks take 60 Chinese characters.
  private static let nameBytes = 180

  /// In the order of the file.
  public private(set) var payees: [Payee] = []
  /// What all payments make.
  public private(set) var total = Fen.zero
  /// Which columns are read as what, and what is left out.
  package private(set) var notes: [Note] = []
  /// Whether the file is a workbook, which may hold much that reviewers would not see.
  package let isWorkbook: Bool

  private let use: Use

  /// Reads a workbook, or a table with commas, semicolons or tabs. Its sums must be right.
  /// - Throws: `DocumentFault`, which names the line.
  public init(_ bytes: [UInt8]) throws(DocumentFault) { try self.init(bytes, for: .sealed) }

  package init(_ bytes: [UInt8], for use: Use, choices: TableChoices = .showing)
    throws(DocumentFault)
  {
    self.use = use
    let source = ByteSource(bytes, choices: choices)
    let file: TableFile
    if let workbook = try Workbook.read(bytes) {
      file = TableFile(workbook, today: nil, choices: choices)
    } else {
      file = try TableFile(TextSource(source), today: nil)
    }
    isWorkbook = file.text == nil
    let first = use == .holders ? Column.claims : Column.payment
    let names = use == .holders ? Column.ofHolders : Column.ofBatch
    // A table without its first column is told which headings that may have.
    let isLiteral = use == .sealed && !isWorkbook
    let found = try HeadedTable.all(in: file, names, isLiteral: isLiteral) {
      $0.contains(first) || use != .sealed && $0.count > 3
    }
    guard var table = found.tables.first else {
      let sought = SoughtTable(names.columns, needing: [first])
      throw try sought.lack(in: source) ?? .missing(first.label, sought: first.names)
    }
    guard found.tables.count == 1 else { throw .severalSheets(found.tables.map(\.form)) }
    try checkColumns(of: &table)
    if use != .holders { table.summed = [Column.amount] }
    var rows = try table.rows()
    var lines: [String: Int] = [:]
    while let row = try rows.next() { try add(payee(in: row), line: row.row.line, &lines) }
    guard !payees.isEmpty else { throw .missing("明细", sought: ["the payments of the batch"]) }
    notes = table.notes + found.notes + rows.notes
  }

  /// A draft without names and accounts.
  /// - Parameter banks: The payees' banks, by the first claim of a row.
  package init(
    paying rows: [(payment: String, claims: [String], amount: Fen, replaces: String?)],
    banks: [String: (bank: String, city: String?)] = [:]
  ) throws(DocumentFault) {
    use = .draft
    isWorkbook = false
    var lines: [String: Int] = [:]
    for (row, line) in zip(rows, 1...) {
      let known = row.claims.first.flatMap { banks[$0] }
      let payee = Payee(
        payment: row.payment, claims: row.claims, name: "", account: "", amount: row.amount,
        replaces: row.replaces, bank: known?.bank, city: known?.city)
      try add(payee, line: line, &lines)
    }
  }

  /// - Returns: `nil` for a file without the columns of a batch's table.
  package static func recognised(in source: ByteSource) throws(DocumentFault) -> PayeeTable? {
    let found = try HeadedTable.all(in: source, columns: Column.single) {
      $0.contains(Column.payment)
    }
    guard !found.tables.isEmpty else { return nil }
    return try PayeeTable(
      source.bytes(most: FileLimits.document.bytes), for: .draft, choices: source.choices)
  }

  /// The columns of a batch's table.
  package static var sought: SoughtTable {
    SoughtTable(
      Column.single + [Column.bank, Column.city],
      needing: [Column.payment, Column.claims, Column.amount])
  }

  /// The columns of a table of claims' payees.
  package static var soughtHolders: SoughtTable {
    let needed = [Column.claims, Column.name, Column.account]
    return SoughtTable(needed + [Column.bank, Column.city, Column.region], needing: needed)
  }

  private func checkColumns(of table: inout HeadedTable) throws(DocumentFault) {
    for column in [Column.currency, Column.replaces] where use == .sealed {
      let own = table.headings[column].filter {
        column.names.contains(Heading(table.headings.texts[$0]).key)
      }
      table.headings.keep(own, for: column)
    }
    if !table.headings.isLiteral { try table.needAtMostOne(of: Column.single) }
    for column in Column.single where table.headings.isLiteral && table.headings[column].count > 1 {
      let line = table.titles.last.map { $0.line + 1 } ?? 1
      let texts = table.headings[column].map { table.headings.texts[$0] }
      throw .repeated(texts.joined(separator: ", "), line: line, first: line)
    }
    // A table may name the banks of both sides. Then neither is taken for the payee's.
    for column in [Column.bank, Column.city] where table.headings[column].count > 1 {
      table.headings.keep([], for: column)
    }
    let isOpen = use == .draft && !table.has(Column.name) && !table.has(Column.account)
    try table.need(
      (use == .holders ? [] : [Column.payment]) + [Column.claims]
        + (isOpen ? [] : [Column.name, Column.account])
        + (use == .holders ? [] : [Column.amount]))
  }

  /// - Parameter lines: Where each payment and claim was seen.
  private mutating func add(
    _ payee: Payee, line: Int, _ lines: inout [String: Int]
  ) throws(DocumentFault) {
    for (kind, number) in [("进账单号", payee.payment)] + payee.claims.map({ ("受理单号", $0) }) {
      guard let first = lines.updateValue(line, forKey: kind + number) else { continue }
      throw .repeated(number, line: line, first: first)
    }
    guard let sum = total.adding(payee.amount) else {
      throw .malformedAmount(place: "line \(line)", value: "\(payee.amount)")
    }
    total = sum
    payees.append(payee)
  }

  private func payee(in row: HeadedRow) throws(DocumentFault) -> Payee {
    try row.checkCurrency(Column.currency)
    let isOpen = try [row.text(Column.name), row.text(Column.account)] == [nil, nil]
    let (name, account) = use == .draft && isOpen ? ("", "") : try holder(in: row)
    for column in [Column.payment, Column.claims, Column.replaces] where use != .sealed {
      _ = try row.name(column)
    }
    let region = try row.code(Column.region)
    let claims = try row.list(Column.claims).map { claim in
      claim.contains(":") ? claim : region.map { "\($0):\(claim)" } ?? claim
    }
    let first = try row.need(Column.claims, claims.first)
    return Payee(
      payment: use == .holders ? first : try row.need(Column.payment, row.text(Column.payment)),
      claims: claims, name: name, account: account,
      amount: use == .holders ? .zero : try row.need(Column.amount, row.amount(Column.amount)),
      replaces: try row.text(Column.replaces), bank: try oneLine(Column.bank, in: row),
      city: try oneLine(Column.city, in: row), blindings: try row.list(Column.blindings))
  }

  private func holder(in row: HeadedRow) throws(DocumentFault) -> (name: String, account: String) {
    let name = try row.need(Column.name, properName(Column.name, in: row))
    let written = try row.need(Column.account, row.name(Column.account))
    let isPlain = name.unicodeScalars.allSatisfy { $0 >= " " && $0 != "|" }
    guard isPlain, name.utf8.count <= Self.nameBytes else {
      throw .malformedCode(
        place: row.place(of: Column.name), value: name, allowed: "a name of at most 60 characters")
    }
    guard let account = BankOrder.account(written) else {
      throw .malformedCode(
        place: row.place(of: Column.account), value: written,
        allowed: "an account of 10 to 32 digits")
    }
    return (name, account)
  }

  /// People break long names of banks inside their cell.
  private func oneLine(_ column: TableColumn, in row: HeadedRow) throws(DocumentFault) -> String? {
    try properName(column, in: row)?.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  /// A table that a batch has sealed must open with the names that were reviewed.
  private func properName(_ column: TableColumn, in row: HeadedRow) throws(DocumentFault) -> String?
  {
    try use == .sealed ? row.text(column) : row.properName(column)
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
