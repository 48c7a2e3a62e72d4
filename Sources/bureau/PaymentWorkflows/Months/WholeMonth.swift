package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
package import Wording

/// A month of all institutions that the member's agency pays, in all insurances (统一审核结算).
///
/// The month has a `MonthRow` for each institution, insurance and fund. A row's claim asks the
/// fund's share of the month's settlements, less what approved claims have asked
/// (`InstitutionMonth.unclaimedFen`). It is granted that amount, less the institution's debts of
/// other months. People take these steps, each with all rows:
///
/// 1. `claim(in:_:)`: a handler submits, accepts and assesses the claims. An institution with case
///    tables also gets an adjustment for its points and deductions (`InstitutionYear`).
/// 2. `namePayees`: one member enters the bank accounts, and another confirms them.
/// 3. `decide`: reviewers review and approve the claims, through the `ClaimGate`.
/// 4. `pay`: a treasurer puts the approved claims into a payment batch.
///
/// `claimBetweenProvinces` makes the claims between provinces, and `clearYear` a year's clearings.
/// Both go on with the same steps.
///
/// This file reads the rows: `report()` shows them, and `rows(of:isClaiming:)` builds them.
/// Each operation finds its next steps on the ledger, so repeating it resumes it.
package struct WholeMonth: Sendable {
  /// An institution or another province and an insurance, with the records that the log names.
  struct Party: Sendable {
    /// Its month of the pooled fund.
    let month: ClaimFacts
    var settlements: [String] = []
    var claims: [String] = []
  }

  /// An institution in one insurance, by which the ledger lists claims.
  private struct ClaimList: Hashable {
    let institution: String
    let insurance: String
  }

  /// Settlements that are held in memory with their invoices.
  static let settlementsAtOnce: Int = 4_096
  /// Settlements are looked for in the log from so many days before their month on.
  private static let daysEarly: UInt64 = 32
  private static let dayMs: UInt64 = 86_400_000

  /// Only these institutions; all if it is empty.
  package var institutions: Set<String> = []
  /// Only this insurance.
  package var insurance: String?
  /// Only this fund. A month that was claimed for the pooled fund alone needs it for any other.
  package var fund: RecordFund?
  /// Receives reports of progress.
  package var progress: @Sendable (Words) -> Void = { _ in }
  /// The last day for an answer to a year's statements, as people wrote it.
  package var due: String?
  /// The handler's reasons why settlements that nothing tells apart are two treatments.
  package var distinct: DistinctTable = DistinctTable()
  /// Whether the step looks for settlements that may be of one treatment.
  var findsTwins: Bool = false
  /// Whether the steps take the year's clearings, and not its December.
  var isYear: Bool = false

  let session: Session
  /// The month's first day.
  let first: CalendarDate
  /// The province whose claims with other provinces are made, in the place of the institutions'.
  var clearedProvince: String?
  /// Gives the log's events of some namespaces, in the place of a node's stream.
  var log: (@Sendable (Set<String>) throws -> [AssetEvent])?
  /// Whether the months between provinces are left out.
  var isOfInstitutions: Bool = false
  /// The institutions whose adjustments are made beside their months.
  var adjusted: Set<String> = []

  /// - Parameter first: The month's first day.
  package init(_ first: CalendarDate, in session: Session) {
    self.first = first
    self.session = session
  }

  /// The month as yyyymm.
  var period: UInt32 { LedgerMonth(first).number }
  var year: UInt32 { LedgerMonth(first).year }
  var ledger: RemoteLedger { session.ledger }

  /// Reads the month's rows as they stand, and changes nothing.
  package func report() async throws -> MonthReport {
    try await report(isClaiming: false) { _ in }
  }

  /// Reads the month's rows in batches, and lets `takeSteps` act with each batch.
  func report(isClaiming: Bool, _ takeSteps: (inout [MonthRow]) async throws -> Void)
    async throws
    -> MonthReport
  {
    let (parties, claims) =
      try await isYear ? ([], claimsOfYear().values.flatMap(\.self)) : parties()
    var allRows: [MonthRow] = []
    var done = 0
    for batch in parties.chunks(of: Plan.claimsAtOnce) {
      var rows = try await rows(of: batch, isClaiming: isClaiming)
      try await markAgreements(in: &rows)
      try await takeSteps(&rows)
      allRows += rows
      done += batch.count
      progress("\(done) of \(parties.count) institutions and insurances")
    }
    // Adjustments and clearings follow, unless the step makes claims: it calculates them itself.
    let calculated = try await isClaiming ? [] : calculatedRows(among: claims)
    for var rows in calculated.chunks(of: Plan.claimsAtOnce) {
      try await takeSteps(&rows)
      allRows += rows
    }
    return MonthReport(shownPeriod, allRows)
  }

  /// The institutions and insurances that have settlements in the month, in the order of codes,
  /// and then the provinces, each after its earlier months that have changed.
  /// - Returns: Also the names of all institutions' claims that the log has since.
  private func parties() async throws -> ([Party], claims: [String]) {
    let agency = try await session.requireKeeper().organisation
    let standing = try await ledger.standing()
    if let fund, fund != .pooled { try await ledger.require(.benefits) }
    let settled = Settlements.list(of: "institution").namespace
    let claimed = Claims.list(of: "institution").namespace
    let between =
      standing.settings.has(.benefits) && !isOfInstitutions ? [SettlementContract.betweenLists] : []
    var byMonth: [ClaimFacts: Party] = [:]
    var claims: [ClaimList: [String]] = [:]
    try await scan(
      Set(([settled] + between).map { "\($0)/:\(period)" } + ["\(claimed)/:\(year)"]),
      each: { event in
        // A list's key begins with an institution, or two provinces, and ends with the insurance
        // and the time. Claims are listed by the year.
        let parts = event.asset.key.split(separator: ":").map(String.init)
        let isClaim = event.asset.namespace == claimed
        guard parts.count > 2, parts.last?.hasPrefix("\(isClaim ? year : period)") == true,
          insurance == nil || insurance == parts[parts.count - 2],
          let name = try? RecordListed(strict: event.details, limit: Limits.valueBytes).record
        else { return }
        guard !isClaim else {
          let list = ClaimList(institution: parts[0], insurance: parts[1])
          return claims[list, default: []].append(name)
        }
        let months =
          event.asset.namespace == settled
          ? [ClaimFacts(month: period, of: parts[0], parts[1], .pooled)]
          : ClaimFacts.sides(care: parts[0], home: parts[1], parts[2], in: period)
        for month in months where institutions.isEmpty || institutions.contains(month.institution) {
          byMonth[month, default: Party(month: month)].settlements.append(name)
        }
      })
    let parties = byMonth.values.filter { isOwn($0.month, of: agency, standing.registers) }.map {
      party in
      var party = party
      let list = ClaimList(institution: party.month.institution, insurance: party.month.insurance)
      party.claims = claims[list] ?? []
      return party
    }
    let withAdjustments = claims.filter { _, names in
      names.contains { CaseRecord(naming: $0) == .adjustment }
    }
    let known = adjusted.union(withAdjustments.map(\.key.institution))
      .union(parties.map(\.month.institution))
    if let missing = institutions.subtracting(known).min() {
      throw Objection("\(agency) pays no settlement of '\(missing)' in \(period): check the code")
    }
    let all = try await parties + changedMonths(beside: parties)
    return (all.sorted { $0.month.order < $1.month.order }, claims.values.flatMap(\.self))
  }

  /// Hands over the log's events that match the terms, from some days before the month on.
  /// - Parameter fromJanuary: Begins before the year, and not only before the month.
  func scan(_ terms: Set<String>, fromJanuary: Bool = false, each: (AssetEvent) -> Void)
    async throws
  {
    if let log { return try log(EventFilter(terms).namespaces).forEach(each) }
    let first = fromJanuary ? LedgerDay.first(of: year).date ?? first : first
    let beginMs = min(UInt64(max(0, first.daysSince1970)) * Self.dayMs, session.clock.nowMs())
    try await ledger.scan(
      terms, sinceMs: beginMs - min(beginMs, Self.daysEarly * Self.dayMs),
      progress: { progress("\($0) of \($1) entries of the log") }, each: each)
  }

  /// Whether the agency makes the claims of a month.
  private func isOwn(_ month: ClaimFacts, of agency: String, _ registers: Registers) -> Bool {
    let isBetween = month.business == .between
    if let clearedProvince { return isBetween && month.ownRegion == clearedProvince }
    // An institution that nobody pays stays in, so that its refusal is seen.
    return month.debtor.isOf(agency, registers) ?? !isBetween
  }

  /// One row for each party and fund that has money or claims.
  /// - Parameter isClaiming: The step makes claims. So it first has the ledger supply missing
  ///   funds, and compare settlements with their invoices again.
  func rows(of parties: [Party], isClaiming: Bool) async throws -> [MonthRow] {
    let standing = try await ledger.standing()
    let settings = standing.settings
    var (months, pooled, changed) = try await paired(
      parties, settings, isClaiming: isClaiming)
    // Comparing again may have changed some parties' sums, so these are read once more.
    if !changed.isEmpty {
      let again = try await paired(changed.map { parties[$0] }, settings, isClaiming: false)
      for (offset, index) in changed.enumerated() {
        months[index] = again.months[offset]
        pooled[index] = again.rows[offset]
      }
    }
    // Each fund's row starts as a copy of the pooled one, which has counted the settlements.
    var fundRows = zip(pooled, months).flatMap { row, months in
      months.filter { isWanted($0.facts.fund) }.map { row.of($0, isFurther: true) }
    }
    try await read(claims: parties.flatMap(\.claims), into: &fundRows)
    try await readOtherSides(into: &fundRows, standing)
    let closed = Set(
      pooled.filter { $0.month.isClaimedWithoutFunds && fund == nil }.map(\.month.facts))
    var rows: [MonthRow] = []
    var seen: Set<ClaimFacts> = []
    for row in fundRows {
      let party = row.month.facts.month(of: .pooled)
      guard isShown(row, isClosed: closed.contains(party)) else { continue }
      rows.append(row.of(row.month, isFurther: !seen.insert(party).inserted))
    }
    try await readDebts(into: &rows)
    try await readRegions(into: &rows)
    return rows
  }

  /// Whether the steps take this fund.
  func isWanted(_ candidate: RecordFund) -> Bool { fund == nil || fund == candidate }

  /// Whether a row belongs in the report.
  /// - Parameter isClosed: Its other funds may have been paid outside the ledger.
  private func isShown(_ row: MonthRow, isClosed: Bool) -> Bool {
    let isClaimed = row.open != nil || row.claims.contains(where: \.value.isGranted)
    let isDue = row.unclaimedFen != 0
    let isPooled = row.fund == nil
    guard row.isBetween else { return isPooled || isClaimed || (isDue && !isClosed) }
    guard row.period == period else {
      return isDue || row.claims.contains(where: \.value.isUnderWay)
    }
    let isClaimedByEitherSide = isClaimed || row.otherSideFen != nil
    let isClearedNow = clearedProvince != nil && isDue
    return isClaimedByEitherSide || isClearedNow || (isPooled && row.leftOutCount > 0)
  }

  /// Reads the parties' sums, and pairs their settlements with invoices.
  /// - Returns: Each party's months, its pooled row, and the parties whose sums may have changed.
  private func paired(_ parties: [Party], _ settings: ChainSettings, isClaiming: Bool)
    async throws -> (months: [[InstitutionMonth]], rows: [MonthRow], changed: [Int])
  {
    let reserves = settings.has(.reservations)
    let wanted = parties.map { $0.month.months(under: settings) }
    let months = try await ledger.months(wanted.flatMap(\.self)).chunks(
      of: wanted.first?.count ?? 1
    ).map(Array.init)
    var rows = months.compactMap(\.first).map(MonthRow.init)
    let changed = try await readSettlements(
      of: parties, into: &rows, settings, supplies: isClaiming
    ) {
      (pairs, rowIndices, likely) in
      guard isClaiming, reserves else { return [] }
      let indexed = zip(pairs, rowIndices).map { (pair: $0, row: $1) }
      let due = indexed.filter(\.pair.isComparedAgain)
      let likelyNames = Set(likely.map(\.name))
      do {
        try await session.linkCertain(likely)
        try await session.compareAgain(due.map(\.pair))
      } catch let fault as LedgerClientFault {
        // The pairs then stand as they did, and the rows name them.
        guard case .refused = fault else { throw fault }
        session.notify("\(fault)")
      }
      return (due + indexed.filter { likelyNames.contains($0.pair.name) }).map(\.row)
    }
    return (months, rows, changed.sorted())
  }

  /// Gives each row the lines that its open claim is due, as it is or will be assessed.
  func readRegions(into rows: inout [MonthRow]) async throws {
    guard try await ledger.standing().settings.has(.benefits) else { return }
    rows = try await session.each(of: rows) { session, row in
      var row = row
      guard case (let name, var claim)? = row.open, claim.status != .submitted else { return row }
      if claim.status == .accepted {
        claim = claim.assessed(
          by: .with { $0.grant(row.dueFen(of: claim), of: claim.facts, owing: row.debts) })
      }
      // The usual month has one claim, and needs no further request.
      let isFirst = row.month.claimedFen == 0 && !row.claims.contains(where: \.value.isGranted)
      let isPlain =
        isFirst && claim.setOffs.isEmpty && claim.facts.paysMonth && row.month.clearing == nil
      let settled = row.settled[claim.facts.fund]?.seen(from: name.placeOfRecord.province)
      if isPlain, let lines = settled?.dividing(claim.grantedFen) {
        row.regions = lines.bounded
      } else {
        row.regions = try await session.regions(of: claim, named: name)
      }
      return row
    }
  }

  /// Gives each row the debts that its claim sets off, or else must wait for.
  func readDebts(into rows: inout [MonthRow]) async throws {
    let debtors = Set(rows.map(\.month.debtor)).filter(\.facts.paysMonth)
    let settingOff = debtors.filter { !$0.isProvince }
    let entries = try await ledger.entries(of: Array(settingOff))
    let others = try await ledger.months(
      owedBy: Array(debtors.subtracting(settingOff)), before: period)
    let owed = Dictionary(grouping: others.map(\.month).filter { $0.excessFen > 0 }, by: \.debtor)
    rows = try await ledger.each(of: rows) { ledger, row in
      guard case let month = row.month, month.facts.paysMonth else { return row }
      var row = row
      row.debts = entries[month.debtor]
      row.owedMonth = owed[month.debtor]?.first { $0.period != month.period }
      row.recovery = try await ledger.recovery(repeatedBy: row)
      return row
    }
    try await readClearings(into: &rows)
  }

  /// Finds the late settlements of each row's month, and of the months whose debts it sets off.
  private func readClearings(into rows: inout [MonthRow]) async throws {
    let setOff = rows.flatMap { row in
      (row.open?.value.setOffs ?? []).map { row.month.debtor.month($0.period) }
    }
    let owed = try await setOff.isEmpty ? [] : ledger.months(setOff).filter { $0.clearing != nil }
    rows = try await ledger.each(of: rows) { ledger, row in
      var row = row
      let keptBack = row.claims.contains { $0.value.facts.askedFen > $0.value.coveredFen }
      if keptBack || row.unclaimedFen != 0 || row.open != nil || !row.month.lateEntries.isEmpty {
        row.take(try await ClearedMonth(row.month, on: ledger))
      }
      for month in owed where month.debtor == row.month.debtor {
        let objection = try await ClearedMonth(month, on: ledger)?.objection(isSetOff: true)
        if let objection { row.neverPaid = objection }
      }
      return row
    }
  }

  /// Gives each row the present state of its monthly claims among these.
  func read(claims names: [String], into rows: inout [MonthRow]) async throws {
    let rowIndices = Self.rowIndices(of: rows)
    for (name, claim) in try await ledger.read(ClaimState.self, names.map(Claims.asset)) {
      guard !claim.head.hasOrigin, let key = claim.facts.rowKey, let index = rowIndices[key] else {
        continue
      }
      if let known = rows[index].claims.firstIndex(where: { $0.name == name }) {
        rows[index].claims[known].value = claim
      } else {
        rows[index].claims.append((name, claim))
      }
    }
  }

  /// The index of the first row with each key.
  static func rowIndices(of rows: [MonthRow]) -> [ClaimFacts: Int] {
    Dictionary(zip(rows.map(\.key), 0...)) { first, _ in first }
  }
}

extension ClaimFacts {
  /// The order of a report's rows: institutions before provinces, and each by its codes.
  fileprivate var order: (Int, String, String, String, UInt32) {
    (business == .between ? 1 : 0, institution, insurance, careRegion, period)
  }
}
