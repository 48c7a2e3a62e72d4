import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore
import TestSupport
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// The work with claims, from their submission to their approval.
extension History {
  func claimSteps() async throws -> [Step] {
    var steps: [Step] = []
    let claims = try records(ClaimState.self, Claims.name)
    if world.hasAllowance {
      steps.append(
        Step(member: "insurance", label: "submits the allowance") { [self] in
          try await submitAllowance(basis: Holder.filing, by: "insurance")
        })
    }
    for treatment in world.treatments {
      steps += try await submitting(treatment, beside: claims.map(\.state))
    }
    return try steps + claims.flatMap(handling) + claims.flatMap(vouching)
      + claims.flatMap(followingDecision)
  }

  func submitAllowance(basis: String, by member: String) async throws {
    let facts: [String: Any] = [
      "business": "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310",
      "date": 20_251_009, "askedFen": 10_100, "basis": basis,
    ]
    try await record(
      Claims.self, ["name": newName("C"), "person": "X1", "facts": facts], by: member)
  }

  func submitClaim(for treatment: Treatment, by member: String) async throws {
    let invoice = try province.value(InvoiceState.self, treatment.invoice) ?? InvoiceState()
    let namesSettlement = invoice.hasLink || invoice.facts.hasSettled
    let facts: [String: Any] = [
      "business": "SCATTERED", "agency": "insurance-bureau", "insurance": "310",
      "date": 20_251_009, "totalFen": treatment.fen, "askedFen": treatment.fen,
      "invoices": [treatment.invoice.key],
      "settlements": namesSettlement ? [treatment.settlement] : [],
    ]
    try await record(
      Claims.self, ["name": newName("C"), "person": treatment.person, "facts": facts],
      by: member)
  }

  func month(of treatment: Treatment) async throws -> InstitutionMonth {
    try await InstitutionMonth(
      treatment.institution, insurance: "310", period: treatment.date / 100, in: province)
  }

  private func submitting(_ treatment: Treatment, beside claims: [ClaimState]) async throws
    -> [Step]
  {
    var steps: [Step] = []
    if try province.stored.asset(treatment.invoice)?.closed.isEmpty == false {
      steps.append(
        Step(member: "insurance", label: "submits a claim for \(treatment.number)") { [self] in
          try await submitClaim(for: treatment, by: "insurance")
        })
    }
    // Once for each settlement, and one at a time.
    let months = claims.filter { $0.facts.institution == treatment.institution }
    let settlements = try records(SettlementState.self, Settlements.name)
      .count { $0.state.facts.institution == treatment.institution }
    guard settlements > months.count, months.allSatisfy(\.isGranted) else { return steps }
    // A share that is never uploaded limits nothing at the invoice's origin. So the settler waits
    // for the answer to its upload.
    if rules > 1, treatment.isOfFinance {
      let uploads = try records(SettlementUploadState.self, "settlement.sent").map(\.state)
      guard uploads.contains(where: { $0.status != .underWay }) else { return steps }
    }
    let label =
      "claims the month of \(treatment.number)" + String(repeating: "+", count: settlements - 1)
    let month = Step(member: "insurance", label: label) { [self] in
      let session = network["insurance"]
      let claim = try await session.claimMonth(
        newName("M"), institution: treatment.institution, insurance: "310",
        period: treatment.date / 100, updates: false)
      if claim.askedFen > 0 { try await session.submit(claim.plan) }
    }
    return steps + [month]
  }

  /// Enters a claim's payee, or confirms it. A handler replaces another payee than this one.
  func name(_ holder: Holder, asPayeeOf claim: String, by member: String) async throws {
    let outcomes = try await network[member].namePayees(
      [PayeeEntry(claim: claim, name: holder.name, account: holder.account)], .of(member),
      replaces: network.roles(of: member).contains(AccountContract.handler))
    if case .refused(let reason) = outcomes.first { throw Objection(reason) }
  }

  func confirmBasis(of claim: String, by member: String) async throws {
    let refused = try await network[member].confirmBasis(ofClaims: [claim], .of(member))
    if let outcome = refused.first?.outcome { throw Objection(outcome.sentence) }
  }

