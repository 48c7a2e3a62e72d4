internal import BuiltinContracts
public import LedgerModel
internal import SwiftProtobuf
package import Wire

/// Sends what changed on a chain over a channel, as a member who speaks for the records.
///
/// Each packet has a business key that follows from what it says, and the chain keeps what became
/// of each key. So asking twice sends once, and several routers can forward side by side.
/// - Source: docs/spec/21-routers.md, "Forwarding".
public struct Forwarder: Sendable {
  /// How far a change has come. The worst of its packets decides.
  public enum Outcome: Comparable, Sendable {
    /// The other chain has it, or it is not for that chain.
    case done
    /// It is under way, or the channel has no room for it now.
    case waiting
    case failed(reason: String)
  }

  /// One sort of changes. Lanes do not hold each other up.
  public struct Lane: Sendable {
    /// A lane with another name reads the log from its beginning.
    public let name: String
    public let concerns: @Sendable (AssetEvent) -> Bool
    /// Does what some changes still need, and says how far each has come.
    public let handle: @Sendable ([LogChange]) async throws -> [Outcome]
    /// Most changes that `handle` gets at once.
    package var roundCount: Int = 64
    /// The namespace in which the assets of one call make one change.
    var joinedNamespace: String?
  }

  /// A packet that the other chain should get.
  struct Dispatch: Sendable {
    var packet: RelayPacket
    /// The record whose contents it carries, and the packet that says the same without them.
    var contents: (record: AssetID, without: RelayPacket)?
    /// Smaller packets that say the same, if the contract finds this one too large.
    var parts: [RelayPacket] = []
    /// The document of another chain that it passes on.
    var document: RelayReceivedDocument?
  }

  /// Bytes of contents under one signature.
  static let contentBytes = 8 << 20
  /// Contents that are in memory together: each may have 2 MiB.
  private static let packedAtOnce: Int = 16

  private(set) var ledger: RemoteLedger
  let identity: Identity
  let member: Member
  let way: PacketWay
  let registers: Registers
  let hasBillEntries: Bool
  let nowMs: @Sendable () -> UInt64
  private let policy: String

  /// Looks up the channel's terms and the registers as they are now.
  public init(
    over channel: String, on ledger: RemoteLedger, as identity: Identity, policy: String,
    nowMs: @escaping @Sendable () -> UInt64
  ) async throws(LedgerClientFault) {
    (self.ledger, self.identity, self.policy, self.nowMs) = (ledger, identity, policy, nowMs)
    way = try await ledger.way(over: channel)
    member = try await ledger.member(identity.member)
    let standing = try await ledger.standing()
    (registers, hasBillEntries) = (standing.registers, standing.settings.has(.billEntries))
  }

  package var terms: WireChannelRecord { way.terms }
  var organisation: String { member.organisation }

  func packet(
    _ type: String, _ body: some Message, to recipient: String, for purpose: String
  ) -> RelayPacket {
    RelayPacket.with {
      ($0.sourceChain, $0.destinationChain) = (way.terms.localChain, way.terms.remoteChain)
      ($0.channel, $0.messageType, $0.body) = (way.terms.id, type, body.encoded.data)
      ($0.recipient, $0.policy, $0.purpose) = (recipient, policy, purpose)
      $0.timeoutMs = nowMs() + way.terms.maxTimeoutMs / 2
    }
  }

  /// What became of each packet; `nil` if it was never sent.
  func fates(of packets: [RelayPacket]) async throws -> [RelaySentMessage?] {
    try await ledger.messages(RelaySentMessage.self, of: packets.map(fate))
  }

  /// The asset that says what became of a packet.
  func fate(of packet: RelayPacket) -> AssetID {
    // A packet whose name is too long is never sent, and neither is packet 0.
    RelayContract.origin(named: packet).flatMap { $0.key.utf8.count > AssetID.byteLimit ? nil : $0 }
      ?? RelayContract.sent(way.terms.id, 0)
  }

