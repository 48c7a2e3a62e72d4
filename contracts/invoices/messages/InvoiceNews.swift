internal import Cryptography
internal import LedgerModel
internal import Wire

// What a chain that records invoices tells those where they are reimbursed: C10, C11, C26.

/// `invoice.share`: an invoice of the source is recorded at the destination, and its recipient owns
/// it there. A red one reverses its blue one there (I5).
enum ShareMessage: PlainMessage {
  static let name = "invoice.share"

  static func businessKey(_ packet: RelayPacket, _ share: InvoiceShare) -> String {
    share.again == 0
      ? packet.key(share.facts.code, share.facts.number)
      : packet.key(share.facts.code, share.facts.number, "\(share.again)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID {
    asset(body(of: packet)?.facts ?? InvoiceFacts())
  }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    guard let share = body(of: packet) else { return [] }
    return switch direction {
    case .sent: [asset(share.facts)]
    case .received: [InvoiceContract.asset(code: share.blueCode, number: share.blueNumber)]
    }
  }

  static func check(_ share: InvoiceShare) throws(Refusal) {
    try share.facts.check()
    guard share.again <= InvoiceContract.Limit.repeats else {
      throw Refusal(.tooLarge, field: "again", value: "\(share.again)")
    }
    let hasBlue = !share.blueCode.isEmpty || !share.blueNumber.isEmpty
    if share.facts.amountFen < 0 || share.facts.amountFen == 0 && hasBlue {
      try share.blueCode.checkElement("blue_code")
      try share.blueNumber.checkElement("blue_number")
    } else if hasBlue {
      throw Refusal(Records.malformed, field: "blue_code", value: share.blueCode)
    }
  }

  /// What is shared is what this chain recorded itself, or what it passes on as a hub (I33).
  static func checkSent(
    _ packet: RelayPacket, _ share: InvoiceShare, _ scope: CallScope
  ) throws(Refusal) {
    try packet.checkContent()
    let invoice = try scope.invoice(share.facts.code, share.facts.number).1
    try invoice.checkShareKnown()
    if invoice.head.hasOrigin {
      guard scope.mayPassOn(invoice.head) else { throw invoice.isOfOtherChain }
      // Owning a copy is no ground.
      try scope.checkGround(of: packet, kind: InvoiceContract.name, region: invoice.facts.region)
    }
    let isSame =
      // Byte by byte: `==` of texts is that of Unicode, and changes with its versions.
      invoice.facts.encoded == share.facts.encoded
      && (!invoice.isRed
        || invoice.relatedCode == share.blueCode && invoice.relatedNumber == share.blueNumber)
    guard isSame else {
      throw Refusal(
        RelayContract.otherFacts, field: "packet.body.facts", value: asset(share.facts).key)
    }
    // What leaves the chain leaves it by its owner's will, or on a ground that was decided on. The
    // owner alone replaces what was shared.
    if invoice.head.owner != scope.caller.id {
      guard share.again == 0 else {
        throw Refusal(Records.notOwner, field: "again", value: scope.caller.id)
      }
      try scope.checkGround(of: packet, kind: InvoiceContract.name, region: share.facts.region)
      // Anybody else could only send something that is not the file.
      guard
        invoice.head.reader(scope.caller.id) != nil
          || invoice.head.contents.first?.sealer == scope.caller.id
      else { throw Refusal(Records.notReader, field: "member", value: scope.caller.id) }
    } else {
      try scope.checkOwnersGround(
        of: packet, kind: InvoiceContract.name, region: share.facts.region)
    }
  }

