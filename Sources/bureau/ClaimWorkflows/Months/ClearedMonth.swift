internal import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
package import Wording

/// A month of a cleared year, with the own insured's settlements that came after it was paid.
/// Only a further clearing pays these, so no month takes their money back (CL9).
package struct ClearedMonth: Sendable {
  private typealias Moment = EventMoment

  /// The operations with which a settlement begins to count in a month.
  private static let beginnings: Set<String> = ["put", "count"]

  /// The late settlements in force, the newest first. Empty if refunds have made up for them.
  package private(set) var late: [KeptSettlement] = []
  /// The ended settlements that a claim has counted without paying them.
  private(set) var neverPaid: [String] = []
  /// The ended settlements whose money only a further clearing puts right.
  private(set) var uncleared: [String] = []
  /// Whether visitors' money waits for a claim. No clearing is approved meanwhile.
  let hasVisitors: Bool
  private let month: InstitutionMonth
  /// The own insured's money that is neither claimed nor left out on the ledger.
  private let openFen: Int64

  /// - Returns: `nil` unless the month's year is cleared.
  package init?(_ month: InstitutionMonth, on ledger: RemoteLedger) async throws {
    guard let firstClearing = month.clearings.first, try await ledger.hasFunds() else { return nil }
    let facts = month.facts
    let province = firstClearing.province
    let visitors = try await ledger.unclaimed(in: facts, province).visitors(of: province)
    self.month = month
    hasVisitors = !visitors.isEmpty
    openFen = month.unclaimedFen &- visitors.total

    // When the month was last paid before the first clearing, when later claims counted money that
    // they did not grant, and when the year was last cleared.
    let yearTrails = try await Self.trails(of: [facts.year], since: Moment(), on: ledger)
    func approval(_ name: String) -> Moment {
      yearTrails[name]?.last { $0.operation == "claim" }?.at ?? Moment()
    }
    let claims = try await ledger.grantedClaims(of: month.debtor, in: [month.period])
    let paidAt =
      claims.map { approval($0.name) }.filter { $0 < approval(firstClearing) }.max() ?? Moment()
    let keptBack = claims.filter { $1.facts.askedFen > $1.coveredFen }
    let countedUnpaidAt = keptBack.map { approval($0.name) }.filter { $0 > paidAt }
    let clearedAt = approval(month.clearing ?? firstClearing)

    // A settlement is late if it began to count after that last payment.
    let trails = try await Self.trails(of: month.lists, since: paidAt, on: ledger)
    let ownInsured = try await ledger.settlements(named: trails.keys.sorted())
      .filter { $0.state.facts.enrolmentPlace.province == province }
    let starts = trails.compactMapValues { trail in
      trail.filter { Self.beginnings.contains($0.operation) }.map(\.at).min()
    }
    if openFen > 0 || !countedUnpaidAt.isEmpty || !month.lateEntries.isEmpty {
      late = ownInsured.filter { $0.counts(in: facts) && starts[$0.name] != nil }
        .sorted { starts[$0.name] ?? paidAt > starts[$1.name] ?? paidAt }
    }
    // The month's sums do not show what a clearing paid for late settlements.
    let isPaidByClearing = ownInsured.contains { starts[$0.name].map { $0 < clearedAt } == true }
    for name in ownInsured.filter({ !$0.counts(in: facts) }).map(\.name) {
      guard let end = trails[name]?.map(\.at).max(), end > clearedAt else { continue }
      let isCounted =
        starts[name].map { countedUnpaidAt.contains(where: ($0...end).contains) } == true
      if isCounted { neverPaid.append(name) }
      let beganBeforeClearing = (starts[name] ?? paidAt) < clearedAt
      if isCounted || (isPaidByClearing && beganBeforeClearing) { uncleared.append(name) }
    }
  }

  /// The ledger's entries that name no late settlement.
  private var strays: [ClaimLeftOut] {
    month.lateEntries.filter { entry in !late.contains { $0.name == entry.settlement } }
  }

  /// The entries with which the ledger leaves the late settlements out of the visitors' claim.
  fileprivate var dueEntries: [ClaimLeftOut] {
    var entries = strays
    var remainingFen = hasVisitors ? openFen &+ entries.map(\.fen).sum : 0
    for index in entries.indices { entries[index].fen = 0 }
    for settlement in late where remainingFen > 0 && entries.count < ClaimYear.leftOutMax {
      let listedFen = month.lateEntries.first { $0.settlement == settlement.name }?.fen ?? 0
      let fen = min(remainingFen, settlement.state.facts.pooledFen - listedFen)
      guard fen > 0 else { continue }
      entries.append(
        .with {
          $0.settlement = settlement.name
          $0.period = month.period
          $0.fen = listedFen + fen
        })
      remainingFen -= fen
    }
    return entries
  }

  /// Why no claim may take the month's debt back; `nil` if one may.
  /// - Parameter isSetOff: The claim is of another month.
  package func objection(isSetOff: Bool) -> (reason: Words, isOverridable: Bool)? {
    if let stray = strays.first {
      let reason: Words =
        "claim.cleared: \(month.period) leaves out \(stray.settlement), which is no late "
        + "settlement in force: claim that month again"
      return (reason, false)
    }
    guard let name = neverPaid.first, openFen < 0 else { return nil }
    let isOverridable = hasVisitors && !isSetOff
    let remedy: Words =
      isOverridable
      ? "approve the visitors' money despite differences, then a further CLEARING repays the rest"
      : "a further CLEARING ends that debt"
    let reason: Words =
      "claim.cleared: no month paid settlement \(name) of \(month.period), so none takes it back: "
      + "\(remedy)"
    return (reason, isOverridable)
  }

  /// The settlements of any month that began to count after the last of these claims was approved.
  package static func settlements(
    of month: InstitutionMonth, after claims: [String], on ledger: RemoteLedger
  )
    async throws -> [String]
  {
    let year = try await trails(of: [month.facts.year], since: Moment(), on: ledger)
    let paid = claims.compactMap { year[$0]?.last { $0.operation == "claim" }?.at }.max()
    return try await trails(of: month.lists, since: paid ?? Moment(), on: ledger)
      .filter { $1.contains { beginnings.contains($0.operation) } }.map(\.key)
  }

  /// The events of some lists, by the records that they name.
  private static func trails(of lists: [AssetID], since start: Moment, on ledger: RemoteLedger)
    async throws -> [String: [(operation: String, at: Moment)]]
  {
    var byRecord: [String: [(operation: String, at: Moment)]] = [:]
    let trails = try await ledger.each(of: lists) {
      try await $0.events(of: $1, since: start.height)
    }
    for event in trails.joined() {
      let moment = Moment(event)
      let name = try RecordListed(strict: event.details, limit: Limits.valueBytes).record
      if moment >= start { byRecord[name, default: []].append((event.operation, moment)) }
    }
    return byRecord
  }
}