  /// Sends those that are neither delivered nor under way.
  /// - Parameter dispatches: One for each change; `nil` if it needs none.
  func deliver(_ dispatches: [Dispatch?]) async throws -> [Outcome] {
    var outcomes: [Outcome] = dispatches.map { $0 == nil ? .done : .waiting }
    let wanted = dispatches.enumerated().compactMap { place, one in one.map { (place, $0) } }
    var unsent: [(place: Int, dispatch: Dispatch)] = []
    let closed = try await withoutKeys(wanted.compactMap(\.1.contents?.record))
    let (fates, room) = try await fatesAndRoom(of: wanted.map(\.1.packet))
    // The facts alone matter where the contents have failed, or must fail.
    let doubtful = zip(wanted, fates).compactMap { wanted, fate -> RelayPacket? in
      guard let (record, facts) = wanted.1.contents else { return nil }
      return fate?.status == .undelivered || fate == nil && closed.contains(record) ? facts : nil
    }
    let doubtfulFates = try await self.fates(of: doubtful)
    let fatesOfFacts = Dictionary(zip(doubtful.map(\.body), doubtfulFates)) { $1 }
    for ((place, dispatch), fate) in zip(wanted, fates) {
      // Several changes of one record need one packet.
      guard !unsent.contains(where: { $0.dispatch.packet.body == dispatch.packet.body }) else {
        continue
      }
      let fateOfFacts = dispatch.contents.flatMap { fatesOfFacts[$0.without.body] ?? nil }
      switch fate?.status {
      case .delivered: outcomes[place] = .done
      case .undelivered:
        outcomes[place] = .failed(reason: fate?.reason ?? "")
        if let retry = retry(dispatch, after: fateOfFacts) { unsent.append((place, retry)) }
      case nil:
        guard let (record, facts) = dispatch.contents, closed.contains(record) else {
          unsent.append((place, dispatch))
          continue
        }
        outcomes[place] = lackOfKey
        if fateOfFacts == nil { unsent.append((place, Dispatch(packet: facts))) }
      case .underWay, .UNRECOGNIZED: break
      }
    }
    guard !unsent.isEmpty else { return outcomes }
    let sent = try await send(unsent.prefix(room).map(\.dispatch))
    for ((place, _), outcome) in zip(unsent, sent) {
      outcomes[place] = outcome == .done ? .done : max(outcomes[place], outcome)
    }
    return outcomes
  }

  /// A patient's file is opened again only once the facts alone have got through.
  private func retry(_ dispatch: Dispatch, after fateOfFacts: RelaySentMessage?) -> Dispatch? {
    guard let facts = dispatch.contents?.without else { return dispatch }
    return switch fateOfFacts?.status {
    case .delivered: dispatch
    case .undelivered, nil: Dispatch(packet: facts)
    case .underWay, .UNRECOGNIZED: nil
    }
  }

  /// The fates, and in the same request the room of the channel.
  func fatesAndRoom(of packets: [RelayPacket]) async throws -> ([RelaySentMessage?], room: Int) {
    guard !packets.isEmpty else { return ([], 0) }
    let channel = RelayContract.channel(way.terms.id)
    let values = try await ledger.allValues(of: [channel] + packets.map(fate))
    let state = try ledger.message(RelayChannelState.self, in: values[0])
    let fates = try values.dropFirst().map { try ledger.message(RelaySentMessage.self, in: $0) }
    return (fates, room(in: state))
  }

  /// What the organisation may send now, less a reserve for what its people send.
  func room() async throws -> Int {
    guard !way.terms.closed else { return 0 }
    let asset = RelayContract.channel(way.terms.id)
    return room(in: try await ledger.message(RelayChannelState.self, of: asset).message)
  }

  private func room(in state: RelayChannelState?) -> Int {
    guard !way.terms.closed else { return 0 }
    let room = (state ?? RelayChannelState()).room(for: organisation, window: way.terms.window)
    return max(0, room - Int(way.terms.window) / 8)
  }

