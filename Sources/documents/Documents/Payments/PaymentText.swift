/// A batch of payments as text: a line with count and sum, then a line for each payment, with `|`
/// between the cells, or what spreadsheets write.
///
/// Each bank orders the cells in its own way. What a column holds is told by its values, and proven
/// by the sum and the count of the first line.
struct PaymentText {
  private static let separators = ["|", "^", "~", "\t", ",", ";"].map { UInt8(ascii: $0) }
  /// Most payments of a file that is read at once.
  static let paymentsMax = 200_000
  /// Most lines above the one with the count, such as titles.
  private static let titlesMax = 10
  /// Most cells of a line.
  private static let columnsMax = 100

  private let head: [String]
  private let rows: [[String]]

  /// - Returns: `nil` for a text of another form.
  init?(_ text: [UInt8]) {
    let linesMax = Self.paymentsMax + Self.titlesMax
    let lines = text.split(maxSplits: linesMax + 1) { $0 == 0x0A || $0 == 0x0D }
    guard lines.count <= linesMax else { return nil }
    for separator in Self.separators
    where lines.prefix(Self.titlesMax).contains(where: { $0.contains(separator) }) {
      guard lines.allSatisfy({ $0.count { $0 == separator } < Self.columnsMax }) else { continue }
      let hasQuotes = ",;".utf8.contains(separator)
      let rows = lines.map { TableRow(line: 0, $0, separator: separator, hasQuotes: hasQuotes) }
      if let text = Self(rows: rows) {
        self = text
        return
      }
    }
    return nil
  }

  /// - Returns: `nil` for a sheet of another form.
  init?(sheet form: TableForm) throws(DocumentFault) {
    let rows = form.sheetRows
    guard rows.count <= Self.paymentsMax + Self.titlesMax, form.columns <= Self.columnsMax,
      let text = Self(rows: rows), try text.amounts() != nil
    else { return nil }
    try form.checkSeen()
    for row in rows where !row.isSum {
      if let column = row.flaws.keys.min() { _ = try row.value(at: column, named: "a payment") }
    }
    self = text
  }

  private init?(rows: [TableRow]) {
    let rows = rows.filter { !$0.isEmpty && !$0.isSum }.map { row in
      // Spreadsheets take accounts for numbers.
      (0..<row.count).map { row[$0].map { CodeText.read($0) ?? $0 } ?? "" }
    }
    // The first line that counts those after it.
    for (place, head) in rows.prefix(Self.titlesMax).enumerated()
    where head.contains(where: { Int($0) == rows.count - place - 1 }) {
      let columns = rows[(place + 1)...].map(\.count)
      // A line may end with a separator or leave out empty cells.
      guard let most = columns.max(), most > 2, columns.allSatisfy({ most - $0 <= 2 }) else {
        continue
      }
      if Self.isRow(head, like: rows[place + 1], below: rows[..<place]) { continue }
      self.head = head
      self.rows = rows[(place + 1)...].map { row in
        row + Array(repeating: "", count: most - row.count)
      }
      return
    }
    return nil
  }

  /// Whether a line is a row of a table with headings, and only counts the later rows by chance.
  private static func isRow(_ line: [String], like next: [String], below: ArraySlice<[String]>)
    -> Bool
  {
    func form(_ cell: String) -> [Bool] { [DecimalNumber(cell) != nil, isAccount(cell)] }
    let pairs = zip(line, next).filter { !$0.isEmpty && !$1.isEmpty }
    return pairs.count { form($0) == form($1) } * 5 > pairs.count * 4
      && below.contains { row in
        row.count { !$0.isEmpty && !$0.isValue } >= next.count { !$0.isEmpty }
          && !row.contains { $0.contains("笔数") }
      }
  }

  /// Reads the batch.
  /// - Returns: `nil` if the first line does not state a sum as well.
  func batch(_ notes: inout Notes) throws(DocumentFault) -> PaymentBatch? {
    guard let amounts = try amounts() else { return nil }
    do { return try batch(of: amounts, &notes) } catch {
      // A column of any table may add up to a cell above it.
      guard accounts == nil else { throw error }
      return nil
    }
  }

  /// The column in which most rows have an account.
  private var accounts: Int? {
    rows[0].indices.first { column in
      rows.count { Self.isAccount($0[column]) || CodeText.isShortened($0[column]) } * 2 > rows.count
    }
  }

