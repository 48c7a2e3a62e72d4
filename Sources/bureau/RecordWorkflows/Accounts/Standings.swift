package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
package import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

/// The entries that ever were in force for a person or unit, with the days for which they hold.
///
/// An account's value forgets old entries, and shows a withdrawn proposal as ended. So they are
/// taken from its trail.
package struct Standings: Sendable {
  /// For each insurance that comes with a basic one, the code of that basic insurance.
  private static let basic: [String: String] = [
    "320": "310", "330": "310", "510": "310", "392": "390",
  ]

  /// An entry that waits for a second person has the status `proposed`, and the first one as `by`.
  private var entries: [AccountStanding] = []
  /// The proposals that count only once they are confirmed.
  private var proposed: [AccountStanding] = []
  /// The entries that `suppose` has put in the place of the real ones, by day.
  private var supposed: [UInt32: [AccountStanding]] = [:]

  /// - Parameter trails: The events of each account, the oldest first.
  package init(trails: [[AssetEvent]] = []) {
    for trail in trails {
      var account = Standings()
      for event in trail { account.replay(event) }
      entries += account.entries
    }
  }

  package static func basicInsurance(of code: String) -> String { basic[code] ?? code }

  package func entries(_ kind: AccountStanding.Kind, on day: UInt32) -> [AccountStanding] {
    entries(on: day).filter { $0.kind == kind }
  }

  package func entries(on day: UInt32) -> [AccountStanding] {
    supposed[day] ?? entries.filter { $0.overlaps(day, day) }
  }

  /// Gives a day other entries, to learn whether an amount depends on them.
  package mutating func suppose(_ entries: [AccountStanding], on day: UInt32) {
    supposed[day] = entries
  }

  /// The days after a stay's admission on which an entry begins or has just ended, in order.
  package func changes(within stay: ClaimBill) -> [UInt32] {
    guard stay.admissionDate > 0 else { return [] }
    return Set(entries.flatMap { [$0.fromDate, Self.day($0.untilDate, plus: 1)] })
      .filter { stay.admissionDate < $0 && $0 <= stay.careDate }.sorted()
  }

  var isEmpty: Bool { entries.isEmpty }
  package var hasEntryOfOneAuthor: Bool { entries.contains { $0.status == .proposed } }
  package var knowsEnrolment: Bool { knows(.enrolment) }

  package func knows(_ kind: AccountStanding.Kind) -> Bool { entries.contains { $0.kind == kind } }

  /// The enrolment that lets the agency of a region pay from an insurance.
  package func enrolment(in insurance: String, of region: String, on day: UInt32)
    -> AccountStanding?
  {
    entries(.enrolment, on: day).last {
      [insurance, Self.basic[insurance], ""].contains($0.scope)
        && (region.regionContains($0.place) || $0.place.regionContains(region))
    }
  }

  /// Why nothing is due for a day of care; `nil` if the ledger knows no reason.
  package func obstacle(in insurance: String, of region: String, on day: UInt32) -> Refusal.Code? {
    if entries(.suspension, on: day).contains(where: { $0.bars(in: region, on: day) }) {
      return BenefitCause.suspended
    }
    let isEnrolled = !knowsEnrolment || enrolment(in: insurance, of: region, on: day) != nil
    return isEnrolled ? nil : BenefitCause.notEnrolled
  }

  /// The entries that name a person's groups: the benefits, and the chosen or only aid identity.
  package func groups(on day: UInt32) -> [AccountStanding] {
    let aid = entries(.aid, on: day)
    return entries(.benefit, on: day) + (aid.count == 1 ? aid : aid.filter(\.chosen).suffix(1))
  }

  /// The conditions that follow from a person's entries.
  /// - Parameters:
  ///   - careRegion: The institution's region code.
  ///   - policy: The policy's name, which begins with its region code.
  package func conditions(
    at institution: String, in careRegion: String, under policy: String, on day: UInt32
  )
    -> VisitConditions
  {
    var conditions = VisitConditions()
    let groupEntries = groups(on: day)
    conditions.groups = groupEntries.map(\.scope)
    if !groupEntries.contains(where: { $0.kind == .aid }) {
      conditions.doubtfulGroups = entries(.aid, on: day).map(\.scope)
    }
    if policy.regionContains(careRegion) {
      conditions.place = .local
    } else if !careRegion.regionContains(String(policy.prefix(6))) {
      // `nil` for a filing that does not say where it holds.
      let covers = entries(.filing, on: day).map { filing -> Bool? in
        guard filing.institution.isEmpty else { return filing.institution == institution }
        return filing.careRegion.map {
          $0.regionContains(careRegion) || careRegion.regionContains($0)
        }
      }
      conditions.place = covers.contains(true) ? .filed : covers.contains(nil) ? nil : .unfiled
    }
    return conditions
  }

  /// Replays one event of an account's trail.
  private mutating func replay(_ event: AssetEvent) {
    let today = CalendarDate(atMs: event.timeMs).number
    let step = AccountStandingStep(stored: event.details) ?? AccountStandingStep()
    switch event.operation {
    case "setStanding":
      guard let call = AccountSetStanding(stored: event.details), !call.standing.isOfPayee else {
        return
      }
      let entry = call.standing
      _ = takeProposal(entry.kind, entry.number)
      guard !entry.kind.needsAnother else { return proposed.append(entry) }
      // Any patient can have a filing for days to come.
      let hasOneAuthor = entry.kind.choosesRow && (entry.kind != .filing || entry.fromDate < today)
      enter(entry, aloneBy: hasOneAuthor ? call.operator : nil)
    case "adoptFiling":
      if let filing = AccountAdoptFiling(stored: event.details)?.standing { enter(filing) }
    case "confirmStanding":
      if let entry = takeProposal(step.kind, step.number) { return enter(entry) }
      guard
        let last = entries.lastIndex(where: { $0.kind == step.kind && $0.number == step.number }),
        step.operator.isEmpty || step.operator.lowercased() != entries[last].by.lowercased()
      else { return }
      entries[last].status = .inForce
    case "endStanding":
      _ = takeProposal(step.kind, step.number)
      end(on: today) { $0.kind == step.kind && $0.number == step.number }
    case "moveEnrolment":
      guard let next = takeProposal(.enrolment, step.number) else { return }
      end(on: Self.day(before: next.fromDate)) { $0.kind == .enrolment && $0.scope == next.scope }
      enter(next)
    default: break
    }
  }

  private mutating func takeProposal(_ kind: AccountStanding.Kind, _ number: String)
    -> AccountStanding?
  {
    proposed.firstIndex { $0.kind == kind && $0.number == number }.map { proposed.remove(at: $0) }
  }

  /// Adds an entry. It replaces an overlapping entry of the same kind, number and scope. If only
  /// the scope differs, the older entry ends on the day before the new one begins.
  /// - Parameter person: The entry's author, if a second person has yet to confirm it.
  private mutating func enter(_ entry: AccountStanding, aloneBy person: String? = nil) {
    func isSame(_ other: AccountStanding) -> Bool {
      other.kind == entry.kind && other.number == entry.number
        && other.overlaps(entry.fromDate, entry.untilDate == 0 ? .max : entry.untilDate)
    }
    entries.removeAll { isSame($0) && $0.scope == entry.scope }
    end(on: Self.day(before: entry.fromDate), where: isSame)
    entries.append(entry)
    entries[entries.count - 1].status = person == nil ? .inForce : .proposed
    entries[entries.count - 1].by = person ?? ""
  }

  private mutating func end(on day: UInt32, where ends: (AccountStanding) -> Bool) {
    entries.removeAll { ends($0) && $0.fromDate > day }
    for index in entries.indices where ends(entries[index]) && entries[index].overlaps(day, day) {
      entries[index].untilDate = day
    }
  }

  package static func day(before day: UInt32) -> UInt32 { Self.day(day, plus: -1) }

  package static func day(_ day: UInt32, plus days: Int) -> UInt32 {
    CalendarDate(number: day).map { CalendarDate(daysSince1970: $0.daysSince1970 + days).number }
      ?? 0
  }
}

