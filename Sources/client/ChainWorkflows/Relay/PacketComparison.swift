package import BuiltinContracts
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

/// The packets that went one way over a channel in some time, beside those that arrived.
///
/// One chain proves both sides: it has checked the other's proof of each packet and each outcome.
/// - Source: docs/spec/20-relay.md, "Comparing a day".
package struct PacketComparison: Sendable {
  /// A packet that has had no effect at its destination, and that no other has replaced.
  package struct Difference: Sendable {
    package let sequence: UInt64
    /// `nil` if it was skipped. Its time is then known only to lie between its neighbours'.
    package let packet: RelayPacket?
    /// `nil` while it is under way.
    package let outcome: RelayAcknowledgement?

    fileprivate var hasArrived: Bool { outcome.map { $0.failure == .none && !$0.open } ?? false }
  }

  package fileprivate(set) var count: Int = 0
  package fileprivate(set) var arrived: Int = 0
  /// Whether this chain has a packet of a later time, so that none of this time can follow.
  package fileprivate(set) var isComplete: Bool = false
  /// In the order of sending. A record that failed several times has its last failure.
  package fileprivate(set) var differences: [Difference] = []
}

extension RemoteLedger {
  /// - Parameter times: The source's block times of sending.
  package func compare(_ channel: String, received: Bool, during times: Range<UInt64>) async throws
    -> PacketComparison
  {
    let direction = Direction(ledger: self, channel: channel, isReceived: received)
    let all = try await direction.sequences()
    let first = try await direction.boundary(atMs: times.lowerBound, in: all).lowerBound
    let end = try await direction.boundary(atMs: times.upperBound, in: first..<all.upperBound)
      .upperBound
    return try await direction.compare(first..<min(end + 1, all.upperBound), during: times)
  }

  /// The packets among the newest sent since a time that the other chain has refused.
  package func refusals(on channel: String, sinceMs: UInt64) async throws
    -> [PacketComparison.Difference]
  {
    let direction = Direction(ledger: self, channel: channel, isReceived: false)
    let newest = try await direction.sequences().suffix(Int(Direction.samples))
    return try await direction.compare(newest, during: sinceMs..<UInt64.max).differences
      .filter { ![nil, RelayFailure.timedOut].contains($0.outcome?.failure) }
  }
}

/// One direction of a channel, as this chain has it.
private struct Direction {
  typealias Entry = PacketComparison.Difference

  /// Packets that one step of a search reads.
  static let samples: UInt64 = 64
  private static let readAtOnce: UInt64 = 1_024

  let ledger: RemoteLedger
  let channel: String
  let isReceived: Bool

  func sequences() async throws -> Range<UInt64> {
    let asset = RelayContract.channel(channel)
    let state = try await ledger.message(RelayChannelState.self, of: asset).message
    let newest = (isReceived ? state?.received : state?.sent) ?? 0
    return 1..<newest + 1
  }

  /// The few sequences that may lie on either side of a time. Lower ones were sent before it.
  func boundary(atMs timeMs: UInt64, in all: Range<UInt64>) async throws -> Range<UInt64> {
    var undecided = all
    while undecided.count > Self.samples {
      let step = undecided.count / Int(Self.samples)
      let sampled = try await entries(
        Array(stride(from: undecided.lowerBound, to: undecided.upperBound, by: step)))
      let before = sampled.last { $0.packet.map { $0.sentMs < timeMs } == true }
      let after = sampled.first { $0.packet.map { $0.sentMs >= timeMs } == true }
      guard before != nil || after != nil else { break }
      let lower = before.map { $0.sequence + 1 } ?? undecided.lowerBound
      undecided = lower..<max(lower, after?.sequence ?? undecided.upperBound)
    }
    return undecided
  }

