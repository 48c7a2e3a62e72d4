internal import BuiltinContracts
internal import GatewayKit
internal import LedgerClient
internal import LedgerModel
internal import Wire

extension YilianGateway {
  /// The packets that the first so many documents are, and at least one.
  /// - Parameter mayLack: Otherwise a missing packet is taken for a node that is behind.
  /// - Returns: `nil` where a chain that lost records has another under that sequence.
  func sent(_ documents: [GatewayDocument], mayLack: Bool = false) async throws(GatewayFault)
    -> [RelaySentPacket?]
  {
    let known = try await nodes.values(
      of: documents.map { RelayContract.sent(channel, packets.sequence(of: $0.id) ?? 0) })
    var found: [RelaySentPacket?] = []
    for (index, document) in zip(known.values.indices, documents) {
      let sent = try known.message(index, RelaySentPacket.self)
      guard sent != nil || mayLack else { break }
      let isSame =
        sent?.packet.body.octets == document.body
        && sent?.packet.timeoutMs == document.heading.timeoutMs
      found.append(isSame ? sent : nil)
    }
    guard !found.isEmpty else {
      nodes.moveOn()
      throw .unreachable(reason: "the node lacks a packet that was sent")
    }
    return found
  }
}

extension RelaySentPacket? {
  /// The outcome of a document whose packet is no longer under way.
  var end: GatewayOutcome? {
    get throws(GatewayFault) {
      guard let sent = self else { return .refused(.withdrawn) }
      return sent.state == .sent ? nil : try GatewayOutcome(sent.outcome)
    }
  }
}
