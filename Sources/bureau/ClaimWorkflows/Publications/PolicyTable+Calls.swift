internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The calls that put a policy's table on a ledger.
extension PolicyTable {
  /// One call for each insurance and first day. A term ends where the next begins.
  func plan(for publication: String, on ledger: RemoteLedger) async throws -> [Transaction.Call] {
    let settings = try await ledger.require(.benefits).settings
    if !settings.has(.cityPolicies) { try checkNeedsNoCityPolicies() }
    try checkFunds()
    if publication.regionDepth < 2 { try checkFitsProvince() }
    var calls: [Transaction.Call] = []
    for term in terms.sorted(by: { ($0.insurance, $0.firstDay) < ($1.insurance, $1.firstDay) }) {
      let stored = try await ledger.codes([term.insurance], of: publication).drafts[0]?.terms ?? []
      let firstDays =
        stored.map { LedgerDay($0.fromDate) }
        + terms.filter { $0.insurance == term.insurance }.map(\.firstDay)
      var item = PublicationItem()
      try checkListed(stored, after: term)
      item.code = term.insurance
      item.term.fromDate = term.firstDay.number
      item.term.scheme.rows = term.rows.map(\.row)
      if let next = firstDays.filter({ $0 > term.firstDay }).min()?.date {
        item.term.untilDate = CalendarDate(daysSince1970: next.daysSince1970 - 1).number
      }
      guard !stored.contains(item.term) else { continue }
      calls +=
        PublicationMethods.setItems {
          $0.record = publication
          $0.items = [item]
        }.calls
    }
    return calls
  }

  /// Refuses a row for 省内, which counts for no visit under a province's policy.
  private func checkFitsProvince() throws(DocumentFault) {
    guard let typed = terms.flatMap(\.rows).first(where: { $0.row.reach == .province }) else {
      return
    }
    let place = typed.cells.place
    throw DocumentFault(
      code: "table.hidden_row", place: place, value: typed.row.conditionWords,
      description: "\(place) never counts: a province's policy takes all care in it as 本地.",
      remedy: "Publish a table with 省内 under each city's region code, or remove the row.")
  }

  /// Refuses the first cell that a chain without `cityPolicies` cannot store.
  private func checkNeedsNoCityPolicies() throws(DocumentFault) {
    guard let typed = terms.flatMap(\.rows).first(where: \.row.needsFourthRules) else { return }
    let row = typed.row
    var older = PublicationRow()
    older.fund = row.fund
    older.care = row.care
    older.grade = row.grade
    older.group = row.group
    older.place = row.place
    older.yearly = row.yearly
    older.benefit = row.benefit
    if row.hasAgain { older.again = row.again }
    let texts = row.cells(insurance: "", from: nil)
    let index = zip(texts, older.cells(insurance: "", from: nil)).map(==).firstIndex(of: false) ?? 0
    let place = typed.cells.place(of: Self.columns[index].column)
    throw DocumentFault(
      code: "table.needs_version", place: place, value: texts[index],
      description: "\(place) has “\(texts[index])”, which needs protocol version 4.",
      remedy: "Upgrade the chain with 'yilian chain upgrade'. Until then, "
        + "leave this rule out, and type the amounts that depend on it.")
  }

  /// A later term that the table lacks would silently stay, such as one with a mistyped first day.
  private func checkListed(_ stored: [PublicationTerm], after typed: Term) throws {
    let laterTerms = terms.filter {
      $0.insurance == typed.insurance && $0.firstDay > typed.firstDay
    }
    let nextDay = laterTerms.map(\.firstDay.number).min() ?? .max
    for term in stored
    where typed.firstDay.number < term.fromDate && term.fromDate < nextDay
      && term.scheme.rows != typed.rows.map(\.row)
    {
      throw Objection(
        "table.later_rows: insurance \(typed.insurance) has other rows from \(term.fromDate): list "
          + "the rows that count from that 开始日期 too")
    }
  }
}
