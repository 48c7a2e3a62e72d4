internal import Cryptography
package import LedgerModel
internal import Wire

// A10. The ledger keeps each outcome that a provider signed, failures too.

extension AccountContract {
  private static let checkNamespace: String = "account.check"
  /// The role that sends applications to other chains.
  private static let sender: String = "sender"
  /// Most bytes of a sealed salt and identity number.
  private static let sealedBytes: Int = 256

  /// The asset that keeps an outcome.
  /// - Parameter key: The outcome's digest in hexadecimal.
  package static func asset(ofCheck key: String) -> AssetID {
    AssetID(namespace: checkNamespace, key: key)
  }

  /// Outcomes name accounts, so they are shown to keepers.
  static let checks: AssetKind = {
    var kind = AssetKind.restricted(checkNamespace, value: AccountRecordCheck.self) {
      $0.asker.isKeeper
    }
    kind.since = 2
    return kind
  }()

  static let checkCodes: [Refusal.Code] = [
    unknownProvider, forgedCheck, standIn, otherCheck, staleCheck, usedCheck,
  ]

  static let unknownProvider: Refusal.Code = Refusal.Code(
    "account.unknown_provider",
    "register the provider's key by joint decision, or check with a registered provider")
  static let forgedCheck: Refusal.Code = Refusal.Code(
    "account.check_not_signed",
    "the provider's registered key did not sign this outcome: check again, or register its new key")
  static let standIn: Refusal.Code = Refusal.Code(
    "account.stand_in",
    "a mock provider checks nobody, and counts only on a chain for trials: use a real provider")
  /// An outcome is about something else than it is used for.
  package static let otherCheck: Refusal.Code = Refusal.Code(
    "account.other_check",
    "the provider's outcome was made for something else: check the person for this")
  static let staleCheck: Refusal.Code = Refusal.Code(
    "account.check_expired",
    "an outcome counts for ten minutes: check again, and compare the provider's clock")
  static let usedCheck: Refusal.Code = Refusal.Code(
    "account.check_used", "an outcome counts once: check the person again")

  /// An outcome about an account becomes its latest check. One about an application is only kept.
  static let recordCheck: Method = Method(
    "recordCheck", roles: [registrar, sender], arguments: AccountRecordCheck.self,
    touches: { call in
      [asset(ofCheck: call.check.digest.hex)]
        + (call.check.account.isEmpty ? [] : [accounts.asset(call.check.account)])
    },
    signatureChecks: { _ in 1 },
    perform: { (call, scope) throws(Refusal) in
      guard call.sealed.count <= sealedBytes else {
        throw Refusal(Records.malformed, field: "sealed", value: "\(call.sealed.count) bytes")
      }
      try call.check.checkSignature(among: scope.standing.settings.providers)
      try call.check.checkChain(scope.chainID.bytes)
      try call.check.checkAge(atMs: scope.timeMs)
      let kept = asset(ofCheck: call.check.digest.hex)
      guard scope.bytes(of: kept) == nil else {
        throw Refusal(usedCheck, field: "check.id", value: call.check.id)
      }
      try scope.append(to: kept, "recordCheck", value: call, details: call)
      if !call.check.account.isEmpty { try note(call, in: &scope) }
    }
  ).since(2)

  /// A check at the counter is the latest too, and no provider signed it.
  static let checkAtCounter: Method = checkIdentity.amended(in: 2, AccountCheckIdentity.self) {
    (call, scope, former) throws(Refusal) in
    try former(&scope)
    try scope.revise(accounts.asset(call.record)) { (account: inout AccountState) in
      account.clearSigned()
    }
  }

  private static func note(_ call: AccountRecordCheck, in scope: inout CallScope) throws(Refusal) {
    guard scope.caller.roles.contains(registrar) else {
      throw Refusal(.notPermitted, field: "roles", value: "\(scope.caller.id) needs \(registrar)")
    }
    var (asset, account) = try scope.ownAccount(call.check.account)
    account.signed = call.check
    account.check = AccountIdentityCheck()
    account.check.means = call.check.means
    account.check.outcome = call.check.outcome
    account.check.provider = call.check.provider
    account.check.purpose = call.check.authorisation
    account.check.reference = call.check.digest.bytes.data
    account.check.timeMs = scope.timeMs
    try scope.write(account, of: accounts, at: asset, "recordCheck", details: call)
  }
}

extension AccountMethods {
  package static let recordCheck: MethodHandle<AccountRecordCheck> = MethodHandle(
    AccountContract.contract, "recordCheck")
}
