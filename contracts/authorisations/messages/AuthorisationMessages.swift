internal import Cryptography
internal import LedgerModel
internal import Wire

/// A consent to records of another chain: a registrar there grants the same.
enum AuthorisationNews: DecidedConsent {
  static let name = "authorisation.put"
  static let kind = "authorisation"
}

/// The end of such a consent.
enum AuthorisationRevocation: DecidedConsent {
  static let name = "authorisation.revoke"
  static let kind = "authorisation"
  static let act = DocumentAct.revoke
}

/// A document that the registrar of a consent sends under the consent's number.
protocol DecidedConsent: DecidedKind {}

extension DecidedConsent {
  static var sender: String { AccountContract.registrar }

  static func records(of document: RelayDocument, _ state: AssetLookup) -> [AssetID] {
    [AuthorisationContract.asset(document.key)]
  }

  static func release(
    _ document: RelayDocument, in packet: RelayPacket, _ scope: inout CallScope
  ) throws(Refusal) -> [UInt8] {
    let asset = AuthorisationContract.asset(document.key)
    guard let consent = scope.value(of: asset, as: AuthorisationState.self), consent.grantedMs > 0,
      scope.standing.registers.speaks(scope.caller.organisation, for: consent.registrar),
      (consent.status == .granted) == (act == .put)
    else { throw Refusal(RelayContract.noDecision, field: "packet.body.key", value: document.key) }
    return []
  }
}
