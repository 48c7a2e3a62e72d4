package import BuiltinContracts
package import ChainWorkflows
package import LedgerModel
internal import Wire
package import Wording

// Wherever an identity check is shown, these words say who made it.

private func originOfCheck(provider: String, isStandIn: Bool) -> Words {
  guard !provider.isEmpty else { return "at the counter" }
  return isStandIn
    ? "by \(provider), a mock that checks nobody" : "by \(provider), with its signature"
}

extension AccountSignedCheck {
  package var origin: Words { originOfCheck(provider: provider, isStandIn: standIn) }
}

extension AccountState {
  /// The maker of the latest identity check, in words.
  package var checkOrigin: Words { signed.origin }
}

extension AuthorisationState {
  /// The maker of the person's identity check, in words; `nil` unless a person consented.
  package var checkOrigin: Words? {
    guard grantedMs > 0, facts.custodian.isEmpty else { return nil }
    return originOfCheck(provider: provider, isStandIn: standIn)
  }
}

extension AssetEvent {
  /// The outcome of an identity check and its origin, for a trail; `nil` for other events.
  package var checkOutcome: String? {
    guard asset.namespace == AccountContract.name else { return nil }
    guard operation != AccountMethods.checkIdentity.name else { return "at the counter" }
    guard operation == AccountMethods.recordCheck.name,
      let check = try? AccountRecordCheck(strict: details, limit: Limits.argumentBytes).check
    else { return nil }
    let provider = check.standIn ? "\(check.provider), which checks nobody" : check.provider
    return "\(check.outcomeName), \(check.meansName), by \(provider)"
  }
}

extension CheckOutcome {
  /// Objects unless the provider verified the person.
  package func checkVerified() throws(Objection) {
    guard !isVerified else { return }
    throw Objection(
      "the person was not verified: the outcome '\(outcome)' \(signed.origin) is recorded "
        + "(\(notice ?? "-")): check again, or use other means")
  }
}