extension AccountStanding {
  fileprivate func overlaps(_ first: UInt32, _ last: UInt32) -> Bool {
    fromDate <= last && (untilDate == 0 || first <= untilDate)
  }
}

extension RemoteLedger {
  /// The entries of the accounts that some tags name or lead to.
  /// - Returns: Also all tags of that person or unit, with the former ones of these accounts.
  package func standings(of tags: [Digest]) async throws -> (standings: Standings, tags: [Digest]) {
    guard !tags.isEmpty else { return (Standings(), []) }
    let targets = try await messages(
      AccountTagged.self, of: tags.map { AccountContract.tagged($0.hex) })
    var all = Set(tags.map(\.hex) + targets.compactMap { $0?.account }).subtracting([""])
    var trails: [[AssetEvent]] = []
    for (name, account) in try await read(AccountState.self, all.sorted().map(Accounts.asset))
    where !account.isAnnulled {
      all.formUnion(account.tags.filter { $0.kind == .former }.map(\.tag))
      let events = try await events(of: Accounts.asset(name), since: 0)
      let start = events.lastIndex { $0.operation == Annulment.method } ?? 0
      trails.append(Array(events[start...]))
    }
    return (
      Standings(trails: trails), all.sorted().compactMap { [UInt8](hex: $0).flatMap { Digest($0) } }
    )
  }
}

extension Session {
  /// The standings of institutions, by their codes.
  package func standings(ofUnits codes: [String]) async throws -> [String: Standings] {
    let codes = Set(codes).sorted()
    let found = try await each(of: codes) {
      try await $0.ledger.standings(of: $0.tags(of: .unit($1))).standings
    }
    return Dictionary(uniqueKeysWithValues: zip(codes, found))
  }
}
