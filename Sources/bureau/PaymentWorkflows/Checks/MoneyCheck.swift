internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
package import Documents
internal import LedgerModel
internal import RecordWorkflows
package import Wording

/// Follows a month's money through the ledger, and names each record whose sums disagree.
///
/// Lists carry their sums, so a month of any size costs a few dozen proven values. Single records
/// are read where sums differ, or if that is asked for.
package struct MoneyCheck: Sendable {
  package struct Finding: Encodable, Sendable {
    package enum Verdict: String, Encodable, Sendable {
      case agree
      /// A step is still to come, such as a claim or a payment.
      case open
      case differ
    }

    package let verdict: Verdict
    /// The record or list, as `KIND/NAME`; the kind alone for many.
    package let record: String
    package let words: Words
    /// Whether it is open because something was not compared.
    package var notCompared: Bool = false
  }

  package private(set) var findings: [Finding] = []
  /// The month's settlements, by what comparing each with its invoice gave.
  package internal(set) var pairs: ComparisonCounts?
  /// Calculates a derived statement again. That opens it, which needs a member who acts.
  package var recalculate: (@Sendable (String) async throws -> StatementCheck)?

  let books: any Books
  let insurance: String
  /// The month's first day.
  let first: CalendarDate
  /// Whether every record is read, also where sums agree.
  let readsRecords: Bool

  package init(_ books: any Books, insurance: String, month first: CalendarDate, readsRecords: Bool)
  {
    (self.books, self.insurance, self.first) = (books, insurance, first)
    self.readsRecords = readsRecords
  }

  var period: UInt32 { first.number / 100 }

  package var differences: [Finding] { findings.filter { $0.verdict == .differ } }

  mutating func note(_ verdict: Finding.Verdict, _ record: String, words: Words) {
    findings.append(Finding(verdict: verdict, record: record, words: words))
  }

  /// The findings by their verdicts. Steps that are still to come are in none of the counts.
  package var counts: ComparisonCounts {
    ComparisonCounts(
      agree: findings.count { $0.verdict == .agree }, differ: differences.count,
      notCompared: findings.count(where: \.notCompared))
  }

  /// Names what the check could not compare, or was not asked to.
  mutating func skip(_ record: String, words: Words) {
    findings.append(Finding(verdict: .open, record: record, words: words, notCompared: true))
  }

  /// Says that a kind agrees, unless one of its records or lists differs.
  mutating func conclude(_ kind: String, words: Words) {
    if !differences.contains(where: { $0.record.hasPrefix(kind) }) {
      note(.agree, kind, words: words)
    }
  }

  /// Compares a figure of a record with what other records make.
  /// - Parameter label: The figure's name, as `show` prints it.
  mutating func compare(
    _ record: String, _ label: String, _ stated: Int64, from kind: String, _ made: Int64
  ) {
    guard stated != made else { return }
    note(
      .differ, record,
      words:
        "'\(label)' is \(Fen(rawValue: stated)) yuan; by '\(kind)' it is \(Fen(rawValue: made))")
  }

  /// The same for a count with its amount.
  mutating func compare(
    _ record: String, _ label: String, _ stated: FundTally, from kind: String, _ made: FundTally
  ) {
    guard stated.count != made.count else {
      return compare(record, label, stated.fen, from: kind, made.fen)
    }
    note(
      .differ, record,
      words: "'\(label)' is \(stated.count) for \(Fen(rawValue: stated.fen)) yuan; by '\(kind)' it "
        + "is \(made.count) for \(Fen(rawValue: made.fen))")
  }
}

// An institution's month: invoices, settlements, claims and statements.
extension MoneyCheck {
  /// Most days after the month's first on which statements about it are looked for.
  private static let statementDays = 1_024

