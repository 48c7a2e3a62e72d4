internal import BuiltinContracts
internal import ChainWorkflows
package import Cryptography
package import LedgerClient
internal import LedgerModel

/// A provider's check of an applicant, as the application carries it to other chains. The salt
/// lets its holder try identity numbers, so it travels only in sealed content.
package struct ApplicationCheck: Codable, Hashable, Sendable {
  package var outcome: CheckOutcome
  package var salt: String
}

extension Session {
  /// Has a provider check an applicant, and records the outcome on this chain, a failure too.
  /// - Parameter application: The digest of the application without its check.
  /// - Returns: The check, whose outcome may be a failure.
  package func checkApplicant(
    _ evidence: CheckEvidence, of application: Digest, at provider: IdentityProvider
  ) async throws -> ApplicationCheck {
    var terms = newTerms()
    terms.application = application.hex
    let (outcome, request) = try await check(evidence, terms, at: provider)
    try await submit(AccountMethods.recordCheck { $0.check = outcome.signed })
    return ApplicationCheck(outcome: outcome, salt: request.salt)
  }
}

extension RemoteLedger {
  /// Verifies that a provider of this chain found a person to be the maker of an application.
  /// - Parameters:
  ///   - number: The identity number that the application states.
  ///   - chain: The id of the chain on which the application was made, if the caller knows it.
  ///   - time: When the application was sent, if the caller knows it.
  /// - Throws: `LedgerClientFault.refused` with the reason why the check does not count.
  package func verify(
    _ check: ApplicationCheck, of application: Digest, by number: String,
    madeOn chain: [UInt8]? = nil, atMs time: UInt64? = nil
  ) async throws(LedgerClientFault) {
    let settings = try await standing().settings
    let signed = check.outcome.signed
    let providers = try await providers(for: signed, among: settings)
    do throws(Refusal) {
      try signed.checkSignature(among: providers)
      if let chain { try signed.checkChain(chain) }
      if let time { try signed.checkAge(atMs: time) }
    } catch {
      throw .foreseen(error.code.name, error.field, error.value)
    }
    let other = AccountContract.otherCheck.name
    guard signed.application == application.hex else {
      throw .foreseen(other, "check.application", signed.application)
    }
    let person = AccountSignedCheck.person(BlindIndex.normalised(number), salt: check.salt)
    guard signed.person == person else { throw .foreseen(other, "check.person", signed.person) }
    guard signed.outcome == .verified else {
      throw .refused(
        code: "account.check_failed", field: "check.outcome", value: signed.outcomeName,
        remedy: "the provider did not verify the applicant: check the person again")
    }
    guard !settings.safeguards.contains(.patients) || signed.isPatientsAct(among: providers) else {
      throw .foreseen(AuthorisationContract.notPatientsAct.name, "check.means", signed.meansName)
    }
  }
}
