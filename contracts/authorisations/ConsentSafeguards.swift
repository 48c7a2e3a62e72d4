package import LedgerModel

// U12 to U14. What a chain's safeguards ask of consents and of their uses.

extension AuthorisationContract {
  static let safeguardCodes: [Refusal.Code] = [
    fewLevels, unnamed, ownChoice, ownOrganisation, otherPurpose, notPatientsAct,
  ]

  static let fewLevels: Refusal.Code = Refusal.Code(
    "authorisation.few_levels", "the custodian requires more approvals: ask for at least as many")
  static let ownChoice: Refusal.Code = Refusal.Code(
    "authorisation.own_choice",
    "a request of the custodian itself names its records before the approvals: ask again")
  static let unnamed: Refusal.Code = Refusal.Code(
    "authorisation.unnamed",
    "a custodian's consent names its records: name them in the request or in the acceptance")
  /// A registrar would consent for its own organisation.
  package static let ownOrganisation: Refusal.Code = Refusal.Code(
    "authorisation.own_organisation",
    "a registrar registers a consent for its own organisation only after a provider's check: have "
      + "a provider check the person, or ask the record's owner for the right to read it")
  static let otherPurpose: Refusal.Code = Refusal.Code(
    "authorisation.other_purpose", "state the purpose of the consent, or ask for another consent")
}

extension CallScope {
  /// U12. The approvals that a consent needs. A request may be older than its custodian's rule.
  func levels(of facts: AuthorisationFacts) -> UInt32 {
    guard has(.custodians), !facts.custodian.isEmpty else { return facts.levels }
    return max(facts.levels, standing.settings.safeguards.levels(of: facts.custodian))
  }

  /// U12. A request has at least the levels that its custodian requires.
  func checkLevels(of facts: AuthorisationFacts) throws(Refusal) {
    let required = levels(of: facts)
    guard facts.levels == required else {
      throw Refusal(
        AuthorisationContract.fewLevels, field: "facts.levels",
        value: "\(facts.levels), the custodian requires \(required)")
    }
  }

  /// U12. A custodian gives no consent to all that its members own.
  func checkNamesRecords(_ facts: AuthorisationFacts) throws(Refusal) {
    guard has(.custodians), facts.records.isEmpty else { return }
    throw Refusal(AuthorisationContract.unnamed, field: "records", value: "0")
  }

  /// U12. No level approves the records that an acceptance names, so a reviewer names none that it
  /// could open itself.
  func checkChoosesForOthers(_ facts: AuthorisationFacts) throws(Refusal) {
    guard has(.custodians), !facts.custodian.isEmpty, gains(by: facts) else { return }
    throw Refusal(AuthorisationContract.ownChoice, field: "facts.grantee", value: facts.grantee)
  }

  private func gains(by facts: AuthorisationFacts) -> Bool {
    standing.registers.speaks(caller.organisation, for: facts.grantee)
      || standing.registers.speaks(facts.grantee, for: caller.organisation)
  }

  /// U13. The organisation that alone vouches for a person's consent does not gain by it.
  func checkRegistrar(of facts: AuthorisationFacts) throws(Refusal) {
    guard has(.registrars), gains(by: facts) else { return }
    throw Refusal(
      AuthorisationContract.ownOrganisation, field: "facts.grantee", value: facts.grantee)
  }

  /// U14. A consent is used for its own purpose.
  func checkPurpose(_ purpose: String, of facts: AuthorisationFacts) throws(Refusal) {
    guard has(.grounds), !purpose.utf8.elementsEqual(facts.purpose.utf8) else { return }
    throw Refusal(
      AuthorisationContract.otherPurpose, field: "purpose",
      value: "\(purpose), the consent is for \(facts.purpose)")
  }
}
