internal import Cryptography
internal import LedgerModel
package import Wire

// I41, I42. The assets of a bill's packets, and their way through a hub.

extension InvoiceContract {
  /// The type of the packet that tells a bill's origin a chain's postings.
  package static let reportType: String = "bill.report"
  /// The type of the packet that tells a chain a bill's status.
  package static let billStatusType: String = "bill.status"
}

extension WireChannelRecord {
  /// Whether reports and statuses of bills can cross this channel.
  package var carriesBills: Bool {
    !leadsToPlace
      && [InvoiceContract.reportType, InvoiceContract.billStatusType].allSatisfy(
        messageTypes.contains)
  }
}

extension RelayAcknowledgement {
  /// Whether a packet failed because a chain on its way does not know its type.
  package var metOlderChain: Bool {
    failure == .messageType || result.elementsEqual(RelayContract.messageType.name.utf8)
  }
}

extension RelayPacket {
  fileprivate var billReport: InvoiceBillReport? {
    messageType == BillReportMessage.name ? BillReportMessage.body(of: self) : nil
  }

  var billNews: InvoiceBillNews? {
    messageType == BillStatusMessage.name ? BillStatusMessage.body(of: self) : nil
  }

  /// The chain that answers a report or a status.
  fileprivate var billChain: [UInt8]? { (billReport?.origin ?? billNews?.chain)?.octets }

  fileprivate func billAssets(_ state: AssetLookup) -> [AssetID] {
    (billReport?.facts.name ?? billNews?.name).map { InvoiceContract.assets(ofBill: $0, state) }
      ?? []
  }

  /// The assets beside a bill's own that its arrival needs.
  fileprivate func arrivalAssets(_ state: AssetLookup) -> [AssetID] {
    if let share = reservation, share.origin == destinationChain,
      (try? ReserveMessage.check(share)) != nil
    {
      let stating = share.statingInvoice(state)
      guard share.invoice.isEmpty else { return stating + [InvoiceContract.paper(share.invoice)] }
      return stating + [share.paperList]
        + (share.postedInvoices(state) + share.roundedPapers(state)).map {
          InvoiceContract.paper($0.key)
        }
    }
    if paperReservation != nil { return [FundContract.comparison] }
    guard let chain = billChain else { return [] }
    guard chain == destinationChain.octets else {
      var onward = self
      onward.destinationChain = chain.data
      return routeAssets(to: chain, state)
        + [RelayContract.origin(named: onward)].compactMap(\.self)
    }
    // No router writes a number with further zeros, but a sender may.
    if let name = billNews?.name, InvoiceContract.isName(name),
      name != InvoiceContract.tenDigitSpelling(of: name)
    {
      return billAssets(state)
    }
    guard let report = billReport, (try? report.facts.check()) != nil else { return [] }
    var paper = InvoiceState()
    paper.facts = report.facts
    return [shareBack(of: report), FundContract.comparison] + paper.alikeLists
      + paper.ownShareLists + paper.ownShares(state) + billAssets(state)
  }
}

extension Method {
  /// `relay.send`, with the bill that a packet is about.
  var sendingBills: Method {
    loading(under: .billEntries, RelaySend.self, derives: { $0.packet.billAssets($1) })
  }

  /// `relay.receive`. A hub holds a report or a status for another chain.
  var receivingBills: Method {
    amended(
      in: RuleChange.billEntries.since, PacketArrival.self,
      derives: { call, state in call.packets.flatMap { $0.arrivalAssets(state) } },
      perform: { (call, scope, receive) throws(Refusal) in
        try receive(&scope)
        guard let packet = call.packets.first else { return }
        try scope.noteAsker(packet)
        if let chain = packet.billChain { try scope.route(packet, to: chain) }
      })
  }

  /// `relay.acknowledge`, which takes the answer to a report or a status.
  var answeringBills: Method {
    amended(
      in: RuleChange.billEntries.since, PacketAnswer.self,
      derives: { call, state in call.packets.flatMap { $0.billAssets(state) } },
      perform: { (call, scope, acknowledge) throws(Refusal) in
        try acknowledge(&scope)
        guard let packet = call.packets.first, packet.told.isEmpty, packet.billChain != nil,
          let outcome = scope.outcome(of: packet)
        else { return }
        if let report = packet.billReport { try scope.settle(report, by: outcome) }
        if let news = packet.billNews { try scope.settle(news, by: outcome) }
      })
  }
}

extension CallScope {
  /// The outcome of a packet that this chain has sent, and has just settled.
  func outcome(of packet: RelayPacket) -> RelayAcknowledgement? {
    let sent = value(
      of: RelayContract.sent(packet.channel, packet.sequence), as: RelaySentPacket.self)
    return sent?.packet.encoded == packet.encoded ? sent?.outcome : nil
  }

  /// Refuses a report or a status that this chain does not answer.
  func checkBillPacket(_ packet: RelayPacket, isFor chain: [UInt8]) throws(Refusal) {
    guard has(.billEntries), try !terms(packet.channel).leadsToPlace, !packet.hasContent else {
      throw Refusal(
        RelayContract.messageType, field: "packet.message_type", value: packet.messageType)
    }
    guard chain == packet.destinationChain.octets else {
      throw Refusal(SettlementContract.noRoute, field: "packet.body", value: chain.prefix(4).hex)
    }
  }
}
