internal import BuiltinContracts
package import Documents
package import LedgerClient
internal import LedgerModel
internal import Wording

/// A policy as clerks write it: one row for each fund and set of conditions.
package struct PolicyTable: Sendable {
  private static let fund: TableColumn = TableColumn("基金", "fund")
  private static let insurance: TableColumn = TableColumn("险种", "insurance")
  private static let care: TableColumn = TableColumn("医疗类别", "care")
  private static let grade: TableColumn = TableColumn("医院等级", "grade")
  private static let group: TableColumn = TableColumn("人员类别", "group")
  private static let place: TableColumn = TableColumn("就医地", "place")
  private static let measure: TableColumn = TableColumn("累计方式", "measure")
  private static let deductible: TableColumn = TableColumn("起付线", "deductible")
  private static let again: TableColumn = TableColumn("再次起付线", "again")
  private static let cap: TableColumn = TableColumn("年度限额", "封顶线", "cap")
  private static let ratio: TableColumn = TableColumn("支付比例", "ratio")
  private static let bands: [(above: TableColumn, ratio: TableColumn)] = (2...6).map {
    (TableColumn("起点\($0)", "above\($0)"), TableColumn("比例\($0)", "ratio\($0)"))
  }
  private static let first: TableColumn = TableColumn("开始日期", "from")

  /// The range of the national codes of insurances.
  static let insurances: [String] = (300..<600).map(String.init)

  package static let title: String = "待遇政策"
  package static let columns: [FormColumn] =
    [
      .init(column: fund, isNeeded: true, guidance: "统筹、大病或救助；每个基金用第一条符合的行"),
      .init(column: insurance, isNeeded: true, guidance: "国家代码，如 310、390"),
      .init(column: care, guidance: "门诊、住院、慢特病、购药、生育，多个用空格分开；不填为不限"),
      .init(column: grade, guidance: "如 三级，与医疗机构资质的范围一致；不填为不限"),
      .init(column: group, guidance: "如 退休、低保，与专项待遇或救助身份的范围一致；不填为不限"),
      .init(column: place, guidance: "本地、异地备案或异地未备案；不填为不限"),
      .init(column: measure, isNeeded: true, guidance: "每次或年度：起付线和分段按什么累计"),
      .init(column: deductible, content: .yuan, isNeeded: true, guidance: "元；没有则填 0"),
      .init(column: again, content: .yuan, guidance: "元；年内第二次及以后的起付线，仅用于“每次”"),
      .init(column: cap, content: .yuan, guidance: "元；本基金一年最多支付的金额，不填为不限"),
      .init(column: ratio, isNeeded: true, guidance: "如 85%；第一段的支付比例"),
    ]
    + bands.flatMap {
      [
        FormColumn(column: $0.above, content: .yuan, guidance: "元；这一段的起点，从 0 算起"),
        FormColumn(column: $0.ratio, guidance: "如 90%；超过起点部分的支付比例"),
      ]
    } + [.init(column: first, content: .date, guidance: "不填则为政策的生效日期")]

  private struct Part {
    let insurance: String
    let from: UInt32
    var rows: [(row: PublicationRow, place: String)] = []
  }

  private var parts: [Part] = []
  private var shares: WrittenShares = WrittenShares()

  var count: Int { parts.reduce(0) { $0 + $1.rows.count } }

  /// Reads all rows, so that a faulty table changes nothing.
  /// - Returns: `nil` for a file that is no such table.
  init?(_ source: ByteSource, from day: CalendarDate) throws(DocumentFault) {
    let all = Self.columns.map(\.column)
    let tables: [HeadedTable]
    do {
      tables = try HeadedTable.all(in: source, columns: all) {
        $0.contains(Self.fund) && !$0.isDisjoint(with: [Self.ratio, Self.deductible])
      }.tables
    } catch {
      guard error.code == "payment.other_unit" || error.code.hasPrefix("table.") else { return nil }
      throw error
    }
    guard !tables.isEmpty else { return nil }
    for table in tables {
      try table.need(Self.columns.filter(\.isNeeded).map(\.column))
      try table.needAtMostOne(of: all)
      try table.checkAllRead(except: ["序号", "备注", "说明"])
      var rows = try table.rows()
      while let row = try rows.next() { try add(row, from: day) }
    }
  }

  /// One call for each insurance and first day. A term ends where the next begins.
  func plan(for publication: String, on ledger: RemoteLedger) async throws -> [Transaction.Call] {
    guard try await ledger.standing().settings.has(.benefits) else {
      throw Objection.needsThirdRules("policies have tables")
    }
    if let part = parts.first(where: { !$0.rows.contains { $0.row.fund == .pooled } }) {
      throw Objection(
        "table.no_pooled_row: insurance \(part.insurance) has no row for 统筹 from \(part.from): "
          + "add it, as a later 开始日期 replaces all rows of its insurance")
    }
    var calls: [Transaction.Call] = []
    for part in parts.sorted(by: { ($0.insurance, $0.from) < ($1.insurance, $1.from) }) {
      let known = try await ledger.codes([part.insurance], of: publication).drafts[0]?.terms ?? []
      let days = known.map(\.fromDate) + parts.filter { $0.insurance == part.insurance }.map(\.from)
      var item = PublicationItem()
      try checkListed(known, after: part)
      (item.code, item.term.fromDate) = (part.insurance, part.from)
      item.term.scheme.rows = part.rows.map(\.row)
      if let next = days.filter({ $0 > part.from }).min().flatMap(CalendarDate.init(number:)) {
        item.term.untilDate = CalendarDate(daysSince1970: next.daysSince1970 - 1).number
      }
      guard !known.contains(item.term) else { continue }
      calls += PublicationMethods.setItems { ($0.record, $0.items) = (publication, [item]) }.calls
    }
    return calls
  }

  /// A later term that the table lacks would silently stay, such as one with a mistyped first day.
  private func checkListed(_ known: [PublicationTerm], after part: Part) throws {
    let next = parts.filter { $0.insurance == part.insurance && $0.from > part.from }.map(\.from)
    for term in known
    where part.from < term.fromDate && term.fromDate < next.min() ?? .max
      && term.scheme.rows != part.rows.map(\.row)
    {
      throw Objection(
        "table.later_rows: insurance \(part.insurance) has other rows from \(term.fromDate): list "
          + "the rows that count from that 开始日期 too")
    }
  }

  private mutating func add(_ cells: HeadedRow, from day: CalendarDate) throws(DocumentFault) {
    let row = try row(in: cells)
    let insurance = try cells.need(Self.insurance, cells.insurance(Self.insurance))
    guard insurance.wholeMatch(of: /[0-9]{1,8}/) != nil else {
      throw cells.unknown(insurance, in: Self.insurance, accepted: "a code such as 310")
    }
    let from = try (cells.date(Self.first) ?? day).number
    let index = parts.firstIndex { $0.insurance == insurance && $0.from == from } ?? parts.count
    if index == parts.count { parts.append(Part(insurance: insurance, from: from)) }
    // Rows for single kinds of care may hide a row for several together.
    let hiding = (row.care.isEmpty ? RecordCare.stated : row.care).map { care in
      var one = row
      one.care = [care]
      return parts[index].rows.first { $0.row.hides(one) }?.place
    }
    if !hiding.contains(nil), let earlier = hiding.first ?? nil {
      throw DocumentFault(
        code: "table.hidden_row", place: cells.place, value: row.conditionWords,
        description: "\(cells.place) never counts: \(earlier) matches first.",
        remedy: "Put the row with more conditions above the other, or remove it.")
    }
    guard parts[index].rows.count < PublicationContract.Limit.rows else {
      throw cells.unknown(
        insurance, in: Self.insurance,
        accepted: "at most \(PublicationContract.Limit.rows) rows for one insurance")
    }
    parts[index].rows.append((row, cells.place))
  }

  private mutating func row(in cells: HeadedRow) throws(DocumentFault) -> PublicationRow {
    var row = PublicationRow()
    let funds = zip(ClaimAmounts.funds, ["统筹基金", "大病保险", "医疗救助"])
      .map { (names: [$0.label, $1, "\($0)"], value: $0) }
    row.fund = try cells.need(Self.fund, cells.choice(Self.fund, of: funds))
    for word in try cells.list(Self.care) {
      guard let care = RecordCare(named: word) else {
        let words = RecordCare.stated.map(\.label).joined(separator: ", ")
        throw cells.unknown(word, in: Self.care, accepted: words)
      }
      if !row.care.contains(care) { row.care.append(care) }
    }
    (row.grade, row.group) = (try Self.word(Self.grade, cells), try Self.word(Self.group, cells))
    let places = PublicationRow.Place.allCases.map { (names: [$0.label, "\($0)"], value: $0) }
    row.place = try cells.choice(Self.place, of: places) ?? .anywhere
    row.yearly = try cells.need(
      Self.measure,
      cells.choice(Self.measure, of: [(["每次", "visit"], false), (["年度", "year"], true)]))
    row.benefit.deductibleFen = try cells.need(Self.deductible, Self.fen(Self.deductible, cells))
    if let fen = try Self.fen(Self.again, cells) {
      guard !row.yearly else {
        throw cells.unknown("\(Fen(rawValue: fen))", in: Self.again, accepted: "nothing under 年度")
      }
      row.again.deductibleFen = fen
    }
    if let fen = try Self.fen(Self.cap, cells) {
      guard fen > 0 else {
        throw cells.unknown(
          "0", in: Self.cap, accepted: "an amount above 0, or nothing for no limit")
      }
      row.benefit.capFen = fen
    }
    row.benefit.tiers = try tiers(in: cells)
    return row
  }

  private mutating func tiers(in cells: HeadedRow) throws(DocumentFault) -> [PublicationTier] {
    var tier = PublicationTier()
    tier.ratioBp = try cells.need(Self.ratio, cells.share(Self.ratio, like: &shares))
    var tiers = [tier]
    for band in Self.bands {
      let (above, ratio) = (
        try Self.fen(band.above, cells), try cells.share(band.ratio, like: &shares)
      )
      guard above != nil || ratio != nil else { continue }
      let fen = try cells.need(band.above, above)
      guard fen > tier.aboveFen else {
        throw cells.unknown(
          "\(Fen(rawValue: fen))", in: band.above,
          accepted: "more than \(Fen(rawValue: tier.aboveFen)), where the band before it begins")
      }
      (tier.aboveFen, tier.ratioBp) = (fen, try cells.need(band.ratio, ratio))
      tiers.append(tier)
    }
    return tiers
  }

  private static func fen(_ column: TableColumn, _ cells: HeadedRow) throws(DocumentFault) -> Int64?
  {
    guard let amount = try cells.amount(column) else { return nil }
    guard 0...Records.Limit.amountFen ~= amount.rawValue else {
      throw cells.unknown("\(amount)", in: column, accepted: "an amount in yuan from 0 on")
    }
    return amount.rawValue
  }

  /// A list of several would match no entry, and so silently nobody.
  private static func word(_ column: TableColumn, _ cells: HeadedRow) throws(DocumentFault)
    -> String
  {
    let words = try cells.list(column).filter { !["不限", "全部", "所有"].contains($0) }
    guard words.count < 2, (words.first?.utf8.count ?? 0) <= Records.Limit.textBytes else {
      throw cells.unknown(
        words.joined(separator: " "), in: column, accepted: "one word, and one row for each")
    }
    return words.first ?? ""
  }
}

