internal import LedgerModel
internal import Wire

// Z7, Z8. An invoice and its settlement find each other in any order of arrival. Each function here
// may be repeated: it brings the records in line with the ledger, and writes only what changes.

/// Why a settlement is held back, beside the fields of Z5.
public enum PairFault: String, Sendable {
  /// The settlement names another invoice, or has one.
  case otherInvoice
  /// The invoice has another settlement.
  case otherSettlement
  /// The invoice is red or reversed, or its settlement has ended.
  case invoiceEnded
  /// Another settlement of the institution has the same number.
  case numberTwice
  /// A share lies outside the total, which only version 1 of the rules records.
  case shares
  /// The invoice's origin has no room for its share, or has another settlement.
  case refusedAtOrigin
}

/// A settlement with its name.
struct Settling {
  let name: String
  var state: SettlementState

  /// Takes the result of a comparison. A proposal was about the result before it.
  mutating func note(_ invoice: String, differing: [String], agrees: Bool = false) {
    state.invoice = agrees ? invoice : ""
    guard state.pair.invoice != invoice || state.pair.differing != differing else { return }
    if state.pair.invoice != invoice { state.pair.reservedAtOrigin = false }
    state.pair.invoice = invoice
    state.pair.differing = differing
    state.pair.linked = false
    state.pair.clearProposal()
    state.pair.proposer = ""
  }

  fileprivate mutating func hold(_ invoice: String, _ fault: PairFault) {
    note(invoice, differing: [fault.rawValue])
  }
}

extension CallScope {
  /// The settlement of this name, if it is in force and this chain recorded it.
  func settlementInForce(_ name: String) -> SettlementState? {
    recordedSettlement(name).flatMap { $0.isInForce ? $0 : nil }
  }

  private func recordedSettlement(_ name: String) -> SettlementState? {
    guard !name.isEmpty,
      let state = value(of: SettlementContract.settlements.asset(name), as: SettlementState.self),
      !state.head.hasOrigin
    else { return nil }
    return state
  }

  /// An invoice reserves the settlement that it states, and is compared with those that named it.
  /// - Parameter former: The settlement of the record whose place the invoice has taken.
  mutating func reserve(for facts: InvoiceFacts, formerly former: String = "") throws(Refusal) {
    let name = facts.name
    try takeEarlyUpload(for: name)
    let waiting = value(of: InvoiceContract.nameAsset(name), as: InvoiceSharedName.self)?
      .settlements
    let number = SettlementContract.number(statedBy: facts)
    var partners = (waiting ?? []) + (former.isEmpty ? [] : [former])
    if let number {
      var taken = value(of: number, as: SettlementNumber.self) ?? SettlementNumber()
      let first = recordedInvoice(taken.invoice).flatMap { $0.isLive ? $0.facts : nil }
      if first.flatMap(SettlementContract.number(statedBy:)) != number {
        taken.invoice = name
        try freeUnpaired(of: &taken, at: facts.institution) { _ in true }
        try append(to: number, "reserve", value: taken, details: RecordListed(name))
      }
      partners.insert(taken.settlement, at: 0)
    }
    for partner in partners { try compare(partner, offering: name) }
  }