  /// An auditor of the invoice sees that it left the chain. Its use has not changed, so this is no
  /// `send`, after which its copies get a status.
  static func trace(_ packet: RelayPacket, _ share: InvoiceShare, _ scope: inout CallScope) {
    scope.note(in: asset(share.facts), "share", details: packet.step)
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ share: InvoiceShare,
    _ before: InvoiceState?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoiceState {
    try packet.checkContent()
    // One chain records an invoice: two would both let it be reimbursed (D21).
    let name = asset(share.facts).key
    let path = try scope.path(
      InvoiceContract.name, name, from: packet.sourceChain.octets, field: "facts.number")
    let copy = sealed.asCopy(of: packet, by: scope.caller.id)
    var invoice = InvoiceState()
    if var former = before, former.head.origin.chain == path.chain,
      former.head.after < packet.toldUse.after
    {
      // The origin gave the name to the right invoice, which may concern somebody else. Postings
      // that are under way end at the new one.
      (invoice.postings, invoice.revoked) = (former.postings, former.revoked)
      invoice.revokedByUnit = former.revokedByUnit
      former.status = .annulled
      try scope.append(
        to: asset(share.facts), Annulment.method, value: former, closed: RecordSubjects(),
        details: packet.name)
    } else if let before, before.head.hasOrigin || scope.rules == 1 {
      let isSame = before.facts(completedBy: share.facts).encoded == share.facts.encoded
      // The first share on a new path is a further one for the copy.
      let isAgain = share.again > 0 || before.head.origin.through != path.through
      guard isAgain, isSame, before.head.origin.chain == path.chain else {
        throw Refusal(
          isSame ? Records.duplicate : Records.conflict, field: "facts.number", value: name)
      }
      invoice = try before.shared(again: copy, packet, on: path)
      invoice.follow(packet.toldUse, in: packet, scope)
      if packet.recipient == before.head.owner { invoice.expectEvidence(in: packet, scope) }
      return invoice
    }
    invoice.expectEvidence(in: packet, scope)
    invoice.facts = share.facts
    invoice.head.after = packet.toldUse.after
    invoice.head.origin = path
    invoice.head.take(copy)
    invoice.follow(packet.toldUse)
    if !share.blueNumber.isEmpty {
      let blue = try scope.reverse((share.blueCode, share.blueNumber), by: &invoice)
      try scope.putReversed(blue, by: invoice)
    }
    if let before, !before.head.hasOrigin { try scope.replace(before, by: &invoice, packet) }
    return invoice
  }

  static func told(_ packet: RelayPacket, _ scope: CallScope) -> [UInt8] {
    scope.use(of: asset(body(of: packet)?.facts ?? InvoiceFacts()))
  }

  static func answer(_ delivery: InvoiceState) -> [UInt8] { [] }

  private static func asset(_ facts: InvoiceFacts) -> AssetID {
    InvoiceContract.invoices.asset(facts.name)
  }
}

extension InvoiceState {
  /// The invoice after its origin shared it once more. Its owner gets the new file in the place of
  /// the former, which may not open; further members get copies of their own.
  fileprivate func shared(
    again copy: RecordCopy, _ packet: RelayPacket, on path: RecordOrigin
  ) throws(Refusal) -> InvoiceState {
    var invoice = self
    if packet.recipient == head.owner {
      invoice.head.take(copy)
      invoice.head.origin.through = path.through
      // Their keys open the former file.
      invoice.head.readers.removeAll { $0.chain.isEmpty }
    } else {
      invoice.head.copies.removeAll { $0.content.ownerKey.recipient == packet.recipient }
      guard invoice.head.copies.count < Records.Limit.copies else {
        throw Refusal(.tooLarge, field: "copies", value: "\(invoice.head.copies.count)")
      }
      invoice.head.copies.append(copy)
    }
    return invoice
  }
}

extension RelayPacket {
  /// What the invoice is used for at its origin.
  fileprivate var toldUse: InvoiceUse {
    (try? InvoiceUse(strict: told.octets, limit: RelayContract.Limit.bodyBytes)) ?? InvoiceUse()
  }
}

extension CallScope {
  fileprivate func use(of asset: AssetID) -> [UInt8] {
    guard let invoice = value(of: asset, as: InvoiceState.self) else { return [] }
    return (mayPassOn(invoice.head) ? invoice.useAtOrigin : use(of: invoice)).encoded
  }
}

/// `invoice.status`: an invoice that was shared is used otherwise than before: printed, exchanged
/// for a paper one, locked, posted or reversed.
enum StatusMessage: PlainMessage {
  static let name = "invoice.status"
  static let bringsRecordContent: Bool = false

  static func businessKey(_ packet: RelayPacket, _ status: InvoiceUpdate) -> String {
    packet.key(status.code, status.number, "\(status.version)")
  }

  static func delivery(_ packet: RelayPacket) -> AssetID { asset(packet) }

  static func besides(_ packet: RelayPacket, _ direction: Direction) -> [AssetID] {
    direction == .sent ? [asset(packet)] : []
  }

