internal import BuiltinContracts
internal import ChainWorkflows
internal import ClaimWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import Wire

// An enrolment can be corrected, or a suspension entered, after a claim's approval.

extension Session {
  /// Claims that a refusal names.
  private static let namedMax: Int = 20

  /// Refuses approved claims whose patients have since lost the right for a day of their care.
  func checkEntitlements(among values: [ProvenValue]) async throws {
    let granted: [(value: ProvenValue, state: ClaimState)] = values.compactMap { value in
      ClaimState(own: value.value).map { (value, $0) }
    }.filter { value, claim in
      claim.grantedFen > 0 && claim.facts.corrects.isEmpty && !value.calculation.bills.isEmpty
    }
    let causes = try await each(of: granted) { session, claim in
      try await unlessLost { try await session.lossOfRight(of: claim.state, storedIn: claim.value) }
    }
    let stopped = zip(granted, causes).compactMap { claim, cause in
      cause.map { "\(claim.value.asset.key) (\($0))" }
    }
    guard !stopped.isEmpty else { return }
    let names = stopped.prefix(Self.namedMax).joined(separator: " ")
    throw LedgerClientFault(BenefitCause.dueLess, "claims", names)
  }

  private func lossOfRight(of claim: ClaimState, storedIn value: ProvenValue) async throws
    -> String?
  {
    let name = value.asset.key
    let right = Entitlement(
      standings: try await ledger.standings(of: value.patientTags).standings,
      insurance: claim.facts.insurance, region: name.placeOfRecord)
    guard !value.calculation.bills.allSatisfy(right.coversEachDay) else { return nil }
    // The handler's reason may have answered that already, which only the calculation knows.
    var assessment = AssessClaim(repeating: value.calculation, of: name)
    assessment.policies = []
    assessment.costs = .whole
    assessment.typedFen = claim.coveredFen
    do {
      return try await assessment.calculate(claim.facts, in: self).openFacts
        .first { $0.cause.name == OpenFact.partOfStay.name }.map { "\($0.fault)" }
    } catch  where error.stopsCalculation {
      return "\(error)"
    }
  }
}

extension Entitlement {
  fileprivate func coversEachDay(of bill: ClaimBill) -> Bool {
    standings.obstacle(in: insurance, of: region, on: bill.careDate) == nil
      && openFacts(of: bill).isEmpty
  }
}