  /// A settlement reserves the invoice that it names, and is compared with the one that it finds.
  /// - Parameter offered: An invoice that may be its own.
  mutating func compare(_ name: String, offering offered: String = "") throws(Refusal) {
    guard let state = settlementInForce(name) else { return }
    var settlement = Settling(name: name, state: state)
    if !state.hasPair { settlement.state.pair = SettlementPair() }
    let asset = SettlementContract.settlements.asset(name)
    let isNew =
      has(.originReservations) && pending.contains { $0.asset == asset && $0.operation == "put" }
    if isNew {
      let number = SettlementContract.number(of: name, at: state.facts.institution)
      let taken = value(of: number, as: SettlementNumber.self) ?? SettlementNumber()
      settlement.state.pair.needsOrigin = true
      settlement.state.pair.numberTaken = !taken.copy.isEmpty || !taken.chain.isEmpty
    }
    try meetPapers(&settlement)
    try findInvoice(for: &settlement, offered: offered)
    // The share is paid once, but nobody knows yet of which invoice.
    if let second = recordedInvoice(offered), settlement.state.partner != offered,
      second.isLive, belongs(second, to: settlement), isFree(second, for: name)
    {
      var link = second.reservation(by: settlement, otherFunds(of: settlement.state))
      link.differing = [PairFault.otherInvoice.rawValue]
      try set(link, of: second)
    }
    let partner = settlement.state.partner
    let operation = partner.isEmpty ? "reserve" : "link"
    try store(settlement, operation, details: SettlementLink(name, partner))
  }

  private mutating func findInvoice(
    for settlement: inout Settling, offered: String
  ) throws(Refusal) {
    let (name, state) = (settlement.name, settlement.state)
    let taken = try takeNumber(for: settlement)
    let known = recordedInvoice(state.partner)
    let isPaired = known?.link.settlement == name
    let agrees = isPaired && !state.invoice.isEmpty
    if state.pair.numberTaken, !state.pair.distinct {
      return settlement.hold(isPaired ? state.partner : "", .numberTwice)
    }
    if state.pair.refusedAtOrigin, isPaired {
      return settlement.hold(state.partner, .refusedAtOrigin)
    }
    settlement.state.pair.refusedAtOrigin = false
    // No later record takes an agreeing pair out of its month.
    if agrees, let known, known.isLive {
      if case let fen = otherFunds(of: state), fen != known.link.otherFundsFen {
        var link = known.link
        (link.otherFundsFen, link.reserved) = (fen, true)
        try set(link, of: known)
      }
      return settlement.note(state.invoice, differing: [], agrees: true)
    }
    let isFirst = taken.settlement == name
    guard isPaired || isFirst || state.pair.distinct else {
      return settlement.hold("", .numberTwice)
    }
    let named = invoice(spelt: state.namedInvoice)
    let others = [recordedInvoice(offered), isFirst ? recordedInvoice(taken.invoice) : nil]
      .compactMap(\.self).filter { $0.isLive && belongs($0, to: settlement) }
    let candidates = ([known, named].compactMap(\.self) + others).filter { invoice in
      invoice.isLive && isFree(invoice, for: name)
        && (invoice.isOfInstitution(of: state) || invoice.link.settlement == name)
    }
    if named == nil, !state.namedInvoice.isEmpty, try !wait(for: state.namedInvoice, settlement),
      candidates.isEmpty, !isPaired
    {
      return settlement.hold(state.namedInvoice, .otherSettlement)
    }
    if let invoice = candidates.first { return try pair(&settlement, with: invoice, named: named) }
    // Z13. Nothing is paid on an invoice that its origin has reversed.
    let stating = isFirst ? recordedInvoice(taken.invoice) : nil
    if has(.lateFacts), state.pair.needsOrigin, let copy = known ?? named ?? stating,
      copy.head.hasOrigin, copy.status == .reversed, belongs(copy, to: settlement)
    {
      return settlement.hold(copy.facts.name, .invoiceEnded)
    }
    if named?.hasTyped != false, !state.namedInvoice.isEmpty,
      case let shared = declared(InvoiceContract.nameAsset(state.namedInvoice)),
      shared.decoded(as: InvoiceSharedName.self)?.reversed == true
    {
      return settlement.hold(named?.facts.name ?? state.namedInvoice, .invoiceEnded)
    }
    // The pair stays as it was when its invoice was reversed.
    if agrees { return settlement.note(state.invoice, differing: [], agrees: true) }
    // So a settlement that comes after the reversal makes the same pair.
    if let named, named.status == .reversed, !named.link.ended, others.isEmpty,
      named.isOfInstitution(of: state), isFree(named, for: name)
    {
      return try pair(&settlement, with: named, named: named)
    }
    if let invoice = named ?? others.first ?? (isPaired ? known : nil) {
      guard invoice.isOfInstitution(of: state) else {
        return settlement.note(invoice.facts.name, differing: ["institution"])
      }
      return settlement.hold(invoice.facts.name, invoice.isLive ? .otherSettlement : .invoiceEnded)
    }
    if state.pair.needsOrigin, state.pair.refusedAtOrigin {
      settlement.state.pair.refusedAtOrigin = true
      return settlement.hold("", .refusedAtOrigin)
    }
    settlement.note(
      "", differing: state.facts.sharesFault == nil ? [] : [PairFault.shares.rawValue])
  }

