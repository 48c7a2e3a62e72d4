public import Cryptography
internal import LedgerModel
internal import Wire

// U9. The person shows a code (授权码), and the unit that scans it asks with it.

extension AuthorisationContract {
  static let codeNamespace = "authorisation.code"

  /// The name under which a registrar issues a code. Readers of the ledger cannot ask with it.
  /// - Parameter code: As a request has it: the hash of the secret.
  public static func name(ofCode code: [UInt8]) -> String { IntlSuite().hash(code.span).hex }

  /// What a request says of the secret that the person showed: its SHA-256.
  public static func code(ofSecret secret: [UInt8]) -> Digest { IntlSuite().hash(secret.span) }

  static func asset(ofCode name: String) -> AssetID { AssetID(namespace: codeNamespace, key: name) }

  /// The registrar of an account issues a code for its holder.
  static let issueCode = Method(
    "issueCode", roles: [AccountContract.registrar], arguments: AuthorisationIssueCode.self,
    touches: { call in [asset(ofCode: call.name), AccountContract.accounts.asset(call.account)] },
    perform: { (call, scope) throws(Refusal) in
      try call.name.checkHex("name", bytes: Digest.byteCount)
      _ = try scope.ownAccount(call.account)
      let asset = asset(ofCode: call.name)
      guard scope.bytes(of: asset) == nil else {
        throw Refusal(Records.conflict, field: "name", value: call.name)
      }
      var code = AuthorisationCodeState()
      code.registrar = scope.caller.organisation
      code.expiresMs = scope.timeMs + Limit.codeMs
      try scope.append(
        to: asset, "issueCode", value: code, closed: scope.grantor(call.account), details: code)
    })
}

extension AuthorisationFacts {
  /// The code that the request names, if any.
  var codeAsset: AssetID? {
    code.isEmpty
      ? nil : AuthorisationContract.asset(ofCode: AuthorisationContract.name(ofCode: code.octets))
  }
}

extension CallScope {
  /// Uses a code up.
  /// - Returns: The organisation that issued it.
  mutating func redeem(_ asset: AssetID, for authorisation: String) throws(Refusal) -> String {
    guard var code = value(of: asset, as: AuthorisationCodeState.self),
      code.authorisation.isEmpty, timeMs < code.expiresMs
    else { throw Refusal(AuthorisationContract.unknownCode, field: "facts.code", value: asset.key) }
    code.authorisation = authorisation
    try append(to: asset, "request", value: code, details: code)
    return code.registrar
  }
}
