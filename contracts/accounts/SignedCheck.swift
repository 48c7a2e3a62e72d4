package import Cryptography
package import LedgerModel
internal import Wire

// A9. The text that a provider signs, and the conditions under which its outcome counts.

extension AccountSignedCheck {
  /// How long an outcome counts, in milliseconds.
  package static let lifeMs: UInt64 = AuthorisationContract.Limit.identityMs
  /// How far a provider's clock may be ahead, in milliseconds.
  private static let driftMs: UInt64 = 60_000

  /// The means that providers serve, by their names in the interface.
  package static let meansNames: KeyValuePairs<String, AccountIdentityCheck.Means> = [
    "face": .face, "carrier": .carrier, "sms": .sms, "idCard": .idCard,
  ]
  /// The outcomes by their names in the interface.
  package static let outcomeNames: KeyValuePairs<String, AccountIdentityCheck.Outcome> = [
    "failed": .failed, "recognised": .recognised, "verified": .verified,
  ]

  /// The name of its means in the interface; empty if providers do not serve that.
  package var meansName: String { Self.meansNames.first { $0.value == means }?.key ?? "" }

  /// The name of its outcome in the interface.
  package var outcomeName: String { Self.outcomeNames.first { $0.value == outcome }?.key ?? "" }

  /// The signed bytes: one field in each line. `checkForm` leaves no line end in a field.
  package var signedText: [UInt8] {
    let lines = [
      "yilian-identity-check/1", provider, "\(standIn)", id, chain, meansName, outcomeName,
      "\(timeMs)", person, account, grantee, purpose, authorisation, application,
    ]
    return Array(lines.map { $0 + "\n" }.joined().utf8)
  }

  /// The SHA-256 of the signed bytes. Two signatures of one text are one outcome.
  package var digest: Digest {
    let text = signedText
    return IntlSuite().hash(text.span)
  }

  /// How an outcome names a person on every chain. Without the salt nobody can try numbers.
  package static func person(_ number: String, salt: String) -> String {
    let text = Array("\(salt):\(number)".utf8)
    return IntlSuite().hash(text.span).hex
  }

  /// Refuses unless one of a chain's providers signed it.
  package func checkSignature(among providers: Providers) throws(Refusal) {
    try checkForm()
    let record = try registered(among: providers)
    let text = signedText
    guard let suite = SuiteID(name: record.suite)?.suite,
      let key = try? suite.publicKey(record.signingKey.octets, use: .signing),
      let signature = Signature(signature.octets), suite.isValid(signature, of: text.span, by: key)
    else { throw Refusal(AccountContract.forgedCheck, field: "check.signature", value: provider) }
    guard !standIn || providers.isTrial else {
      throw Refusal(AccountContract.standIn, field: "check.provider", value: provider)
    }
  }

  /// Refuses unless it was made on this chain.
  package func checkChain(_ chainID: [UInt8]) throws(Refusal) {
    guard chain == chainID.hex else {
      throw Refusal(AccountContract.otherCheck, field: "check.chain", value: chain)
    }
  }

  /// Refuses unless it was made in the ten minutes before a time.
  package func checkAge(atMs time: UInt64) throws(Refusal) {
    guard timeMs > time ? timeMs - time <= Self.driftMs : time - timeMs <= Self.lifeMs else {
      throw Refusal(AccountContract.staleCheck, field: "check.time_ms", value: "\(timeMs)")
    }
  }

  @discardableResult
  func registered(among providers: Providers) throws(Refusal) -> WireProvider {
    guard let record = providers[provider] else {
      throw Refusal(AccountContract.unknownProvider, field: "check.provider", value: provider)
    }
    return record
  }

  /// Refuses a field that no outcome can have.
  package func checkForm() throws(Refusal) {
    try provider.checkText("check.provider", atMost: Limits.nameBytes)
    try id.checkRandomName("check.id")
    try chain.checkHex("check.chain", bytes: Digest.byteCount)
    try person.checkHex("check.person", bytes: Digest.byteCount)
    guard !meansName.isEmpty else {
      throw Refusal(Records.malformed, field: "check.means", value: "\(means)")
    }
    guard !outcomeName.isEmpty else {
      throw Refusal(Records.malformed, field: "check.outcome", value: "\(outcome.rawValue)")
    }
    if !grantee.isEmpty { try grantee.checkText("check.grantee", atMost: Limits.nameBytes) }
    if !purpose.isEmpty { try purpose.checkText("check.purpose") }
    if !authorisation.isEmpty { try authorisation.checkRandomName("check.authorisation") }
    // It is about either an account or an application.
    guard application.isEmpty else {
      try application.checkHex("check.application", bytes: Digest.byteCount)
      guard account.isEmpty, authorisation.isEmpty else {
        throw Refusal(Records.malformed, field: "check.application", value: application)
      }
      return
    }
    try account.checkHex("check.account", bytes: Digest.byteCount)
  }
}
