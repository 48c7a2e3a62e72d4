internal import Cryptography
internal import LedgerModel
internal import Wire

// R34. A hub holds a packet about a copy, asks the record's origin with an onward packet, and
// settles the held one only by that packet's proven outcome.

/// A type of message that only the origin of its record can accept. Its packets have no content and
/// tell nothing, so that `told` is free to name the packet that a hub holds.
protocol PassedMessage: MessageType {
  /// Where the destination keeps that it sent the record to the packet's source.
  static func passedCopy(_ packet: RelayPacket) -> AssetID?
}

extension RelayContract {
  /// Whether an open packet waits for the origin behind a hub, and not for its recipient.
  package static func isHeld(open packet: RelayPacket) -> Bool {
    messageType(packet.messageType) is any PassedMessage.Type
  }

  /// Whether a result is the hub's own: the record's origin was never asked.
  static func isHubsRefusal(_ result: [UInt8]) -> Bool {
    [channelClosed, windowFull, messageType, businessKey].contains {
      $0.name.utf8.elementsEqual(result)
    }
  }
}

extension RelayPacket {
  /// The packet that a hub holds until this one is settled; `nil` if this is no onward packet.
  package var held: RelayHeld? {
    guard !told.isEmpty, RelayContract.messageType(messageType) is any PassedMessage.Type else {
      return nil
    }
    return try? RelayHeld(strict: told.octets, limit: RelayContract.Limit.bodyBytes)
  }

  /// An onward packet as if the first chain had sent it; any other packet as it is.
  var asFirstSent: RelayPacket {
    guard let held else { return self }
    var packet = self
    packet.sourceChain = held.chain
    packet.sender = held.sender
    packet.organisation = held.organisation
    return packet
  }

  /// The onward packet, without the fields that its channel gives. Its business key and its share
  /// of the window are the first chain's.
  fileprivate func onward(to origin: RecordOrigin) -> RelayPacket {
    var held = RelayHeld()
    held.chain = sourceChain
    held.channel = channel
    held.sequence = sequence
    held.sender = sender
    held.organisation = organisation
    var packet = self
    packet.channel = origin.channel
    packet.destinationChain = origin.chain
    packet.businessKey = RelayContract.businessKey(of: packet) ?? ""
    packet.sourceChain = destinationChain
    packet.sender = String(
      "\(Party(chain: held.chain.octets, id: sender))".prefix(Limits.nameBytes))
    // Longer than the id of any organisation here.
    packet.organisation = "chain:\(held.chain.octets.hex)"
    packet.told = held.encoded.data
    return packet
  }

  /// The head of the copy that the packet is about, if a hub would have to ask its origin.
  fileprivate func copy(in value: (AssetID) -> [UInt8]?) -> RecordHead? {
    guard let type = RelayContract.messageType(messageType) as? any PassedMessage.Type,
      !hasContent, told.isEmpty, let head = value(type.delivery(self)).flatMap(Records.head),
      head.hasOrigin, head.origin.chain != sourceChain
    else { return nil }
    return head
  }
}

extension Method {
  /// `relay.receive`, which holds a packet about a copy that this chain passed on to its source.
  var passingOn: Method {
    amended(
      in: 2, PacketArrival.self,
      derives: { call, state in
        call.packets.flatMap { Self.assets(passing: $0, state) }
      },
      perform: { (call, scope, receive) throws(Refusal) in
        try receive(&scope)
        guard let packet = call.packets.first,
          let origin = scope.originToAsk(about: packet)
        else { return }
        try scope.passOn(packet, to: origin)
      })
  }

  /// `relay.acknowledge`, which gives a held packet the outcome of its onward packet.
  var answeringHeld: Method {
    amended(
      in: 2, PacketAnswer.self,
      derives: { call, state in
        call.packets.flatMap { Self.assets(heldFor: $0, state) }
      },
      perform: { (call, scope, acknowledge) throws(Refusal) in
        try acknowledge(&scope)
        for packet in call.packets {
          try scope.closeHeld(for: packet)
        }
      })
  }

  /// `relay.timeOut`, which fails a held packet whose onward packet never arrived.
  var failingHeld: Method {
    amended(
      in: 2, RelayTimeOut.self,
      derives: { call, state in Self.assets(heldFor: call.packet, state) },
      perform: { (call, scope, timeOut) throws(Refusal) in
        try timeOut(&scope)
        try scope.closeHeld(for: call.packet)
      })
  }

  private static func assets(passing packet: RelayPacket, _ state: AssetLookup) -> [AssetID] {
    guard let origin = packet.copy(in: { state($0)?.value })?.origin else { return [] }
    return assets(passing: packet, to: origin, state)
  }

  /// The assets of an onward packet.
  static func assets(passing packet: RelayPacket, to origin: RecordOrigin, _ state: AssetLookup)
    -> [AssetID]
  {
    let (id, terms) = (origin.channel, Channel.asset(origin.channel))
    // The channel's counter is loaded with its terms.
    let next = state(terms).map { _ in [RelayContract.sent(id, RelayContract.next(id, state))] }
    return [
      terms, RelayContract.channel(id), RelayContract.received(id, origin.sequence),
      RelayContract.sentKey(packet.onward(to: origin)),
    ] + (next ?? [])
  }

