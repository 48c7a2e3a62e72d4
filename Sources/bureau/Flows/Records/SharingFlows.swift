internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Workflows

extension Flow {
  static let ofSharing: [Flow] = [queries, filings, vouchers, passing]
}

enum PacketNamespace {
  static let sent: String = "relay.sent"
  static let received: String = "relay.received"
  static let both: Set<String> = [sent, received]
}

extension FlowContext {
  /// The packets that arrived with these events.
  func arrivedPackets(in events: LogEvents) async throws -> [(
    asset: AssetID, received: RelayReceivedPacket
  )] {
    let arrivals = events.filter {
      $0.event.asset.namespace == PacketNamespace.received && $0.event.operation == "receive"
    }
    return try await session.visible(arrivals.assets).values.compactMap { value in
      (try? RelayReceivedPacket(strict: value.value, limit: Limits.valueBytes))
        .map { (value.asset, $0) }
    }
  }

  /// The sent packets that had no effect, of those that these events settled.
  func failedPackets(in events: LogEvents) async throws -> [RelayPacket] {
    try await failures(in: events).map(\.packet)
  }

  /// The same, each with its outcome.
  func failures(in events: LogEvents) async throws -> [RelaySentPacket] {
    let ends = events.filter {
      $0.event.asset.namespace == PacketNamespace.sent && $0.event.operation != "send"
    }
    return try await session.visible(ends.assets).values.compactMap { value in
      let sent = try? RelaySentPacket(strict: value.value, limit: Limits.valueBytes)
      return sent?.state == .compensated ? sent : nil
    }
  }
}
