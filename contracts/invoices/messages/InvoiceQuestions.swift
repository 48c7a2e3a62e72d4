public import LedgerModel
internal import Wire

// What a chain asks another that records invoices: C08, C10.

extension InvoiceContract {
  /// The newest request for invoices that came over a channel (M5).
  public static func request(_ channel: String) -> AssetID {
    AssetID(namespace: "invoice.request", key: channel)
  }

  /// What messages about invoices keep beside the invoices: routers need it to answer.
  static let messageAssets = ["invoice.request", "invoice.check"].map { namespace in
    AssetKind.restricted(namespace, permits: { $0.asker.carriesPackets })
  }
}

/// `invoice.request`: the destination is asked for the invoices that it recorded from a position of
/// its operation log on. Who answers there shares them, naming the position of each.
enum RequestMessage: PlainMessage {
  static let name = "invoice.request"

  static func businessKey(_ packet: RelayPacket, _ request: InvoiceRequest) -> String {
    packet.key("\(request.number)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    InvoiceContract.request(packet.channel)
  }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] { [] }

  static func check(_ request: InvoiceRequest) throws(Refusal) {
    guard request.number > 0 else {
      throw Refusal(RelayContract.malformed, field: "packet.body.number", value: "0")
    }
    guard 1...InvoiceContract.Limit.requested ~= request.most else {
      throw Refusal(RelayContract.malformed, field: "packet.body.most", value: "\(request.most)")
    }
  }

  static func checkSent(
    _ packet: RelayPacket, _ request: InvoiceRequest, _ scope: CallScope
  ) throws(Refusal) {}

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ request: InvoiceRequest,
    _ before: InvoiceRequested?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoiceRequested {
    let terms = try scope.terms(packet.channel)
    guard terms.grounds.contains(where: { $0.isFor(packet.sender, kind: InvoiceContract.name) })
    else {
      throw Refusal(RelayContract.noGround, field: "packet.sender", value: packet.sender)
    }
    if scope.has(.groundConditions),
      !terms.standingGrounds.contains(where: { $0.recipient == packet.sender })
    {
      throw Refusal(RelayContract.noRequest, field: "packet.sender", value: packet.sender)
    }
    var requested = InvoiceRequested()
    requested.origin = packet.sourceChain
    requested.sequence = packet.sequence
    requested.requester = packet.sender
    requested.request = request
    return requested
  }

  static func answer(_ delivery: InvoiceRequested) -> [UInt8] { [] }
}

/// `invoice.check`: the destination answers in the acknowledgement whether an invoice is authentic,
/// and whether it is reversed, held or posted (票据验真验重). The answer is proven as that is.
enum CheckMessage: PlainMessage {
  static let name = "invoice.check"

  static func businessKey(_ packet: RelayPacket, _ check: InvoiceCheck) -> String {
    packet.key(check.query)
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    AssetID(namespace: "invoice.check", key: "\(packet.channel):\(packet.sequence)")
  }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    guard direction == .received, let check = body(of: packet) else { return [] }
    return [InvoiceContract.asset(code: check.code, number: check.number)]
  }

  static func check(_ check: InvoiceCheck) throws(Refusal) {
    try check.query.checkElement("query")
    try check.code.checkElement("code")
    try check.number.checkElement("number")
  }

  static func checkSent(
    _ packet: RelayPacket, _ check: InvoiceCheck, _ scope: CallScope
  ) throws(Refusal) {}

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ check: InvoiceCheck,
    _ before: InvoiceAnsweredCheck?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoiceAnsweredCheck {
    var answered = InvoiceAnsweredCheck()
    answered.origin = packet.sourceChain
    answered.channel = packet.channel
    answered.sequence = packet.sequence
    let asset = InvoiceContract.asset(code: check.code, number: check.number)
    let invoice = scope.value(of: asset, as: InvoiceState.self)
    if let invoice, invoice.status != .annulled {
      answered.answer = invoice.answer(to: check, isLocked: scope.hold(of: invoice) != nil)
      // A hub keeps no postings of other chains: it knows them from the origin.
      if scope.mayPassOn(invoice.head), answered.answer.verdict == .authentic {
        answered.answer.postedFen = max(invoice.postedFen, invoice.use.postedFen)
        if invoice.use.lockedUntilMs > scope.timeMs { answered.answer.locked = true }
      }
    }
    return answered
  }

  static func answer(_ delivery: InvoiceAnsweredCheck) -> [UInt8] { delivery.answer.encoded }
}

extension InvoiceState {
  fileprivate func answer(to check: InvoiceCheck, isLocked: Bool) -> InvoiceCheckAnswer {
    var answer = InvoiceCheckAnswer()
    guard facts.amountFen == check.amountFen, facts.issueDate == check.issueDate else {
      // Who does not have the invoice learns nothing of its use.
      answer.verdict = .differs
      return answer
    }
    answer.verdict = .authentic
    answer.reversed = status == .reversed
    answer.locked = isLocked
    answer.postedFen = postedFen
    return answer
  }
}