  package mutating func check(institution: String, today: CalendarDate) async throws {
    let month = try await InstitutionMonth(
      institution, insurance: insurance, period: period, in: books)
    var settlements: Named<SettlementState> = []
    for day in month.days {
      let fen = day.totals.fen + Array(repeating: 0, count: InstitutionMonth.sums.count)
      let shares = fen[1...4].reduce(0, &+)
      compare("\(day.list)", "total", fen[0], from: "shares", shares)
      if readsRecords || fen[0] != shares {
        settlements += try await check(day: day.list, day.totals)
      }
    }
    conclude(
      Settlements.name,
      words: "\(month.count) in force for \(Fen(rawValue: month.fen("totalFen"))) yuan, of which "
        + "the pooled fund pays \(Fen(rawValue: month.fen("pooledFen")))")
    if month.count == 0 {
      skip(
        Settlements.name,
        words: "'\(institution)' has no settlement of insurance \(insurance) in this month")
    }
    try await checkInvoices(of: settlements, in: month)
    var months = [month]
    if try await books.hasFunds() {
      for fund in RecordFund.allCases where fund != .pooled {
        months.append(try await InstitutionMonth(month.facts.month(of: fund), in: books))
      }
    }
    let claims = try await checkClaims(of: months)
    try await checkStatements(of: month, today: today)
    try await check(paymentsOf: claims)
  }

  /// Adds up a day's settlements again.
  /// - Returns: Those in force.
  private mutating func check(day list: AssetID, _ totals: RecordTotals) async throws
    -> Named<SettlementState>
  {
    let settlements = try await books.read(
      SettlementState.self, books.listed(in: [list]).map(Settlements.asset)
    ).filter { name, settlement in
      // An annulled settlement's name may have gone to one of another day.
      let facts = settlement.facts
      return settlement.isInForce
        && list.key == "\(facts.institution):\(facts.insurance):\(facts.date)"
    }
    let sums: [KeyPath<SettlementFacts, Int64>] = [
      \.totalFen, \.pooledFen, \.accountFen, \.cashFen, \.otherFen, \.selfPaidFen,
    ]
    for (label, (sum, fen)) in zip(InstitutionMonth.sums, zip(sums, totals.fen)) {
      compare(
        "\(list)", String(label.dropLast(3)), FundTally(count: totals.records, fen: fen),
        from: Settlements.name,
        settlements.tally { $0.facts[keyPath: sum] })
    }
    return settlements
  }

  /// - Returns: The institution's granted claims of the month.
  /// - Parameter months: Those of all funds, the pooled one first.
  private mutating func checkClaims(of months: [InstitutionMonth]) async throws -> Named<ClaimState>
  {
    guard let month = months.first else { return [] }
    let list = ClaimContract.list(period / 100, of: month.institution, insurance: insurance)
    let ofYear = try await books.read(ClaimState.self, books.listed(in: [list]).map(Claims.asset))
      .filter { _, claim in
        claim.isGranted && claim.facts.institution == month.institution
          && claim.facts.insurance == insurance && claim.facts.period / 100 == period / 100
      }
    let totals = try await books.read(RecordTotals.self, [list]).first?.value ?? RecordTotals()
    compare(
      "\(list)", "granted", FundTally(count: totals.records, fen: totals.fen.last ?? 0),
      from: Claims.name, ofYear.tally(\.grantedFen))
    let claims = ofYear.filter { $0.value.facts.period == period }
    for own in months {
      let monthly = claims.filter { $1.facts.business == .month && $1.facts.fund == own.facts.fund }
      let year = own.facts.year
      var asked = monthly.tally(\.facts.askedFen).fen
      if asked != own.claimedFen { asked -= try await setOffFen(in: year, of: own.facts.fund) }
      compare("\(year)", "claimed", own.claimedFen, from: Claims.name, asked)
      // Such money may have been paid outside the ledger.
      let isLeftOut = month.isClaimedWithoutFunds && own.facts.fund != .pooled && monthly.isEmpty
      if own.unclaimedFen != 0, !isLeftOut { try await explainUnclaimed(own, monthly.map(\.name)) }
    }
    guard !claims.isEmpty else { return [] }
    conclude(
      Claims.name,
      words: "\(claims.count) approved: the month's claims ask for "
        + "\(Fen(rawValue: months.map(\.claimedFen).sum)) yuan, and all are granted "
        + "\(Fen(rawValue: claims.tally(\.grantedFen).fen))")
    return claims
  }

