internal import BuiltinContracts
internal import ChainWorkflows
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wording

// The checks of a plan and of a value, for its publisher and for its approver (PT1, PT3).

extension Session {
  /// Refuses a faulty plan for points, and says how a sound one is read.
  /// - Returns: The warnings among that.
  @discardableResult
  func checkPlan(_ name: String, _ facts: PublicationFacts, documents: [[UInt8]]) async throws
    -> [StepWarning]
  {
    guard let published = try PublishedPlan(name, facts, documents: documents, isNew: true) else {
      guard facts.sort == .plan, documents.contains(where: CasePlan.hasGroups) else { return [] }
      let words: Words =
        "\(name) has groups but no sheet 参数, so it pays no stay: 'yilian publication template "
        + "plan' has the columns"
      return shown(warnings: [words])
    }
    let plan = published.plan
    let terms = plan.terms
    let limits = [terms.high] + plan.groups.values.joined().compactMap(\.high)
    if let high = limits.max(), high >= Figure(100) {
      throw Objection(
        "table.unknown_value: a 高倍率 is \("\(high)") times the 次均费用: write a multiple below "
          + "100, or a percentage with its sign")
    }
    notify(
      "\(name) has \(plan.groups.count) groups for \(plan.institutions.count) institutions in "
        + "insurance \(terms.insurance), at \("\(terms.value)") yuan a point")
    if let budget = terms.budget { notify("its budget is \(Fen(rawValue: budget.fen)) yuan") }
    for (code, institution) in plan.institutions.sorted(by: { $0.key < $1.key }) {
      guard let reason = institution.reason else { continue }
      notify(
        "it changes the year of \(code) by \(Fen(rawValue: institution.assessedFen)): \(reason)")
    }
    for note in plan.notes { notify("note: \(Words(note: note))") }
    var warnings: [Words] = []
    let assumed = plan.groups.filter { $1.contains(where: \.isMeanAssumed) }.keys.sorted()
    if !assumed.isEmpty {
      warnings.append(
        "\(assumed.count) groups have no 次均费用, so it is their 基准点数 times \("\(terms.value)") "
          + "yuan: \(InstitutionYear.some(of: assumed))")
    }
    for other in try await PublishedPlans(of: published.year, on: ledger).all
    where other.name != name && other.plan.terms.insurance == terms.insurance {
      let shared = plan.institutions.keys.filter { plan.sharesGroup(with: other.plan, at: $0) }
      guard !shared.isEmpty else { continue }
      let names = InstitutionYear.some(of: shared.sorted())
      warnings.append(
        "\(other.name) has the same groups for \(names). These institutions get no adjustment or "
          + "clearing until one plan is withdrawn")
    }
    return shown(warnings: warnings)
  }

  /// The approver reads a plan again, and calculates a value again.
  func checkProposedPlan(_ name: String, _ state: PublicationState, by person: String?) async throws
    -> [StepWarning]
  {
    guard state.facts.sort == .plan, state.status == .proposed else { return [] }
    let documents = try await ledger.documents(of: Publications.asset(name), state.draft.head)
    guard let value = PlanValue(documents: documents) else {
      return try await checkPlan(name, state.draft.facts, documents: documents)
    }
    if dryRun == nil {
      try await check(value, named: name, by: person)
    } else {
      notify("a dry run opens no table, and so checks no value")
    }
    return []
  }

  private func shown(warnings texts: [Words]) -> [StepWarning] {
    for text in texts { notify("warning: \(text)") }
    return texts.map { StepWarning(cause: "publication.plan_noted", text: $0, overridden: false) }
  }
}