  static func check(_ status: InvoiceUpdate) throws(Refusal) {
    try status.code.checkElement("code")
    try status.number.checkElement("number")
    guard !status.paperCode.isEmpty || !status.paperNumber.isEmpty else { return }
    try status.paperCode.checkElement("paper_code")
    try status.paperNumber.checkElement("paper_number")
  }

  static func checkSent(
    _ packet: RelayPacket, _ status: InvoiceUpdate, _ scope: CallScope
  ) throws(Refusal) {
    // The copies of an annulled one must learn of that.
    guard let invoice = scope.value(of: asset(packet), as: InvoiceState.self) else {
      throw Refusal(Records.notFound, field: "invoice", value: asset(packet).key)
    }
    guard !invoice.head.hasOrigin || scope.mayPassOn(invoice.head) else {
      throw invoice.isOfOtherChain
    }
    guard invoice.prints == status.prints, invoice.paper.code == status.paperCode,
      invoice.paper.number == status.paperNumber,
      // Nobody uses up the business key of a change that is yet to come.
      status.version <= scope.eventCount(of: asset(packet))
    else {
      throw Refusal(
        RelayContract.otherFacts, field: "packet.body", value: "\(status.code):\(status.number)")
    }
  }

  static func received(
    _ packet: RelayPacket, _ sealed: RelaySealed, _ status: InvoiceUpdate,
    _ before: InvoiceState?, _ scope: inout CallScope
  ) throws(Refusal) -> InvoiceState {
    guard var invoice = before else {
      throw Refusal(Records.notFound, field: "invoice", value: asset(packet).key)
    }
    let hub = scope.standing.registers.register(InvoiceContract.name, for: asset(packet).key)?.hub
    let isPassed = !invoice.head.origin.through.isEmpty && hub == packet.sourceChain
    guard invoice.head.origin.chain == packet.sourceChain || isPassed else {
      throw Refusal(InvoiceContract.otherOrigin, field: "invoice", value: asset(packet).key)
    }
    invoice.follow(packet.toldUse, in: packet, scope)
    guard !invoice.isAnnulled else { return invoice }
    // Prints that were made here are on paper as well.
    invoice.prints = max(invoice.prints, status.prints)
    guard !status.paperNumber.isEmpty else { return invoice }
    let isOther =
      invoice.paper.code != status.paperCode || invoice.paper.number != status.paperNumber
    // No new use is lost for a paper number.
    if invoice.hasPaper, isOther, !scope.has(.lateFacts) || invoice.use == before?.use {
      throw Refusal(
        InvoiceContract.alreadyExchanged, field: "paper",
        value: "\(invoice.paper.code):\(invoice.paper.number)")
    }
    if !invoice.hasPaper {
      invoice.paper.code = status.paperCode
      invoice.paper.number = status.paperNumber
      invoice.paper.timeMs = scope.timeMs
    }
    return invoice
  }

  static func told(_ packet: RelayPacket, _ scope: CallScope) -> [UInt8] {
    scope.use(of: asset(packet))
  }

  static func answer(_ delivery: InvoiceState) -> [UInt8] { [] }

  /// The asset of the invoice's first share with the same chain; `nil` if the packet is no status.
  static func share(before packet: RelayPacket) -> AssetID? {
    guard packet.messageType == name, let status = body(of: packet) else { return nil }
    var share = packet
    share.businessKey = packet.key(status.code, status.number)
    return ShareMessage.origin(share)
  }

  /// R33. A copy follows its origin. A chain without a copy is told only on a ground.
  static func checkGround(of packet: RelayPacket, _ scope: CallScope) throws(Refusal) {
    guard let share = share(before: packet) else { return }
    if let sent = scope.value(of: share, as: RelaySentMessage.self), sent.status != .undelivered {
      return
    }
    let region = scope.value(of: asset(packet), as: InvoiceState.self)?.facts.region ?? ""
    try scope.checkGround(of: packet, kind: InvoiceContract.name, region: region)
    if scope.has(.groundConditions),
      try scope.terms(packet.channel).needsApplication(for: packet.recipient, region: region)
    {
      throw Refusal(RelayContract.noRequest, field: "invoice", value: asset(packet).key)
    }
  }

  private static func asset(_ packet: RelayPacket) -> AssetID {
    let status = body(of: packet) ?? InvoiceUpdate()
    return InvoiceContract.asset(code: status.code, number: status.number)
  }
}
