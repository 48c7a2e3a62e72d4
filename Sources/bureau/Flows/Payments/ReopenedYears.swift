internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A cleared year has changed, or a plan prices no stay (PT8). Calculating opens case tables,
  /// so a handler does that. The job ends with the next clearing or plan, or the handler closes it.
  static let clearYear: Rule = Rule(
    name: "clearYear", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { _, _ in true }, perform: { _, _ in })
}

extension FlowContext {
  /// Keeps one to-do for each such clearing and plan.
  /// - Parameter values: The changed settlements and claims of these events.
  func noteReopenedYears(among events: LogEvents, _ values: [ProvenValue]) async throws {
    let decided = events.filter { _, event in
      event.asset.namespace == Statements.name
        ? ["confirm", "uphold", "annul"].contains(event.operation)
        : event.asset == Publications.asset(event.asset.key)
          && ["approve", "withdraw"].contains(event.operation)
    }
    let dated = events.filter { _, event in
      event.asset.namespace == Settlements.name
        && ["put", "revoke", "refund", "annul"].contains(event.operation)
    }
    let positions = Dictionary((decided + dated).map { ($1.asset, $0) }, uniquingKeysWith: max)
    let records = try await session.visible(decided.assets).values
    let changed =
      records
      + values.filter { $0.asset.namespace == Settlements.name && positions[$0.asset] != nil }
    let plans = session.plans(among: records)
    var subjects = plans
    if !changed.isEmpty, try await hasYearStatements() {
      subjects += try await session.clearings(reopenedBy: changed, at: positions)
    }
    if !plans.isEmpty || values.contains(where: \.isClearing) {
      subjects += todos.all.map(\.job).filter { $0.rule == Rule.clearYear.name }.flatMap(\.assets)
    }
    var seen: Set<AssetID> = []
    for subject in subjects where seen.insert(subject).inserted {
      let job = Job(.clearYear, [subject])
      if let cause = try await session.openYear(of: subject) {
        try await leave(job, because: Obstacle(fault: cause))
      } else {
        try await todos.remove(job)
      }
    }
  }

  /// Spares a chain that has cleared no year the question about each settlement's year.
  private func hasYearStatements() async throws -> Bool {
    try await finder.keys(of: Statements.name, where: "sort", isAmong: ["GROUPING"], limit: 1)
      .values.contains { !$0.isEmpty }
  }
}

extension ProvenValue {
  fileprivate var isClearing: Bool {
    asset.namespace == Claims.name && ClaimState(stored: value)?.facts.business == .clearing
  }
}
