internal import LedgerModel
internal import Wire

/// I41. `bill.report`: a chain tells a bill's origin all its postings under one number. A report
/// replaces the one before, and an empty one gives the number back.
enum BillReportMessage: PassedMessage {
  static let name: String = InvoiceContract.reportType
  static let since: UInt64 = RuleChange.billEntries.since
  /// Postings that fit a packet with the longest names.
  static let postingsMax: Int = 16

  static func businessKey(_ packet: RelayPacket, _ report: InvoiceBillReport) -> String {
    packet.key(report.facts.name, "\(report.round)")
  }

  static func origin(_ packet: RelayPacket) -> AssetID {
    InvoiceContract.paper(body(of: packet)?.facts.name ?? "")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID { origin(packet) }

  /// The amendments of `send` and `receive` derive them, so that earlier rules derive none.
  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func passedCopy(_ packet: RelayPacket) -> AssetID? { nil }

  static func check(_ report: InvoiceBillReport) throws(Refusal) {
    try report.facts.check()
    try report.recipient.checkRelayed("recipient")
    for posting in report.postings + report.asked {
      try posting.postingID.checkPostingID()
      try posting.unit.checkRelayed("unit")
      guard posting == posting.reported, posting.amountFen > 0, posting.amountFen.isAmount else {
        throw Refusal(Records.malformed, field: "packet.body.postings", value: posting.postingID)
      }
    }
  }

  /// The ledger says what is reported, so a sender can neither hide a posting nor make one up.
  static func sent(
    _ packet: RelayPacket, _ report: InvoiceBillReport, _ before: InvoicePaperState?,
    _ scope: CallScope
  ) throws(Refusal) -> InvoicePaperState {
    try scope.check(InvoiceContract.reimburser)
    var entry = before ?? InvoicePaperState()
    guard !entry.hasPassage else { throw entry.passage.isUnderWay }
    let name = report.facts.name
    let all = scope.recordedInvoice(name)?
      .dueReports(after: entry, scope.standing.registers, isRepaid: true)
    var due = all?.first { $0.report.origin == report.origin }
    due?.report.recipient = packet.recipient
    guard let due, due.report.encoded == report.encoded else {
      throw Refusal(RelayContract.noDecision, field: "packet.body", value: name)
    }
    guard due.neighbour == packet.destinationChain.octets else {
      throw Refusal(InvoiceContract.otherOrigin, field: "channel", value: packet.channel)
    }
    (entry.round, entry.refusal) = (report.round, "")
    entry.passage = packet.passage(ending: false)
    return entry
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ report: InvoiceBillReport,
    _ before: InvoicePaperState?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoicePaperState {
    try scope.checkBillPacket(packet, isFor: report.origin.octets)
    try scope.take(report, in: packet)
    return scope.value(of: delivery(packet), as: InvoicePaperState.self) ?? InvoicePaperState()
  }

  static func answer(_ delivery: InvoicePaperState) -> [UInt8] { [] }

  static func acknowledged(
    _ origin: InvoicePaperState, _ packet: RelayPacket, _ outcome: RelayAcknowledgement
  ) -> InvoicePaperState { PaperMessage.acknowledged(origin, packet, outcome) }

  static func compensated(
    _ origin: InvoicePaperState, _ packet: RelayPacket, because outcome: RelayAcknowledgement
  ) -> InvoicePaperState { PaperMessage.compensated(origin, packet, because: outcome) }
}

extension InvoiceBillReport: NamesInvoice {
  var code: String { facts.code }
  var number: String { facts.number }
}

extension InvoicePosting {
  /// The fields that another chain is told.
  var reported: InvoicePosting {
    var posting = InvoicePosting()
    (posting.postingID, posting.unit, posting.amountFen) = (postingID, unit, amountFen)
    (posting.timeMs, posting.owed) = (timeMs, isOwed)
    return posting
  }
}

extension CallScope {
  /// The origin takes a report. Money that may have moved is always recorded; only the asked
  /// postings need room.
  fileprivate mutating func take(_ report: InvoiceBillReport, in packet: RelayPacket)
    throws(Refusal)
  {
    let (name, chain) = (report.facts.name, try firstSent(packet).sourceChain)
    let asset = InvoiceContract.paper(name)
    var entry = value(of: asset, as: InvoicePaperState.self) ?? InvoicePaperState()
    let listener = entry.listeners.first { $0.chain == chain }
    let file = invoice(spelt: name)
    // I44. Any other origin leaves it to the chain of the number who may claim the paper.
    let givesNumber =
      standing.registers.gives(paper: name)
      || file?.hasTyped == false && file?.head.hasOrigin == false
    if givesNumber, entry.chain != chain {
      if !report.asked.isEmpty || listener == nil && file == nil {
        _ = try openPaper(name, for: chain.octets)
      } else if listener == nil, let file {
        try checkShared(file, report, by: packet)
      }
    }
    // A chain that has lost its last report must not free what it has paid by that.
    let isOwn = { (posting: InvoicePosting) in posting.chain == chain && !posting.ofPaper }
    if listener?.round ?? 0 > report.after,
      let lost = (entry.postings + (file?.postings ?? [])).first(where: isOwn)
    {
      throw Refusal(ClaimContract.inClaim, field: "postings", value: lost.postingID)
    }
    let knownFen = (entry.postings + (file?.postings ?? [])).filter(isOwn).fen
    if var file, file.postings.contains(where: isOwn) {
      file.postings.removeAll(where: isOwn)
      let record = InvoiceContract.invoices.asset(file.facts.name)
      try append(to: record, "join", value: file, details: RecordListed(asset.key))
    }
    func own(_ posting: InvoicePosting) -> InvoicePosting {
      // A posting that came by `invoice.post` keeps its member and its payment.
      var own =
        file?.postings.first {
          isOwn($0) && $0.postingID == posting.postingID && $0.unit == posting.unit
        } ?? posting
      (own.chain, own.amountFen, own.owed) = (chain, posting.amountFen, posting.owed)
      return own
    }
    entry.postings = entry.postings.filter { !isOwn($0) } + report.postings.map(own)
    if report.postings.isEmpty, report.asked.isEmpty {
      if entry.chain == chain { entry.chain.removeAll() }
      // The e-invoice can ask for the number again.
      if file == nil, !entry.refusal.isEmpty { entry.refusal = InvoiceContract.paperWaits.name }
    } else if file == nil, entry.chain.isEmpty || entry.chain == chain {
      (entry.chain, entry.facts) = (chain, report.facts)
    }
    let index = entry.listen(chain.octets)
    entry.listeners[index].round = report.round
    entry.listeners[index].recipient = packet.held == nil ? packet.sender : report.recipient
    try append(to: asset, "report", value: entry, details: RecordListed(asset.key))
    guard let bill = bill(name) else { return }
    if !report.asked.isEmpty {
      if has(.successorChecks), comparison.round > 0 { try comparison.checkMayPost(on: name) }
      let party = BillEntry.Party(number: asset.key, chain: chain.octets)
      try bill.check(report.asked, by: party, totalFen: report.facts.amountFen)
      try checkShares(beside: bill, posting: report.asked.fen)
      try revise(asset) { (entry: inout InvoicePaperState) in
        entry.postings += report.asked.map(own)
      }
    }
    if report.postings.fen > knownFen || !entry.alikeShare.isEmpty {
      var share = ""
      do { try checkShares(beside: bill, posting: 0) } catch { share = error.field }
      try revise(asset) { (entry: inout InvoicePaperState) in entry.alikeShare = share }
    }
    guard let paper = bill.invoiceOrPaper, paper.lacksSettlement else { return }
    let day = paper.facts.issueDate
    add(invoice: paper.facts.name, of: day, to: paper.alikeList(of: day / 100))
    for list in paper.ownShareLists { add(invoice: paper.facts.name, of: day, to: list) }
  }

  /// The source takes the origin's answer. Beside an older hub the reservation alone lets it pay.
  mutating func settle(_ report: InvoiceBillReport, by outcome: RelayAcknowledgement)
    throws(Refusal)
  {
    let (name, isTaken) = (report.facts.name, outcome.failure == .none)
    let asset = InvoiceContract.paper(name)
    let chain = report.origin.octets
    try revise(asset) { (entry: inout InvoicePaperState) in
      if isTaken { entry[origin: chain].reported = report }
      entry[origin: chain].isOlder = outcome.metOlderChain
    }
    guard chain == standing.registers.reserver(ofPaper: name)?.chain,
      var invoice = recordedInvoice(name), invoice.hasTyped,
      isTaken || outcome.metOlderChain && report.after == 0
    else { return }
    for (index, posting) in invoice.postings.enumerated()
    where !isTaken || report.asked.contains(posting.reported) {
      invoice.postings[index].transfer = .none
    }
    invoice.typed.reports = isTaken
    try store(joined: invoice, details: RecordListed(asset.key))
  }
}