  private mutating func pair(
    _ settlement: inout Settling, with invoice: InvoiceState, named: InvoiceState?
  ) throws(Refusal) {
    var link = invoice.reservation(by: settlement, otherFunds(of: settlement.state))
    let namesOther = named.map { $0.isLive && $0.facts.name != invoice.facts.name }
    if namesOther ?? !settlement.state.namedInvoice.isEmpty {
      link.differing.append(PairFault.otherInvoice.rawValue)
    }
    try set(link, of: invoice)
    settlement.note(invoice.facts.name, differing: link.differing, agrees: link.differing.isEmpty)
  }

  /// The settlement takes its number at its institution, unless another has that. One that has
  /// ended may have been paid, so it keeps the number until two members decide.
  private mutating func takeNumber(for settlement: Settling) throws(Refusal) -> SettlementNumber {
    let institution = settlement.state.facts.institution
    let asset = SettlementContract.number(of: settlement.name, at: institution)
    var taken = value(of: asset, as: SettlementNumber.self) ?? SettlementNumber()
    let holder = recordedSettlement(taken.settlement).flatMap { holder in
      holder.isInForce || !holder.isAnnulled && !settlement.state.pair.distinct ? holder : nil
    }
    if holder?.facts.institution != institution {
      taken.settlement = settlement.name
      try append(to: asset, "reserve", value: taken, details: RecordListed(settlement.name))
    }
    return taken
  }

  /// Reserves an invoice that is not on the ledger.
  /// - Returns: Whether no other settlement of the institution has reserved it.
  private mutating func wait(for invoice: String, _ settlement: Settling) throws(Refusal) -> Bool {
    let asset = InvoiceContract.nameAsset(invoice)
    var shared = value(of: asset, as: InvoiceSharedName.self) ?? InvoiceSharedName()
    guard !shared.settlements.contains(settlement.name) else { return true }
    shared.settlements.removeAll { name in
      settlementInForce(name).map { InvoiceContract.nameAsset($0.namedInvoice) } != asset
    }
    let institutions = shared.settlements.map { settlementInForce($0)?.facts.institution }
    guard !shared.hasUpload, !institutions.contains(settlement.state.facts.institution),
      institutions.count < SettlementContract.waitingMax
    else { return false }
    shared.settlements.append(settlement.name)
    try append(to: asset, "reserve", value: shared, details: RecordListed(settlement.name))
    return true
  }

  /// Whether one names the other, or a link joins them, and nobody has released them.
  private func belongs(_ invoice: InvoiceState, to settlement: Settling) -> Bool {
    let (name, state) = (invoice.facts.name, settlement.state)
    guard !state.isReleased(from: name) else { return false }
    let isNamed = InvoiceContract.nameAsset(state.namedInvoice) == InvoiceContract.nameAsset(name)
    return invoice.link.settlement == settlement.name
      || invoice.isOfInstitution(of: state) && (isNamed || invoice.names(settlement.name))
  }

  /// Whether no other settlement in force has the invoice, of this chain or uploaded.
  func isFree(_ invoice: InvoiceState, for settlement: String) -> Bool {
    let linked = invoice.link.settlement
    let isUploaded = invoice.hasUpload && !settlement.hasSuffix(":\(invoice.upload.id)")
    return linked == settlement || !isUploaded && settlementInForce(linked) == nil
  }