  private func batch(
    of amounts: (column: Int, total: Fen), _ notes: inout Notes
  ) throws(DocumentFault) -> PaymentBatch {
    for column in rows[0].indices where column != amounts.column {
      if let short = rows.lazy.map({ $0[column] }).first(where: CodeText.isShortened) {
        throw .malformedCode(
          place: "column \(column + 1)", value: short,
          allowed: "all of its digits: a spreadsheet has shortened it")
      }
    }
    var batch = PaymentBatch()
    batch.count = rows.count
    batch.total = amounts.total
    batch.date = head.lazy.compactMap { $0.utf8.count >= 8 ? WrittenDate($0)?.date : nil }.first
    batch.account = head.first { Self.isAccount($0) && WrittenDate($0) == nil && $0 != head[0] }
    batch.number = head[0]
    let roles = Roles(rows, amount: amounts.column)
    // A guess between two columns could take what was paid for failed.
    if let other = roles.otherResult {
      throw Payment.Status.fault(place: "column \(other + 1)", value: rows[0][other])
    }
    batch.payments = rows.enumerated().map { roles.payment($1, number: $0 + 1) }
    try batch.settle(&notes)
    return batch
  }

  /// The column whose values make an amount of the first line, or else the only one with amounts:
  /// then the sum or a value is wrong, and not the kind of file.
  private func amounts() throws(DocumentFault) -> (column: Int, total: Fen)? {
    // Without a point nobody can tell yuan from fen.
    let totals = head.filter { $0.contains(".") }.compactMap { Fen(yuan: $0) }
    for column in rows[0].indices {
      let values = rows.map { DecimalNumber($0[column]) }
      guard values.allSatisfy({ $0 != nil }) else { continue }
      let sum = values.compactMap(\.self).reduce(.zero, +)
      if let total = totals.first(where: { DecimalNumber($0) == sum }) { return (column, total) }
    }
    let columns = rows[0].indices.filter { column in
      rows.count { $0[column].contains(".") && Fen(yuan: $0[column]) != nil } * 2 > rows.count
    }
    // Any table has a row that counts those after it by chance. A batch has accounts, and a first
    // line that is no payment.
    guard totals.count == 1, columns.count == 1, let accounts,
      head.dropFirst(accounts).first.map(Self.isAccount) != true
        || head.dropFirst(columns[0]).first.flatMap(Fen.init(yuan:)) != totals[0]
    else { return nil }
    for (place, row) in rows.enumerated() where Fen(yuan: row[columns[0]]) == nil {
      throw .malformedAmount(place: "payment \(place + 1)", value: row[columns[0]])
    }
    return (columns[0], totals[0])
  }

  static func isAccount(_ text: String) -> Bool {
    10...32 ~= text.utf8.count && text.utf8.allSatisfy(\.isDigit)
  }

  /// Other codes differ by bank.
  static func meaning(of code: String) -> Payment.Status? {
    if code == "F" { return .refused }
    return code == "S" || code.allSatisfy { $0 == "0" } ? .paid : nil
  }

  /// What the columns hold.
  private struct Roles {
    let amount: Int
    private(set) var number: Int?
    private(set) var account: Int?
    private(set) var name: Int?
    private(set) var purpose: Int?
    private(set) var result: Int?
    /// A further column that could be the result.
    private(set) var otherResult: Int?
    private(set) var reason: Int?
    /// The column of the purpose, unless it is one of results in words.
    private(set) var aside: Int?

