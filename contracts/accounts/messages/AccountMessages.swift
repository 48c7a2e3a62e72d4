internal import Cryptography
internal import LedgerModel
internal import Wire

/// C02c: a filing or an enrolment. Tags differ by chain, so the sealed content names the person.
enum StandingShare: DecidedKind {
  static let name = "standing.share"
  static let sender: String = AccountContract.handler

  static func records(of document: RelayDocument, _ state: AssetLookup) -> [AssetID] {
    [AccountContract.shared(document.key)]
  }

  static func release(
    _ document: RelayDocument, in packet: RelayPacket, _ scope: inout CallScope
  ) throws(Refusal) -> [UInt8] {
    let asset = AccountContract.shared(document.key)
    guard var shared = scope.value(of: asset, as: AccountShared.self),
      shared.member == scope.caller.id, shared.height == scope.height
    else { throw Refusal(RelayContract.noDecision, field: "packet.body.key", value: document.key) }
    shared.channel = packet.channel
    shared.packetKey = packet.businessKey
    try scope.append(to: asset, "send", value: shared, details: packet.step)
    return []
  }
}