  /// Sends the first so many that one signature has room for.
  private func send(_ dispatches: [Dispatch]) async throws -> [Outcome] {
    var (calls, outcomes, bytes) = ([PreparedCall](), [Outcome](), 0)
    // The place in `dispatches` of each call.
    var places: [Int] = []
    let use = try await open(dispatches)
    try await open(documents: dispatches.compactMap(\.document))
    var ledger = ledger
    if let use {
      let records = dispatches.compactMap(\.contents?.record).filter { !$0.isPublic }
      ledger = try await ledger.fetching(records, under: use, by: identity, timeMs: nowMs()).ledger
    }
    // Without a common use, each record is opened by itself.
    let isOpen = use != nil || dispatches.allSatisfy { $0.contents?.record.isPublic ?? true }
    var rest = dispatches[...]
    while !rest.isEmpty, bytes < Self.contentBytes {
      let next = Array(rest.prefix(isOpen ? Self.packedAtOnce : 1))
      rest = rest.dropFirst(next.count)
      let packed = try await ledger.each(of: next) { ledger, dispatch in
        try await reading(ledger).pack(dispatch, under: use)
      }
      for one in packed where bytes < Self.contentBytes {
        if let call = one.call {
          calls.append(call)
          places.append(outcomes.count)
        }
        outcomes.append(one.outcome)
        bytes += one.contentBytes
      }
    }
    guard !calls.isEmpty else { return outcomes }
    let receipts = try await ledger.submitInParts(
      calls.map(\.call), attachments: calls.flatMap(\.attachments), by: identity)
    for (place, receipt) in zip(places, receipts) {
      guard case .refused(let refused) = receipt.outcome, !Self.passing.contains(refused.code)
      else { continue }
      let parts = refused.field == "packet.told" ? dispatches[place].parts : []
      outcomes[place] =
        try await deliver(parts.map { Dispatch(packet: $0) }).max()
        ?? .failed(reason: "\(LedgerClientFault(refused))")
    }
    return outcomes
  }

  /// - Returns: No call if nothing can be sent.
  private func pack(_ dispatch: Dispatch, under use: AssetID?) async throws
    -> (call: PreparedCall?, outcome: Outcome, contentBytes: Int)
  {
    var packet = dispatch.packet
    var content: [UInt8]?
    var outcome = Outcome.waiting
    if let document = dispatch.document {
      do throws(LedgerClientFault) {
        content = try await self.content(of: document, for: &packet)
      } catch {
        guard error.isOfOneRecord else { throw error }
        return (nil, .failed(reason: "\(error)"), 0)
      }
    }
    if let (record, facts) = dispatch.contents {
      do throws(LedgerClientFault) {
        let shared: AssetID? =
          if let use { use } else { try await open([record], for: packet.purpose) }
        content = try await ledger.pack(
          record, into: &packet, under: shared, by: identity, timeMs: nowMs())
      } catch {
        guard error.isOfOneRecord else { throw error }
        packet = facts
        outcome = .failed(reason: "\(error)")
        // Contents that fit no packet never will: the facts are all that can go.
        if case .refused("contract.too_large", _, _, _) = error,
          try await fates(of: [facts])[0]?.status == .delivered
        {
          outcome = .done
        }
      }
    }
    let call = try ledger.prepareSend(packet, content: content, over: way, by: identity)
    return (call, outcome, content?.count ?? 0)
  }

  /// The same forwarder with another client of its chain.
  func reading(_ ledger: RemoteLedger) -> Forwarder {
    var copy = self
    copy.ledger = ledger
    return copy
  }

  /// Refusals that say only that somebody else was quicker.
  static let passing = [
    "relay.business_key_used", "relay.window_full", "record.newer_version", "message.other_facts",
    "invoice.under_way",
  ]

  /// One use for all contents; `nil` if none is needed, or one record is in the way of the others.
  private func open(_ dispatches: [Dispatch]) async throws -> AssetID? {
    do throws(LedgerClientFault) {
      return try await open(
        dispatches.compactMap(\.contents?.record), for: dispatches.first?.packet.purpose ?? "")
    } catch {
      guard error.isOfOneRecord else { throw error }
      return nil
    }
  }

  private func open(
    _ records: [AssetID], for purpose: String
  ) async throws(LedgerClientFault) -> AssetID? {
    try await ledger.openUnlessPublic(records, for: purpose, at: way.terms.id, by: identity)
  }
}

extension RelaySentMessage {
  /// Why it is undelivered: the destination's refusal, or the kind of failure.
  var reason: String {
    failure == .effect ? String(decoding: result.octets, as: UTF8.self) : "\(failure)"
  }
}