    init(_ rows: [[String]], amount: Int) {
      self.amount = amount
      for column in rows[0].indices where column != amount {
        let values = rows.map { $0[column] }
        let isText = values.contains { $0.utf8.contains { $0 >= 0x80 } }
        if account == nil, values.allSatisfy(PaymentText.isAccount) {
          account = column
        } else if number == nil, account == nil, Set(values).count == rows.count,
          values.allSatisfy({ !$0.isEmpty && $0.utf8.allSatisfy(\.isDigit) })
        {
          number = column
        } else if name == nil,
          isText && (column < amount || column - 1 == account)
            || column < amount && column - 1 == account && values.allSatisfy(Self.hasLetters)
        {
          name = column
        } else if values.allSatisfy({ $0.utf8.count == 8 && WrittenDate($0)?.date != nil }) {
          continue
        } else if column > amount, !isText,
          values.allSatisfy(Self.isResult) || result == nil && Self.hasReasons(rows, column)
        {
          if result == nil { result = column } else { otherResult = column }
        } else if isText, result != nil {
          reason = reason ?? column
        } else if isText {
          purpose = purpose ?? column
        }
      }
      aside = purpose.flatMap { column in
        let said = rows.filter { !$0[column].isEmpty }
        let results = said.count { BankWords([$0[column]], quoting: []).hasResult }
        return results * 2 > said.count ? nil : column
      }
      // A column may have codes of other forms, or none yet, beside those that are known.
      let mixed = rows[0].indices.filter { column in
        result == nil && column > amount
          && rows.contains { Self.isResult($0[column]) && meaning(of: $0[column]) != nil }
          && rows.allSatisfy { $0[column].utf8.count <= 8 }
      }
      result = result ?? mixed.first
      otherResult = otherResult ?? mixed.dropFirst().first
      result =
        result
        ?? rows[0].indices.last { column in
          column > amount && column != name && rows.contains { Self.hasLetterCode($0[column]) }
            && rows.allSatisfy { $0[column].utf8.count <= 8 }
        }
    }

    /// `Y`, `N`, `AAAAAAA` and `E001` mark an answer, though each bank has its own meanings.
    private static func hasLetterCode(_ text: String) -> Bool {
      ["Y", "N"].contains(text) || text.count > 3 && text.allSatisfy { $0 == "A" }
        || text.count > 2 && text.first == "E" && text.utf8.dropFirst().allSatisfy(\.isDigit)
    }

    private static func isBank(_ text: String) -> Bool {
      ["银行", "支行", "分行", "社"].contains(where: text.hasSuffix)
        && !text.contains(where: "已待".contains)
    }

    private static func hasLetters(_ text: String) -> Bool { text.contains(where: \.isLetter) }

    /// `0000`, `00`, `S` and the like; a single digit or a currency says nothing of a payment.
    private static func isResult(_ text: String) -> Bool {
      ["S", "F"].contains(text) || 2...8 ~= text.utf8.count && text.utf8.allSatisfy(\.isDigit)
    }

    /// Whether the next column says why, exactly where a number is not zero: `0000` and `0099`
    /// after a spreadsheet took them for numbers.
    private static func hasReasons(_ rows: [[String]], _ column: Int) -> Bool {
      column + 1 < rows[0].count
        && rows.allSatisfy { Int($0[column]).map { $0 != 0 } == !$0[column + 1].isEmpty }
        && rows.contains { !$0[column + 1].isEmpty }
    }

    func payment(_ row: [String], number place: Int) -> Payment {
      func text(_ column: Int?) -> String? {
        column.map { row[$0] }.flatMap { $0.isNothing ? nil : $0 }
      }
      var payment = Payment()
      payment.number = text(number).map { $0.drop { $0 == "0" } }.map(String.init) ?? "\(place)"
      payment.account = text(account)
      payment.name = text(name)
      payment.amount = Fen(yuan: row[amount])
      payment.purpose = text(purpose)
      payment.result = text(result)
      payment.reason = text(reason)
      payment.status = payment.result.map { _ in .pending }
      payment.stated = payment.result.flatMap(PaymentText.meaning)
      let said = row.indices.filter { $0 != name && $0 != aside && Self.hasLetters(row[$0]) }
      // Before the code of a failure stand the order's own cells, such as the payee's bank.
      let first = payment.stated == .refused ? result ?? 0 : 0
      payment.remarks = said.filter { $0 >= first }.map { row[$0] }
      payment.asides = said.filter { $0 < first }.map { row[$0] } + (text(aside).map { [$0] } ?? [])
      for cell in payment.asides where !Self.isBank(cell) {
        payment.add(message: cell)
      }
      // After the code of a success, nothing may say more.
      payment.objection = said.filter { $0 > result ?? .max }.map { row[$0] }.first { cell in
        !FinalWords.isWholeSuccess(cell, quoting: [payment.name ?? ""])
          && !FinalWords.isPurpose(cell) && !Self.isBank(cell)
      }
      for column in row.indices where column != amount && row[column].contains(".") {
        // It may be what was paid.
        guard let other = Fen(yuan: row[column]), other != payment.amount, other != .zero else {
          continue
        }
        payment.objection = payment.objection ?? row[column]
      }
      payment.mayCountRows = number == nil
      return payment
    }
  }
}
