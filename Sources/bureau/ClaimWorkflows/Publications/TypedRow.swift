internal import BuiltinContracts
internal import Documents
internal import LedgerModel
internal import Wording

/// A row of a policy, with the cells from which it was read.
struct TypedRow: Sendable {
  typealias Column = PolicyColumn

  let cells: HeadedRow
  private(set) var row: PublicationRow = PublicationRow()
  /// Whether the costs of a worked example pass its deductible.
  var isReached: Bool = false

  var isDated: Bool { (try? cells.text(Column.first)) != nil }

  init(_ cells: HeadedRow, shares: inout WrittenShares) throws(DocumentFault) {
    self.cells = cells
    row.layer = try cells.layer()
    row.care = try cells.kindsOfCare(Column.care)
    row.grade = try cells.grade()
    row.groups = try cells.groups()
    (row.place, row.reach) = try cells.placeOfCare()
    let measures: [(names: [String], value: (yearly: Bool, yearlyBands: Bool))] = [
      (["每次", "按次", "visit"], (false, false)), (["年度", "按年", "年度累计", "year"], (true, false)),
      (["年度分段", "bands"], (false, true)),
    ]
    (row.yearly, row.yearlyBands) = try cells.need(
      Column.measure, cells.choice(Column.measure, of: measures))
    try readDeductibles()
    try readLimits()
    try readBands(&shares)
    try readBase(&shares)
    try checkEffects()
  }

  private mutating func readDeductibles() throws(DocumentFault) {
    let all = try amounts(Column.deductible, most: PublicationContract.Limit.listed)
    row.benefit.deductibleFen = try cells.need(Column.deductible, all.first)
    row.laterDeductiblesFen = Array(all.dropFirst())
    if let fen = try amounts(Column.again).first { row.again.deductibleFen = fen }
    row.deductibleCapFen = try limit(Column.deductibleCap)
    row.deductibleCare = try cells.kindsOfCare(Column.deductibleCare)
  }

  private mutating func readLimits() throws(DocumentFault) {
    row.benefit.capFen = try limit(Column.cap)
    row.capCare = try cells.kindsOfCare(Column.capCare)
    guard let text = try cells.text(Column.periodCap) else { return }
    let name = text.prefix { !$0.isNumber }
    let word = name.filter(\.isLetter).replacing("天", with: "日").replacing("度", with: "")
    guard name.count < text.count,
      let period = PublicationRow.Period.allCases.first(where: { $0.label == word }),
      name.allSatisfy({ $0.isLetter || $0.isWhitespace || ":：".contains($0) })
    else {
      throw cells.refusal(
        of: Column.periodCap, remedy: "Write 每次, 每日, 每月 or 每季 and one amount, such as 每月 300.")
    }
    row.period = period
    row.periodCapFen = try limit(Column.periodCap, after: name.count)
  }

  private mutating func readBands(_ shares: inout WrittenShares) throws(DocumentFault) {
    var tier = PublicationTier()
    tier.ratioBp = try cells.need(Column.ratio, cells.share(Column.ratio, like: &shares))
    row.benefit.tiers = [tier]
    for band in Column.bands {
      let above = try amounts(band.above).first
      let ratio = try cells.share(band.ratio, like: &shares)
      guard above != nil || ratio != nil else { continue }
      let fen = try cells.need(band.above, above)
      guard fen > tier.aboveFen else {
        throw cells.unknown(
          "\(Fen(rawValue: fen))", in: band.above,
          accepted: "more than \(Fen(rawValue: tier.aboveFen)), where the band before it begins")
      }
      tier.aboveFen = fen
      tier.ratioBp = try cells.need(band.ratio, ratio)
      row.benefit.tiers.append(tier)
    }
  }

  private mutating func readBase(_ shares: inout WrittenShares) throws(DocumentFault) {
    let words = try cells.list(Column.base)
    let known = [Column.withClassB, Column.withoutDeductible]
    if let word = words.first(where: { !known.contains($0) }) {
      throw cells.unknown(word, in: Column.base, accepted: known.joined(separator: ", "))
    }
    row.withClassB = words.contains(Column.withClassB)
    row.withoutDeductible = words.contains(Column.withoutDeductible)
    row.firstSelfPaidBp = try cells.share(Column.firstShare, like: &shares) ?? 0
  }

  /// The limit in a cell, in fen; 0 for none.
  private func limit(_ column: TableColumn, after start: Int = 0) throws(DocumentFault) -> Int64 {
    let fen = try amounts(column, after: start).first
    guard fen != 0 else {
      throw cells.unknown("0", in: column, accepted: "an amount above 0, or nothing for no limit")
    }
    return fen ?? 0
  }

  private func amounts(_ column: TableColumn, after start: Int = 0, most: Int = 1)
    throws(DocumentFault) -> [Int64]
  {
    let all = try cells.figures(column, after: start).map(\.rawValue)
    guard all.count <= most else {
      throw cells.refusal(
        of: column, remedy: "Write one amount. Only 起付线 takes a list, of up to 16 amounts.")
    }
    return try all.map { fen throws(DocumentFault) in try cells.bounded(fen, in: column) }
  }
}

extension HeadedRow {
  func bounded(_ fen: Int64, in column: TableColumn) throws(DocumentFault) -> Int64 {
    guard 0...Records.Limit.amountFen ~= fen else {
      throw unknown("\(Fen(rawValue: fen))", in: column, accepted: "an amount in yuan from 0 on")
    }
    return fen
  }
}
