package import BuiltinContracts
package import ChainWorkflows
package import Cryptography
internal import Documents
package import LedgerClient
package import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A person has no records that a consent could name, or too many.
package struct UnfitRecordCount: Error { package let count: Int }

/// The records that a consent names, so that the reader learns which there are.
package enum ConsentNaming: Sendable {
  /// The person's records of the kinds and days that were asked for.
  case covered
  /// The listed records; with none, the consent covers later records too.
  case records([String])
}

extension AuthorisationFacts {
  /// The right to read records of some kinds and days, for a purpose.
  package init(
    kinds: [String], records: [String], from: UInt32, until: UInt32, purpose: String,
    expiresMs: UInt64, uses: UInt32, outlet: Outlet, custodian: String = "", levels: UInt32 = 0
  ) {
    self.init()
    self.kinds = kinds
    self.records = records
    fromDate = from
    untilDate = until
    self.purpose = purpose
    self.expiresMs = expiresMs
    self.uses = uses
    self.outlet = outlet
    self.custodian = custodian
    self.levels = levels
  }
}

extension Session {
  /// A one-time code that a person shows to a unit that wants to ask for consent (授权码).
  package func issueCode(for owner: AccountOwner) async throws -> String {
    try await ledger.issueCode(for: account(of: owner), by: identity)
  }

  /// Asks a person or a custodian for the right to read records (申请).
  /// - Parameters:
  ///   - facts: Without a grantee, the right is for the member's organisation.
  ///   - code: The digest of the one-time code that the person showed.
  ///   - namesOutlet: Otherwise the outlet is the QR code if there is a code, or the counter.
  ///   - namesLevels: Otherwise a custodian is asked with at least the levels that it requires.
  package func requestConsent(
    _ number: String, _ facts: AuthorisationFacts, code: Digest?, namesOutlet: Bool,
    namesLevels: Bool = false
  ) async throws -> Plan {
    let organisation = try await member().organisation
    var facts = facts
    if !namesLevels, !facts.custodian.isEmpty {
      let safeguards = try await ledger.standing().settings.safeguards
      facts.levels = max(facts.levels, safeguards.levels(of: facts.custodian))
    }
    return AuthorisationMethods.request {
      $0.name = number
      $0.facts = facts
      if facts.grantee.isEmpty { $0.facts.grantee = organisation }
      if let code, facts.code.isEmpty { $0.facts.code = code.bytes.data }
      if !namesOutlet { $0.facts.outlet = code == nil ? .counter : .qrCode }
    }
  }

  /// Registers a person's consent (同意), or gives a custodian's.
  /// - Parameters:
  ///   - owner: Called unless a custodian consents.
  ///   - checksIdentityFirst: Looks the person's records up only if their identity was checked for
  ///     this request. Otherwise a registrar can learn of anybody's records by trying days.
  /// - Returns: Also the records that the consent names.
  package func acceptConsent(
    _ number: String, _ facts: AuthorisationFacts, naming: ConsentNaming, checksIdentityFirst: Bool,
    owner: () throws -> AccountOwner
  ) async throws -> (plan: Plan, records: [String]) {
    var call = AuthorisationAccept.with { $0.name = number }
    if facts.custodian.isEmpty {
      let owner = try owner()
      call.account = try await account(of: owner)
      call.tags = try await consentTags(of: owner, beside: call.account)
      if checksIdentityFirst,
        let refused = try await rehearse(AuthorisationMethods.accept { $0 = call }),
        !refused.isDoneAlready
      {
        throw LedgerClientFault(refused).withoutPseudonym
      }
      call.records = try await records(naming, of: owner, for: facts)
    } else if case .records(let records) = naming {
      call.records = records
    }
    return (AuthorisationMethods.accept { $0 = call }, call.records)
  }

  /// Records a verified identity check, and plans a consent that nobody asked for (授权).
  package func grantConsent(
    _ number: String, _ facts: AuthorisationFacts, of owner: AccountOwner, to grantee: String,
    naming: ConsentNaming, checkedBy means: AccountIdentityCheck.Means, provider: String
  ) async throws -> Plan {
    let plan = try await grant(number, facts, of: owner, to: grantee, naming: naming)
    let check = try await change(
      accountOf: owner, .checkIdentity(means, .verified, provider: provider, purpose: number))
    // A consent that will be refused leaves no identity check behind.
    if let refused = try await rehearse(check + plan) {
      throw LedgerClientFault(refused).withoutPseudonym
    }
    try await submit(check)
    return plan
  }

