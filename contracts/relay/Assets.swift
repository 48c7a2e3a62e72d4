internal import LedgerModel
internal import Wire

// Who may ask for what the contract keeps beside what is public: packets are for those of this
// chain that they name and those that carry them.
extension RelayContract {
  static let assets: [AssetKind] =
    [
      // Names of the other chain are never taken for members of this one that are called the same.
      .restricted("relay.sent") { question in
        let packet = question.value.flatMap {
          try? RelaySentPacket(strict: $0, limit: Limits.valueBytes).packet
        }
        return question.asker.sees(packet) || packet?.organisation == question.asker.organisation
      },
      .restricted("relay.received") { question in
        let packet = question.value.flatMap {
          try? RelayReceivedPacket(strict: $0, limit: Limits.valueBytes).packet
        }
        return question.asker.sees(packet) || packet?.recipient == question.asker.id
      },
      received("notice.received") {
        try? RelayReceivedNotice(strict: $0, limit: Limits.valueBytes).recipient
      },
      received("notice.confirmed.received") {
        try? RelayReceivedNotice(strict: $0, limit: Limits.valueBytes).recipient
      },
      received("document.received") {
        try? RelayReceivedDocument(strict: $0, limit: Limits.valueBytes).recipient
      },
    ]
    + [
      "relay.sent.key", "relay.received.key", "relay.blame", "relay.deposited", "message.sent",
      "notice.sent", "notice.confirmed.sent",
    ].map { received($0) { _ in nil } } + openingKinds

  private static func received(
    _ namespace: String, _ recipient: @escaping @Sendable ([UInt8]) -> String?
  ) -> AssetKind {
    .restricted(namespace) { question in
      let asker = question.asker
      // Business keys name records.
      let mayList = !question.needsRightToList || asker.isKeeper || asker.roles.contains(router)
      return asker.carriesPackets && mayList || question.value.flatMap(recipient) == asker.id
    }
  }
}

extension Member {
  /// Whether the member may see a packet of others. One that tells of a record is for routers, and
  /// for senders who may see every record anyway.
  fileprivate func sees(_ packet: RelayPacket?) -> Bool {
    roles.contains(RelayContract.router)
      || carriesPackets && (isKeeper || packet?.told.isEmpty ?? true)
  }

  /// Whether the member sends packets or carries them.
  var carriesPackets: Bool {
    roles.contains(RelayContract.router) || roles.contains(RelayContract.sender)
  }
}
