internal import LedgerModel
internal import Wire

// Settlements of invoices, on both chains: S05, S06, F05, F06.

extension SettlementUpload: NamesInvoice {}

/// A type of message about one settlement, which both chains keep.
protocol SettlementMessage: MessageType
where Body == SettlementUpload, Origin == SettlementUploadState, Delivery == SettlementUploadState {
}

extension SettlementMessage {
  static func businessKey(_ packet: RelayPacket, _ settlement: SettlementUpload) -> String {
    packet.key(settlement.id)
  }

  /// One for each chain that it is uploaded to.
  static func origin(_ packet: RelayPacket) -> AssetID {
    AssetID(namespace: "settlement.sent", key: packet.businessKey)
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    AssetID(namespace: "settlement.received", key: (body(of: packet) ?? Body()).id)
  }

  static func check(_ settlement: SettlementUpload) throws(Refusal) {
    try settlement.id.checkElement("id")
    try settlement.unit.checkRelayed("unit")
    try settlement.checkInvoice()
    try settlement.amountFen.checkPosted()
  }

  static func answer(_ delivery: SettlementUploadState) -> [UInt8] { [] }
}

/// `settlement.upload`: a settlement of an invoice is kept by both chains. The content, if any, is
/// its data.
enum UploadMessage: SettlementMessage {
  static let name = "settlement.upload"

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    let settlement = body(of: packet) ?? Body()
    return direction == .sent
      ? [settlement.asset] : [settlement.asset, packet.shareBack(of: settlement)]
  }

  static func sent(
    _ packet: RelayPacket, _ settlement: SettlementUpload, _ before: SettlementUploadState?,
    _ scope: CallScope
  ) throws(Refusal) -> SettlementUploadState {
    try packet.checkUnit(settlement.unit, scope)
    try scope.invoice(settlement.code, settlement.number).1.checkUsable()
    // Its business key was released only if an upload before this one had no effect.
    var state = SettlementUploadState()
    state.facts = settlement
    state.channel = packet.channel
    state.sequence = packet.sequence
    state.commitment = packet.commitment
    return state
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ settlement: SettlementUpload,
    _ before: SettlementUploadState?, _ scope: inout CallScope
  ) throws(Refusal) -> SettlementUploadState {
    let invoice = try scope.invoice(settlement.code, settlement.number).1
    try scope.checkShared(invoice, settlement, by: packet)
    try invoice.checkUsable()
    guard before == nil else {
      throw Refusal(SettlementContract.known, field: "packet.body.id", value: settlement.id)
    }
    try scope.reserveShare(of: settlement, in: invoice, packet)
    var state = SettlementUploadState()
    state.facts = settlement
    state.origin = packet.sourceChain
    state.channel = packet.channel
    state.sequence = packet.sequence
    state.commitment = packet.commitment
    state.status = .uploaded
    return state
  }

  static func acknowledged(
    _ origin: SettlementUploadState, _ packet: RelayPacket, _ outcome: RelayAcknowledgement
  ) -> SettlementUploadState {
    origin.with(.uploaded)
  }

  static func compensated(
    _ origin: SettlementUploadState, _ packet: RelayPacket, because outcome: RelayAcknowledgement
  ) -> SettlementUploadState {
    origin.with(.undelivered, outcome.failure)
  }
}

/// `settlement.revoke`: an uploaded settlement is revoked by its unit, here once it is there.
enum UploadRevocation: SettlementMessage {
  static let name = "settlement.revoke"

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func sent(
    _ packet: RelayPacket, _ settlement: SettlementUpload, _ before: SettlementUploadState?,
    _ scope: CallScope
  ) throws(Refusal) -> SettlementUploadState {
    try packet.checkUnit(settlement.unit, scope)
    guard var state = before, state.status == .uploaded, state.facts == settlement else {
      throw Refusal(SettlementContract.unknown, field: "packet.body.id", value: settlement.id)
    }
    state.status = .revoking
    state.channel = packet.channel
    state.sequence = packet.sequence
    return state
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ settlement: SettlementUpload,
    _ before: SettlementUploadState?, _ scope: inout CallScope
  ) throws(Refusal) -> SettlementUploadState {
    guard var state = before, state.status == .uploaded, state.facts == settlement,
      state.origin == packet.sourceChain
    else {
      throw Refusal(SettlementContract.unknown, field: "packet.body.id", value: settlement.id)
    }
    try scope.freeShare(of: settlement, packet)
    state.status = .revoked
    state.channel = packet.channel
    state.sequence = packet.sequence
    return state
  }

  static func acknowledged(
    _ origin: SettlementUploadState, _ packet: RelayPacket, _ outcome: RelayAcknowledgement
  ) -> SettlementUploadState {
    origin.with(.revoked)
  }

  /// The settlement stands on both chains.
  static func compensated(
    _ origin: SettlementUploadState, _ packet: RelayPacket, because outcome: RelayAcknowledgement
  ) -> SettlementUploadState {
    origin.with(.uploaded, outcome.failure)
  }
}

extension SettlementUploadState {
  fileprivate func with(_ status: Status, _ failure: RelayFailure = .none) -> Self {
    var state = self
    state.status = status
    state.failure = failure
    return state
  }
}
