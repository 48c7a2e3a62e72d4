package import BuiltinContracts
package import ChainWorkflows
package import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
package import LightVerifier
internal import Wire

/// A station's right to one operation. Each check throws a `FileFault`.
///
/// A stranger and a person who has no account get the same refusal, so it tells nothing of either.
package struct Permit: Sendable {
  /// A step with an entry of an account.
  package enum EntryStep: Sendable {
    case set(AccountStanding)
    case confirm(AccountChange.Entry)
    case end(AccountChange.Entry)
  }

  /// The operations that follow a phone number or a code to its account. The others take a number
  /// as it is, so a further tag must not bring a stranger's number into the scope.
  private static let lookups: Set<String> = ["findPerson", "personYear"]

  package let station: Station
  package let subject: StationMatter.Subject
  private let operation: String
  var session: Session

  /// - Parameter operation: The name of a desk's route.
  package init(for operation: String, at unit: String, in session: Session) async throws {
    station = try await Station(unit, in: session)
    guard let subject = StationMatter.subjects[operation], station.has(operation) else {
      throw FileFault(Station.noRight, "matter", operation)
    }
    self.subject = subject
    self.operation = operation
    self.session = session
  }

  /// - Parameter kind: The number of the entry's kind, or of the claim's business.
  package func scope(_ kind: Int? = nil) throws(FileFault) -> Station.Scope {
    try station.scope(of: StationMatter(operation: operation, kind: kind), on: session.today)
  }

  /// Refuses a field that would reach beyond the station's persons, whatever its value.
  package func refuse(field: String) throws(FileFault) { throw FileFault(Station.noRight, field) }

  package func check(_ owner: AccountOwner) async throws {
    let tags =
      try await Self.lookups.contains(operation) ? session.tags(of: owner) : ownTags(of: owner)
    try await check(accounts: tags.map(\.hex), scope())
  }

  package func ownTags(of owner: AccountOwner) async throws -> [Digest] {
    try await owner.ownTags(session.ledger.blindIndexes(for: session.identity))
  }

  /// - Parameter place: The region code of the account that is opened.
  package func check(newcomer owner: AccountOwner, in place: String?) async throws {
    guard !owner.isUnit else { throw FileFault(Station.unitEntry, "unit") }
    let scope = try scope()
    let isFree = try await session.accounts(of: owner).allSatisfy(scope.mayEnrol)
    try need(isFree && place.map(scope.isNear) != false)
  }

  /// - Parameter changes: Whether the request changes the account.
  package func check(account name: String, changes: Bool) async throws {
    if changes { _ = try await personsAccount(name) }
    try await check(accounts: [name], scope())
  }

  /// Checks the reading of an account or a record.
  package func check(reading asset: AssetID) async throws {
    guard asset.namespace != Accounts.name else {
      return try await check(accounts: [asset.key], scope())
    }
    try await check(records: [asset], mayBeNew: false, scope())
  }

  /// Whether a record of a person's list is that person's: a list also has others' records, such
  /// as those that the person paid.
  package func shows(_ record: ProvenValue, inList key: String) -> Bool {
    (try? scope())?.isAll == true || record.person.map(key.hasPrefix) == true
  }

  package func check(_ step: EntryStep, ofAccount name: String) async throws {
    try await check(step, in: personsAccount(name))
  }

  /// Checks a step with a claim, which may open its invoices.
  package func check(claim name: String) async throws {
    let claim = try await visible(Claims.asset(name)).flatMap { ClaimState(stored: $0.value) }
    // A stranger's claim does not tell its business.
    guard let facts = claim?.facts, let scope = try? scope(facts.business.rawValue) else {
      return try need(false)
    }
    let assets = [Claims.asset(name)] + facts.invoices.map(Invoices.asset)
    try await check(records: assets, mayBeNew: false, scope)
  }

  func check(_ step: EntryStep, in account: AccountState) throws(FileFault) {
    let (kind, number) = step.entry
    let scope = try scope(kind.rawValue)
    guard account.facts.type != .unitCode else { throw FileFault(Station.unitEntry, "unit") }
    guard !scope.isAll else { return }
    let known = (account.standings + account.changes).filter {
      $0.kind == kind && $0.number == number
    }
    var touched = known
    if case .set(let entry) = step {
      touched.append(entry)
      // Only the old unit proposes a move.
      let isMove = kind == .enrolment && entry.isOfMove && !known.contains { $0.status == .inForce }
      try need(!isMove && scope.isNear(entry.place))
    }
    guard kind == .enrolment else {
      return try need(scope.covers(account) && touched.allSatisfy { scope.isNear($0.place) })
    }
    if case .end = step, let move = known.first, move.isOfMove, move.status == .proposed {
      let sources = account.enrolments(from: scope.today).filter { $0.scope == move.scope }
      return try need((sources + [move]).contains(where: scope.covers))
    }
    try need(scope.mayEnrol(account) && !touched.isEmpty && touched.allSatisfy(scope.covers))
  }

  /// - Parameter names: The tags of one person or unit.
  package func check(accounts names: [String], _ scope: Station.Scope) async throws {
    guard !scope.isAll else { return }
    let stationTags = try await session.tags(of: .unit(station.unit)).map(\.hex)
    guard !names.contains(where: stationTags.contains) else { return }
    try await need(
      session.accounts(named: names).contains { account in
        guard account.facts.type == .unitCode else { return scope.covers(account) }
        return scope.reaches.contains(.region) && scope.region.regionContains(account.facts.place)
      })
  }

  /// Each record must be of a person within the scope.
  /// - Parameter mayBeNew: Whether a record that is not on the ledger passes.
  package func check(records assets: [AssetID], mayBeNew: Bool, _ scope: Station.Scope) async throws
  {
    guard !scope.isAll else { return }
    let values = try await visible(assets)
    try need(mayBeNew || values.count >= Set(assets).count)
    for person in Set(values.map(\.person)) {
      try await check(accounts: person.map { [$0] } ?? [], scope)
    }
  }

  package func visible(_ asset: AssetID) async throws -> ProvenValue? {
    try await visible([asset]).first
  }

  /// No node can be asked for a malformed name, and no record has one.
  private func visible(_ assets: [AssetID]) async throws -> [ProvenValue] {
    try await session.visible(assets.filter { AssetID(named: "\($0)") != nil }).values
  }

  func need(_ isWithinScope: Bool) throws(FileFault) {
    guard isWithinScope else { throw FileFault(Station.outOfScope, "unit", station.unit) }
  }

  private func personsAccount(_ name: String) async throws -> AccountState {
    let account = try await session.accounts(named: [name]).first
    try need(account != nil)
    guard let account, account.facts.type != .unitCode else {
      throw FileFault(Station.unitEntry, "unit")
    }
    return account
  }
}

extension ProvenValue {
  fileprivate var person: String? {
    subjects?.subjects.first { $0.part == .person }?.tag.octets.hex
  }
}

extension Permit.EntryStep {
  fileprivate var entry: AccountChange.Entry {
    switch self {
    case .set(let entry): (entry.kind, entry.number)
    case .confirm(let entry), .end(let entry): entry
    }
  }
}
