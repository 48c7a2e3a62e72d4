internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Workflows

extension Flow {
  static let ofSharing: [Flow] = [queries, filings, passing]
}

extension Desk {
  /// The packets that arrived with these events.
  func arrivedPackets(in events: Follower.Events) async throws -> [(AssetID, RelayReceivedPacket)] {
    let arrivals = events.filter {
      $0.event.asset.namespace == Packets.received.namespace && $0.event.operation == "receive"
    }
    return try await visible(arrivals.assets).values.compactMap { value in
      (try? RelayReceivedPacket(strict: value.value, limit: Limits.valueBytes))
        .map { (value.asset, $0) }
    }
  }

  /// The sent packets that had no effect, of those that these events settled.
  func failedPackets(in events: Follower.Events) async throws -> [RelayPacket] {
    let ends = events.filter {
      $0.event.asset.namespace == Packets.sent.namespace && $0.event.operation != "send"
    }
    return try await visible(ends.assets).values.compactMap { value in
      let sent = try? RelaySentPacket(strict: value.value, limit: Limits.valueBytes)
      return sent?.state == .compensated ? sent?.packet : nil
    }
  }
}
