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
    if !settings.has(.cityPolicies) { try checkFitsThirdRules() }
    try checkFunds()
    if publication.regionDepth < 2 { try checkFitsProvince() }
    var calls: [Transaction.Call] = []
    for term in terms.sorted(by: { ($0.insurance, $0.from) < ($1.insurance, $1.from) }) {
      let known = try await ledger.codes([term.insurance], of: publication).drafts[0]?.terms ?? []
      let days = known.map(\.fromDate) + terms.filter { $0.insurance == term.insurance }.map(\.from)
      var item = PublicationItem()
      try checkListed(known, after: term)
      (item.code, item.term.fromDate) = (term.insurance, term.from)
      item.term.scheme.rows = term.rows.map(\.row)
      if let next = days.filter({ $0 > term.from }).min().flatMap(CalendarDate.init(number:)) {
        item.term.untilDate = CalendarDate(daysSince1970: next.daysSince1970 - 1).number
      }
      guard !known.contains(item.term) else { continue }
      calls += PublicationMethods.setItems { ($0.record, $0.items) = (publication, [item]) }.calls
    }
    return calls
  }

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

  private func checkFitsThirdRules() throws(DocumentFault) {
    guard let typed = terms.flatMap(\.rows).first(where: \.row.needsFourthRules) else { return }
    let row = typed.row
    var older = PublicationRow()
    (older.fund, older.care, older.grade, older.group) = (row.fund, row.care, row.grade, row.group)
    (older.place, older.yearly, older.benefit) = (row.place, row.yearly, row.benefit)
    if row.hasAgain { older.again = row.again }
    let texts = row.cells("", 0)
    let index = zip(texts, older.cells("", 0)).map(==).firstIndex(of: false) ?? 0
    let place = typed.cells.place(of: Self.columns[index].column)
    throw DocumentFault(
      code: "table.needs_version", place: place, value: texts[index],
      description: "\(place) has “\(texts[index])”, which needs protocol version 4.",
      remedy: "Upgrade the chain with 'yilian chain upgrade'. Until then, "
        + "leave this rule out, and type the amounts that depend on it.")
  }

  /// A later term that the table lacks would silently stay, such as one with a mistyped first day.
  private func checkListed(_ known: [PublicationTerm], after own: Term) throws {
    let next = terms.filter { $0.insurance == own.insurance && $0.from > own.from }.map(\.from)
    for term in known
    where own.from < term.fromDate && term.fromDate < next.min() ?? .max
      && term.scheme.rows != own.rows.map(\.row)
    {
      throw Objection(
        "table.later_rows: insurance \(own.insurance) has other rows from \(term.fromDate): list "
          + "the rows that count from that 开始日期 too")
    }
  }
}
