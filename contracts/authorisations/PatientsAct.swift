package import LedgerModel
internal import Wire

// U17. Under the safeguard `patients`, a person's consent rests on something that the person did.

extension AccountSignedCheck {
  /// Whether the person took part in it. Others may know a phone number, or have a picture.
  package func isPatientsAct(among providers: Providers) -> Bool {
    means == .sms || means == .face && providers[provider]?.liveFace == true
  }
}

extension AuthorisationContract {
  package static let notPatientsAct: Refusal.Code = Refusal.Code(
    "authorisation.not_patients_act",
    "only a provider's check in which the patient took part counts: check by a code by SMS")

  /// The outcome on which a consent rests, if a provider signed one.
  static func checks(behind consent: String, _ state: AssetLookup) -> [AssetID] {
    guard !consent.isEmpty, let bytes = state(asset(consent))?.value,
      let known = try? AuthorisationState(strict: bytes, limit: Limits.valueBytes),
      !known.check.isEmpty
    else { return [] }
    return [AccountContract.asset(ofCheck: known.check)]
  }
}

extension CallScope {
  /// - Parameter check: `nil` for one at the counter, which is only the registrar's word.
  func checkPatientsAct(_ check: AccountSignedCheck?) throws(Refusal) {
    guard needsPatientsAct, check?.isPatientsAct(among: standing.settings.providers) != true else {
      return
    }
    throw Refusal(
      AuthorisationContract.notPatientsAct, field: "check.means",
      value: check?.meansName ?? "at the counter")
  }

  /// The same for a consent that is used: it may be older than the safeguard. Only the records
  /// show that its grantor is a unit, because a registrar can give any account that type.
  func checkPatientsAct(behind consent: String, for records: [AssetID]) throws(Refusal) {
    guard needsPatientsAct,
      let state = value(of: AuthorisationContract.asset(consent), as: AuthorisationState.self),
      state.facts.custodian.isEmpty
    else { return }
    let tags = subjects(of: AuthorisationContract.asset(consent)).subjects.map(\.tag)
    let isOfUnit = records.allSatisfy { record in
      subjects(of: record).subjects.contains { $0.part == .unit && tags.contains($0.tag) }
    }
    guard !isOfUnit else { return }
    let kept = AccountContract.asset(ofCheck: state.check)
    try checkPatientsAct(
      state.check.isEmpty ? nil : value(of: kept, as: AccountRecordCheck.self)?.check)
  }

  private var needsPatientsAct: Bool { has(.groundConditions) && has(.patients) }
}
