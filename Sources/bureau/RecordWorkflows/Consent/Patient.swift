package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
package import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire

/// An insured person who acts for themselves, through their registrar.
///
/// Only a code by SMS proves them. A carrier's check needs nothing but what others know of them,
/// and anybody may hold a picture of their face or card.
package struct Patient: Hashable, Sendable {
  package let number: String
  package let name: String
  package let phone: String

  package init(number: String, name: String, phone: String) {
    self.number = number
    self.name = name
    self.phone = phone
  }

  package var owner: AccountOwner { .person(number) }
}

/// The code of an SMS, with the provider's challenge.
package typealias SmsProof = (challenge: String, code: String)

/// The reasons for which a patient's act is not done.
package enum PatientFault: Error {
  /// The provider did not verify the person.
  case notVerified
  /// There is no such authorisation, or it is another person's.
  case unknown
  /// The request was answered otherwise, or has expired.
  case closed
}

extension Session {
  /// Has a provider verify a patient, who needs no account. Only a success is recorded: a stranger
  /// must not write to an account, nor learn from the delay that there is one.
  package func logIn(_ patient: Patient, by sms: SmsProof, at provider: IdentityProvider)
    async throws
  {
    var terms = newTerms()
    terms.purpose = "本人登录"
    let (isVerified, recording) = try await check(patient, by: sms, terms, at: provider)
    guard isVerified else { throw PatientFault.notVerified }
    try await submitIfPossible(recording)
  }

  /// The authorisation, if it is the patient's. A request that names nobody is the business of
  /// whoever was given its number, unless it names records of others.
  package func authorisation(_ number: String, of patient: Patient) async throws
    -> AuthorisationState
  {
    let tags = try await tags(of: patient.owner)
    guard let value = try await ledger.value(of: AuthorisationContract.asset(number)).fact else {
      throw PatientFault.unknown
    }
    let state = try AuthorisationState(strict: value.value, limit: Limits.valueBytes)
    if value.isAbout(tags) { return state }
    guard value.subjects?.subjects.isEmpty ?? true, state.facts.custodian.isEmpty else {
      throw PatientFault.unknown
    }
    let named = try await ledger.allValues(of: state.facts.records.compactMap(AssetID.init(named:)))
    guard named.allSatisfy({ $0?.isAbout(tags) == true }) else { throw PatientFault.unknown }
    return state
  }

  /// The patient's records that a request would open.
  package func records(of patient: Patient, coveredBy facts: AuthorisationFacts) async throws
    -> [String]
  {
    guard facts.records.isEmpty else { return facts.records }
    let currentYear = thisYear
    // The requester chooses the days, and each year costs a query, so the search has a bound.
    let firstYear = currentYear - Self.pastYearsSearched
    var facts = facts
    facts.fromDate = max(facts.fromDate, LedgerDay.first(of: firstYear).number)
    return try await ledger.records(
      coveredBy: facts, concerning: tags(of: patient.owner), untilYear: currentYear)
  }

  /// Has a provider check the patient for this request, opens their account if it is missing, and
  /// registers the consent. A consent that they gave already is no fault.
  package func consent(
    to number: String, as patient: Patient, by sms: SmsProof, at provider: IdentityProvider
  ) async throws {
    let state = try await authorisation(number, of: patient)
    if state.status == .granted { return }
    guard state.isOpen(atMs: clock.nowMs()) else { throw PatientFault.closed }
    let records = try await records(of: patient, coveredBy: state.facts)
    guard 1...AuthorisationContract.Limit.records ~= records.count else {
      throw UnfitRecordCount(count: records.count)
    }
    var terms = newTerms()
    terms.authorisation = number
    terms.grantee = state.facts.grantee
    terms.purpose = state.facts.purpose
    let (isVerified, recording) = try await check(patient, by: sms, terms, at: provider)
    guard isVerified else {
      try await submitIfPossible(recording)
      throw PatientFault.notVerified
    }
    let (account, _) = try await openMissingAccount(of: patient.owner, name: patient.name)
    let tags = try await consentTags(of: patient.owner, beside: account)
    let accept = AuthorisationMethods.accept {
      $0.name = number
      $0.account = account
      $0.tags = tags
      if state.facts.records.isEmpty { $0.records = records }
    }
    // In one transaction, so that no other check becomes the account's latest in between.
    try await submit(recording + accept, bringing: number, of: patient, to: .granted)
  }

  /// Says no to a request.
  package func decline(_ number: String, as patient: Patient) async throws {
    let state = try await authorisation(number, of: patient)
    if state.status == .refused { return }
    guard state.status == .requested else { throw PatientFault.closed }
    let plan = decideConsent(number, AuthorisationMethods.refuse, reason: "本人不同意")
    try await submit(plan, bringing: number, of: patient, to: .refused)
  }

  /// Takes a consent back.
  package func revoke(_ number: String, as patient: Patient) async throws {
    let state = try await authorisation(number, of: patient)
    if state.status == .revoked { return }
    guard state.status == .granted else { throw PatientFault.closed }
    let plan = decideConsent(number, AuthorisationMethods.revoke, reason: "本人撤回")
    try await submit(plan, bringing: number, of: patient, to: .revoked)
  }

  /// Submits a patient's answer. A refusal is no fault if the consent has that status already: the
  /// patient may have answered in another window.
  private func submit(
    _ plan: Plan, bringing number: String, of patient: Patient, to status: AuthorisationState.Status
  ) async throws {
    do { try await submit(plan) } catch {
      guard try await authorisation(number, of: patient).status == status else { throw error }
    }
  }

  /// Submits a plan unless it would be refused: the account may be missing, closed, or another
  /// registrar's.
  private func submitIfPossible(_ plan: Plan) async throws {
    if try await rehearse(plan) == nil { try await submit(plan) }
  }

  /// Has the provider check the patient's code. It verifies the outcome as the contract does,
  /// because not every login reaches the contract.
  private func check(
    _ patient: Patient, by sms: SmsProof, _ terms: CheckTerms, at provider: IdentityProvider
  ) async throws -> (isVerified: Bool, recording: Plan) {
    var terms = terms
    terms.account = try await account(of: patient.owner)
    let indexes = try await ledger.blindIndexes(for: identity)
    guard let index = indexes.first(where: { $0.person(patient.number).hex == terms.account })
    else { throw PatientFault.notVerified }
    let evidence = CheckEvidence(
      means: "sms", number: patient.number, name: patient.name, phone: patient.phone,
      challenge: sms.challenge, code: sms.code)
    provider.willCheckCode()
    let (outcome, request) = try await check(evidence, terms, at: provider)
    let providers = try await ledger.standing().settings.providers
    do throws(Refusal) {
      try outcome.signed.checkSignature(among: providers)
      try outcome.signed.checkAge(atMs: clock.nowMs())
    } catch {
      throw LedgerClientFault.foreseen(error.code.name, error.field, error.value)
    }
    return (outcome.isVerified, try recording(outcome, of: request, sealedBy: index))
  }
}

extension AuthorisationState {
  /// Whether the request can still be answered.
  package func isOpen(atMs time: UInt64) -> Bool { status == .requested && time < facts.expiresMs }
}

extension ProvenValue {
  package func isAbout(_ tags: [Digest]) -> Bool {
    subjects?.subjects.contains { tags.map(\.bytes).contains($0.tag.octets) } ?? false
  }
}
