internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
package import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import Wire

/// A settlement beside another one of its person and day, whose total is within a yuan. Most such
/// pairs are two treatments, and their messages show that (`TwinDoubts`).
package struct TwinPair: Sendable {
  package let own: KeptSettlement
  package let other: KeptSettlement

  /// The same for both orders of the two.
  var names: [String] { [own.name, other.name].sorted() }

  fileprivate init?(_ own: KeptSettlement, _ other: KeptSettlement) {
    let facts = own.state.facts
    let theirs = other.state.facts
    // A copy and the chain's own settlement are compared by their numbers (Z14).
    guard own.name != other.name, other.state.isInForce, !other.state.isHeld,
      own.state.head.hasOrigin == other.state.head.hasOrigin,
      abs(facts.totalFen - theirs.totalFen) < Treatment.roundingFen,
      facts.date == theirs.date || own.careDate == other.careDate
    else { return nil }
    self.own = own
    self.other = other
  }
}

extension RemoteLedger {
  /// No settlement is recorded more days before its day of care.
  private static let daysEarly: Int = 32
  private static let dayMs: UInt64 = 86_400_000

  /// Finds the twins of settlements from their open facts, in any institution and insurance.
  package func twins(of settlements: [KeptSettlement]) async throws -> [TwinPair] {
    var byPatient = Dictionary(grouping: settlements.filter { $0.patient != nil }, by: \.patient)
    let own = byPatient
    for other in try await furtherSettlements(beside: settlements) {
      byPatient[other.patient]?.append(other)
    }
    let ofOnePatient = own.flatMap { patient, settlements in
      settlements.flatMap { one in byPatient[patient, default: []].compactMap { TwinPair(one, $0) }
      }
    }
    return (ofOnePatient + Self.twinsUnderOtherKeys(among: settlements)).sorted {
      ($0.own.name, $0.other.name) < ($1.own.name, $1.other.name)
    }
  }

  /// The recent settlements of the same persons. A list is read only if it has a further one.
  private func furtherSettlements(beside known: [KeptSettlement]) async throws -> [KeptSettlement] {
    var knownCounts: [AssetID: UInt64] = [:]
    var firstDays: [AssetID: UInt32] = [:]
    for settlement in known {
      guard let tag = settlement.patient else { continue }
      let day = settlement.state.facts.day
      let nextYear = day.month.isDecember ? day.year + 1 : day.year
      for year in Set([settlement.careDay.year, day.year, nextYear]) {
        let list = Records.list(of: Settlements.name, tag: tag, year: year)
        knownCounts[list, default: 0] += year == day.year ? 1 : 0
        firstDays[list] = min(firstDays[list] ?? .max, settlement.careDate)
      }
    }
    let lists = firstDays.keys.sorted { $0.key < $1.key }
    let longer = try await zip(lists, bytes(of: lists)).filter { list, bytes in
      RecordTotals(stored: bytes)?.records ?? 0 > knownCounts[list, default: 0]
    }.map { (list: $0.0, firstDay: firstDays[$0.0] ?? 0) }
    let knownNames = Set(known.map(\.name))
    let names = try await each(of: longer) { ledger, wanted in
      let events = try await ledger.events(of: wanted.list, since: 0)
      let firstDay = CalendarDate(number: wanted.firstDay)?.daysSince1970 ?? 0
      let dayMs = UInt64(max(0, firstDay - Self.daysEarly)) * Self.dayMs
      // A settlement may be dated ahead, and its twin is then about as old as it is.
      let newestMs = events.last?.timeMs ?? 0
      let sinceMs = newestMs < dayMs ? 0 : dayMs
      return events.filter { $0.timeMs >= sinceMs }
        .compactMap { RecordListed(stored: $0.details)?.record }
    }
    return try await settlements(named: Set(names.joined()).subtracting(knownNames).sorted())
  }

  /// Tags of two index keys cannot be compared, so the institution stands for the person.
  private static func twinsUnderOtherKeys(among settlements: [KeptSettlement]) -> [TwinPair] {
    let tagged = settlements.filter { $0.patient != nil }
    guard Set(tagged.map(\.patient?.first)).count > 1 else { return [] }
    let days = Dictionary(grouping: tagged) { "\($0.state.facts.institution) \($0.careDate)" }
    return days.values.flatMap { day in
      day.flatMap { one in
        day.filter { $0.patient?.first != one.patient?.first }.compactMap { TwinPair(one, $0) }
      }
    }
  }
}
