internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
package import LedgerClient
package import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import Wire
internal import Wording

// The changes that leave work for a handler. Finding them opens no case table (PT8).

/// The codes of the to-dos and refusals that plans and case tables cause.
enum CaseCause {
  static let reopened: Refusal.Code = Refusal.Code(
    "claim.year_reopened",
    "a settlement, case table or plan has changed since the named clearing: a handler runs 'yilian "
      + "month claim YEAR' for this institution, and closes this to-do if nothing is left to clear")
  static let unclearPlan: Refusal.Code = Refusal.Code(
    "publication.plan_unclear",
    "stays get no points, because two plans have their group, or their plan or its value is "
      + "withdrawn: withdraw one of the two, publish a successor, or run 'yilian publication value'"
  )
  static let unadjusted: Refusal.Code = Refusal.Code(
    "fund.unadjusted",
    "the named payments leave their institution's account below 0, by the yuan in brackets, or "
      + "their plan gives no due any more: use 'fund stop' for them. If the brackets name no "
      + "claim that owes, run 'month claim' for the period of the deduction, or for its year if "
      + "that is cleared. Then wait for that money, or set it off by giving the institution's "
      + "open claims to 'fund pick'")
}

extension Session {
  /// The calculated clearings that these changed records may have put out of date.
  /// - Parameter positions: The log position of each record's change.
  package func clearings(
    reopenedBy values: [ProvenValue], at positions: [AssetID: UInt64]
  ) async throws -> [AssetID] {
    var changes: [YearParty: UInt64] = [:]
    for value in values {
      var parties: [YearParty] = []
      switch BuiltinContracts.record(value.value, in: value.asset.namespace) {
      case let settlement as SettlementState
      where !settlement.head.hasOrigin && !settlement.facts.isOfVisitor:
        parties = [settlement.facts.month.party]
      case let table as StatementState where table.isCaseTable:
        parties = [table.facts.party]
      case let state as PublicationState
      where state.facts.sort == .plan && state.status == .inForce:
        let plans = try await PublishedPlans(of: state.facts.firstDay.year, on: ledger)
        let name = PublishedPlan.plan(ofValue: value.asset.key)
        parties += plans.all.first { $0.name == name }?.institutionYears ?? []
      default: break
      }
      for party in parties {
        changes[party] = max(changes[party] ?? 0, positions[value.asset] ?? 0)
      }
    }
    let agency = try await member().organisation
    let registers = try await ledger.standing().registers
    let ownParties = changes.keys.sorted().filter {
      $0.month.debtor.isOf(agency, registers) == true
    }
    let parties = Dictionary(ownParties.map { ($0.month.year, $0) }) { first, _ in first }
    var reopened: [AssetID] = []
    for year in try await visible(ownParties.map(\.month.year)).values {
      guard let name = ClaimYear(stored: year.value)?.clearings.last,
        CaseRecord(naming: name) == .clearing, let party = parties[year.asset]
      else { continue }
      // A desk may lag behind the log. The gate has seen each change from before the claim.
      let steps = try await ledger.events(of: Claims.asset(name), since: 0)
      let made = steps.dropFirst().first?.previousPosition ?? 0
      if changes[party] ?? 0 > made { reopened.append(Claims.asset(name)) }
    }
    return reopened
  }

  /// The plans of these publications, which may be their values.
  package func plans(among values: [ProvenValue]) -> [AssetID] {
    values.filter {
      $0.asset == Publications.asset($0.asset.key)
        && PublicationState(stored: $0.value)?.facts.sort == .plan
    }.map { Publications.asset(PublishedPlan.plan(ofValue: $0.asset.key)) }
  }

  /// The cause of a to-do about a clearing or a plan; `nil` once it has ended.
  package func openYear(of record: AssetID) async throws -> LedgerClientFault? {
    guard let value = try await visible([record]).values.first?.value else { return nil }
    guard record.namespace == Claims.name else {
      guard let state = PublicationState(stored: value), try await isUnclear(record.key, state)
      else { return nil }
      return LedgerClientFault(CaseCause.unclearPlan, "plan", record.key)
    }
    guard let facts = ClaimState(stored: value)?.facts,
      try await ClaimYear(stored: ledger.bytes(of: [facts.year])[0])?.clearings.last == record.key
    else { return nil }
    return LedgerClientFault(CaseCause.reopened, "clearing", record.key)
  }

  private func isUnclear(_ name: String, _ state: PublicationState) async throws -> Bool {
    guard !state.head.hasOrigin else { return false }
    let plans = try await PublishedPlans(of: state.facts.firstDay.year, on: ledger)
    let inForce = plans.all.first { $0.name == name }
    guard inForce?.withdrawnValue == nil else { return true }
    var published = inForce
    if state.status == .withdrawn, try await ledger.wasApproved(name) {
      let documents = try await ledger.documents(of: Publications.asset(name), state.head)
      published = try? PublishedPlan(name, state.facts, documents: documents)
    }
    guard let plan = published?.plan else { return false }
    // A plan in force must have no rival for an institution, and a withdrawn one a successor.
    return plan.institutions.keys.contains { institution in
      let hasOther = plans.listing(institution, plan.terms.insurance).contains { other in
        other.name != name && plan.sharesGroup(with: other.plan, at: institution)
      }
      return hasOther == (inForce != nil)
    }
  }
}

extension CasePlan {
  func sharesGroup(with other: CasePlan, at institution: String) -> Bool {
    groups.keys.contains {
      group($0, at: institution) != nil && other.group($0, at: institution) != nil
    }
  }
}