  private static func assets(heldFor onward: RelayPacket, _ state: AssetLookup) -> [AssetID] {
    guard let bytes = state(RelayContract.sent(onward.channel, onward.sequence))?.value,
      let held = try? RelaySentPacket(strict: bytes, limit: Limits.valueBytes).packet.held
    else { return [] }
    return [
      RelayContract.received(held.channel, held.sequence), RelayContract.channel(held.channel),
    ] + RelayContract.closing(held.channel, held.sequence, state)
  }
}

extension CallScope {
  /// The packet as the first chain sent it, if this chain takes the source's word for that chain.
  func firstSent(_ packet: RelayPacket) throws(Refusal) -> RelayPacket {
    guard rules > 1, let held = packet.held else { return packet }
    guard standing.registers.path(to: held.chain.octets)?.hub == packet.sourceChain else {
      throw Refusal(
        .otherRegister, field: "packet.told.chain", value: held.chain.octets.prefix(40).hex)
    }
    try held.sender.checkRelayed("sender")
    try held.organisation.checkRelayed("organisation")
    return packet.asFirstSent
  }

  /// The origin of the copy that a packet is about, if this chain passed it on to the source.
  ///
  /// A copy takes such a packet only from its origin. So the packet has just passed every other
  /// check, and failed as not shared.
  fileprivate func originToAsk(about packet: RelayPacket) -> RecordOrigin? {
    guard let type = RelayContract.messageType(packet.messageType) as? any PassedMessage.Type,
      hasFailed(packet, with: RelayContract.notShared),
      let head = packet.copy(in: { bytes(of: $0) }), mayPassOn(head),
      let share = type.passedCopy(packet).flatMap({ value(of: $0, as: RelaySentMessage.self) }),
      share.status == .underWay || share.status == .delivered
    else { return nil }
    return head.origin
  }

  /// Whether the message type refused the packet that was just received, with this code.
  func hasFailed(_ packet: RelayPacket, with code: Refusal.Code) -> Bool {
    let asset = RelayContract.received(packet.channel, packet.sequence)
    guard let outcome = value(of: asset, as: RelayReceivedPacket.self)?.outcome else {
      return false
    }
    return outcome.failure == .effect && outcome.result.elementsEqual(code.name.utf8)
  }

  /// Holds the packet that was just received, and asks the origin.
  /// - Parameter recipient: `nil` for the member who shared the copy.
  mutating func passOn(_ packet: RelayPacket, to origin: RecordOrigin, recipient: String? = nil)
    throws(Refusal)
  {
    var trial = self
    do throws(Refusal) {
      try trial.sendOnward(packet, to: origin, recipient)
      try trial.hold(packet)
      self = trial
    } catch {
      // The packet fails, and its source takes it back: no refusal may stop a channel.
      try revise(RelayContract.received(packet.channel, packet.sequence)) {
        (record: inout RelayReceivedPacket) in
        record.outcome.result = Array(error.code.name.utf8).data
      }
    }
  }

  /// Sends the onward packet over the origin's channel.
  private mutating func sendOnward(
    _ held: RelayPacket, to origin: RecordOrigin, _ recipient: String?
  )
    throws(Refusal)
  {
    var packet = held.onward(to: origin)
    let terms = try openTerms(packet.channel)
    let share = RelayContract.received(origin.channel, origin.sequence)
    guard !terms.leadsToPlace, terms.messageTypes.contains(packet.messageType),
      let sharer = recipient ?? value(of: share, as: RelayReceivedPacket.self)?.packet.sender
    else {
      throw Refusal(RelayContract.messageType, field: "packet.message_type", value: terms.id)
    }
    try packet.checkRoute(terms, .sent)
    try checkUnused(packet)
    var state = channelState(packet.channel)
    try state.checkRoom(for: packet.organisation, window: terms.window)
    state.sent += 1
    state.unsettled += 1
    state.changeShare(of: packet.organisation, by: 1)
    packet.sequence = state.sent
    packet.sentMs = timeMs
    packet.recipient = sharer
    packet.timeoutMs = min(held.timeoutMs, timeMs + terms.maxTimeoutMs)
    var record = RelaySentPacket()
    record.packet = packet
    let name = packet.name
    try append(
      to: RelayContract.sent(packet.channel, packet.sequence), "send", value: record, details: name)
    try append(to: RelayContract.channel(packet.channel), "send", value: state, details: name)
    try append(to: RelayContract.sentKey(packet), "send", value: name, details: name)
    for asset in RelayContract.origin(packet) { note(in: asset, "pass", details: packet.step) }
  }

  /// The packet that was just received is open, and its business key is used.
  fileprivate mutating func hold(_ packet: RelayPacket) throws(Refusal) {
    try revise(RelayContract.received(packet.channel, packet.sequence)) {
      (record: inout RelayReceivedPacket) in
      record.outcome.failure = .none
      record.outcome.result.removeAll()
      record.outcome.open = true
    }
    try revise(RelayContract.channel(packet.channel)) { (state: inout RelayChannelState) in
      state.open += 1
    }
    try append(
      to: RelayContract.receivedKey(packet), "receive", value: packet.name, details: packet.name)
  }

  /// Closes the packet that was held for one that has just been settled, with the same outcome.
  fileprivate mutating func closeHeld(for onward: RelayPacket) throws(Refusal) {
    let asset = RelayContract.sent(onward.channel, onward.sequence)
    guard let sent = value(of: asset, as: RelaySentPacket.self), let held = sent.packet.held,
      let record = value(
        of: RelayContract.received(held.channel, held.sequence), as: RelayReceivedPacket.self)
    else { return }
    try close(record, sent.outcome.failure, "answer", result: sent.outcome.result.octets)
  }
}