extension InstitutionMonth {
  fileprivate var lists: [AssetID] { days.map(\.list) + (held.map { [$0.list] } ?? []) }
}

extension Session {
  /// Has the ledger leave a cleared month's late settlements out, where its rules can. After a
  /// refusal the claim counts them, and `ClearedMonth.objection` guards their refunds.
  /// - Returns: The month as it is then.
  package func leaveOut(_ cleared: ClearedMonth?, of month: InstitutionMonth) async throws
    -> InstitutionMonth
  {
    guard let entries = cleared?.dueEntries, !entries.isEmpty,
      try await ledger.standing().settings.has(.oneMonth)
    else { return month }
    try await updateDebts(in: [month], leavingOut: entries)
    return try await InstitutionMonth(month.facts, in: ledger)
  }

  /// The cause of a to-do, while a settlement that has ended needs a further clearing.
  func openClearing(after settlement: AssetID) async throws -> LedgerClientFault? {
    let facts = try await ledger.message(SettlementState.self, of: settlement).message?.facts
    let member = try await member()
    let registers = try await ledger.standing().registers
    guard let facts, member.isKeeper,
      facts.month.debtor.isOf(member.organisation, registers) == true
    else { return nil }
    let month = try await InstitutionMonth(facts.month, in: ledger)
    let cleared = try await ClearedMonth(month, on: ledger)
    // Late settlements would hide the debt for a visitor's refund.
    _ = try await leaveOut(cleared, of: month)
    guard cleared?.uncleared.contains(settlement.key) == true else { return nil }
    return .refused(
      code: "claim.cleared", field: "\(settlement)", value: month.clearing ?? "",
      remedy: "this settlement was revoked since the named clearing, and no month puts its money "
        + "right: make a further CLEARING")
  }

  /// The settlements among these that are the chain's own, and whose years are cleared.
  func inClearedYears(_ settlements: Named<SettlementState>) async throws -> [AssetID] {
    let own = settlements.filter { !$1.head.hasOrigin }
    let years = try await visible(own.map(\.value.facts.month.year)).values
      .filter { ClaimYear(stored: $0.value)?.clearings.isEmpty == false }.map(\.asset)
    return own.filter { years.contains($1.facts.month.year) }.map { Settlements.asset($0.name) }
  }
}
