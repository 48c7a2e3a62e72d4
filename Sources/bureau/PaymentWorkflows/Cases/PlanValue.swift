internal import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
package import Wording

/// The value of a plan's points, with the sums behind it: the document of a further PLAN (PT3).
package struct PlanValue: Codable, Equatable, Sendable {
  static let countMax: Int = 256

  package let plan: String
  /// The last month whose stays count, as yyyymm.
  package let through: UInt32
  package let stays: Int
  package let points: Figure
  package let pooledFen: Int64
  /// The money of patients and other funds.
  package let othersFen: Int64
  package let value: Figure

  package var words: Words {
    "\(stays) stays have \("\(points)") points, with \(Fen(rawValue: pooledFen)) yuan pooled and "
      + "\(Fen(rawValue: othersFen)) from others: a point is worth \("\(value)") yuan"
  }
}

extension PlanValue {
  /// - Returns: `nil` without points.
  init?(of published: PublishedPlan, through month: LedgerMonth, _ shares: [PlanShare]) {
    let pooledFen = shares.map(\.pooledFen).sum
    let othersFen = shares.map(\.totalFen).sum - pooledFen
    let parts = shares.compactMap(\.points)
    guard parts.count == shares.count, let points = Figure.sum(parts),
      let value = published.plan.value(
        months: month.ordinal, pooledFen: pooledFen, othersFen: othersFen, points: points)
    else { return nil }
    self.init(
      plan: published.name, through: month.number, stays: shares.reduce(0) { $0 + $1.stays },
      points: points, pooledFen: pooledFen, othersFen: othersFen, value: value)
  }

  /// - Returns: `nil` for a publication of another kind.
  init?(documents: [[UInt8]]) {
    guard documents.count == 1,
      let value = try? JSONDecoder().decode(Self.self, from: Data(documents[0]))
    else { return nil }
    self = value
  }

  init?(_ name: String, _ state: PublicationState, on ledger: RemoteLedger) async throws {
    guard state.facts.sort == .plan, !state.head.hasOrigin else { return nil }
    try await self.init(documents: ledger.documents(of: Publications.asset(name), state.head))
  }
}

extension Session {
  /// Calculates the value of a plan's points, and proposes it. A second publisher approves it.
  /// - Parameter through: The last month whose stays count, as yyyymm.
  /// - Returns: No plan if the ledger has the same value.
  package func proposeValue(
    of name: String, through: UInt32, by person: String?,
    progress: @escaping @Sendable (Words) -> Void
  ) async throws -> (name: String, value: PlanValue, plan: Plan?) {
    let (published, value) = try await value(of: name, through: through, by: person, progress)
    if let (last, state) = published.values.last, state.status != .withdrawn,
      try await PlanValue(last, state, on: ledger) == value
    {
      return (last, value, nil)
    }
    try await checkFollows(value, published)
    let next = published.valueName(published.values.count + 1)
    let facts = PublicationFacts(
      .plan, title: "点值 \(value.value) (\(through))", document: "",
      from: LedgerDay.first(of: published.year).number,
      until: LedgerDay.last(of: published.year).number)
    let plan = try await publish(next, facts, documents: [value.sortedJSON()], by: person ?? "")
    return (next, value, plan)
  }

  /// Refuses a proposed value that the records do not give now.
  func check(_ proposed: PlanValue, named name: String, by person: String?) async throws {
    let notify = notify
    let (published, value) = try await value(
      of: proposed.plan, through: proposed.through, by: person, notify)
    guard published.values.last?.name == name else {
      throw Objection("\(name) is not the newest value of \(proposed.plan): withdraw it")
    }
    try await checkFollows(value, published)
    guard value == proposed else {
      throw Objection(
        "\(name) states \("\(proposed.value)"), but now \(value.words). Withdraw it, and run "
          + "'publication value' again")
    }
    notify(value.words)
  }

  /// Refuses a value that cannot follow the one in force. December's value stays once an
  /// institution is cleared, so that a late fact changes only its own institution's due.
  private func checkFollows(_ value: PlanValue, _ published: PublishedPlan) async throws {
    guard published.values.count < PlanValue.countMax else {
      throw Objection("\(published.name) has too many values: publish a new plan")
    }
    guard let known = published.published else { return }
    guard known.through <= value.through else {
      throw Objection.usage(
        "the value in force is through \(known.through): give that month or a later one")
    }
    guard LedgerMonth(known.through).isDecember else { return }
    let years = published.institutionYears.map(\.month.year)
    let cleared = try await ledger.read(ClaimYear.self, years).compactMap(\.value.clearings.last)
    guard let clearing = cleared.first else { return }
    throw Objection(
      "claim.cleared: \(clearing) has cleared the year, so the value stays: run 'month claim "
        + "\(published.year)' for late changes, or publish a new plan to reopen all institutions")
  }

  /// Sums the points and payments of the plan's stays up to a month, and calculates their value.
  private func value(
    of name: String, through: UInt32, by person: String?,
    _ progress: @escaping @Sendable (Words) -> Void
  ) async throws -> (PublishedPlan, PlanValue) {
    try await requireKeeper()
    let state = try await ledger.existing(PublicationState.self, Publications.asset(name))
    let year = state.facts.firstDay.year
    var books = try await CaseBooks(of: year, naming: [name], by: person, in: self)
    guard let published = books.plans.all.first(where: { $0.name == name }) else {
      throw Objection("\(name) is no plan for points in force: name an approved one")
    }
    guard published.plan.terms.budget != nil else {
      throw Objection("\(name) has no 预算, so its 点值 holds: publish a new plan to change that")
    }
    let lastMonth = LedgerMonth(through)
    guard lastMonth.year == year, 1...12 ~= lastMonth.ordinal else {
      throw Objection.usage("the month is \(through): give one of \(year), the year of \(name)")
    }
    guard lastMonth < thisMonth else {
      throw Objection.usage(
        "the month \(through) has not ended, so it has no value: give an earlier one")
    }
    var shares: [PlanShare] = []
    try await books.read(published.institutionYears, allSettlements: true, progress: progress) {
      years in
      shares += try years.map { try PlanShare(of: $0, in: published, through: lastMonth) }
      if let stop = shares.compactMap(\.stop).first { throw stop }
    }
    guard let value = PlanValue(of: published, through: lastMonth, shares) else {
      throw Objection("no stay of the region's insured has points up to \(through): import groups")
    }
    return (published, value)
  }
}

extension PublishedPlan {
  /// Whether it has a budget, and a value through December.
  var hasFinalValue: Bool {
    plan.terms.budget != nil && published?.through == LedgerMonth.december(of: year).number
  }

  var institutionYears: [YearParty] {
    plan.institutions.keys.sorted().map {
      YearParty(institution: $0, insurance: plan.terms.insurance, year: year)
    }
  }
}
