internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// A unit whose staff handle matters at a bureau's desk (基层站点), with its rights of today.
///
/// - Source: docs/spec/41-desk.md, "Stations".
package struct Station: Sendable {
  /// The persons and entries for which one matter may be handled.
  package struct Scope: Sendable {
    let unit: String
    let region: String
    let reaches: Set<RightsTable.Reach>
    let today: LedgerDay
  }

  static let notAdmitted: Refusal.Code = Refusal.Code(
    "station.not_admitted",
    "the unit needs exactly one station entry in force, whose scope is its channel: ask its bureau")
  static let noAgreement: Refusal.Code = Refusal.Code(
    "station.no_agreement", "none of the unit's agreements is in force: ask its bureau to renew one"
  )
  static let noRule: Refusal.Code = Refusal.Code(
    "station.no_rule",
    "the unit's region has no table of rights in force: publish and approve the next one")
  static let noRight: Refusal.Code = Refusal.Code(
    "station.no_right", "the unit's roles do not have this matter on its channel: ask its bureau")
  static let outOfScope: Refusal.Code = Refusal.Code(
    "station.out_of_scope",
    "the person or entry is outside the unit's scope: refer the person to their own unit or bureau")
  static let newCode: Refusal.Code = Refusal.Code(
    "station.new_code",
    "a station gives no account an insured person's code: leave it out, or ask the bureau to "
      + "enter it first")
  static let unitEntry: Refusal.Code = Refusal.Code(
    "station.unit_entry", "a station changes no unit's account: ask its bureau")

  /// The unit's code, in the spelling of its tag.
  package let unit: String
  package let channel: String
  let region: String
  private let rights: [StationMatter: Set<RightsTable.Reach>]

  /// Reads the unit's entries and its region's table of rights.
  /// - Throws: A `FileFault` for a unit that may not work today.
  package init(_ code: String, in session: Session) async throws {
    unit = BlindIndex.normalised(code)
    let assets = try await session.tags(of: .unit(code)).map { Accounts.asset($0.hex) }
    let (name, account) =
      try await session.ledger.read(AccountState.self, assets).first ?? ("", AccountState())
    let today = LedgerDay(session.today)
    // Another region's authority can write into the account too.
    let entries = account.standings.filter {
      $0.holds(from: today) && $0.fromDate <= today.number
        && $0.place.regionOverlaps(account.facts.place)
    }
    let stations = entries.filter { $0.kind == .station }
    guard stations.count == 1, let station = stations.first, !station.scope.isEmpty else {
      throw FileFault(Self.notAdmitted, "unit", code)
    }
    guard try await session.isConfirmed(station, in: Accounts.asset(name)) else {
      throw FileFault(Self.unconfirmed, "number", station.number)
    }
    if !entries.contains(where: { $0.kind == .agreement }) {
      // The account's value forgets entries that ended long ago.
      let past = try await session.ledger.standings(of: session.tags(of: .unit(code))).standings
      guard !past.knows(.agreement), !account.standings.contains(where: { $0.kind == .agreement })
      else { throw FileFault(Self.noAgreement, "unit", code) }
    }
    guard let table = try await RightsTable.inForce(in: station.place, session) else {
      throw FileFault(Self.noRule, "region", station.place)
    }
    channel = station.scope
    region = station.place
    rights = table.rights(of: entries.filter { $0.kind == .right }.map(\.scope), on: station.scope)
  }

  /// Whether it has an operation, for any kind of entry or claim.
  package func has(_ operation: String) -> Bool {
    rights.keys.contains { $0.operation == operation }
  }

  func scope(of matter: StationMatter, on day: CalendarDate) throws(FileFault) -> Scope {
    guard let reaches = rights[matter] else { throw FileFault(Self.noRight, "matter", "\(matter)") }
    return Scope(unit: unit, region: region, reaches: reaches, today: LedgerDay(day))
  }
}

extension Station.Scope {
  var isAll: Bool { reaches.contains(.all) }

  func covers(_ enrolment: AccountStanding) -> Bool {
    let isInUnit = reaches.contains(.unit) && enrolment.isOf(unit)
    let isInRegion = reaches.contains(.region) && region.regionContains(enrolment.place)
    return isAll || isInUnit || isInRegion
  }

  /// A proposal does not count: a station could make one for a stranger.
  func covers(_ account: AccountState) -> Bool {
    isAll || account.enrolments(from: today).contains(where: covers)
  }

  /// Whether the person is within the scope, or is enrolled nowhere.
  func mayEnrol(_ account: AccountState) -> Bool {
    covers(account) || account.enrolments(from: today).isEmpty
  }

  /// Whether a region contains the station's region or lies in it. The scope 全部 takes any region.
  func isNear(_ place: String) -> Bool { isAll || region.regionOverlaps(place) }
}

extension AccountStanding {
  /// Whether it is in force on a day, or will be: residents enrol months before their year.
  func holds(from day: LedgerDay) -> Bool {
    status == .inForce && (untilDate == 0 || day.number <= untilDate)
  }

  /// - Parameter unit: A normalised code.
  func isOf(_ unit: String) -> Bool { !unit.isEmpty && BlindIndex.normalised(institution) == unit }
}

extension AccountState {
  func enrolments(from day: LedgerDay) -> [AccountStanding] {
    standings.filter { $0.kind == .enrolment && $0.holds(from: day) }
  }
}

extension String {
  /// Whether one of two regions lies in the other.
  func regionOverlaps(_ other: String) -> Bool {
    regionContains(other) || other.regionContains(self)
  }
}

extension Session {
  /// The owner's accounts under all index keys, the newest first.
  func accounts(of owner: AccountOwner) async throws -> [AccountState] {
    try await accounts(named: tags(of: owner).map(\.hex))
  }

  func accounts(named names: [String]) async throws -> [AccountState] {
    try await ledger.read(AccountState.self, names.map(Accounts.asset)).map(\.value)
  }
}

extension FileFault {
  init(_ code: Refusal.Code, _ field: String, _ value: String = "") {
    self.init(
      code: code.name, place: field, value: "\(value)",
      remedy: Words(remedy: code.remedy, of: code.name))
  }
}
