package import BuiltinContracts
package import ChainWorkflows
internal import ClaimWorkflows
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire
internal import Wording

// A hospital's monthly claim, steps with many claims at once, and the feedback to finance.

extension Session {
  /// Claims what an institution has settled in a month and not claimed yet (月结).
  /// - Parameters:
  ///   - updates: Replaces the figures of a claim that was returned.
  ///   - reserves: First has the month's settlements compared, which submits calls.
  package func claimMonth(
    _ name: String, institution: String, insurance: String, period: UInt32, updates: Bool,
    reserves: Bool = true, fund: RecordFund = .pooled
  ) async throws -> (plan: Plan, askedFen: Int64) {
    let month = try await month(
      ClaimFacts(month: period, of: institution, insurance, fund), reserving: reserves)
    let known = try await ledger.record(Claims.asset(name)).record as? ClaimState
    guard month.unclaimedFen != 0 || known != nil else {
      throw Objection("\(institution) has nothing left to claim for \(period)")
    }
    let agency = try await member().organisation
    return (
      plan(claiming: month, as: name, of: agency, known, updates: updates), month.unclaimedFen
    )
  }

  /// The call that claims a month. It asks for the amount that earlier claims have left unclaimed.
  /// - Parameter known: The claim that the ledger has under this name.
  func plan(
    claiming month: InstitutionMonth, as name: String, of agency: String, _ known: ClaimState?,
    updates: Bool
  ) -> Plan {
    let method = updates ? ClaimMethods.update : ClaimMethods.submit
    return method {
      $0.draft.name = name
      $0.draft.version = updates ? known?.head.version ?? 0 : 0
      $0.facts = month.facts
      $0.facts.agency = agency
      $0.facts.totalFen = month.claimableFen("totalFen")
      $0.facts.askedFen = month.unclaimedFen
      $0.facts.date = known?.facts.date ?? today.number
    }
  }

  /// Takes one step with each claim. `assess` grants what a claim asks; `approve` posts nothing.
  /// A review needs the sum of all claims in its decision.
  /// - Returns: The number of refused claims.
  package func step(
    _ step: String, withClaims names: [String], _ decision: Decision,
    refused: (_ claim: String, ReceiptOutcome) -> Void
  ) async throws -> Int {
    var refusals = 0
    func submit(_ steps: Named<Plan>) async throws {
      guard !steps.isEmpty else { return }
      let receipts = try await ledger.submit(steps.flatMap(\.value.calls), by: identity)
      for (step, outcome) in zip(steps, receipts.map(ReceiptOutcome.init)) where !outcome.done {
        refusals += 1
        refused(step.name, outcome)
      }
    }
    let all = try await claims(named: names)
    var decision = decision
    if Approval.steps.contains("\(Claims.name).\(step)") {
      decision = try await checkTotal(of: all.amounts, for: step, decision)
    }
    for claims in all.chunks(of: Plan.claimsAtOnce) {
      guard let gated = ClaimStep(rawValue: step) else {
        try await submit(plans(step, with: claims, decision))
        continue
      }
      let fen = Fen(rawValue: claims.map(\.value.grantedFen).sum)
      if gated != .complete { notify("\(claims.count) claims are granted \(fen) yuan") }
      var gate = try await ClaimGate(gated, decision, claims: claims, in: self)
      var ready: Named<Plan> = []
      for (name, claim) in claims {
        // The check of an institution's year must see the claims that stand before it in the file.
        if claim.facts.needsDueCheck {
          try await submit(ready)
          ready = []
        }
        let verdict = try await gate.verdict(on: claim, named: name, isRepeatable: true)
        for warning in verdict.warnings { notify("warning: \(warning.text) (\(name))") }
        do {
          let plan = try verdict.plan.get()
          // Two claims of one patient change each other's amount, so each is approved alone.
          if plan.isJoint { try await self.submit(plan) } else { ready.append((name, plan)) }
        } catch  where error.stopsCalculation {
          notify("\(name) is left: \(error)")
          refusals += 1
        }
      }
      try await submit(ready)
    }
    return refusals
  }

  /// The calls of a step that needs no gate.
  private func plans(_ step: String, with claims: Named<ClaimState>, _ decision: Decision)
    async throws -> Named<Plan>
  {
    let status = Claims.contract.method(step)?.newStatus
    guard step == "assess" else {
      return claims.map { name, claim in
        let asset = Claims.asset(name)
        let isTaken = claim.statusName == status
        return (name, self.step(step, with: asset, claim.head, decision, isTaken: isTaken))
      }
    }
    let keepsRegions = try await ledger.standing().settings.has(.benefits)
    let months = claims.map(\.value.facts).filter { $0.business == .month }
    let debts = try await updateDebts(of: months.map(\.debtor), before: months.map(\.period).max())
    return try await each(of: claims) { session, named in
      let (name, claim) = named
      var call = ClaimAssess()
      decision.fill(&call, name, claim.head, isTaken: claim.statusName == status)
      let fen = try await session.ledger.dueFen(of: claim.facts, named: name)
      call.grant(fen, of: claim.facts, owing: debts[claim.facts.debtor])
      if claim.hasHead, keepsRegions {
        call.regions = try await session.regions(of: claim.assessed(by: call), named: name) ?? []
      }
      return (name, ClaimMethods.assess { $0 = call })
    }
  }

  /// Tells finance the postings and the payment of a claim (入账反馈).
  package func feedBack(claim name: String, over crossing: Crossing) async throws -> Plan {
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    guard !claim.payment.isEmpty else { throw Objection("\(name) is in no payment yet") }
    let payment = try await ledger.existing(FundPaymentState.self, Payments.asset(claim.payment))
    let chain = try await ledger.existingTerms(crossing.channel).remoteChain
    let postings = try await ledger.invoices(of: claim)
      .filter { !$0.head.hasOrigin || $0.head.origin.source == chain.octets }
      .map { Feedback.OfClaim.Posting(invoice: $0.asset.key, amountFen: $0.postedFen(for: name)) }
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    let content = try encoder.encode(
      Feedback.OfClaim(
        claim: name, postings: postings, payment: claim.payment, status: payment.statusName,
        entry: payment.result.entry, timeMs: payment.result.timeMs))
    return try await document(Array(content), Feedback.messageType, key: name, over: crossing)
  }
}