  /// A monthly claim equals the lists when it is approved. So what differs has changed since.
  private mutating func explainUnclaimed(_ month: InstitutionMonth, _ claims: [String]) async throws
  {
    let fund = month.facts.fund
    var newest: (claim: String, height: UInt64, timeMs: UInt64)?
    for claim in claims {
      let events = try await books.events(of: Claims.asset(claim), since: 0)
      let approval = events.last { ClaimStep.approvals.contains($0.operation) }
      let (height, time) = (approval?.height ?? 0, approval?.timeMs ?? 0)
      if (height, time) >= (newest?.height ?? 0, newest?.timeMs ?? 0) {
        newest = (claim, height, time)
      }
    }
    guard let (claim, height, time) = newest else {
      let yuan = Fen(rawValue: month.unclaimedFen)
      return note(
        .open, Claims.name,
        words: fund == .pooled
          ? "\(yuan) yuan are not claimed yet"
          : "\(yuan) yuan of the fund '\("\(fund)")' are not claimed yet")
    }
    let record = "claim/\(claim)"
    compare(record, "claimed", month.claimedFen, from: Settlements.name, month.dueFen)
    let lists = month.days.map(\.list) + (month.held.map { [$0.list] } ?? [])
    let changed = try await books.listed(in: lists, since: height, fromMs: time)
    for (name, settlement) in try await books.read(
      SettlementState.self, changed.map(Settlements.asset))
    {
      let status: Words = settlement.isHeld ? "held back" : "\(settlement.statusName)"
      guard fund == .pooled else {
        note(.differ, "settlement/\(name)", words: "it is \(status) since \(record) was approved")
        continue
      }
      note(
        .differ, "settlement/\(name)",
        words: "it is \(status) since \(record) was approved; the pooled fund's "
          + "share is \(Fen(rawValue: settlement.facts.pooledFen)) yuan")
    }
  }

  /// The newest ledger statement replaces those before it.
  private mutating func checkStatements(of month: InstitutionMonth, today: CalendarDate)
    async throws
  {
    let lists = Statements.dailyLists(
      of: "recipient", month.institution, insurance: "", from: first, to: today,
      atMost: Self.statementDays)
    let newest = try await books.read(
      StatementState.self, books.listed(in: lists).map(Statements.asset)
    ).last { _, statement in
      let facts = statement.facts
      return ![.withdrawn, .annulled].contains(statement.status) && facts.sort == .ledger
        && facts.recipient == month.institution && facts.period == period
        && facts.insurance == insurance
    }
    guard let (name, statement) = newest else {
      return skip(Statements.name, words: "there is no ledger statement of this month")
    }
    let unstated = SettlementContract.factSums.filter { statement.tally(under: $0) == nil }
    if !unstated.isEmpty {
      skip("statement/\(name)", words: "it does not state \(unstated.joined(separator: ", "))")
    }
    guard unstated != SettlementContract.factSums else { return }
    for sum in InstitutionMonth.sums {
      guard let stated = statement.tally(under: sum) else { continue }
      compare(
        "statement/\(name)", String(sum.dropLast(3)), stated, from: Settlements.name,
        FundTally(count: month.count, fen: month.fen(sum)))
    }
    conclude(Statements.name, words: "the sums that \(name) states are those of the settlements")
  }
}

extension Array {
  /// How many records these are, and what one of their amounts makes.
  func tally<State>(_ fen: (State) -> Int64) -> FundTally
  where Element == (name: String, value: State) {
    FundTally(count: UInt64(count), fen: reduce(0) { $0 &+ fen($1.value) })
  }
}

extension StatementState {
  /// What the lines under a heading make; `nil` if there are none.
  func tally(under heading: String) -> FundTally? {
    let lines = facts.lines.filter { $0.item == heading || $0.item.hasPrefix("\(heading).") }
    return lines.isEmpty ? nil : FundTally(count: lines.counted, fen: lines.fen)
  }
}
