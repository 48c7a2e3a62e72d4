internal import LedgerModel
internal import Wire

// Lock, unlock, post, unpost of one invoice on two chains: S01 to S04, F01 to F04.

/// `invoice.lock`: the sender holds the invoice on both chains. A lock that is in force here
/// already is only told.
enum LockMessage: InvoiceAct {
  static let name = "invoice.lock"

  static func businessKey(_ packet: RelayPacket, _ lock: InvoiceRemoteLock) -> String {
    packet.key(lock.code, lock.number, "\(lock.expiresMs)")
  }

  static func check(_ lock: InvoiceRemoteLock) throws(Refusal) {
    try lock.checkInvoice()
    try lock.purpose.checkText("purpose")
  }

  static func begin(
    _ lock: InvoiceRemoteLock, _ invoice: inout InvoiceState, _ packet: RelayPacket,
    _ scope: CallScope
  ) throws(Refusal) {
    try scope.check(InvoiceContract.reimburser)
    let unit = Party(id: scope.caller.organisation)
    if let hold = scope.hold(of: invoice) {
      _ = try scope.ownHold(of: invoice, unit)
      guard hold.expiresMs == lock.expiresMs,
        hold.purpose.utf8.elementsEqual(lock.purpose.utf8)
      else {
        throw Refusal(
          InvoiceContract.locked, field: "holder", value: "\(hold.party) until \(hold.expiresMs)")
      }
      return
    }
    try packet.checkHub(invoice)
    try scope.lock(
      &invoice, for: unit, by: scope.caller.id, lock.purpose, untilMs: lock.expiresMs)
    invoice.hold.passage = packet.passage(ending: false)
  }

  static func carryOut(
    _ lock: InvoiceRemoteLock, _ invoice: inout InvoiceState, by chain: [UInt8],
    _ packet: RelayPacket, _ scope: CallScope
  ) throws(Refusal) {
    try scope.lock(
      &invoice, for: Party(chain: chain, id: packet.organisation), by: packet.sender,
      lock.purpose,
      untilMs: lock.expiresMs)
  }

  static func conclude(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.keeping(packet)
  }

  static func release(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.dropping(packet)
  }
}

/// `invoice.unlock`: the sender's lock ends on both chains, here once it has ended there. The end
/// of one that is not in force here is only told.
enum UnlockMessage: InvoiceAct {
  static let name = "invoice.unlock"

  static func businessKey(_ packet: RelayPacket, _ unlock: InvoiceRemoteUnlock) -> String {
    packet.key(unlock.code, unlock.number, "\(unlock.expiresMs)")
  }

  static func check(_ unlock: InvoiceRemoteUnlock) throws(Refusal) { try unlock.checkInvoice() }

  static func begin(
    _ unlock: InvoiceRemoteUnlock, _ invoice: inout InvoiceState, _ packet: RelayPacket,
    _ scope: CallScope
  ) throws(Refusal) {
    try scope.check(InvoiceContract.reimburser)
    let unit = Party(id: scope.caller.organisation)
    if scope.has(.ownEnds), scope.leadsToForeignChain(packet.channel) {
      try invoice.checkLocked(by: unit.id, untilMs: unlock.expiresMs)
    }
    guard let hold = scope.hold(of: invoice), hold.party == unit,
      hold.expiresMs == unlock.expiresMs
    else { return }
    _ = try scope.ownHold(of: invoice, unit)
    invoice.hold.passage = packet.passage(ending: true)
  }

  static func carryOut(
    _ unlock: InvoiceRemoteUnlock, _ invoice: inout InvoiceState, by chain: [UInt8],
    _ packet: RelayPacket, _ scope: CallScope
  ) throws(Refusal) {
    let hold = try scope.ownHold(of: invoice, Party(chain: chain, id: packet.organisation))
    guard hold.expiresMs == unlock.expiresMs else {
      throw Refusal(
        InvoiceContract.notLocked, field: "expires_ms",
        value: "\(unlock.expiresMs), the lock has \(hold.expiresMs)")
    }
    invoice.endHold(atMs: scope.timeMs)
  }

  static func conclude(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.dropping(packet)
  }

  static func release(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.keeping(packet)
  }
}

/// `invoice.post`: the unit books an amount on both chains. A posting that counts here already is
/// only told. With a version it reports the posting to its place (I27).
enum PostMessage: InvoiceAct {
  static let name = "invoice.post"

  static func businessKey(_ packet: RelayPacket, _ post: InvoiceRemotePost) -> String {
    packet.key(post.code, post.number, post.unit, post.keyPart)
  }

  static func check(_ post: InvoiceRemotePost) throws(Refusal) {
    try post.checkInvoice()
    try post.postingID.checkPostingID()
    try post.amountFen.checkPosted()
    try post.unit.checkRelayed("unit")
    guard !post.hasPayment else {
      throw Refusal(RelayContract.malformed, field: "packet.body.payment", value: name)
    }
  }

