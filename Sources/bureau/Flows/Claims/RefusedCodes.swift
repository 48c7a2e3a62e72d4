internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Workflows

// A chain refuses a packet of codes whole if its version lacks one of their fields. The router
// tries again by itself, and both chains have a to-do until the codes have arrived (P6).

extension Rule {
  /// Its job names a publication, and a packet of its codes. A try only names the obstacle.
  static let shareCodes: Rule = Rule(
    name: "shareCodes", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in try await context.obstacle(ofSharing: job) != nil },
    perform: { context, job in
      if let obstacle = try await context.obstacle(ofSharing: job) { throw obstacle }
    })
}

extension FlowContext {
  /// Keeps one to-do for each publication and channel, however often the router tries.
  /// - Parameter sent: Packets that had no effect.
  func noteRefusedCodes(sent: [RelayPacket], received: [RelayReceivedPacket]) async throws {
    let refused = received.filter(\.outcome.isMalformed).map(\.packet)
    let packets =
      sent.map { ($0, RelayContract.sent($0.channel, $0.sequence)) }
      + refused.map { ($0, RelayContract.received($0.channel, $0.sequence)) }
    for (packet, asset) in packets where packet.messageType == PublicationContract.itemsMessage {
      guard let name = PublicationForwardedItems(stored: packet.body.octets)?.record else {
        continue
      }
      let job = Job(
        .shareCodes, [Publications.asset(name), asset], details: ["channel": packet.channel])
      let isListed = todos.all.map(\.job).contains {
        $0.rule == job.rule && $0.records.first == job.records.first && $0.details == job.details
      }
      if !isListed { try await follow(job) }
    }
  }

  fileprivate func obstacle(ofSharing job: Job) async throws -> Obstacle? {
    guard let publication = job.assets.first, let packet = job.assets.last,
      let state = try await ledger.message(PublicationState.self, of: publication).message,
      [.proposed, .inForce].contains(state.status)
    else { return nil }
    if packet.namespace == PacketNamespace.sent { return try await obstacle(ofSent: packet) }
    return state.head.hasOrigin ? try await obstacle(ofReceived: packet, of: publication.key) : nil
  }

  private func obstacle(ofSent asset: AssetID) async throws -> Obstacle? {
    guard let sent = try await ledger.message(RelaySentPacket.self, of: asset).message,
      sent.outcome.isMalformed, let fate = RelayContract.origin(named: sent.packet),
      try await ledger.message(RelaySentMessage.self, of: fate).message?.status != .delivered
    else { return nil }
    return Obstacle(
      "publication.not_taken", status: 409, field: "channel", value: sent.packet.channel,
      remedy: "the other chain's protocol version cannot hold some codes, so it and the chains "
        + "behind it keep their earlier values: ask it to move to this chain's version. The router "
        + "then delivers the codes within an hour")
  }

  private func obstacle(ofReceived asset: AssetID, of name: String) async throws -> Obstacle? {
    let told = try await ledger.message(RelayReceivedPacket.self, of: asset).message?.packet.told
    let items = PublicationToldItems(stored: told?.octets)?.items ?? []
    let known = try await ledger.codes(items.map(\.code), of: name).approved
    let codes = zip(items, known).filter { $0.version > $1?.version ?? 0 }.map(\.0.code)
    guard !codes.isEmpty else { return nil }
    return Obstacle(
      "publication.outdated", status: 409, field: "codes", value: codes.joined(separator: ", "),
      remedy: "this chain cannot hold the newest values of these codes: approve no claim that "
        + "needs them, and move this chain to the sender's protocol version")
  }
}

extension RelayAcknowledgement {
  fileprivate var isMalformed: Bool {
    failure == .effect && result.elementsEqual("record.malformed".utf8)
  }
}
