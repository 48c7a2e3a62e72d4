internal import BuiltinContracts
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A granted claim that is due another amount now. Performing it makes the correction.
  static let correctClaim: Rule = Rule(
    name: "correctClaim", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { context, job in
      try await context.differences(after: job.assets).contains {
        $0.claim == job.assets.first?.key
      }
    },
    perform: { context, job in
      guard let claim = job.assets.first else { return }
      _ = try await ClaimCorrection(of: claim.key, in: context.session).make()
    })
}

extension FlowContext {
  /// Events after which a patient's year or entitlement may be another, by their namespace.
  private static let changes: [String: Set<String>] = [
    Settlements.name: [
      "put", "adopt", "attribute", "supply", "receive", "revoke", "refund", "annul",
    ],
    Claims.name: ClaimStep.approvals.union([
      "annulReview", "annul", "assess", "refuse", "withdraw", "debt",
    ]),
    Accounts.name: [
      "setStanding", "confirmStanding", "endStanding", "moveEnrolment", "adoptFiling",
    ],
  ]

  /// Keeps one to-do for each patient's claim to correct next, and gives copies their funds.
  var comparingYears: Follower {
    let others = [Publications.asset("").namespace, PublicationContract.received, Statements.name]
    let unused = UnusedCopies()
    return follower("compare-years", of: Set(Self.changes.keys).union(others)) { events in
      guard try await ledger.standing().settings.has(.benefits) else { return }
      try await noteBackdatedChanges(among: events, except: unused)
      let returned = events.filter {
        $0.event.asset.namespace == Claims.name && $0.event.operation == "recovery"
      }
      for value in try await session.visible(returned.assets).values {
        guard let claim = ClaimState(own: value.value) else { continue }
        try await session.fitPostings(of: claim, named: value.asset.key)
        try await reportRepayment(of: claim)
      }
      let changed = events.filter {
        Self.changes[$0.event.asset.namespace]?.contains($0.event.operation) == true
      }
      let values = try await session.visible(changed.assets).values
      try await session.supply(copiesAmong: values)
      try await noteDifferences(after: values)
      try await noteReopenedYears(among: events, values)
      let corrected = values.filter { $0.asset.namespace == Claims.name }.flatMap {
        [$0.asset.key, ClaimState(own: $0.value)?.facts.corrects ?? ""]
      }
      for name in corrected where !name.isEmpty {
        let job = Job(.correctClaim, [Claims.asset(name)])
        if todos[job.id] != nil { try await follow(job) }
      }
    }
  }

  /// Compares the claims that a revoked posting on one of these invoices may have limited.
  func compareLimitedClaims(on values: [ProvenValue]) async throws {
    var unposted: [ProvenValue] = []
    var names: [String] = []
    for value in values {
      guard let invoice = InvoiceState(stored: value.value), invoice.counts,
        invoice.reimbursedFen + invoice.fundFen < invoice.facts.amountFen
      else { continue }
      // A claim has no posting on an invoice that had no room at all.
      if invoice.postings.isEmpty { unposted.append(value) }
      names += invoice.postings.filter { !$0.claim.isEmpty }
        .map { ClaimContract.claim(ofPosting: $0.postingID) }
    }
    let limited = try await session.limitedClaims(among: names)
    guard !(unposted + limited).isEmpty, try await ledger.standing().settings.has(.benefits)
    else { return }
    try await noteDifferences(after: unposted + limited)
  }

  private func noteDifferences(after values: [ProvenValue]) async throws {
    for outcome in try await session.differences(after: values) {
      let yuan = "\(Fen(rawValue: outcome.differenceFen))"
      try await leave(
        Job(.correctClaim, [Claims.asset(outcome.claim)]),
        because: Obstacle(
          fault: outcome.openFact ?? LedgerClientFault(BenefitCause.differs, "difference", yuan)))
    }
  }

  fileprivate func differences(after assets: [AssetID]) async throws -> [ClaimCorrection.Outcome] {
    try await session.differences(after: session.visible(assets).values)
  }
}
