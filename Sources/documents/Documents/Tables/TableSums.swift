/// Checks the sums of a table. A sum adds up the rows between it and another sum, a heading, a
/// remark or an end of the table, or those that have its subject in a cell.
struct TableSums {
  /// A place between rows of values.
  private struct Mark {
    /// The rows of values above it.
    let count: Int
    /// Their sums, for each series.
    let above: [DecimalNumber]
  }

  private struct Sum {
    let row: TableRow
    let label: SumLabel?
    let mark: Mark
  }

  private static let marksMax: Int = 100_000
  /// Most sums whose subjects are looked for in the rows.
  private static let searchesMax: Int = 100

  private let form: TableForm
  private let roles: RowRoles
  private var sums: [Sum] = []
  /// For each series and each of its sums at a mark, the first and the last mark that has it.
  private var marks: [[DecimalNumber: ClosedRange<Int>]]
  private var marksCount: Int = 0
  /// Two series for each column of amounts: all its rows, and those that are visible and repeat no
  /// other. Spreadsheets add up either.
  private var running: [DecimalNumber]
  private var count: Int = 0
  /// A cell that is no amount is left to the reader of its row.
  private var hasBadCell: Bool = false

  /// Reads all rows.
  init(_ form: TableForm, _ roles: RowRoles) throws(DocumentFault) {
    self.form = form
    self.roles = roles
    running = Array(repeating: .zero, count: 2 * roles.amounts.count)
    marks = running.map { _ in [:] }
    try addMark()
    var rows = try form.values(leavingOutHidden: false)
    var seen: Set<[String?]> = []
    while let row = try rows.next() {
      switch roles.role(of: row) {
      case .values:
        let cells = roles.repeated.map { row[$0] }
        let isNew = seen.count >= PaymentText.paymentsMax || seen.insert(cells).inserted
        add(row, isCounted: isNew && form.sheet?.unseen.rows[row.line] == nil)
      case .sum(let label):
        try addMark()
        sums.append(Sum(row: row, label: label, mark: Mark(count: count, above: running)))
      case .remark, .nothing: if !row.isEmpty { try addMark() }
      }
    }
    try addMark()
  }

  /// Refuses a wrong sum, and an amount without a key that is no sum.
  /// - Parameter checked: The columns whose labelled sums must be right.
  func check(_ checked: [Int]) throws(DocumentFault) {
    // A 合计 at the foot of each page is that page's.
    let totals = Dictionary(grouping: sums.filter { $0.label?.isTotal == true }, by: \.label?.word)
    let paged = totals.filter { $1.first?.mark.count != $1.last?.mark.count }.keys
    // Rows after the last total, such as 其中职工, divide it.
    let end = sums.firstIndex { $0.label?.isTotal == true && $0.mark.count == count } ?? sums.count
    var searches = 0
    for (place, sum) in sums.enumerated() {
      let isBare = sum.label?.word == nil
      guard isBare ? sum.label == nil || place < end : !hasBadCell else { continue }
      for (column, name) in roles.amounts where checked.contains(column) {
        guard let text = try sum.row.value(at: column, named: name, maySum: false),
          text.utf8.allSatisfy({ $0 < 0x80 }), !text.isMarkOfNothing, DecimalNumber(text) == nil
        else { continue }
        throw .malformedAmount(place: sum.row.place(of: column, named: name), value: text)
      }
      for (columns, amounts) in statements(of: sum, checked) {
        let series = columns.flatMap { [2 * $0, 2 * $0 + 1] }
        let isWhole = series.contains { amounts.contains(running[$0]) }
        let isTotal = sum.label?.isTotal == true && !paged.contains(sum.label?.word)
        if isWhole || !isTotal && series.contains(where: { isRun(amounts, of: sum, in: $0) }) {
          continue
        }
        searches += 1
        if searches <= Self.searchesMax, try isOfSubject(amounts, of: sum, in: columns) { continue }
        throw fault(sum, stating: amounts[0], in: columns[0], isTotal: isTotal)
      }
    }
  }