  /// Gives an invoice its link, or takes it away.
  mutating func set(_ link: InvoiceLink?, of invoice: InvoiceState) throws(Refusal) {
    guard link != (invoice.hasLink ? invoice.link : nil) else { return }
    var changed = invoice
    if let link { changed.link = link } else { changed.clearLink() }
    try append(
      to: InvoiceContract.invoices.asset(invoice.facts.name), link == nil ? "unsettle" : "link",
      value: changed, details: SettlementLink((link ?? invoice.link).settlement, invoice.facts.name)
    )
  }

  /// Writes a settlement whose pair has changed, and with it the sums that its month leaves out.
  mutating func store(
    _ settlement: Settling, _ operation: String, details: some WireMessage
  ) throws(Refusal) {
    let kind = SettlementContract.settlements
    let asset = kind.asset(settlement.name)
    guard let before = value(of: asset, as: SettlementState.self) else { return }
    var state = awaitingOrigin(settlement, after: before)
    if has(.oneMonth), state.between { state.heldAtOrigin = state.pair.awaitsOrigin }
    guard before != state else { return }
    // Z17. The patient's province learns of a hold with the next version.
    let isTold = before.isInClearing != state.isInClearing
    if isTold, !state.head.destinations.isEmpty { state.head.version = before.head.version + 1 }
    if pending.contains(where: { $0.asset == asset }) {
      try revise(asset) { (value: inout SettlementState) in value = state }
    } else {
      try append(to: asset, operation, value: state, details: details)
    }
    if isTold { try moveInClearing(asset, from: before, closedPart(of: asset)) }
    guard before.isLeftOut != state.isLeftOut else { return }
    let amounts = state.amounts(closedPart(of: asset))
    try change(
      SettlementContract.held(state.facts), state.isLeftOut ? "hold" : "count", asset,
      from: before.isLeftOut ? amounts : nil, to: state.isLeftOut ? amounts : nil)
  }
}

extension InvoiceState {
  /// Whether a settlement can be compared with it.
  var isLive: Bool { status == .recorded && !isRed && !link.ended }

  fileprivate func isOfInstitution(of settlement: SettlementState) -> Bool {
    facts.institution.utf8.elementsEqual(settlement.facts.institution.utf8)
  }

  /// Z5 for a reservation. A copy also counts what its origin told of postings.
  func reservation(by settlement: Settling, _ otherFundsFen: Int64) -> InvoiceLink {
    let facts = settlement.state.facts
    var link = link(to: facts, named: settlement.name)
    link.reserved = true
    link.otherFundsFen = otherFundsFen
    let left = max(0, self.facts.amountFen - max(postedFen, postedAtOriginFen))
    if facts.pooledFen + otherFundsFen > left,
      !link.differing.contains("postings")
    {
      link.differing.append("postings")
    }
    if facts.sharesFault != nil { link.differing.append(PairFault.shares.rawValue) }
    return link
  }
}

extension SettlementFacts {
  /// Z1. The refusal of a share outside the total. `other_fen` includes what the institution bears
  /// itself, which may be negative.
  var sharesFault: Refusal? {
    let shares: [(field: String, fen: Int64, most: Int64)] = [
      ("pooled_fen", pooledFen, totalFen), ("account_fen", accountFen, totalFen),
      ("cash_fen", cashFen, .max),
    ]
    return shares.first { $0.fen < 0 || $0.fen > $0.most }.map { share in
      Refusal(
        SettlementContract.shareOutside, field: "facts.\(share.field)",
        value: "\(share.fen), the total is \(totalFen)")
    }
  }
}

extension SettlementLink {
  init(_ record: String, _ invoice: String) {
    self.init()
    self.record = record
    self.invoice = invoice
  }
}
