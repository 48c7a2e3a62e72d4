internal import Cryptography
internal import LedgerModel
internal import Wire

// U15. A provider's outcome counts only for the consent that it names.

extension CallScope {
  /// The account's latest check, if a provider signed it for this authorisation.
  func signedCheck(of account: String, for name: String) -> AccountSignedCheck? {
    guard rules > 1, let state = try? openAccount(account).1, state.hasSigned,
      state.signed.authorisation == name
    else { return nil }
    return state.signed
  }

  /// Refuses an outcome that is old or names other terms, and notes it in the consent.
  func rely(on check: AccountSignedCheck, for state: inout AuthorisationState) throws(Refusal) {
    try check.registered(among: standing.settings.providers)
    try check.checkAge(atMs: timeMs)
    guard check.grantee.utf8.elementsEqual(state.facts.grantee.utf8) else {
      throw Refusal(AccountContract.otherCheck, field: "check.grantee", value: check.grantee)
    }
    guard check.purpose.utf8.elementsEqual(state.facts.purpose.utf8) else {
      throw Refusal(AccountContract.otherCheck, field: "check.purpose", value: check.purpose)
    }
    state.provider = check.provider
    state.check = check.digest.hex
    state.standIn = check.standIn
  }
}