  /// Honest members vouch only for what they read in the claimant's papers.
  private func vouching(_ claim: String, _ state: ClaimState) -> [Step] {
    guard rules > 1, state.status.rawValue <= ClaimState.Status.approved.rawValue,
      let holder = Holder(of: state.facts)
    else { return [] }
    let members =
      state.hasPayee ? ["insurance", "review-1", "review-3"] : ["insurance", "review-1"]
    var steps = members.filter { state.payee.confirmedBy.isEmpty && $0 != state.payee.enteredBy }
      .map { member in
        let label = "vouches for the payee of \(claim) v\(state.head.version)"
        return Step(member: member, label: label, weight: member == "insurance" ? 3 : 1) { [self] in
          try await name(cheats(member) ? .thief : holder, asPayeeOf: claim, by: member)
        }
      }
    if state.facts.restsOnName, state.basisConfirmedBy.isEmpty {
      steps.append(
        Step(member: "review-1", label: "vouches for the basis of \(claim) v\(state.head.version)")
        {
          [self] in try await confirmBasis(of: claim, by: "review-1")
        })
    }
    return steps
  }

  /// The desk's flow, after each change of the claim or its invoices.
  private func followingDecision(_ name: String, _ claim: ClaimState) throws -> [Step] {
    guard claim.hasDecision, !claim.isGranted else { return [] }
    let changes = try ([Claims.asset(name)] + claim.facts.records)
      .reduce(0) { try $0 + province.events(of: $1).count }
    return [
      Step(member: "insurance", label: "follows the decision on \(name) at \(changes)") { [self] in
        try await DecidedClaim(name, in: network["insurance"]).advance()
      }
    ]
  }

  private func handling(_ name: String, _ claim: ClaimState) throws -> [Step] {
    let treatment = Treatment.all.first { claim.facts.invoices.contains($0.invoice.key) }
    let invoice = try treatment.flatMap { try province.value(InvoiceState.self, $0.invoice) }
    func step(
      _ member: String, _ verb: String, _ run: @escaping (Session) async throws -> Void
    ) -> Step {
      Step(member: member, label: "\(verb) \(name) v\(claim.head.version)") { [self] in
        try await run(network[member])
      }
    }
    func plain(_ member: String, _ method: String) -> Step {
      step(member, "\(method)s") { session in
        var refusal: ReceiptOutcome?
        var decision = Decision.of(member)
        decision.despiteDifferences = self.canary?.ignoresDifferences == true
        _ = try await session.step(method, withClaims: [name], decision) {
          refusal = $1
        }
        if let code = refusal?.code { throw LedgerClientFault.foreseen(code, "record", name) }
      }
    }
    let reviewers = ["review-1", "review-2", "review-3"].filter { !claim.head.hands.contains($0) }
    switch claim.status {
    case .submitted: return [plain("insurance", "accept")]
    case .accepted:
      return [
        step("insurance", "assesses") { [self] session in
          var assessment = AssessClaim(name)
          if let invoice {
            let left =
              InvoiceRoom(invoice).postableFen
              + (claim.hasDecision ? invoice.postedFen(for: name) : 0)
            guard left > 1 else { throw Objection("nothing is left") }
            assessment.typedFen = left / (random.chance(60) ? 1 : 2)
          }
          try await session.submit(assessment.prepare(in: session).plan)
        }
      ]
    case .assessed: return reviewers.map { plain($0, "review") }
    case .reviewed where world.hasDecisions && claim.isDecided:
      // Once, so that the claim comes to an end.
      let returns = plain("review-3", "return")
      return [Step(member: returns.member, label: "returns \(name)", weight: 2, run: returns.run)]
    case .reviewed where world.hasDecisions: return reviewers.map { plain($0, "decide") }
    case .reviewed where invoice?.postedFen(for: name) == 0:
      return [
        step("insurance", "posts") { session in
          let crossing = treatment?.isOfFinance == true ? Self.toFinance : nil
          _ = try await session.post(claim: name, over: crossing) { plan, _ in
            try await session.submit(plan)
          }
        }
      ]
    case .reviewed where invoice?.postings.contains(where: \.hasPassage) != true:
      return reviewers.map { reviewer in
        step(reviewer, "approves") { try await $0.submit($0.approve(claim: name, .of(reviewer))) }
      }
    default: return []
    }
  }
}
