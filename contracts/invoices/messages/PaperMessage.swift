internal import LedgerModel
internal import Wire

/// I38. `invoice.reserve`: the chain of a number's range, or else the hub, gives a paper's number
/// to the first chain that asks.
enum PaperMessage: PassedMessage {
  static let name: String = InvoiceContract.paperType
  static let since: UInt64 = RuleChange.benefits.since

  static func businessKey(_ packet: RelayPacket, _ body: InvoicePaperReservation) -> String {
    packet.key(body.name, "\(body.round)")
  }

  static func origin(_ packet: RelayPacket) -> AssetID {
    InvoiceContract.paper(body(of: packet)?.name ?? "")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID { origin(packet) }

  /// The amendments of `send` and `receive` derive them, so that earlier rules derive none.
  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func passedCopy(_ packet: RelayPacket) -> AssetID? { nil }

  static func check(_ body: InvoicePaperReservation) throws(Refusal) {
    guard InvoiceContract.isName(body.name) else {
      throw Refusal(Records.malformed, field: "packet.body.name", value: body.name)
    }
  }

  static func sent(
    _ packet: RelayPacket, _ body: InvoicePaperReservation, _ before: InvoicePaperState?,
    _ scope: CallScope
  ) throws(Refusal) -> InvoicePaperState {
    // I44. An e-invoice's origin reserves the paper that was given for it.
    let isForFile =
      before?.givenFor.isEmpty == false && scope.bill(body.name)?.unreservedPaper != nil
    if !isForFile { try scope.check(InvoiceContract.reimburser) }
    let registers = scope.standing.registers
    guard var entry = before,
      isForFile || scope.invoice(spelt: body.name).map(registers.awaitsNumber) == true,
      body.round == entry.round + 1
    else { throw Refusal(RelayContract.noDecision, field: "packet.body", value: body.name) }
    guard !entry.hasPassage else { throw entry.passage.isUnderWay }
    guard let way = registers.reserver(ofPaper: body.name), way.chain == body.origin.octets,
      way.neighbour == packet.destinationChain.octets
    else { throw Refusal(InvoiceContract.otherOrigin, field: "channel", value: packet.channel) }
    (entry.round, entry.refusal) = (body.round, "")
    entry.passage = packet.passage(ending: false)
    return entry
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ body: InvoicePaperReservation,
    _ before: InvoicePaperState?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoicePaperState {
    guard try !scope.terms(packet.channel).leadsToPlace, !packet.hasContent else {
      throw Refusal(RelayContract.malformed, field: "packet.message_type", value: name)
    }
    guard body.origin == packet.destinationChain else {
      throw Refusal(SettlementContract.noRoute, field: "packet.body.origin", value: body.name)
    }
    let chain = try scope.firstSent(packet).sourceChain
    var entry = try scope.openPaper(body.name, for: chain.octets)
    entry.chain = chain
    guard scope.has(.billEntries) else { return entry }
    if scope.has(.successorChecks) { try scope.comparison.checkMayPost(on: body.name) }
    let index = entry.listen(chain.octets)
    if packet.held == nil { entry.listeners[index].recipient = packet.sender }
    try scope.append(to: delivery(packet), "reserve", value: entry, details: packet.step)
    try scope.join(bill: body.name)
    return scope.value(of: delivery(packet), as: InvoicePaperState.self) ?? entry
  }

  /// From version 4 on, the bill's status: an older chain's client reads the funds' share in it.
  static func answer(_ delivery: InvoicePaperState) -> [UInt8] {
    delivery.listeners.first { $0.chain == delivery.chain }?.status.encoded ?? []
  }

  static func acknowledged(
    _ origin: InvoicePaperState, _ packet: RelayPacket, _ outcome: RelayAcknowledgement
  ) -> InvoicePaperState { origin.settled(packet, refusal: "") }

  static func compensated(
    _ origin: InvoicePaperState, _ packet: RelayPacket, because outcome: RelayAcknowledgement
  ) -> InvoicePaperState {
    let code = String(decoding: outcome.result, as: UTF8.self)
    return origin.settled(packet, refusal: code.isEmpty ? "packet.\(outcome.failure)" : code)
  }
}

extension InvoiceContract {
  /// The type of the packet that reserves a paper's number.
  package static let paperType: String = "invoice.reserve"
}

extension InvoicePaperState {
  fileprivate func settled(_ packet: RelayPacket, refusal: String) -> InvoicePaperState {
    guard packet.isNamed(by: passage) else { return self }
    var entry = self
    entry.clearPassage()
    entry.refusal = refusal
    return entry
  }
}

extension RelayPacket {
  var paperReservation: InvoicePaperReservation? {
    messageType == PaperMessage.name ? PaperMessage.body(of: self) : nil
  }

  fileprivate func paperAssets(_ state: AssetLookup) -> [AssetID] {
    guard let name = paperReservation?.name else { return [] }
    return [InvoiceContract.paper(name), InvoiceContract.invoices.asset(name)]
      + InvoiceContract.spellings(of: name) + InvoiceContract.otherSpelling(of: name, state)
  }
}

extension Method {
  /// `relay.send`, with the invoice whose number is reserved.
  var sendingPapers: Method {
    loading(in: PaperMessage.since, RelaySend.self, derives: { $0.packet.paperAssets($1) })
  }

  /// `relay.acknowledge`, after which a typed invoice that got its number can be posted.
  var answeringPapers: Method {
    amended(
      in: PaperMessage.since, PacketAnswer.self,
      derives: { call, state in
        call.packets.first?.paperAssets(state) ?? []
      },
      perform: { (call, scope, acknowledge) throws(Refusal) in
        guard let packet = call.packets.first,
          let name = packet.paperReservation?.name, case let asset = InvoiceContract.paper(name),
          let asked = scope.value(of: asset, as: InvoicePaperState.self),
          packet.isNamed(by: asked.passage)
        else { return try acknowledge(&scope) }
        try acknowledge(&scope)
        let chain = packet.paperReservation?.origin.octets ?? []
        var hasStatus = false
        if scope.has(.billEntries), let outcome = scope.outcome(of: packet),
          outcome.failure == .none, let status = InvoiceBillStatus(stored: outcome.result.octets),
          status.isWellFormed, status.version > asked[origin: chain].status.version
        {
          hasStatus = true
          try scope.revise(asset) { (entry: inout InvoicePaperState) in
            entry[origin: chain].status = status
          }
        }
        guard let entry = scope.value(of: asset, as: InvoicePaperState.self), !entry.hasPassage,
          entry.refusal.isEmpty, var invoice = scope.invoice(spelt: name), invoice.hasTyped
        else { return }
        invoice.typed.reserved = true
        if hasStatus, let status = entry.strictestStatus() {
          invoice.bill = status
          invoice.typed.reports = try scope.terms(packet.channel).carriesBills
        }
        try scope.append(
          to: InvoiceContract.invoices.asset(invoice.facts.name), "reserve", value: invoice,
          details: packet.step)
      })
  }
}
