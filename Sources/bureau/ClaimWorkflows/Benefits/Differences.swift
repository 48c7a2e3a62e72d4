internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
package import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
package import Wording

// Finds the paid claims that are due another amount today.

extension Session {
  /// The patient's calculated claim that is corrected next: the newest that is due another amount.
  /// If its rows may measure what the patient bore in older visits, those go first, except for one
  /// that only the newer claim's money pushes over a cap.
  /// - Parameter known: One claim's difference. If that is 0, older claims are left out. Without
  ///   it, a claim with an open fact comes after all differences.
  func nextDifference(in year: PersonYear, knowing known: ClaimCorrection.Outcome? = nil)
    async throws -> ClaimCorrection.Outcome?
  {
    var next: ClaimCorrection.Outcome?
    var doubted: ClaimCorrection.Outcome?
    for claim in year.claims.reversed()
    where claim.state.isGranted && claim.state.facts.corrects.isEmpty {
      var correction = ClaimCorrection(claim, subjects: RecordSubjects(), year, in: self)
      correction.assessing.opens = false
      let isKnown = claim.name == known?.claim
      if isKnown, next == nil, known?.differenceFen == 0 { return nil }
      guard isKnown || correction.isCalculated,
        let outcome = isKnown ? known : try await correction.knownDifference()
      else { continue }
      if known == nil, doubted == nil, outcome.openFact != nil { doubted = outcome }
      guard outcome.differenceFen != 0 else { continue }
      let steps = outcome.visits.flatMap(\.steps)
      let mayDependOnOlder = steps.contains { step in
        (step.fund != "pooled" && step.beforeFen > 0) || !step.terms.isEmpty
      }
      if next == nil, !mayDependOnOlder { return outcome }
      let isOverCap = outcome.differenceFen < 0 && steps.contains { $0.dueFen < $0.bandedFen }
      if next == nil || !isOverCap { next = outcome }
    }
    return next ?? doubted
  }

  /// The next difference of each patient of some records, if the patient has granted claims.
  /// - Parameter values: Settlements, claims, invoices or accounts.
  package func differences(after values: [ProvenValue]) async throws -> [ClaimCorrection.Outcome] {
    let tags = values.compactMap { value in
      value.asset.namespace == Accounts.name
        ? [UInt8](hex: value.asset.key).flatMap { Digest($0) } : value.patient
    }
    let patients = Set(tags).sorted { $0.hex < $1.hex }
    let years = thisYear - Self.yearsCorrected...thisYear
    let lists = patients.flatMap { tag in
      years.map { Records.list(of: Claims.name, tag: tag.bytes, year: $0) }
    }
    let granted = Set(
      try await ledger.read(RecordTotals.self, lists).filter { $1.records > 0 }.map(\.name))
    var differences: [ClaimCorrection.Outcome] = []
    for tag in patients where years.contains(where: { granted.contains("\(tag.hex):\($0)") }) {
      var books = try await PatientBooks(of: [tag], on: ledger)
      try await books.readYears(from: years.lowerBound, in: self)
      guard !books.year.claims.contains(where: \.isOpenCorrection) else { continue }
      // A debt has its own to-do, and is collected first.
      guard let next = try await nextDifference(in: books.year),
        !books.year.family(of: next.claim).contains(where: { $0.lapsedFen > 0 })
      else { continue }
      differences.append(next)
    }
    return differences
  }

  /// The claims whose amounts an invoice's room has limited.
  package func limitedClaims(among names: [String]) async throws -> [ProvenValue] {
    try await visible(names.map(Claims.asset)).values
      .filter { $0.calculation.bills.contains(where: \.limited) }
  }

  /// The years before this one whose claims a later record is compared with.
  private static let yearsCorrected: UInt32 = 2

  /// The calculated claims of a year of care that are due another amount, the newest first.
  package func differences(
    in year: Int, _ assessing: AssessClaim, progress: @Sendable (Words) -> Void
  ) async throws -> [ClaimCorrection.Outcome] {
    let agency = try await requireKeeper().organisation
    guard 2_000...today.year ~= year, let first = CalendarDate(year: year, month: 1, day: 1) else {
      throw Objection.usage("the year is \(year): give one from 2000 to \(today.year)")
    }
    var names: [String] = []
    var seen: Set<String> = []
    try await ledger.scan(
      [Claims.list(of: "agency").namespace],
      sinceMs: UInt64(first.daysSince1970) * ChainTrust.dayMs,
      progress: { progress("\($0) of \($1) entries of the log") },
      each: { event in
        guard event.asset.key.hasPrefix("\(agency):"),
          ClaimStep.approvals.contains(event.operation),
          let name = RecordListed(stored: event.details)?.record, seen.insert(name).inserted
        else { return }
        names.append(name)
      })
    var differences: [ClaimCorrection.Outcome] = []
    for (number, part) in names.reversed().chunks(of: Plan.claimsAtOnce).enumerated() {
      for case let value? in try await ledger.allValues(of: part.map(Claims.asset)) {
        guard let claim = ClaimState(own: value.value), claim.isGranted,
          claim.facts.corrects.isEmpty,
          value.calculation.bills.contains(where: { $0.careDay.year == year })
        else { continue }
        var correction = try await ClaimCorrection(of: value.asset.key, in: self)
        correction.assessing = assessing
        guard correction.isCalculated, let outcome = try await correction.knownDifference() else {
          continue
        }
        if outcome.differenceFen != 0 { differences.append(outcome) }
      }
      progress(
        "\(min(names.count, (number + 1) * Plan.claimsAtOnce)) of \(names.count) claims")
    }
    return differences
  }
}

extension ClaimCorrection {
  /// The difference; `nil`, with a warning, if the calculation lacks a fact or its policy now.
  fileprivate func knownDifference() async throws -> Outcome? {
    do { return try await difference() } catch  where error.stopsCalculation {
      session.notify("warning: \(root.name) is not compared: \("\(error)")")
      return nil
    }
  }
}