extension RemoteLedger {
  /// The rows of a policy's tables, as texts in the order of `PolicyTable.columns`.
  /// - Parameter insurances: Codes beside the national ones. No list names a publication's codes.
  package func policyRows(of publication: String, insurances: [String] = []) async throws
    -> [[String]]
  {
    _ = try await existingRecord(Publications.asset(publication))
    let all = Set(PolicyTable.insurances + insurances).sorted()
    return try await codes(all, of: publication).approved.compactMap(\.self).flatMap { item in
      item.terms.flatMap { term in term.scheme.rows.map { $0.cells(item.code, term.fromDate) } }
    }
  }
}

extension PublicationRow {
  fileprivate func cells(_ insurance: String, _ from: UInt32) -> [String] {
    func yuan(_ fen: Int64) -> String { "\(Fen(rawValue: fen))" }
    let bands = benefit.tiers.dropFirst().flatMap { [yuan($0.aboveFen), $0.percent] }
    let conditions = [
      fund.label, insurance, care.map(\.label).joined(separator: " "), grade, group,
      place == .anywhere ? "" : place.label, yearly ? "年度" : "每次",
    ]
    let figures = [
      yuan(benefit.deductibleFen), hasAgain ? yuan(again.deductibleFen) : "",
      benefit.capFen > 0 ? yuan(benefit.capFen) : "", benefit.tiers.first?.percent ?? "",
    ]
    return conditions + figures + bands + Array(repeating: "", count: max(0, 10 - bands.count))
      + [CalendarDate(number: from)?.description ?? ""]
  }
}
