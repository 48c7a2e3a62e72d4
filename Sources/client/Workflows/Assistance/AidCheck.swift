internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wire
package import Wording

/// Compares each aided person's own share of a year with the warning line of their aid identity
/// (医疗救助监测预警).
package struct AidCheck: Sendable {
  /// The amount of a settlement that counts as the person's own share.
  package enum Measure: String, CaseIterable, Sendable {
    /// 个人自付, as the settlement states it.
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
  }

  /// Accounts that are read at once.
  private static let accountsAtOnce: Int = 512

  /// Only these persons, by identity number; without any, all who have an aid entry.
  package var persons: [String] = []
  package var measure: Measure = .selfPaid
  /// Told how far the work has come.
  package var progress: @Sendable (Words) -> Void = { _ in }

  private let session: Session
  private let thresholds: String
  /// Today, or the last day of a year that is over.
  private let day: CalendarDate

  /// - Parameter thresholds: The publication whose codes are the identities.
  package init(year: Int, thresholds: String, in session: Session) throws {
    guard 2_000...session.today.year ~= year,
      let last = CalendarDate(year: year, month: 12, day: 31)
    else {
      throw Objection.usage("the year is \(year): give one from 2000 to \(session.today.year)")
    }
    self.session = session
    self.thresholds = thresholds
    day = min(last, session.today)
  }

  private var ledger: RemoteLedger { session.ledger }

  package func run() async throws -> Report {
    try await session.keeper()
    _ = try await ledger.existingRecord(Publications.asset(thresholds))
    let others = try await accounts()
    let names = others.keys.sorted()
    // A tag under one index key does not lead to the person's tag under another.
    let isPartial =
      try await ledger.blindIndexes(for: session.identity).count > 1 && persons.isEmpty
    var all: [Person] = []
    for (batch, number) in zip(names.chunks(of: Self.accountsAtOnce), 1...) {
      let accounts = try await ledger.read(AccountState.self, batch.map(Accounts.asset))
      all += try await compare(accounts, tags: others)
      progress("\(min(names.count, number * Self.accountsAtOnce)) of \(names.count) accounts")
    }
    for place in all.indices where isPartial && all[place].verdict == .within {
      all[place].verdict = .notCompared
      all[place].reason =
        "the chain's index key was replaced: name the person to see all settlements"
    }
    let listed = all.filter { $0.verdict != .within || !persons.isEmpty }
    return Report(
      date: day.number, over: all.count { $0.verdict == .over },
      within: all.count { $0.verdict == .within },
      notCompared: all.count { $0.verdict == .notCompared },
      persons: listed.sorted { ($1.overFen, $0.account) < ($0.overFen, $1.account) })
  }

  /// The accounts to compare; those of named persons with their tags under all index keys.
  private func accounts() async throws -> [String: [String]] {
    var names: [String: [String]] = [:]
    for person in persons {
      let name = try await session.account(of: .person(person))
      _ = try await ledger.existingRecord(Accounts.asset(name))
      names[name] = try await session.tags(of: .person(person)).map(\.hex)
    }
    guard persons.isEmpty else { return names }
    try await ledger.scan(
      [Accounts.name], sinceMs: 0, progress: { progress("\($0) of \($1) entries of the log") },
      each: { event in
        guard event.operation == AccountMethods.setStanding.name,
          let call = try? AccountSetStanding(strict: event.details, limit: Limits.valueBytes),
          call.standing.kind == .aid
        else { return }
        names[event.asset.key] = []
      })
    return names
  }

  private func compare(_ accounts: Named<AccountState>, tags others: [String: [String]])
    async throws -> [Person]
  {
    let aided = accounts.map { name, account in
      let former = account.tags.filter { $0.kind == .former }.map(\.tag)
      let tags = Set([name] + former + others[name, default: []]).compactMap { [UInt8](hex: $0) }
      return (name: name, tags: tags, entries: entries(of: account))
    }.filter { !$0.entries.isEmpty || !persons.isEmpty }
    let codes = Set(aided.flatMap(\.entries).map(\.scope)).subtracting([""]).sorted()
    let terms = try await ledger.publishedTerms(
      of: codes.map { RecordNumber.of($0) }, in: thresholds, on: day
    ).terms
    var lines: [String: Int64] = [:]
    for (code, term) in zip(codes, terms) {
      if case .threshold(let threshold) = term?.what { lines[code] = threshold.most }
    }
    let books = try await ReadAhead(aided.flatMap { lists(of: $0.tags) }, on: ledger)
    var compared: [Person] = []
    for (name, tags, entries) in aided {
      let listed = try await books.listed(in: lists(of: tags))
      let settlements = try await ledger.read(SettlementState.self, listed.map(Settlements.asset))
      compared.append(
        try await verdict(name, entries, own(settlements, of: tags), lines: lines))
    }
    return compared
  }

  /// The settlements in force of the year that still name the person: a list keeps the events of
  /// those that were corrected to somebody else.
  private func own(_ settlements: Named<SettlementState>, of tags: [[UInt8]])
    async throws -> [SettlementFacts]
  {
    let current = settlements.filter { $1.isInForce && Int($1.facts.date / 10_000) == day.year }
    let values = try await ledger.allValues(of: current.map { Settlements.asset($0.name) })
    return zip(current, values).filter { _, value in
      value?.subjects?.subjects.contains { $0.part == .person && tags.contains($0.tag.octets) }
        ?? false
    }.map(\.0.value.facts)
  }

  private func verdict(
    _ name: String, _ entries: [AccountStanding],
    _ settlements: [SettlementFacts], lines: [String: Int64]
  ) -> Person {
    var person = Person(account: name)
    person.settlements = settlements.count
    person.ownFen = settlements.reduce(0) { $0 &+ (measure == .paid ? $1.paidFen : $1.selfPaidFen) }
    let chosen = entries.count == 1 ? entries : entries.filter(\.chosen)
    person.number = (chosen.first ?? entries.first)?.number ?? ""
    person.place = (chosen.first ?? entries.first)?.place ?? ""
    guard chosen.count == 1, let identity = chosen.first?.scope else {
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
    let unstated = settlements.filter { measure == .selfPaid && $0.selfPaidFen == 0 }
    let open = unstated.reduce(0) { $0 &+ $1.paidFen }
    guard person.overFen > 0 || person.ownFen &+ open <= line else {
      person.reason =
        "the person paid \(Fen(rawValue: open)) yuan in settlements that state no 个人自付: "
        + "use the measure 'paid'"
      return person
    }
    person.verdict = person.overFen > 0 ? .over : .within
    return person
  }

  /// The aid entries that hold on the day. An entry that ends today has ended.
  private func entries(of account: AccountState) -> [AccountStanding] {
    account.standings.filter {
      $0.kind == .aid && ($0.status == .inForce || $0.status == .ended && day < session.today)
        && $0.fromDate <= day.number && ($0.untilDate == 0 || day.number <= $0.untilDate)
    }
  }

  private func lists(of tags: [[UInt8]]) -> [AssetID] {
    tags.map { Records.list(of: Settlements.name, tag: $0, year: UInt32(day.year)) }
  }
}

extension SettlementFacts {
  fileprivate var paidFen: Int64 { accountFen + cashFen }
}
