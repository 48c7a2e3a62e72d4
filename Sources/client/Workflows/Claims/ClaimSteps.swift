package import BuiltinContracts
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

extension Session {
  /// Calls under one signature: those of monthly claims fit an organisation's share of a block.
  private static let claimsAtOnce = WholeMonth.claimsAtOnce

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
  /// - Returns: The number of refused claims.
  package func step(
    _ step: String, withClaims names: [String], _ decision: Decision,
    refused: (_ claim: String, ReceiptOutcome) -> Void
  ) async throws -> Int {
    var refusals = 0
    let keepsRegions = try await ledger.standing().settings.has(.benefits)
    for names in names.chunks(of: Self.claimsAtOnce) {
      let claims = try await ledger.messages(ClaimState.self, of: names.map(Claims.asset))
      if ["review", "approve", "decide"].contains(step) {
        let fen = Fen(rawValue: claims.reduce(0) { $0 + ($1?.grantedFen ?? 0) })
        notify("\(names.count) claims are granted \(fen) yuan")
      }
      var ready: [(name: String, claim: ClaimState?)] = []
      var alone = 0
      for (named, reason) in zip(
        zip(names, claims), try await objections(to: step, with: Array(zip(names, claims))))
      {
        var reason = reason
        do {
          let claim = named.1 ?? ClaimState()
          var year = try await checkVisits(
            of: claim, named: named.0, before: step, by: decision.person)
          if step == "complete", claim.isDecided {
            year = try await recalculate(claim, named: named.0, opensAs: nil)
          }
          // Two claims of one patient change each other's amount, so each is approved alone.
          if let year, reason == nil, ["approve", "complete"].contains(step) {
            try await submit(
              year + self.step(step, with: Claims.asset(named.0), claim.head, decision))
            alone += 1
            continue
          }
        } catch let fault as LedgerClientFault where fault.refusalCode != nil {
          reason = "\(fault)"
        }
        if let reason { notify("\(named.0) is left: \(reason)") } else { ready.append(named) }
      }
      refusals += names.count - ready.count - alone
      guard !ready.isEmpty else { continue }
      let months = ready.compactMap(\.claim?.facts).filter { $0.business == .month }
      let debts = try await checkDebts(
        of: step == "assess" ? months.map(\.debtor) : [], before: months.map(\.period).max())
      var calls: [Transaction.Call] = []
      for (name, known) in ready {
        let claim = known ?? ClaimState()
        let isTaken = claim.statusName == Claims.contract.method(step)?.newStatus
        guard step == "assess" else {
          calls +=
            self.step(step, with: Claims.asset(name), claim.head, decision, isTaken: isTaken).calls
          continue
        }
        var call = ClaimAssess()
        decision.fill(&call, name, claim.head, isTaken: isTaken)
        let fen = try await ledger.dueFen(of: claim.facts, named: name)
        call.grant(fen, of: claim.facts, owing: debts[claim.facts.debtor])
        if known != nil, keepsRegions {
          call.regions = try await regions(of: claim.assessed(by: call), named: name) ?? []
        }
        calls += ClaimMethods.assess { $0 = call }.calls
      }
      let outcomes = try await ledger.submit(calls, by: identity).map(ReceiptOutcome.init)
      for (name, outcome) in zip(ready.map(\.name), outcomes) where !outcome.done {
        refusals += 1
        refused(name, outcome)
      }
    }
    return refusals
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
