internal import BuiltinContracts
package import ChainWorkflows
package import LedgerClient
package import LedgerModel
internal import LightVerifier
internal import Wire

// A station's region decides whose records its staff read, so two people enter it. The contract
// has no confirmation for such an entry, so the second person sets it again.

extension Station {
  static let unconfirmed: Refusal.Code = Refusal.Code(
    "station.unconfirmed",
    "one person entered the station's region, so the station waits: a second handler of its bureau "
      + "checks the region, and runs 'account confirm station' with the named entry")
}

/// A member that has set a station's entry, with its person's staff number if the ledger has one.
private struct StationAuthor {
  let member: String
  let person: String

  func differs(from other: StationAuthor) -> Bool {
    member != other.member && (person.isEmpty || person != other.person)
  }
}

extension [AssetEvent] {
  /// Those who have given a station's entry its present region and days. An entry that is prolonged
  /// or revived could bring an earlier region back.
  fileprivate func authors(of station: AccountStanding) -> [StationAuthor] {
    var authors: [StationAuthor] = []
    for event in self where event.operation == AccountMethods.setStanding.name {
      guard let call = AccountSetStanding(stored: event.details), call.standing.kind == .station,
        call.standing.number == station.number
      else { continue }
      authors.append(StationAuthor(member: event.actor, person: call.operator.lowercased()))
      if !call.standing.covers(station) { authors = [] }
    }
    return authors
  }
}

extension AccountStanding {
  fileprivate func covers(_ other: AccountStanding) -> Bool {
    let lastsAsLong = untilDate == 0 || (other.untilDate != 0 && untilDate >= other.untilDate)
    return place == other.place && lastsAsLong
  }
}

extension Session {
  /// Whether two people have entered the region of a station's entry in an account.
  func isConfirmed(_ station: AccountStanding, in account: AssetID) async throws -> Bool {
    let authors = try await authors(of: station, in: account)
    return authors.contains { authors.contains(where: $0.differs) }
  }

  private func authors(of station: AccountStanding, in account: AssetID) async throws
    -> [StationAuthor]
  {
    let events = try await ledger.events(of: account, since: 0)
    let start = events.lastIndex { $0.operation == Annulment.method } ?? 0
    return Array(events[start...]).authors(of: station)
  }

  /// The cause of a to-do, while a station of the member's bureau waits for its second person.
  package func unconfirmedStation(in account: AssetID) async throws -> LedgerClientFault? {
    let state = try await AccountState(stored: visible([account]).values.first?.value)
    let stations = (state?.standings ?? []).filter {
      $0.kind == .station && $0.holds(from: LedgerDay(today))
    }
    for station in stations where try await !isConfirmed(station, in: account) {
      guard try await ledger.member(station.by).organisation == member().organisation else {
        continue
      }
      return LedgerClientFault(Station.unconfirmed, "number", station.number)
    }
    return nil
  }

  /// The second person's entry of a station.
  func confirmation(of station: AccountStanding, in account: AssetID, by person: String?)
    async throws -> Plan
  {
    guard station.by != identity.member else {
      throw LedgerClientFault.foreseen("record.same_member", "member", station.by)
    }
    let staff = try await ledger.lateOperator(person)
    let own = StationAuthor(member: identity.member, person: staff.lowercased())
    let authors = try await authors(of: station, in: account)
    guard authors.isEmpty || authors.contains(where: own.differs) else {
      throw LedgerClientFault.foreseen("record.same_staff", "operator", staff)
    }
    return AccountMethods.setStanding {
      $0.record = account.key
      $0.standing = station
      $0.standing.by = ""
      $0.standing.status = AccountStanding().status
    }
  }
}

extension AssetEvent {
  /// Whether it enters, changes or ends a station's entry.
  package var changesStation: Bool {
    switch operation {
    case AccountMethods.setStanding.name:
      AccountSetStanding(stored: details)?.standing.kind == .station
    case AccountMethods.endStanding.name: AccountStandingStep(stored: details)?.kind == .station
    default: false
    }
  }
}
