package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
package import RecordWorkflows
internal import Wire

// The views that a patient is shown. None has a tag, a member or an operator.

/// A request or a consent.
package struct PatientConsent: Encodable, Sendable {
  let number: String
  /// The name of the organisation.
  let grantee: String
  let purpose: String
  let kinds: [String]
  let fromDate: UInt32
  let untilDate: UInt32
  let expiresMs: UInt64
  let uses: UInt32
  /// `requested`, `granted`, `refused`, `revoked` or `expired`.
  let status: String
  let grantedMs: UInt64
}

/// The readers of a patient's records, the newest first.
package struct PatientReadings: Encodable, Sendable {
  struct Reading: Encodable {
    let timeMs: UInt64
    let reader: String
    let purpose: String
    let record: String
    /// The number of the consent; `nil` for an owner or a permanent reader.
    let consent: String?
    /// The record's owner did not release it.
    let isDenied: Bool
  }

  var consents: [PatientConsent] = []
  var readings: [Reading] = []
  var failedChecksMs: [UInt64] = []
  /// Whether nothing was left out for the bounds.
  var isComplete = true
}

/// A claim, and its way so far.
package struct PatientClaim: Encodable, Sendable {
  struct Step: Encodable {
    let operation: String
    let timeMs: UInt64
  }

  let number: String
  let agency: String
  let status: String
  let askedFen: Int64
  /// `nil` until the last reviewer has approved it.
  let grantedFen: Int64?
  let steps: [Step]
  /// The calculation of an approved claim for the patient's own treatment.
  var visits: [ExplainedVisit]?
  /// The claim of which this one moves a difference.
  var corrects: String?
  var repayment: PatientRepayment?
}

/// The names of organisations, by their ids and by those of their members.
package struct OrganisationNames: Sendable {
  package fileprivate(set) var byID: [String: String] = [:]
  fileprivate var byMember: [String: String] = [:]

  package subscript(id: String) -> String { byID[id] ?? id }

  package func consent(_ number: String, _ state: AuthorisationState, atMs time: UInt64)
    -> PatientConsent
  {
    let facts = state.facts
    let hasExpired = [.requested, .granted].contains(state.status) && time >= facts.expiresMs
    return PatientConsent(
      number: number, grantee: self[facts.grantee], purpose: facts.purpose, kinds: facts.kinds,
      fromDate: facts.fromDate, untilDate: facts.untilDate, expiresMs: facts.expiresMs,
      uses: facts.uses, status: hasExpired ? "expired" : "\(state.status)",
      grantedMs: state.grantedMs)
  }
}

extension Session {
  /// Each trail costs a question to a node, so a patient is shown the last changed of each sort.
  private static let trailsMax = 128
  /// The limit on the events of one trail, and on the readings of one answer.
  private static let eventsMax = 512

  package func organisationNames() async throws -> OrganisationNames {
    let roster = try await ledger.roster()
    var names = OrganisationNames()
    for case let record? in try await ledger.messages(
      WireOrganisationRecord.self,
      of: (roster.active + roster.suspended).map { Registry.organisation($0) })
    {
      names.byID[record.id] = record.name
      for member in record.members { names.byMember[member] = record.name }
    }
    return names
  }

  /// The authorisations among some numbers that name the patient. A request is in no list of the
  /// ledger.
  package func authorisations(of patient: Patient, among numbers: [String]) async throws
    -> [(number: String, state: AuthorisationState)]
  {
    let tags = try await tags(of: patient.owner)
    return try await ledger.allValues(of: numbers.map { AuthorisationContract.asset($0) })
      .compactMap(\.self).filter { $0.isAbout(tags) }.map {
        ($0.asset.key, try AuthorisationState(strict: $0.value, limit: Limits.valueBytes))
      }
  }

  /// The patient's consents, the readings of their records, and their failed checks.
  /// - Parameter declined: Numbers of refused requests, among which the patient's are found.
  package func readings(of patient: Patient, declined: [String]) async throws -> PatientReadings {
    let names = try await organisationNames()
    let now = clock.nowMs()
    var view = PatientReadings()
    let consents = try await newest([AuthorisationContract.name], of: patient)
    let records = try await newest(Self.readableKinds, of: patient)
    view.isComplete = max(consents.count, records.count) <= Self.trailsMax
    var useOfTransaction: [Digest: (consent: String, use: String)] = [:]
    var used: [AssetID] = []
    for (index, value) in consents.enumerated() {
      // All consents are shown, since each can be revoked.
      let state = try AuthorisationState(strict: value.value, limit: Limits.valueBytes)
      view.consents.append(names.consent(value.asset.key, state, atMs: now))
      if state.used > 0, index < Self.trailsMax { used.append(value.asset) }
    }
    for event in try await each(of: used, { try await $0.events(of: $1) }).joined()
    where event.operation == "use" {
      let use = try AuthorisationUse(strict: event.details, limit: Limits.valueBytes)
      useOfTransaction[event.transactionID] = (event.asset.key, use.name)
    }
    view.consents += try await authorisations(of: patient, among: declined).map {
      names.consent($0.number, $0.state, atMs: now)
    }
    let shown = Array(records.prefix(Self.trailsMax))
    let trails = try await each(of: shown) { [useOfTransaction] session, record in
      let events = try await session.events(of: record.asset)
      let uses = events.filter { $0.operation == "use" }
      let denied = try await session.denied(
        uses.compactMap { useOfTransaction[$0.transactionID]?.use }, of: record)
      return (isWhole: events.first?.sequence == 0, uses: uses, denied: denied)
    }
    for (record, (isWhole, uses, denied)) in zip(shown, trails) {
      if !isWhole { view.isComplete = false }
      view.readings += try uses.map { event in
        let reason = try AuthorisationReason(strict: event.details, limit: Limits.valueBytes)
        let use = useOfTransaction[event.transactionID]
        return PatientReadings.Reading(
          timeMs: event.timeMs, reader: names.byMember[event.actor] ?? event.actor,
          purpose: reason.purpose, record: "\(record.asset)", consent: use?.consent,
          isDenied: denied.contains(use?.use ?? ""))
      }
    }
    if view.readings.count > Self.eventsMax { view.isComplete = false }
    view.readings = Array(view.readings.sorted { $0.timeMs > $1.timeMs }.prefix(Self.eventsMax))
    view.failedChecksMs = try await failedChecks(of: patient)
    return view
  }

