internal import BuiltinContracts
internal import Clocks
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wire
package import Wording

/// A month of all institutions that the member's agency pays, in all insurances (统一审核结算).
///
/// Each operation finds its next steps on the ledger, so repeating it resumes it.
package struct WholeMonth: Sendable {
  /// An institution and an insurance, with the records that the log names for them.
  struct Party: Sendable {
    let institution: String
    let insurance: String
    var settlements: [String] = []
    var claims: [String] = []
  }

  /// Claims under one signature: their derived assets fit an organisation's share of a block.
  static let claimsAtOnce: Int = 256
  /// Settlements that are held in memory with their invoices.
  private static let settlementsAtOnce: Int = 4_096
  /// Settlements are looked for in the log from so many days before their month on.
  private static let daysEarly: UInt64 = 32
  private static let dayMs: UInt64 = 86_400_000

  /// Only these institutions; all if it is empty.
  package var institutions: Set<String> = []
  /// Only this insurance.
  package var insurance: String?
  /// Told how far the work has come.
  package var progress: @Sendable (Words) -> Void = { _ in }

  let session: Session
  let first: CalendarDate

  /// - Parameter first: The month's first day.
  package init(_ first: CalendarDate, in session: Session) {
    self.first = first
    self.session = session
  }

  var period: UInt32 { first.number / 100 }
  var ledger: RemoteLedger { session.ledger }

  /// How the month stands. It changes nothing.
  package func report() async throws -> MonthReport {
    try await report(comparingAgain: false) { _ in }
  }

  /// Reads the month's rows in batches, and lets `work` take steps with each batch.
  func report(comparingAgain: Bool, _ work: (inout [MonthRow]) async throws -> Void) async throws
    -> MonthReport
  {
    let parties = try await parties()
    var all: [MonthRow] = []
    for batch in parties.chunks(of: Self.claimsAtOnce) {
      var rows = try await rows(of: batch, comparingAgain: comparingAgain)
      try await work(&rows)
      all += rows
      progress("\(all.count) of \(parties.count) institutions and insurances")
    }
    return MonthReport(period, all)
  }

  /// The institutions and insurances that have settlements in the month, in the order of codes.
  func parties() async throws -> [Party] {
    let agency = try await session.keeper().organisation
    let registers = try await ledger.standing().registers
    let settled = Settlements.list(of: "institution").namespace
    let claimed = Claims.list(of: "institution").namespace
    let beginMs = min(UInt64(max(0, first.daysSince1970)) * Self.dayMs, session.clock.nowMs())
    var found: [[String]: Party] = [:]
    try await ledger.scan(
      [settled, claimed], sinceMs: beginMs - min(beginMs, Self.daysEarly * Self.dayMs),
      progress: { progress("\($0) of \($1) entries of the log") },
      each: { event in
        let parts = event.asset.key.split(separator: ":").map(String.init)
        let isClaim = event.asset.namespace == claimed
        guard parts.count == 3, parts[2].hasPrefix("\(isClaim ? period / 100 : period)"),
          institutions.isEmpty || institutions.contains(parts[0]),
          insurance ?? parts[1] == parts[1],
          let name = try? RecordListed(strict: event.details, limit: Limits.valueBytes).record
        else { return }
        let new = Party(institution: parts[0], insurance: parts[1])
        if isClaim {
          found[[parts[0], parts[1]], default: new].claims.append(name)
        } else {
          found[[parts[0], parts[1]], default: new].settlements.append(name)
        }
      })
    let parties = found.values.filter { party in
      // An institution that nobody pays stays in, so that its refusal is seen.
      let payer = registers.register("agency", for: party.institution)
      let isOwn = payer.map { $0.chain.isEmpty && registers.speaks(agency, for: $0.organisation) }
      return !party.settlements.isEmpty && isOwn ?? true
    }
    if let missing = institutions.subtracting(parties.map(\.institution)).min() {
      throw Objection("\(agency) pays no settlement of '\(missing)' in \(period): check the code")
    }
    return parties.sorted { ($0.institution, $0.insurance) < ($1.institution, $1.insurance) }
  }

  /// - Parameter comparingAgain: First does for all what `claim month` does for one institution.
  func rows(of parties: [Party], comparingAgain: Bool) async throws -> [MonthRow] {
    let reserves = try await ledger.hasReservations()
    var rows = try await ledger.months(parties.map { ($0.institution, $0.insurance, period) })
      .map(MonthRow.init)
    try await read(claims: parties.flatMap(\.claims), into: &rows)
    try await readDebts(into: &rows)
    var moved: Set<Int> = []
    try await readPairs(of: parties, into: &rows, reserves: reserves) { pairs, places, likely in
      guard comparingAgain, reserves else { return }
      let due = zip(pairs, places).filter { $0.0.isComparedAgain }
      let unnamed = Set(likely.map(\.name))
      moved.formUnion((due + zip(pairs, places).filter { unnamed.contains($0.0.name) }).map(\.1))
      do {
        try await session.linkCertain(likely)
        try await session.compareAgain(due.map(\.0))
      } catch let fault as LedgerClientFault {
        // The pairs then stand as they did, and the rows name them.
        guard case .refused = fault else { throw fault }
        session.notify("\(fault)")
      }
    }
    guard !moved.isEmpty else { return rows }
    let places = moved.sorted()
    let again = try await self.rows(of: places.map { parties[$0] }, comparingAgain: false)
    for (place, row) in zip(places, again) { rows[place] = row }
    return rows
  }

  private func readDebts(into rows: inout [MonthRow]) async throws {
    let debtors = rows.map(\.month.debtor)
    let entries = try await ledger.entries(of: debtors)
    let setsOff = try await ledger.standing().settings.has(.debts)
    let earlier = setsOff ? [] : try await ledger.months(owedBy: debtors, before: period)
    let owed = Dictionary(
      grouping: earlier.map(\.month).filter { $0.unclaimedFen < 0 }, by: \.debtor)
    for (place, debtor) in debtors.enumerated() {
      (rows[place].debts, rows[place].owedMonth) = (entries[debtor], owed[debtor]?.first)
      rows[place].recovery = try await ledger.recovery(repeatedBy: rows[place])
    }
  }

  /// Gives each row the present state of its monthly claims among these.
  func read(claims names: [String], into rows: inout [MonthRow]) async throws {
    let places = Self.places(of: rows)
    for (name, claim) in try await ledger.read(ClaimState.self, names.map(Claims.asset)) {
      let facts = claim.facts
      guard facts.business == .month, facts.period == period,
        let place = places[[facts.institution, facts.insurance]]
      else { continue }
      if let known = rows[place].claims.firstIndex(where: { $0.name == name }) {
        rows[place].claims[known].value = claim
      } else {
        rows[place].claims.append((name, claim))
      }
    }
  }

  /// Counts each row's settlements by their invoices.
  /// - Parameter seen: Told each batch of pairs, with the places of their rows.
  private func readPairs(
    of parties: [Party], into rows: inout [MonthRow], reserves: Bool,
    seen: ([SettlementPairing], [Int], [LikelyPair]) async throws -> Void
  ) async throws {
    let places = Self.places(of: rows)
    let releasesAny = try await ledger.standing().settings.has(.originReservations)
    var known: Set<String> = []
    func read(_ names: [String]) async throws {
      for names in names.filter({ known.insert($0).inserted }).chunks(of: Self.settlementsAtOnce) {
        let settlements = try await ledger.read(SettlementState.self, names.map(Settlements.asset))
          .filter { $1.isInForce && !$1.head.hasOrigin && $1.facts.date / 100 == period }
          .filter { places[[$1.facts.institution, $1.facts.insurance]] != nil }
        let pairs = try await ledger.pairs(of: settlements)
        let own = settlements.compactMap { places[[$1.facts.institution, $1.facts.insurance]] }
        let alone = pairs.filter { reserves && $0.invoice == nil }
        let likely = try await ledger.likelyPairs(
          of: alone.map { ($0.name, $0.settlement) }, doubtsNames: releasesAny)
        var doubts = try await ledger.recordedTwice(among: reserves ? pairs : [])
        try await doubts.merge(session.reimbursedBefore(among: pairs)) { $1 }
        for pair in likely { doubts[pair.name] = pair.words }
        for (pair, place) in zip(pairs, own) {
          rows[place].add(pair, reserves: reserves)
          if let doubt = doubts[pair.name] ?? pair.reversal { rows[place].doubt = doubt }
        }
        try await seen(pairs, own, likely)
      }
    }
    try await read(parties.flatMap(\.settlements))
    // The proven lists count the settlements, and name those that the log did not.
    let short = rows.filter {
      $0.pairs.agree + $0.pairs.differ + $0.pairs.notCompared < $0.month.count
    }
    try await read(ledger.listed(in: short.flatMap { $0.month.days.map(\.list) }))
  }

  private static func places(of rows: [MonthRow]) -> [[String]: Int] {
    Dictionary(zip(rows.map { [$0.institution, $0.insurance] }, 0...)) { first, _ in first }
  }
}
