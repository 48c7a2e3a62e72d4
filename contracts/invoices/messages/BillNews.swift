internal import Cryptography
internal import LedgerModel
internal import Wire

/// I42. `bill.status`: an origin tells a chain what the bill leaves for its claims. The chain needs
/// no copy, and gets no file.
enum BillStatusMessage: PassedMessage, PlainMessage {
  static let name: String = InvoiceContract.billStatusType
  static let since: UInt64 = RuleChange.billEntries.since

  static func businessKey(_ packet: RelayPacket, _ news: InvoiceBillNews) -> String {
    packet.key(news.name, news.chain.octets.prefix(4).hex, "\(news.status.version)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    InvoiceContract.paper(body(of: packet)?.name ?? "")
  }

  /// The amendments of `send` and `receive` derive them, so that earlier rules derive none.
  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func passedCopy(_ packet: RelayPacket) -> AssetID? { nil }

  static func check(_ news: InvoiceBillNews) throws(Refusal) {
    guard InvoiceContract.isName(news.name), news.status.isWellFormed
    else { throw Refusal(Records.malformed, field: "packet.body", value: news.name) }
  }

  static func checkSent(_ packet: RelayPacket, _ news: InvoiceBillNews, _ scope: CallScope)
    throws(Refusal)
  {
    let entry = scope.value(of: delivery(packet), as: InvoicePaperState.self)
    let hub = scope.standing.registers.path(to: news.chain.octets)?.hub
    guard entry?.news(of: news.name).contains(news) == true,
      packet.destinationChain == hub ?? news.chain
    else { throw Refusal(RelayContract.otherFacts, field: "packet.body", value: news.name) }
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ news: InvoiceBillNews,
    _ before: InvoicePaperState?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoicePaperState {
    try scope.checkBillPacket(packet, isFor: news.chain.octets)
    var entry = before ?? InvoicePaperState()
    let (registers, chain) = (scope.standing.registers, packet.asFirstSent.sourceChain.octets)
    let (known, giver) = (scope.invoice(spelt: news.name), registers.reserver(ofPaper: news.name))
    var ways = [giver].compactMap(\.self)
    if let known, entry.round > 0 { ways += registers.origins(ofPaper: known.facts, entry) }
    ways += news.settlements(scope.declared).compactMap { asset in
      SettlementState(stored: scope.declared(asset)?.value).flatMap(scope.standing.reserver)
        .map { ($0.chain.octets, $0.source) }
    }
    guard ways.contains(where: { $0 == (chain, packet.sourceChain.octets) })
    else { throw Refusal(InvoiceContract.otherOrigin, field: "invoice", value: news.name) }
    if news.status.version > entry[origin: chain].status.version {
      entry[origin: chain].status = news.status
    }
    if known?.hasTyped != false { try scope.noteReversal(of: news.name, by: entry) }
    guard var invoice = known else { return entry }
    // The way is open, and the cause of a refusal may have ended.
    entry.refusal = ""
    for index in entry.origins.indices { entry.origins[index].isOlder = false }
    // A bill that is joined here follows all statuses at the end of the call.
    if scope.bill(news.name) == nil, let status = entry.strictestStatus() { invoice.follow(status) }
    if invoice.hasTyped, chain == giver?.chain {
      invoice.typed.reports = try scope.terms(packet.channel).carriesBills
    }
    try scope.store(joined: invoice, details: RecordListed(news.name))
    return entry
  }

  static func answer(_ delivery: InvoicePaperState) -> [UInt8] { [] }
}

extension InvoiceBillNews {
  /// This chain's settlements that have the paper, or wait for it.
  func settlements(_ state: AssetLookup) -> [AssetID] {
    SettlementContract.assets(naming: name, state)
      .filter { $0.namespace == SettlementContract.name }.distinct
  }
}

extension InvoiceBillStatus {
  var isWellFormed: Bool {
    [fundFen, limitFen].allSatisfy { $0 >= 0 && $0.isAmount }
      && askers.allSatisfy { $0.count == Digest.byteCount }
      && (redNumber.isEmpty || InvoiceContract.isName("\(redCode):\(redNumber)"))
  }
}

extension InvoicePaperState {
  /// The newest status of each chain. For a reservation of version 3 it is empty, and only asks
  /// for a report.
  package func news(of name: String) -> [InvoiceBillNews] {
    var entry = self
    if !chain.isEmpty { entry.listen(chain.octets) }
    return entry.listeners.map { listener in
      var news = InvoiceBillNews()
      (news.name, news.chain, news.status) = (name, listener.chain, listener.status)
      return news
    }
  }
}

extension CallScope {
  /// Z13. A settlement finds the red invoice under the paper's name, also if nobody typed it here.
  fileprivate mutating func noteReversal(of name: String, by entry: InvoicePaperState)
    throws(Refusal)
  {
    let asset = InvoiceContract.nameAsset(name)
    var shared = value(of: asset, as: InvoiceSharedName.self) ?? InvoiceSharedName()
    guard shared.reversed != (entry.strictestStatus()?.redNumber.isEmpty == false) else { return }
    shared.reversed.toggle()
    try append(to: asset, "join", value: shared, details: RecordListed(name))
  }

  /// The origin notes whether a chain has its status, or cannot be told.
  mutating func settle(_ news: InvoiceBillNews, by outcome: RelayAcknowledgement) throws(Refusal) {
    let asset = InvoiceContract.paper(news.name)
    guard let before = value(of: asset, as: InvoicePaperState.self) else { return }
    var entry = before
    let index = entry.listen(news.chain.octets)
    if outcome.failure == .none {
      entry.listeners[index].toldVersion = news.status.version
    } else if outcome.metOlderChain, news.chain != entry.chain {
      entry.listeners[index].isOlder = true
    }
    guard entry != before else { return }
    try append(to: asset, "told", value: entry, details: RecordListed(asset.key))
  }
}
