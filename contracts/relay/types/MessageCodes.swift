public import LedgerModel

extension RelayContract {
  /// Codes that message types refuse with beside those of invoices: to a sender in its receipt, or
  /// as the result of an acknowledgement. A code is never reused with another meaning.
  public static let messageCodes: [Refusal.Code] = [
    noContent, otherFacts, olderVersion, otherOrigin, unknownDocument, otherUnit, notShared,
    notCallable, senderUnknown, outOfScope, versionTooFar, noGround, noDecision, noHub,
    noRequest,
  ]

  static let noContent = Refusal.Code(
    "message.no_content", "a message of this type carries a document: seal it into the packet")
  static let otherFacts = Refusal.Code(
    "message.other_facts", "give the facts of the invoice as this chain has recorded them")
  static let olderVersion = Refusal.Code(
    "message.older_version", "nothing to do: the destination has this version or a newer one")
  static let otherOrigin = Refusal.Code(
    "message.other_origin", "another chain keeps something under this key: choose a key of your own"
  )
  static let unknownDocument = Refusal.Code(
    "message.unknown_document", "there is no such document to revoke")
  static let otherUnit = Refusal.Code(
    "message.other_unit", "a member acts for its own organisation: name that as the unit")
  static let noGround = Refusal.Code(
    "message.no_ground",
    "propose a sharing rule in the channel's terms, or let the owner send it; under the safeguard "
      + "'grounds' the owner names a consent, with the policy authorisation/NUMBER")
  static let noDecision: Refusal.Code = Refusal.Code(
    "message.no_decision",
    "this type carries a decision of the ledger: send it with the command of its record")
  static let noHub: Refusal.Code = Refusal.Code(
    "message.no_hub",
    "only its recipient at a hub passes a document on, to a chain whose registers name that hub")
  package static let noRequest: Refusal.Code = Refusal.Code(
    "message.no_application",
    "the sharing rule releases an invoice only on its payer's application: send one, and the flow "
      + "'releases' brings the invoice")
  static let notShared = Refusal.Code(
    "message.not_shared", "ask the chain that recorded the invoice to share it first")
  static let notCallable = Refusal.Code(
    "message.not_callable", "call a method that statements of identity can name")
  static let senderUnknown = Refusal.Code(
    "message.not_recognised",
    "have the sender recognised there as the packet's recipient, with the keys that both have, "
      + "before it sends")
  static let outOfScope = Refusal.Code(
    "message.out_of_scope", "sign a newer statement whose scope names the method")
  static let versionTooFar = Refusal.Code(
    "message.far_version", "use the version or number after the newest")
}
