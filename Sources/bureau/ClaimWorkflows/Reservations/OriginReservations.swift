package import BuiltinContracts
package import ChainWorkflows
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire
package import Wording

/// A reservation that an invoice's origin still needs, or its end (Z14).
package struct DueReservation: Sendable {
  package let settlement: String
  /// The invoice; empty if only the settlement's number is reserved.
  package let invoice: String
  package let channel: String
  /// The plan that sends the packet; `nil` while it must not be sent.
  package let plan: Plan?
  /// Why the same reservation had no effect last time; `nil` if it is new, or was only late.
  package let failure: LedgerClientFault?
  /// Whether the failure was the origin's own refusal, and no fault of the way there.
  package let isRefused: Bool
  /// Whether it has yet to reach an origin that may take it.
  package let isStuck: Bool
  /// Whether the last try was so recent that another try would fail too.
  package let isTooSoon: Bool

  package var step: SyncStep { SyncStep(plan: plan, failure: failure) }
}

extension Session {
  /// The packets that these settlements need, as far as one of the ways can carry them.
  package func dueReservations(of names: [String], over ways: [Crossing]) async throws
    -> [DueReservation]
  {
    guard !names.isEmpty, case let standing = try await ledger.standing(),
      standing.settings.has(.originReservations)
    else { return [] }
    let settlements = try await visible(names.map(Settlements.asset)).values
    let states = try await ledger.messages(
      SettlementReservationState.self,
      of: settlements.map { SettlementContract.reservation(of: $0.asset.key) })
    var unrouted = try zip(settlements, states).compactMap { value, state in
      let sent = state ?? SettlementReservationState()
      return try SettlementState(strict: value.value, limit: Limits.valueBytes)
        .dueReservation(named: value.asset.key, after: sent, standing)
        .map { (share: $0, sent: sent, next: standing.registers.neighbour(towards: $0)) }
    }
    var due: [DueReservation] = []
    for way in ways where !unrouted.isEmpty {
      guard let terms = try await ledger.terms(way.channel).terms, terms.carriesReservations
      else { continue }
      let maker = try await PacketMaker(self, over: way)
      for (share, sent, next) in unrouted where next == terms.remoteChain.octets {
        due.append(try await reservation(share, after: sent, maker, over: way.channel))
      }
      unrouted.removeAll { $0.next == terms.remoteChain.octets }
    }
    return due
  }

  private func reservation(
    _ share: SettlementReservation, after sent: SettlementReservationState, _ maker: PacketMaker,
    over channel: String
  ) async throws -> DueReservation {
    if share.ends, try await isOwed(share.record) {
      return DueReservation(
        settlement: share.record, invoice: share.invoice, channel: channel, plan: nil,
        failure: .owed(share.record), isRefused: false, isStuck: true, isTooSoon: true)
    }
    var asked = sent.asked
    asked.round = share.round
    // After a restore, the origin may have seen this round already.
    let hasFailed = asked == share && ![.none, .businessKey].contains(sent.failure)
    let failure =
      hasFailed ? try await maker.refusal(ofPacket: sent.sequence, over: sent.channel) : nil
    let code = failure?.refusalCode ?? ""
    let isRefused =
      hasFailed && sent.failure == .effect && !Self.isHubFailure(code)
      && code != "fund.not_compared"
    return DueReservation(
      settlement: share.record, invoice: share.invoice, channel: channel,
      plan: try maker.plan(SettlementContract.reservationType, share), failure: failure,
      isRefused: isRefused, isStuck: !isRefused && !(hasFailed && sent.metOlderChain),
      isTooSoon: hasFailed && refusal(sent.failure, sent.result.octets, sentMs: sent.sentMs) != nil)
  }

  /// Whether a settlement has ended, and money of its months has yet to be returned.
  func isOwed(_ name: String) async throws -> Bool {
    let state = try await ledger.existing(SettlementState.self, Settlements.asset(name))
    guard !state.isInForce else { return false }
    let facts = state.facts
    do {
      // The province of care returns a visitor's share to the home that has cleared it.
      let ownMonths = facts.months.filter { $0.business == .month || !$0.paysMonth }
      let settledMonth = facts.day.month
      let settings = try await ledger.standing().settings
      let claims = try await ledger.claims(
        of: ownMonths.map(\.debtor), inYears: [settledMonth.year])
      let isUncollected = claims.map(\.value).contains { claim in
        let returnsMoney =
          claim.facts.business == .between
          ? !claim.facts.isAtHome && claim.grantedFen > 0 : claim.grantedFen < 0
        let coversMonth =
          claim.facts.periodMonth == settledMonth || claim.facts.business == .clearing
        return coversMonth && returnsMoney && [.approved, .paying].contains(claim.status)
      }
      let months = try await ledger.months(
        ownMonths.filter { $0.paysMonth || state.between }.flatMap { $0.months(under: settings) })
      return isUncollected || months.contains { $0.excessFen > 0 }
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      return false
    }
  }

  /// The packet of a person's `settlement upload`; `nil` if only an upload can do it.
  func reservation(
    of settlement: SettlementState, named name: String, over crossing: Crossing
  ) async throws -> Plan? {
    guard try await ledger.reserves(over: crossing.channel) else { return nil }
    if settlement.pair.olderOrigin, !settlement.partner.isEmpty,
      try await ledger.registers().registers.origin(of: settlement)?.namesHub != true
    {
      return nil
    }
    if let due = try await dueReservations(of: [name], over: [crossing]).first {
      if due.plan == nil, let fault = due.failure { throw fault }
      return due.plan
    }
    // The contract then names the packet that has said the same.
    let asset = SettlementContract.reservation(of: name)
    guard let sent = try await ledger.message(SettlementReservationState.self, of: asset).message
    else { return nil }
    return try await packet(SettlementContract.reservationType, sent.asked, over: crossing)
  }

  /// Names these ways as those of reservations, the first for each neighbour.
  package func route(over ways: [Crossing]) async throws {
    guard try await ledger.standing().settings.has(.originReservations) else { return }
    var routes: [(asset: AssetID, way: Crossing)] = []
    for way in ways {
      guard let terms = try await ledger.terms(way.channel).terms, !terms.closed,
        !terms.leadsToPlace,
        case let asset = SettlementContract.route(to: terms.remoteChain.octets),
        !routes.contains(where: { $0.asset == asset })
      else { continue }
      routes.append((asset, way))
    }
    let known = try await ledger.messages(SettlementRoute.self, of: routes.map(\.asset))
    for (way, known) in zip(routes.map(\.way), known) {
      guard known?.channel != way.channel || known?.recipient != way.recipient else { continue }
      try await submit(
        SettlementMethods.route {
          $0.channel = way.channel
          $0.recipient = way.recipient
        })
    }
  }
}

extension LedgerClientFault {
  static func owed(_ settlement: String) -> LedgerClientFault {
    .refused(
      code: "sync.share_owed", field: "settlement", value: settlement,
      remedy: "its share stays reserved while the institution owes it: see 'yilian claim debts'")
  }
}

extension SettlementState {
  /// The cause and the next step, while the settlement awaits its reservation.
  package func wait(named name: String) -> Words? {
    guard pair.awaitsOrigin else { return nil }
    return "settlement \(name) counts in no month until the origin of invoice \(paidInvoice) has "
      + "reserved its share: check the routers, or run 'settlement upload'; if that chain takes "
      + "no reservation, two people waive it with 'settlement decide'"
  }
}
