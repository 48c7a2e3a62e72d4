internal import LedgerModel
internal import SwiftProtobuf
internal import Wire

/// The documents that a hub passes on, by what its grounds call them.
///
/// - Source: docs/spec/21-routers.md, "Passing on".
package enum PassedDocument: String, CaseIterable, Sendable {
  case voucher, filing, feedback, result

  /// The policy of the hub's packet.
  package static let policy: String = "hub/pass"
  /// Begins the policy of a packet that is addressed to a region code.
  package static let regionPolicy: String = "region/"
  /// Most regions that the versions of one document are addressed to.
  fileprivate static let regionsMax: Int = 8
}

/// A kind of document that a hub passes on.
protocol PassedKind: DocumentKind {}

extension RelayPacket {
  /// The body as a document, if the policy says that a hub passes it on.
  var passedDocument: RelayDocument? {
    guard policy == PassedDocument.policy,
      let document = try? RelayDocument(strict: body.octets, limit: RelayContract.Limit.bodyBytes),
      document.key.isRelayWord(within: RelayContract.Limit.documentKeyBytes)
    else { return nil }
    return document
  }
}

extension CallScope {
  /// The chain whose document a hub passes on in an arriving packet; empty for the source's own.
  /// Only the hub that the registers name for that chain is believed.
  func firstChain(of packet: RelayPacket, kind: any DocumentKind.Type) throws(Refusal) -> [UInt8] {
    guard rules > 1, kind is any PassedKind.Type, packet.passedDocument != nil else { return [] }
    let told = try? RelayPassed(strict: packet.told.octets, limit: RelayContract.Limit.toldBytes)
    guard let chain = told?.firstChain,
      standing.registers.path(to: chain.octets)?.hub == packet.sourceChain
    else { throw Refusal(RelayContract.noHub, field: "packet.channel", value: packet.channel) }
    return chain.octets
  }

  /// The regions of a document with that of an arriving version. Those of earlier versions stay:
  /// they learn what became of it.
  func regions(
    of packet: RelayPacket, kind: any DocumentKind.Type, after earlier: [String]
  ) throws(Refusal) -> [String] {
    guard rules > 1, kind is any PassedKind.Type,
      packet.policy.hasPrefix(PassedDocument.regionPolicy)
    else { return earlier }
    let region = String(packet.policy.dropFirst(PassedDocument.regionPolicy.count))
    try region.checkPlace("packet.policy")
    return (earlier.filter { $0 != region } + [region]).suffix(PassedDocument.regionsMax)
  }
}