  /// Has a provider check the person, and plans a consent that nobody asked for (授权).
  /// - Throws: `Objection` if the check failed, which is recorded.
  package func grantConsent(
    _ number: String, _ facts: AuthorisationFacts, to grantee: String, naming: ConsentNaming,
    on evidence: CheckEvidence, at provider: IdentityProvider
  ) async throws -> (plan: Plan, outcome: CheckOutcome) {
    let plan = try await grant(
      number, facts, of: .person(evidence.number), to: grantee, naming: naming)
    // A consent that no check can cure costs no check.
    let curable = [AuthorisationContract.ownOrganisation, AuthorisationContract.unverified]
    if let refused = try await rehearse(plan), !curable.map(\.name).contains(refused.code) {
      throw LedgerClientFault(refused).withoutPseudonym
    }
    let outcome = try await checkPerson(
      evidence, for: .grant(number, grantee: grantee, purpose: facts.purpose), at: provider)
    try outcome.checkVerified()
    return (plan, outcome)
  }

  /// Approves, refuses or revokes a consent.
  package func decideConsent(
    _ number: String, _ method: MethodHandle<AuthorisationDecision>, reason: String
  ) -> Plan {
    method {
      $0.name = number
      $0.reason = reason
    }
  }

  /// Reports a consent, or its end, to a registrar of another chain.
  package func shareConsent(
    _ number: String, of owner: AccountOwner, over crossing: Crossing
  ) async throws -> Plan {
    let (state, answer) = try await ledger.message(
      AuthorisationState.self, of: AuthorisationContract.asset(number))
    let account = try await account(of: owner)
    guard let state, state.grantedMs > 0,
      answer.fact?.subjects?.subjects.first?.tag.octets.hex == account
    else { throw Objection("this person did not grant \(number)") }
    let type = state.status == .granted ? "authorisation.put" : "authorisation.revoke"
    return try await document(owner.document(state), type, key: number, over: crossing)
  }

  /// The owner's tags under the other index keys, if the chain's rules take them (U18).
  func consentTags(of owner: AccountOwner, beside account: String) async throws -> [String] {
    let others = try await tags(of: owner).map(\.hex).filter { $0 != account }
    guard !others.isEmpty, try await ledger.standing().settings.has(.consentTags) else { return [] }
    return Array(others.prefix(AuthorisationContract.Limit.tags))
  }

  private func grant(
    _ number: String, _ facts: AuthorisationFacts, of owner: AccountOwner, to grantee: String,
    naming: ConsentNaming
  ) async throws -> Plan {
    let account = try await account(of: owner)
    let records = try await records(naming, of: owner, for: facts)
    let tags = try await consentTags(of: owner, beside: account)
    return AuthorisationMethods.grant {
      $0.name = number
      $0.account = account
      $0.tags = tags
      $0.facts = facts
      $0.facts.grantee = grantee
      $0.facts.records += records
    }
  }

  private func records(
    _ naming: ConsentNaming, of owner: AccountOwner, for facts: AuthorisationFacts
  ) async throws -> [String] {
    if case .records(let records) = naming { return records }
    guard facts.records.isEmpty else { return [] }
    let records = try await ledger.records(
      coveredBy: facts, concerning: tags(of: owner), untilYear: thisYear)
    guard 1...AuthorisationContract.Limit.records ~= records.count else {
      throw UnfitRecordCount(count: records.count)
    }
    return records
  }
}

extension LedgerClientFault {
  /// The fault without a refusal's value. That value names the account, which only holders of the
  /// index key may look up.
  package var withoutPseudonym: LedgerClientFault {
    guard case .refused(let code, let field, _, let remedy) = self else { return self }
    return .refused(code: code, field: field, value: "", remedy: remedy)
  }
}

extension RemoteLedger {
  /// The authorisation, which must be there.
  package func authorisation(
    _ number: String
  ) async throws -> (state: AuthorisationState, header: BlockHeader) {
    let (value, header) = try await existingValue(AuthorisationContract.asset(number))
    return (try AuthorisationState(strict: value, limit: Limits.valueBytes), header)
  }
}