  /// The patient's claims, the last changed first.
  package func claims(of patient: Patient) async throws -> [PatientClaim] {
    let names = try await organisationNames()
    var claims: [PatientClaim] = []
    let ownTags = try await tags(of: patient.owner)
    for value in try await newest([ClaimContract.name], of: patient).prefix(Self.trailsMax) {
      let state = try ClaimState(strict: value.value, limit: Limits.valueBytes)
      guard state.status != .annulled else { continue }
      let isApproved = [.approved, .paying, .paid, .recovered].contains(state.status)
      claims.append(
        PatientClaim(
          number: value.asset.key, agency: names[state.facts.agency], status: "\(state.status)",
          askedFen: state.facts.askedFen,
          grantedFen: isApproved ? state.facts.assessment.grantedFen : nil,
          steps: try await events(of: value.asset).filter { $0.operation != "use" }.map {
            .init(operation: $0.operation, timeMs: $0.timeMs)
          }))
      claims[claims.count - 1].corrects = state.facts.corrects.isEmpty ? nil : state.facts.corrects
      claims[claims.count - 1].repayment = try await repayment(
        of: state, named: value.asset.key, names)
      // A payee is shown the money, and nothing of the patient's visits.
      guard isApproved, ownTags.contains(where: { $0 == value.patient }),
        claims.count <= Self.explainedMax,
        let result = try await unlessRefused({
          try await explain(claim: value.asset.key)
        }),
        result.coveredFen == state.coveredFen
      else { continue }
      claims[claims.count - 1].visits = result.visits
    }
    return claims
  }

  /// The number of newest claims whose calculation is repeated for a patient.
  private static let explainedMax: Int = 16

  /// The patient's visits of a year, with the deductibles and caps that are left.
  package func year(_ year: Int, of patient: Patient) async throws -> YearReport {
    try await self.year(year, of: patient.owner, policies: [], opens: false)
  }

  private static let readableKinds = BuiltinContracts.all.map(\.name).filter {
    BuiltinContracts.assets(in: $0)?.hasContents ?? false
  }

  /// The patient's records of some kinds, the last changed first.
  private func newest(_ kinds: [String], of patient: Patient) async throws -> [ProvenValue] {
    // Consents are listed by the year in which they end.
    let year = thisYear
    return try await ledger.records(
      of: kinds, in: (year - 29)...(year + 2), concerning: tags(of: patient.owner)
    ).sorted { $0.leaf.position > $1.leaf.position }
  }

  private func events(of asset: AssetID) async throws -> [AssetEvent] {
    try await ledger.trail(of: asset, most: Self.eventsMax).fact?.events ?? []
  }

  /// The uses that a record's owner denied. Nodes show the outcome of a use only to its member and
  /// to the owners that it asked.
  private func denied(_ uses: [String], of record: ProvenValue) async throws -> Set<String> {
    guard Records.head(of: record.value)?.owner == identity.member else { return [] }
    do throws(LedgerClientFault) {
      let states = try await ledger.messages(
        AuthorisationUseState.self, of: uses.map { AuthorisationContract.asset(ofUse: $0) })
      return Set(
        zip(uses, states).compactMap { use, state in state?.status == .denied ? use : nil })
    } catch {
      guard error.isNotPermitted else { throw error }
      return []
    }
  }

  private func failedChecks(of patient: Patient) async throws -> [UInt64] {
    try await events(of: Accounts.asset(account(of: patient.owner))).filter { event in
      let limit = Limits.argumentBytes
      return switch event.operation {
      case AccountMethods.recordCheck.name:
        try AccountRecordCheck(strict: event.details, limit: limit).check.outcome == .failed
      case AccountMethods.checkIdentity.name:
        try AccountCheckIdentity(strict: event.details, limit: limit).check.outcome == .failed
      default: false
      }
    }.map(\.timeMs).reversed()
  }
}
