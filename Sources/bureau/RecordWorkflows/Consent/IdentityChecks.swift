internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import Wire
internal import Wording

/// The thing that the check of an account's holder is made for.
package enum CheckOccasion: Sendable {
  /// A consent that was requested on the ledger, which says grantee and purpose.
  case request(String)
  /// A consent that nobody requested, under the number that it will have.
  case grant(String, grantee: String, purpose: String)
  /// No consent, such as a login.
  case other(purpose: String)
}

extension Session {
  /// Has a provider check the holder of an account, and records the outcome, a failure too.
  /// - Throws: `ProviderFault` if the provider gave no outcome.
  package func checkPerson(
    _ evidence: CheckEvidence, for occasion: CheckOccasion, at provider: IdentityProvider
  ) async throws -> CheckOutcome {
    try evidence.check()
    var terms = newTerms()
    terms.account = try await account(of: .person(evidence.number))
    let indexes = try await ledger.blindIndexes(for: identity)
    guard let index = indexes.first(where: { $0.person(evidence.number).hex == terms.account })
    else { throw Objection.usage("a provider checks an identity number: give that as the person") }
    switch occasion {
    case .request(let number):
      let facts = try await ledger.authorisation(number).state.facts
      terms.authorisation = number
      terms.grantee = facts.grantee
      terms.purpose = facts.purpose
    case .grant(let number, let grantee, let purpose):
      terms.authorisation = number
      terms.grantee = grantee
      terms.purpose = purpose
    case .other(let purpose):
      terms.purpose = purpose
    }
    // The provider learns nothing of a person whose check this member cannot record.
    let probe = AccountMethods.checkIdentity {
      $0.record = terms.account
      $0.check.provider = identity.member
    }
    if let refused = try await rehearse(probe) { throw LedgerClientFault(refused).withoutPseudonym }
    let (outcome, request) = try await check(evidence, terms, at: provider)
    try await submit(recording(outcome, of: request, sealedBy: index))
    return outcome
  }

  func recording(
    _ outcome: CheckOutcome, of request: CheckRequest, sealedBy index: BlindIndex
  ) throws -> Plan {
    try AccountMethods.recordCheck {
      $0.check = outcome.signed
      $0.sealed = try index.sealed(request.evidence.number, request.salt, of: $0.check).data
    }
  }

  func newTerms() -> CheckTerms {
    CheckTerms(id: randomBytes(16).hex, chain: ledger.genesis.chainID.hex)
  }

  /// Calls the provider, unless no outcome of this request could count.
  func check(
    _ evidence: CheckEvidence, _ terms: CheckTerms, at provider: IdentityProvider
  ) async throws -> (outcome: CheckOutcome, request: CheckRequest) {
    try evidence.check()
    guard !terms.purpose.uppercased().contains(BlindIndex.normalised(evidence.number)) else {
      throw Objection.usage("the purpose is recorded in clear: leave the identity number out of it")
    }
    var request = CheckRequest(terms: terms, salt: randomBytes(16).hex, evidence: evidence)
    request.evidence.number = BlindIndex.normalised(evidence.number)
    do throws(Refusal) {
      try request.outcome(.failed, by: identity.member, standIn: false, atMs: 0).checkForm()
    } catch {
      throw LedgerClientFault.foreseen(error.code.name, error.field, error.value)
    }
    guard try await !ledger.standing().settings.providers.records.isEmpty else {
      throw Objection(
        "the chain has registered no provider: propose one with 'yilian governance propose "
          + "--register-provider'")
    }
    return (try await provider.check(request), request)
  }
}
