internal import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Cryptography
package import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
package import Wording

/// Compares each person's own share of a year with the warning line of their aid identity, or with
/// that of everybody (医疗救助监测预警).
package struct AidCheck: Sendable {
  /// The amount of a visit that counts as the person's own share, less the grants of claims.
  package enum Measure: String, CaseIterable, Codable, Sendable {
    /// The eligible amount less all funds; 个人自付 for a settlement that states no eligible amount.
    case eligible
    /// 个人自付, as the settlement states it or the claim calculates it; else as `eligible`.
    case selfPaid
    /// 个人账户支付 and 个人现金支付.
    case paid
  }

  package struct Person: Encodable, Sendable {
    package enum Verdict: String, Encodable, CaseIterable, Sendable {
      case over = "OVER"
      case notCompared = "NOT_COMPARED"
      case within = "WITHIN"
    }

    package let account: String
    /// The number and the region of the aid entry, by which its authority knows the person.
    package var number: String = ""
    package var place: String = ""
    package var identity: String = ""
    package var verdict: Verdict = .notCompared
    package var settlements: Int = 0
    package var ownFen: Int64 = 0
    package var lineFen: Int64?
    package var overFen: Int64 = 0
    /// Why the person is not compared.
    package var reason: Words?
  }

  package struct Report: Encodable, Sendable {
    /// The day whose identities and lines count, yyyymmdd.
    package let date: UInt32
    package let over: Int
    package let within: Int
    package let notCompared: Int
    /// The largest excess first. Persons within their line are listed only if they were named.
    package let persons: [Person]
    /// How far the list has come, if the step was about one.
    package internal(set) var list: ListStage?
  }

  /// The steps by which a list reaches its recipient.
  package enum ListStage: String, Encodable, CaseIterable, Sendable {
    case issued = "ISSUED"
    case released = "RELEASED"
    case shared = "SHARED"
  }

  /// A person with all that a list needs of them.
  struct Compared: Sendable {
    var person: Person
    let tags: [Digest]
    /// Whether they have an aid identity, or are the province's own and had a visit.
    let isInScope: Bool
    /// A settlement or invoice that names them.
    let paper: AssetID?
  }

  /// The code of the threshold for persons without an aid identity.
  private static let everybody: String = "全体"
  /// Accounts that are read at once.
  private static let accountsAtOnce: Int = 512

  /// Only these persons, by identity number; without any, all for whom there is a threshold.
  package var persons: [String] = []
  package var measure: Measure = .selfPaid
  /// Receives reports of the check's progress.
  package var progress: @Sendable (Words) -> Void = { _ in }

  let session: Session
  let thresholds: String
  /// The day of the check, or the last day of a year that was over by then.
  let day: CalendarDate
  private let checkedOn: CalendarDate

  /// - Parameters:
  ///   - thresholds: The publication whose codes are the identities.
  ///   - today: The day of an earlier check that this one repeats.
  package init(year: Int, thresholds: String, on today: CalendarDate? = nil, in session: Session)
    throws
  {
    checkedOn = today ?? session.today
    guard 2_000...max(2_000, checkedOn.year) ~= year,
      let last = CalendarDate(year: year, month: 12, day: 31)
    else {
      throw Objection.usage("the year is \(year): give one from 2000 to \(session.today.year)")
    }
    self.session = session
    self.thresholds = thresholds
    day = min(last, checkedOn)
  }

  private var ledger: RemoteLedger { session.ledger }

  package func run() async throws -> Report { report(of: try await everybody()) }

  func report(of compared: [Compared]) -> Report {
    let all = compared.filter(\.isInScope).map(\.person)
    let listed = all.filter { $0.verdict != .within || !persons.isEmpty }
    return Report(
      date: day.number, over: all.count { $0.verdict == .over },
      within: all.count { $0.verdict == .within },
      notCompared: all.count { $0.verdict == .notCompared },
      persons: listed.sorted { ($1.overFen, $0.account) < ($0.overFen, $1.account) })
  }

  func everybody() async throws -> [Compared] {
    try await session.requireKeeper()
    _ = try await ledger.existingRecord(Publications.asset(thresholds))
    let common = try await lines(of: [Self.everybody])
    let furtherTags = try await accounts(ofEverybody: !common.isEmpty)
    let names = furtherTags.keys.sorted()
    // A tag under one index key does not lead to the person's tag under another.
    let isPartial =
      try await ledger.blindIndexes(for: session.identity).count > 1 && persons.isEmpty
    var all: [Compared] = []
    for (batch, number) in zip(names.chunks(of: Self.accountsAtOnce), 1...) {
      all += try await compare(batch, tags: furtherTags, common: common)
      progress("\(min(names.count, number * Self.accountsAtOnce)) of \(names.count) accounts")
    }
    for index in all.indices where isPartial && all[index].person.verdict == .within {
      all[index].person.verdict = .notCompared
      all[index].person.reason =
        "the chain's index key was replaced: name the person to see all settlements"
    }
    return all
  }

  /// The accounts to compare, each with further tags of its person. A person who has none is named
  /// by their tag.
  private func accounts(ofEverybody: Bool) async throws -> [String: [String]] {
    let named = try await session.each(of: persons) { session, person in
      let name = try await session.account(of: .person(person))
      if !ofEverybody { _ = try await session.ledger.existingRecord(Accounts.asset(name)) }
      return (name, try await session.tags(of: .person(person)).map(\.hex))
    }
    var names: [String: [String]] = Dictionary(named) { $1 }
    guard persons.isEmpty else { return names }
    let kinds = ofEverybody ? [Settlements.name, Claims.name] : []
    let lists = kinds.map { Records.list(of: $0, tag: [], year: 0).namespace }
    var treated: Set<String> = []
    try await ledger.scan(
      Set([Accounts.name] + lists), sinceMs: 0,
      progress: { progress("\($0) of \($1) entries of the log") },
      each: { event in
        if lists.contains(event.asset.namespace) {
          let parts = event.asset.key.split(separator: ":")
          if parts.count == 2, Int(parts[1]) ?? 0 >= day.year { treated.insert(String(parts[0])) }
        }
        guard event.operation == AccountMethods.setStanding.name,
          let call = try? AccountSetStanding(strict: event.details, limit: Limits.valueBytes),
          call.standing.kind == .aid
        else { return }
        names[event.asset.key] = []
      })
    let tags = treated.sorted()
    let tagged = try await ledger.messages(AccountTagged.self, of: tags.map(AccountContract.tagged))
    for (tag, account) in zip(tags, tagged.map { $0?.account ?? "" }) {
      names[account.isEmpty ? tag : account, default: []].append(tag)
    }
    return names
  }

  /// The thresholds that some identities have on the day.
  private func lines(of codes: [String]) async throws -> [String: Int64] {
    let terms = try await ledger.publishedTerms(
      of: codes.map { RecordNumber.of($0) }, in: thresholds, on: day
    ).terms
    var lines: [String: Int64] = [:]
    for (code, term) in zip(codes, terms) {
      if case .threshold(let threshold) = term?.what { lines[code] = threshold.most }
    }
    return lines
  }

  private func compare(
    _ names: [String], tags furtherTags: [String: [String]], common: [String: Int64]
  )
    async throws -> [Compared]
  {
    let accounts = try await ledger.messages(AccountState.self, of: names.map(Accounts.asset))
    let all = zip(names, accounts.map { $0 ?? AccountState() }).map { name, account in
      let former = account.tags.filter { $0.kind == .former }.map(\.tag)
      let tags = Set([name] + former + furtherTags[name, default: []]).sorted().compactMap {
        [UInt8](hex: $0).flatMap { Digest($0) }
      }
      return (name: name, tags: tags, entries: entries(of: account))
    }
    let codes = Set(all.flatMap(\.entries).map(\.scope)).subtracting([""]).sorted()
    let lines = try await lines(of: codes).merging(common) { own, _ in own }
    let known = try await ReadAhead(all.flatMap { lists(of: $0.tags) }, on: ledger)
    return try await session.each(of: all) { session, person in
      let (name, tags, entries) = person
      let isNamed = !entries.isEmpty || !persons.isEmpty
      var books = PatientBooks(tags: tags)
      if isNamed || !common.isEmpty,
        try await known.bytes(of: lists(of: tags)).contains(where: { $0 != nil })
      {
        try await books.readYears(from: UInt32(day.year), in: session)
      }
      let visits = books.year.visits.filter {
        !$0.isEnded && LedgerDay($0.careDate).year == day.year
      }
      return Compared(
        person: verdict(name, entries, visits, lines: lines), tags: tags,
        isInScope: isNamed || visits.contains { !$0.isOfVisitor }, paper: visits.last?.paper)
    }
  }

  /// The own share, and the money of which the settlements do not say whether it is 个人自付. Each
  /// treatment adds what the patient bore less what claims granted for it, and never less than 0.
  private func shares(of visits: [PersonYear.Visit]) -> (ownFen: Int64, openFen: Int64) {
    // Claims of two insurances make two visits of one treatment.
    let treatments = Dictionary(grouping: visits) { visit in
      let bill = visit.lines.first?.bill ?? ClaimBill()
      return visit.settlement?.name ?? (bill.settlement.isEmpty ? bill.invoice : bill.settlement)
    }
    return treatments.values.reduce(into: (0, 0)) { sums, visits in
      let granted = visits.map(\.granted.fen).sum
      if let fen = visits[0].borneFen(by: measure) {
        sums.ownFen &+= max(0, fen - granted)
      } else {
        sums.openFen &+= max(0, (visits[0].borneFen(by: .paid) ?? 0) - granted)
      }
    }
  }

  /// Compares a person's own share with the line of their aid identity. The person is not compared
  /// if the money of unknown kind alone would decide the verdict.
  private func verdict(
    _ name: String, _ entries: [AccountStanding], _ visits: [PersonYear.Visit],
    lines: [String: Int64]
  ) -> Person {
    var person = Person(account: name)
    let (ownFen, openFen) = shares(of: visits)
    person.settlements = visits.count { $0.settlement != nil }
    person.ownFen = ownFen
    let chosen = entries.count == 1 ? entries : entries.filter(\.chosen)
    person.number = (chosen.first ?? entries.first)?.number ?? ""
    person.place = (chosen.first ?? entries.first)?.place ?? ""
    let common = entries.isEmpty && lines[Self.everybody] != nil ? Self.everybody : nil
    guard let identity = chosen.count == 1 ? chosen.first?.scope : common else {
      person.reason =
        entries.isEmpty
        ? "the person has no aid identity on \(day)"
        : "of \(entries.count) aid identities none is chosen: run 'account set aid' with --chosen"
      return person
    }
    person.identity = identity
    guard let line = lines[identity] else {
      person.reason = "\(thresholds) has no threshold for '\(identity)' on \(day)"
      return person
    }
    person.lineFen = line
    person.overFen = max(0, person.ownFen &- line)
    guard person.overFen > 0 || person.ownFen &+ openFen <= line else {
      person.reason =
        "the person paid \(Fen(rawValue: openFen)) yuan in settlements that state no 个人自付: "
        + "use the measure 'paid'"
      return person
    }
    person.verdict = person.overFen > 0 ? .over : .within
    return person
  }

  /// The aid entries that hold on the day. An entry that ends today has ended.
  private func entries(of account: AccountState) -> [AccountStanding] {
    account.standings.filter { entry in
      let isValid = entry.status == .inForce || (entry.status == .ended && day < checkedOn)
      let hasBegun = entry.fromDate <= day.number
      let hasExpired = entry.untilDate != 0 && entry.untilDate < day.number
      return entry.kind == .aid && isValid && hasBegun && !hasExpired
    }
  }

  func lists(of tags: [Digest]) -> [AssetID] {
    PatientBooks.lists(of: tags, from: UInt32(day.year), to: session.today).map(\.asset)
  }
}