  func compare(_ sequences: Range<UInt64>, during times: Range<UInt64>) async throws
    -> PacketComparison
  {
    var comparison = PacketComparison()
    var missing: [Entry] = []
    search: for part in sequences.parts(of: Self.readAtOnce) {
      for entry in try await entries(Array(part)) {
        let sentMs = entry.packet?.sentMs ?? times.lowerBound
        guard sentMs < times.upperBound else {
          comparison.isComplete = true
          break search
        }
        if sentMs < times.lowerBound {
          missing = []
        } else if entry.hasArrived {
          comparison.arrived += 1
        } else {
          missing.append(entry)
        }
      }
    }
    comparison.count = comparison.arrived + missing.count
    comparison.differences = try await unreplaced(missing)
    return comparison
  }

  /// Leaves out the packets that another one has replaced: by arriving, or by failing again later.
  private func unreplaced(_ missing: [Entry]) async throws -> [Entry] {
    var newest: [AssetID: UInt64] = [:]
    for entry in missing {
      if let packet = entry.packet { newest[key(of: packet)] = entry.sequence }
    }
    let lastAttempts = missing.filter { entry in
      entry.packet.map { newest[key(of: $0)] == entry.sequence } ?? true
    }
    let replacements = try await keys(replacing: lastAttempts.map(\.packet))
    let uses = try await ledger.messages(RelayBusinessKeyUse.self, of: replacements.flatMap(\.self))
    let heldKeys = uses.compactMap(\.self).filter { !$0.released && $0.channel == channel }
    let holders = try await entries(heldKeys.map(\.sequence)).filter(\.hasArrived)
    let arrived = Set(holders.compactMap(\.packet).map(key))
    return zip(lastAttempts, replacements).filter { arrived.isDisjoint(with: $1) }.map(\.0)
  }

  /// For each packet its own business key, and those of its record's present version. Routers leave
  /// out the versions between, and send the facts alone if the contents fail.
  private func keys(replacing packets: [RelayPacket?]) async throws -> [[AssetID]] {
    let records = packets.compactMap { $0.flatMap(forwardedRecord) }
    // The asker may see packets and no records.
    let values = try await unlessRefused { try await ledger.allValues(of: records) } ?? []
    var versions: [AssetID: UInt32] = [:]
    for case let value? in values { versions[value.asset] = Records.head(of: value.value)?.version }
    return packets.map { packet in
      guard let packet else { return [] }
      guard let record = forwardedRecord(packet),
        let body = try? RecordForwarded(serializedBytes: packet.body)
      else { return [key(of: packet)] }
      let version = max(body.version, versions[record] ?? 0)
      let copies: [UInt32] = version > body.version ? [0, 1] : [max(1, body.copy)]
      return [key(of: packet)] + copies.map { key(of: packet, version: version, copy: $0) }
    }
  }

  private func forwardedRecord(_ packet: RelayPacket) -> AssetID? {
    RecordRoute.messageTypes.contains(packet.messageType)
      ? RelayContract.record(broughtBy: packet) : nil
  }

  private func key(of packet: RelayPacket, version: UInt32, copy: UInt32) -> AssetID {
    var body = (try? RecordForwarded(serializedBytes: packet.body)) ?? RecordForwarded()
    body.version = version
    body.copy = copy
    var later = packet
    later.body = body.encoded.data
    later.businessKey = RelayContract.businessKey(of: later) ?? ""
    return key(of: later)
  }

  private func key(of packet: RelayPacket) -> AssetID {
    isReceived
      ? RelayContract.receivedKey(packet)
      : RelayContract.sentKey(packet.messageType, packet.businessKey)
  }

  private func entries(_ sequences: [UInt64]) async throws -> [Entry] {
    if isReceived {
      let assets = sequences.map { RelayContract.received(channel, $0) }
      let packets = try await ledger.messages(RelayReceivedPacket.self, of: assets)
      return zip(sequences, packets).map {
        Entry(sequence: $0, packet: $1?.packet, outcome: $1?.outcome)
      }
    }
    let assets = sequences.map { RelayContract.sent(channel, $0) }
    let packets = try await ledger.messages(RelaySentPacket.self, of: assets)
    return zip(sequences, packets).map {
      Entry(sequence: $0, packet: $1?.packet, outcome: $1?.state == .sent ? nil : $1?.outcome)
    }
  }
}
