internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Wire
internal import Workflows

// Calls of the relay contract that were refused while the packet was under way.

extension PacketTracer {
  func addRefusals(
    _ origin: Part<RelaySentPacket>, _ arrival: Part<RelayReceivedPacket>?,
    to trace: inout PacketTrace
  ) async throws {
    guard let sent = origin.trail.events.first else { return }
    trace.refused += try await refusals(atSourceOf: origin)
    trace.refused += try await destination.refusals(
      until: arrival?.trail.current.leaf.position, since: sent.timeMs)
  }

  func refusals(atSourceOf origin: Part<RelaySentPacket>) async throws -> [PacketTrace.Refused] {
    guard let sent = origin.trail.events.first else { return [] }
    let isSettled = origin.value.state != .sent
    return try await source.refusals(
      until: isSettled ? origin.trail.current.leaf.position : nil, since: sent.timeMs)
  }
}

extension AskedFacts {
  /// Most records of a log that are looked through for refusals.
  private static let recordsMax: UInt64 = 20_000
  /// Most refusals of a chain that are shown.
  private static let shownMax = 20

  /// Refusals before a position of the log, or up to now, that came after a time.
  func refusals(
    until end: UInt64?, since timeMs: UInt64
  ) async throws -> [PacketTrace.Refused] {
    var last = end ?? 0
    if end == nil { last = try await ledger.newestHeader()?.executed.logSize ?? 0 }
    var found: [PacketTrace.Refused] = []
    // Not every member who may see a packet may follow the log.
    let positions =
      try await unlessRefused { [last] in try await candidates(until: last, since: timeMs) } ?? []
    let newest = try await ledger.each(of: positions.suffix(Self.shownMax).reversed()) {
      (ledger, position) -> Receipt? in
      try await unlessLost {
        let receipt = try await ledger.receipt(at: position)
        return try await ledger.provenHeader(at: receipt.height).timeMs >= timeMs ? receipt : nil
      }
    }
    for case let receipt? in newest {
      let outcome = ReceiptOutcome(receipt)
      if let index = found.firstIndex(where: {
        $0.sentence == outcome.sentence && $0.by == receipt.member && $0.method == receipt.method
      }) {
        found[index].times += 1
      } else {
        found.append(
          PacketTrace.Refused(
            chain: genesis.name, height: receipt.height, by: receipt.member,
            method: receipt.method, sentence: outcome.sentence, times: 1))
      }
    }
    return found.reversed()
  }

  /// Where the node's feed, which is its word, has such receipts, the oldest first. It reads
  /// backwards in growing stretches, until one has an event from before the time.
  private func candidates(until end: UInt64, since timeMs: UInt64) async throws -> [UInt64] {
    var positions: [UInt64] = []
    let oldest = end - min(end, Self.recordsMax)
    var unread = oldest..<end
    var length: Int = 256
    while !unread.isEmpty {
      let stretch = unread.suffix(length)
      var found: [UInt64] = []
      var isEarlyEnough = false
      for try await item in try await ledger.feed(from: stretch.lowerBound) {
        if item.kind == .receipt, let receipt = try? Receipt(decoding: item.record.octets),
          receipt.contract == RelayContract.name, !receipt.isDone
        {
          found.append(item.position)
        } else if item.kind == .event, let event = try? AssetEvent(decoding: item.record.octets),
          event.timeMs < timeMs
        {
          found.removeAll()
          isEarlyEnough = true
        }
        guard item.position + 1 < stretch.upperBound else { break }
      }
      positions = found + positions
      if isEarlyEnough { break }
      unread = oldest..<stretch.lowerBound
      length *= 8
    }
    return positions
  }
}