extension PersonYear.Visit {
  /// Whether another province insures its patient, and so watches over them.
  fileprivate var isOfVisitor: Bool {
    guard lines.isEmpty, let state = settlement?.state else { return false }
    return state.facts.isOfVisitor && !state.head.hasOrigin
  }

  fileprivate var paper: AssetID? {
    settlement.map { Settlements.asset($0.name) }
      ?? lines.first.map { Invoices.asset($0.bill.invoice) }
  }

  /// The patient's share before any claim; `nil` if nothing states it.
  fileprivate func borneFen(by measure: AidCheck.Measure) -> Int64? {
    let isKnown = !lines.isEmpty || settlement?.eligibleFen != nil
    let uncoveredFen = isKnown ? eligibleFen.map { $0 - paid.fen - otherFundsFen } : nil
    if measure == .eligible, let uncoveredFen { return uncoveredFen }
    if lines.count <= 1, let facts = settlement?.state.facts {
      if measure == .paid { return facts.accountFen + facts.cashFen }
      if facts.selfPaidFen != 0 { return facts.selfPaidFen }
    }
    let costs = lines.map {
      measure == .paid ? $0.invoice.facts.amountFen : $0.bill.eligibleFen + $0.bill.classBFen
    }
    return lines.isEmpty ? uncoveredFen : costs.sum - paid.fen - otherFundsFen
  }
}