  static func begin(
    _ post: InvoiceRemotePost, _ invoice: inout InvoiceState, _ packet: RelayPacket,
    _ scope: CallScope
  ) throws(Refusal) {
    guard post.version == 0 else { return try scope.report(post, of: &invoice, in: packet) }
    try packet.checkUnit(post.unit, scope)
    // I41. No other answer than that to a report settles a paper's posting.
    guard !invoice.typed.reports else { throw invoice.isOfOtherChain }
    if scope.has(.originReservations), try invoice.postShare(by: post, packet) { return }
    let unit = Party(id: post.unit)
    if invoice.posting(post.postingID, of: unit) != nil {
      let index = try invoice.ownPosting(post.postingID, of: unit)
      let posting = invoice.postings[index]
      guard posting.amountFen == post.amountFen else {
        throw Refusal(InvoiceContract.duplicatePosting, field: "posting_id", value: post.postingID)
      }
      if posting.transfer != .none {
        try packet.checkHub(invoice)
        invoice.postings[index].passage = packet.passage(ending: false)
      }
      return
    }
    try packet.checkHub(invoice)
    let before = invoice
    try scope.post(&invoice, post.postingID, post.amountFen, for: unit, by: scope.caller.id)
    if scope.has(.lateFacts), scope.leadsToPlace(packet.channel) {
      try before.checkRoomAtOrigin(for: post.amountFen)
    }
    invoice.postings[invoice.postings.count - 1].passage = packet.passage(ending: false)
  }

  static func carryOut(
    _ post: InvoiceRemotePost, _ invoice: inout InvoiceState, by chain: [UInt8],
    _ packet: RelayPacket, _ scope: CallScope
  ) throws(Refusal) {
    try scope.post(
      &invoice, post.postingID, post.amountFen, for: Party(chain: chain, id: post.unit),
      by: packet.sender)
  }

  static func conclude(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.keeping(packet)
  }

  static func release(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.dropping(packet)
  }
}

/// `invoice.unpost`: the unit's posting ends on both chains, here once it has ended there. The end
/// of one that does not count here is only told. With a version it reports the end to the posting's
/// place (I27).
enum UnpostMessage: InvoiceAct {
  static let name = "invoice.unpost"

  static func businessKey(_ packet: RelayPacket, _ unpost: InvoiceRemoteUnpost) -> String {
    packet.key(unpost.code, unpost.number, unpost.unit, unpost.keyPart)
  }

  static func check(_ unpost: InvoiceRemoteUnpost) throws(Refusal) {
    try unpost.checkInvoice()
    try unpost.postingID.checkPostingID()
    try unpost.unit.checkRelayed("unit")
  }

  static func begin(
    _ unpost: InvoiceRemoteUnpost, _ invoice: inout InvoiceState, _ packet: RelayPacket,
    _ scope: CallScope
  ) throws(Refusal) {
    guard unpost.version == 0 else { return try scope.report(unpost, of: &invoice, in: packet) }
    let unit = Party(id: unpost.unit)
    if invoice.isRefusedByPlace(unpost.postingID, of: unit) {
      try scope.checkReporter(for: unpost.unit)
      try packet.checkHub(invoice)
    } else {
      try packet.checkUnit(unpost.unit, scope)
    }
    if scope.has(.originReservations), try invoice.unpostShare(by: unpost, packet) { return }
    if scope.has(.ownEnds), scope.leadsToForeignChain(packet.channel) {
      try invoice.checkMayHavePosted(unpost.postingID, by: unit.id)
    }
    // An end that is only told leaves no mark here. On a slow channel it could follow a posting to
    // the origin, and free there what a claim here was approved for.
    let mustCount = invoice.head.hasOrigin && unpost.postingID.namesClaim
    guard mustCount || invoice.posting(unpost.postingID, of: unit) != nil else { return }
    let index = try invoice.revocablePosting(unpost.postingID, of: unit)
    // I32. The origin does not have it: `unpost` ends it here.
    guard invoice.postings[index].transfer == .none else {
      throw Refusal(RelayContract.otherFacts, field: "packet.body", value: unpost.postingID)
    }
    invoice.postings[index].passage = packet.passage(ending: true)
  }

  static func carryOut(
    _ unpost: InvoiceRemoteUnpost, _ invoice: inout InvoiceState, by chain: [UInt8],
    _ packet: RelayPacket, _ scope: CallScope
  ) throws(Refusal) {
    let unit = Party(chain: chain, id: unpost.unit)
    invoice.postings.remove(at: try invoice.ownPosting(unpost.postingID, of: unit))
  }

  static func conclude(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.dropping(packet)
  }

  static func release(_ invoice: inout InvoiceState, _ packet: RelayPacket) {
    invoice = invoice.keeping(packet)
  }
}
