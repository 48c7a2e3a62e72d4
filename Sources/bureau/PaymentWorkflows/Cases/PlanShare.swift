internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

/// One institution's part in the value of a plan: the sums of its stays that count (PT3).
struct PlanShare: Sendable {
  /// Why its stays' points are not certain.
  private(set) var stop: Objection?
  private(set) var stays: Int = 0
  /// `nil` if they are too many.
  private(set) var points: Figure? = .zero
  private(set) var pooledFen: Int64 = 0
  private(set) var totalFen: Int64 = 0
  /// At the value in force, before deductions.
  private(set) var dueFen: Int64 = 0
  /// The amount by which a typed clearing has granted more than the records give.
  private(set) var typedFen: Int64 = 0

  init(of read: CaseBooks.Year, in published: PublishedPlan, through month: LedgerMonth) throws {
    guard case .success(let year) = read else {
      if case .failure(let objection) = read { stop = objection }
      return
    }
    stop = (year.stops.first ?? year.lackOfRows(through: month)).map {
      Objection("\(year.party.institution): \($0)")
    }
    let region = try Region(code: published.name.placeOfRecord, field: "plan")
    let counted = year.stays.filter {
      $0.plan == published.name && $0.month <= month && region.contains($0.region)
    }
    stays = counted.count
    points = Figure.sum(counted.compactMap(\.weighing?.points))
    pooledFen = counted.map(\.pooledFen).sum
    totalFen = counted.map(\.totalFen).sum
    dueFen = counted.map(\.dueFen).sum
    if year.isClearedByHand { typedFen = max(0, -year.clearingFen) }
  }
}

/// The verdict of December's values on some clearings.
struct ValueVerdicts: Sendable {
  /// Before a plan's first clearing: why the records no longer give its value.
  private(set) var stale: [YearParty: Words] = [:]
  /// After it: the clearings with which the plan's dues pass the fund that its value divided.
  private(set) var excessive: [YearParty: Words] = [:]

  /// Reads the plans' other institutions too, unless the books have done so.
  /// - Parameter parties: The institutions that are cleared now, in that order. The books have read
  ///   their whole years.
  init(clearing parties: [YearParty], in books: inout CaseBooks) async throws {
    for published in books.plans.all where published.hasFinalValue {
      let own = parties.filter { books.shares[published.name]?[$0] != nil }
      guard !own.isEmpty, let value = published.published else { continue }
      let listed = published.institutionYears
      let unread = listed.filter { books.shares[published.name]?[$0] == nil }
      try await books.read(unread, allSettlements: true, progress: { _ in }, take: { _ in })
      let shares = books.shares[published.name] ?? [:]
      let years = try await books.session.ledger.bytes(of: listed.map(\.month.year))
      let cleared = zip(listed, years).filter { ClaimYear(stored: $1)?.clearings.isEmpty == false }
      if cleared.isEmpty {
        let words = Self.staleness(of: value, published, listed.compactMap { shares[$0] })
        for party in own { stale[party] = stale[party] ?? words }
      } else {
        compare(own, after: cleared.map(\.0), shares, with: value, published)
      }
    }
  }

  private static func staleness(of value: PlanValue, _ published: PublishedPlan, _ all: [PlanShare])
    -> Words?
  {
    if let stop = all.compactMap(\.stop).first {
      return "the value of \(value.plan) cannot be checked for its first clearing: \(stop.reason)"
    }
    let today = PlanValue(of: published, through: LedgerMonth(value.through), all)
    guard today?.value != value.value else { return nil }
    let words: Words = today?.words ?? "no stay has points"
    return "the value of \(value.plan) is \("\(value.value)"), but now \(words): run 'publication "
      + "value \(value.plan) --through \(value.through)', and have it approved"
  }

  private mutating func compare(
    _ parties: [YearParty], after cleared: [YearParty], _ shares: [YearParty: PlanShare],
    with value: PlanValue, _ published: PublishedPlan
  ) {
    guard let fundFen = published.plan.fund(months: 12, pooledFen: value.pooledFen)?.rounded else {
      return
    }
    // Each stay's worth is rounded to the fen.
    let limitFen = fundFen + Int64(value.stays)
    var clearedFen = cleared.compactMap { shares[$0] }.map { $0.dueFen + $0.typedFen }.sum
    for party in parties {
      guard let share = shares[party] else { continue }
      // A further clearing takes the excess of a typed one back.
      let fen = clearedFen + (cleared.contains(party) ? -share.typedFen : share.dueFen)
      guard fen > limitFen else {
        clearedFen = fen
        continue
      }
      excessive[party] =
        "with this clearing the stays of \(value.plan) get \(Fen(rawValue: fen)) yuan, and the "
        + "value divided \(Fen(rawValue: fundFen)): publish a new plan to clear all institutions "
        + "again"
    }
  }
}
