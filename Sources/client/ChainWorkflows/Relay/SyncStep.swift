internal import BuiltinContracts
internal import Clocks
package import LedgerClient
internal import LedgerModel
package import SwiftProtobuf
internal import Wire

/// A packet that another chain still needs, to agree with this one.
package struct SyncStep: Sendable {
  /// The plan that sends the packet; `nil` if no packet can carry the change.
  package let plan: Plan?
  /// Why a person must look first: the other chain refused the same packet, or none can be sent.
  package var failure: LedgerClientFault?

  package init(plan: Plan?, failure: LedgerClientFault? = nil) {
    self.plan = plan
    self.failure = failure
  }
}

/// Makes many packets without content for one recipient, without asking the node for each.
package struct PacketMaker: Sendable {
  private let session: Session
  private let way: PacketWay
  private let template: RelayPacket

  package init(_ session: Session, over crossing: Crossing) async throws {
    self.session = session
    way = try await session.ledger.way(over: crossing.channel)
    template = try await session.address(RelayPacket(), crossing)
  }

  package func plan(_ type: String, _ body: some Message) throws -> Plan {
    var packet = template
    packet.messageType = type
    packet.body = body.encoded.data
    return Plan(
      try session.ledger.prepareSend(packet, content: nil, over: way, by: session.identity))
  }

  /// Why the other chain refused a packet; `nil` if it was only late, and is sent again.
  package func refusal(ofPacket sequence: UInt64, over channel: String) async throws
    -> LedgerClientFault?
  {
    let sent = try await session.ledger.message(
      RelaySentPacket.self, of: RelayContract.sent(channel, sequence)
    ).message
    guard let sent, sent.state == .compensated, sent.outcome.failure != .timedOut else {
      return nil
    }
    let code = String(decoding: sent.outcome.result.octets, as: UTF8.self)
    let known = sent.outcome.failure == .effect ? BuiltinContracts.code(code) : nil
    return .refused(
      code: known?.name ?? "sync.refused", field: "packet", value: "\(channel):\(sequence)",
      remedy: known?.remedy ?? "the other chain refused it: 'yilian packet trace' says why")
  }
}

extension Session {
  private static let packetsAtOnce: Int = 256
  /// A batch ends once its contents have this size. Each content may have 2 MiB, and a node takes
  /// 16 MiB under one signature.
  private static let fullBatchBytes: Int = 8 << 20

  /// Sends packets in their order under few signatures, and waits while the channel is full. An
  /// eighth of the window stays free for the organisation's other packets.
  /// - Returns: The refusal of each; `nil` if it is under way, also as another member's.
  package func send(_ plans: [Plan], over channel: String) async throws -> [LedgerClientFault?] {
    guard !plans.isEmpty else { return [] }
    let organisation = try await member().organisation
    var refusals: [LedgerClientFault?] = []
    var hasWaited = false
    while refusals.count < plans.count {
      let window = try await ledger.terms(channel).terms?.window ?? 0
      let state = try await ledger.message(
        RelayChannelState.self, of: RelayContract.channel(channel)
      ).message
      let room = (state ?? RelayChannelState()).room(for: organisation, window: window)
      let keptFree = Int(window) / 8
      let packetsMax = max(0, min(Self.packetsAtOnce, room - keptFree))
      var bytes = 0
      let batch = plans[refusals.count...].prefix(packetsMax).prefix { plan in
        defer { bytes += plan.attachments.reduce(0) { $0 + $1.count } }
        return bytes < Self.fullBatchBytes
      }
      let receipts =
        batch.isEmpty
        ? []
        : try await ledger.submit(
          batch.flatMap(\.calls), attachments: batch.flatMap(\.attachments), by: identity)
      let outcomes = receipts.map { receipt -> Receipt.Refused? in
        if case .refused(let refused) = receipt.outcome { refused } else { nil }
      }.prefix { $0?.code != "relay.window_full" }
      refusals += try outcomes.map { refused in
        guard let refused, refused.code != "relay.business_key_used" else { return nil }
        guard Keeper.isOfRecord(refused.code) else { throw LedgerClientFault(refused) }
        // Its deadline passed while the window was full. The caller must make the packet again.
        if hasWaited, refused.code == "relay.timeout" { throw LedgerClientFault(refused) }
        return LedgerClientFault(refused)
      }
      guard outcomes.isEmpty else { continue }
      hasWaited = true
      try await clock.sleep(.milliseconds(500))
    }
    return refusals
  }
}