  /// The statements of a row: for each, one of the amounts is the sum of one of the columns.
  private func statements(of sum: Sum, _ checked: [Int]) -> [([Int], [DecimalNumber])] {
    let columns = roles.amounts.indices.filter {
      sum.label?.word == nil || checked.contains(roles.amounts[$0].column)
    }
    var found = columns.compactMap { column in
      amount(column, of: sum.row).map { ([column], [$0]) }
    }
    guard let label = sum.label, !columns.isEmpty else { return found }
    let figures = label.figures
    let hasCell = roles.amounts.indices.contains { amount($0, of: sum.row) != nil }
    if !hasCell, !figures.isEmpty, figures != [DecimalNumber(millionths: Int128(count) * 1_000_000)]
    {
      found.append((columns, figures + [figures.reduce(.zero, +)]))
    }
    if let amount = label.inCapitals { found.append((columns, [amount])) }
    return found
  }

  private func isRun(_ amounts: [DecimalNumber], of sum: Sum, in series: Int) -> Bool {
    // A row that lost its key may have the amount of its neighbour.
    let least = sum.label == nil ? 2 : 1
    let (count, above) = (sum.mark.count, sum.mark.above[series].millionths)
    return amounts.contains { amount in
      let start = marks[series][DecimalNumber(millionths: above - amount.millionths)]
      let end = marks[series][DecimalNumber(millionths: above + amount.millionths)]
      return start.map { $0.lowerBound <= count - least } == true
        || end.map { $0.upperBound >= count + least } == true
    }
  }

  private func isOfSubject(
    _ amounts: [DecimalNumber], of sum: Sum, in columns: [Int]
  ) throws(DocumentFault) -> Bool {
    guard let label = sum.label, label.subject.count > 1 else { return false }
    var found: [String: [DecimalNumber]] = [:]
    var rows = try form.values()
    while let row = try rows.next() {
      guard roles.role(of: row) == .values else { continue }
      for text in Set(row.texts()) where text.count > 1 && label.subject.contains(text) {
        found[text] = zip(found[text] ?? columns.map { _ in .zero }, columns).map {
          $0 + (amount($1, of: row) ?? .zero)
        }
      }
    }
    return found.values.joined().contains(where: amounts.contains)
      || found.isEmpty && amounts[0] == .zero && BankWords([label.subject], quoting: []).hasResult
  }

  private func amount(_ index: Int, of row: TableRow) -> DecimalNumber? {
    row[roles.amounts[index].column].flatMap { DecimalNumber($0) }
  }

  private mutating func add(_ row: TableRow, isCounted: Bool) {
    count += 1
    for (index, (column, _)) in roles.amounts.enumerated() {
      guard let text = row[column], !text.isMarkOfNothing else { continue }
      guard let amount = DecimalNumber(text), amount.fen != nil, row.flaws[column] == nil else {
        hasBadCell = true
        continue
      }
      running[2 * index] = running[2 * index] + amount
      if isCounted { running[2 * index + 1] = running[2 * index + 1] + amount }
    }
  }

  private mutating func addMark() throws(DocumentFault) {
    marksCount += 1
    guard marksCount <= Self.marksMax else {
      throw .expandsTooFar("table", what: "too many sums and remarks", limit: "\(Self.marksMax)")
    }
    for series in running.indices {
      marks[series][running[series]] = (marks[series][running[series]]?.lowerBound ?? count)...count
    }
  }

  private func fault(
    _ sum: Sum, stating amount: DecimalNumber, in index: Int, isTotal: Bool
  ) -> DocumentFault {
    let (column, name) = roles.amounts[index]
    let place = sum.row.place(of: column, named: name)
    guard sum.label?.word != nil else {
      return DocumentFault(
        code: "document.value_missing", place: place, value: amount.yuan,
        description:
          "\(place) has \(amount.yuan) in a row without a number, and it is no sum of other rows.",
        remedy: "Fill in the row, correct the sum, or delete the row.")
    }
    let before = sums.last { $0.mark.count < sum.mark.count }?.mark.above[2 * index] ?? .zero
    let run = DecimalNumber(millionths: sum.mark.above[2 * index].millionths - before.millionths)
    let found = isTotal || run == .zero ? running[2 * index] : run
    return DocumentFault(
      code: "document.amounts_differ", place: place, value: amount.yuan,
      description: "\(place) states the sum \(amount.yuan), but its rows make \(found.yuan).",
      remedy: "Look for a missing or changed row, or correct the sum.")
  }
}
