internal import LedgerModel

// Z12. A settlement keeps its province's own codes with their amounts, so a later meaning moves
// exactly that money, and no file is opened for it.

extension SettlementDetails {
  private static let linesMax: Int = 32

  func check(within amounts: ClosedRange<Int64>, _ funds: SettlementFunds) throws(Refusal) {
    guard lines.count <= Self.linesMax, RecordCare.allCases.contains(clearedAs),
      lines.map(\.payer).allSatisfy(SettlementFundLine.Payer.allCases.contains),
      ([deductedFen, classBFen, largeFen] + lines.map(\.fen)).allSatisfy(amounts.contains),
      largeFen <= funds.seriousFen
    else { throw Refusal(Records.malformed, field: "particulars.details", value: "") }
    for code in lines.map(\.code) + [careCode] where !code.isEmpty {
      try code.checkElement("particulars.details", atMost: Records.Limit.numberBytes)
    }
  }
}

extension SettlementParticulars {
  /// Moves a line's money to a payer. A line that the funds' stated sum needs stays a fund's.
  package mutating func assign(lineAt place: Int, to payer: SettlementFundLine.Payer) {
    let line = details.lines[place]
    guard !line.inSum || ![.institution, .account].contains(payer) else { return }
    add(-line.fen, to: line.payer)
    add(line.fen, to: payer)
    details.lines[place].payer = payer
  }

  private mutating func add(_ fen: Int64, to payer: SettlementFundLine.Payer) {
    if payer == .large { details.largeFen += fen }
    switch payer {
    case .unknown, .pooled, .other: funds.otherFundsFen += fen
    case .serious, .large: funds.seriousFen += fen
    case .civil: funds.civilFen += fen
    case .aid: funds.aidFen += fen
    case .account: funds.familyFen += fen
    case .institution, .UNRECOGNIZED: break
    }
  }

  /// A record without details does not show which values rest on a code, so it takes all once.
  mutating func correct(by new: SettlementParticulars) {
    if !hasDetails || !hasFunds && new.hasFunds {
      (care, details) = (new.care, new.details)
      if new.hasFunds { funds = new.funds }
    }
    if !details.careCode.isEmpty { care = new.care }
    if new.details.dayKnown { details.dayKnown = true }
    for (place, line) in zip(details.lines.indices, new.details.lines) {
      assign(lineAt: place, to: line.payer)
    }
  }
}
