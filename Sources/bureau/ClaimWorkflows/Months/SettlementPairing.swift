package import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import RecordWorkflows
internal import Wire

/// A settlement in force with its invoice, whether the ledger has linked them or not.
package struct SettlementPairing: Sendable {
  package let name: String
  package let settlement: SettlementState
  /// `nil` if this chain has none.
  package var invoice: InvoiceState?
  /// Whether it has no e-invoice here, and another chain must reserve its share or its number.
  var isOfOtherChain: Bool = false
  /// Whether its copy states the share, and another province's settlement could rest on that too.
  var isOnlyStated: Bool = false

  package init(name: String, settlement: SettlementState) {
    self.name = name
    self.settlement = settlement
  }

  /// The invoice that it names or was compared with; empty if there is none.
  package var invoiceName: String {
    invoice?.facts.asset.key
      ?? (settlement.partner.isEmpty ? settlement.namedInvoice : settlement.partner)
  }

  /// The fields and reasons that differ now, named as links name them.
  package var differing: [String] {
    guard !settlement.isHeld, let invoice else { return settlement.pair.differing }
    let linkDifferences = invoice.link(to: settlement.facts, named: name).differing
    var differing = linkDifferences.filter { !accepted.contains($0) }
    let unpostedFen = max(0, max(0, invoice.facts.amountFen) - invoice.postedAtOriginFen)
    // No contract has compared the other funds of a copy.
    let exceeds =
      settlement.head.hasOrigin
      ? invoice.lacksRoom(for: settlement) : settlement.facts.pooledFen > unpostedFen
    if exceeds, !linkDifferences.contains("postings") { differing += ["postings"] }
    if invoice.status == .reversed || invoice.isRed || invoice.link.ended {
      differing.append(PairFault.invoiceEnded.rawValue)
    } else if invoice.hasLink, invoice.link.settlement != name {
      differing.append(PairFault.otherSettlement.rawValue)
    }
    return differing
  }

  /// Whether the invoice's own chain may still let others post the fund's share.
  package var isUnknownAtOrigin: Bool {
    if settlement.pair.awaitsOrigin || isOnlyStated { return true }
    guard invoice?.head.hasOrigin == true || isOfOtherChain else { return false }
    return settlement.lacksReservation(
      of: settlement.uploadedFen, on: isOfOtherChain ? nil : invoice)
  }

  /// The differences that a settler and a reviewer accepted.
  package var accepted: [String] {
    invoice?.link.settlement == name ? invoice?.link.accepted ?? [] : []
  }
}

extension InvoiceState {
  /// Whether the postings on this chain leave less than all funds paid by a settlement.
  package func lacksRoom(for settlement: SettlementState) -> Bool {
    postedFen > 0 && settlement.fundsFen > facts.amountFen - postedFen
  }
}

extension Books {
  /// Finds each settlement's invoice: the one that it names, or one of its person's that names it.
  package func pairs(of settlements: Named<SettlementState>) async throws -> [SettlementPairing] {
    var pairs = settlements.map { SettlementPairing(name: $0.name, settlement: $0.value) }
    func spellings(_ name: String) -> [String] {
      name.isEmpty ? [] : [name, InvoiceContract.tenDigitSpelling(of: name)]
    }
    let named = Dictionary(
      uniqueKeysWithValues: try await invoices(pairs.flatMap { spellings($0.invoiceName) }))
    for index in pairs.indices {
      pairs[index].invoice = spellings(pairs[index].invoiceName).compactMap { named[$0] }.first
    }
    let unpaired = pairs.indices.filter { pairs[$0].invoice == nil }
    let persons = try await persons(ofUnpaired: unpaired.map { Settlements.asset(pairs[$0].name) })
    let sought = zip(unpaired, persons).compactMap { index, person in
      person.map { (index: index, pair: pairs[index], person: $0) }
    }
    let found = try await read(each: sought) {
      try await $0.invoice(naming: $1.pair, of: $1.person)
    }
    for (one, invoice) in zip(sought, found) { pairs[one.index].invoice = invoice }
    try await findOrigins(of: &pairs)
    try await findStatedShares(among: &pairs)
    return pairs
  }

  /// Sets `isOnlyStated`. A Yilian origin that takes no reservation still gives a share to the
  /// first upload. Where no upload reaches it, only the invoice's own province counts the share
  /// (Z15).
  private func findStatedShares(among pairs: inout [SettlementPairing]) async throws {
    let unreserved = pairs.indices.filter { index in
      let settlement = pairs[index].settlement
      let invoice = pairs[index].invoice
      return invoice?.head.hasOrigin == true && invoice?.status == .recorded
        && settlement.fundsFen > 0 && !settlement.pair.reservedAtOrigin && !settlement.pair.waived
        && !pairs[index].isUnknownAtOrigin
    }
    guard !unreserved.isEmpty else { return }
    let channels = unreserved.compactMap { pairs[$0].invoice?.head.origin.channel }
    let terms = try await Dictionary(
      uniqueKeysWithValues: read(WireChannelRecord.self, channels.map(Channel.asset)))
    for index in unreserved {
      guard let copy = pairs[index].invoice, let way = terms[copy.head.origin.channel],
        !way.leadsToPlace
      else { continue }
      let isOfOtherProvince = copy.facts.region.province != pairs[index].name.province
      pairs[index].isOnlyStated = isOfOtherProvince || way.carriesUploads(for: copy)
    }
  }

  /// Sets `isOfOtherChain` for the pairs that have no invoice, or only a typed one.
  private func findOrigins(of pairs: inout [SettlementPairing]) async throws {
    guard pairs.contains(where: { $0.invoice?.hasTyped ?? true }) else { return }
    let assets = [Registers.asset, ChainSettings.asset]
    let values = Dictionary(uniqueKeysWithValues: zip(assets, try await bytes(of: assets)))
    let standing = try Standing { values[$0] ?? nil }
    let registers = standing.registers
    var routed: [[UInt8]: Bool] = [:]
    for index in pairs.indices where pairs[index].invoice?.hasTyped ?? true {
      let settlement = pairs[index].settlement
      let pair = settlement.pair
      guard let origin = standing.reserver(of: settlement) else { continue }
      let isInRange = registers.origin(of: settlement) != nil
      let neighbour = origin.source
      if isInRange, !settlement.paidInvoice.isEmpty, pairs[index].invoice == nil {
        pairs[index].isOfOtherChain = true
      } else if pair.needsOrigin, !pair.numberReserved {
        if routed[neighbour] == nil {
          routed[neighbour] = try await sendsReservations(to: origin, registers)
        }
        pairs[index].isOfOtherChain = routed[neighbour] == true
      }
    }
  }

  private func sendsReservations(to origin: WireRegister, _ registers: Registers) async throws
    -> Bool
  {
    let routes = try await read(SettlementRoute.self, [SettlementContract.route(to: origin.source)])
    // Until a desk has named the way, the channel to the hub shows whether the nation reserves.
    let hubs = registers.records.filter(\.namesHub).map(\.through)
    let channels = routes.isEmpty ? hubs : routes.map(\.value.channel)
    // A share also waits while the channel to a Yilian chain lacks the type.
    return try await read(WireChannelRecord.self, channels.map(Channel.asset)).contains {
      $1.carriesReservations || !$1.leadsToPlace && $1.remoteChain.octets == origin.source
    }
  }

  private func invoices(_ names: [String]) async throws -> Named<InvoiceState> {
    try await read(
      InvoiceState.self, names.map { AssetID(namespace: InvoiceContract.name, key: $0) }
    ).filter { !$0.value.isAnnulled }
  }

  /// An invoice is issued in the year of its settlement, or early in the next.
  private func invoice(naming pair: SettlementPairing, of person: [UInt8]) async throws
    -> InvoiceState?
  {
    let facts = pair.settlement.facts
    let year = facts.day.year
    let lists = [year, year + 1].map {
      Records.list(of: InvoiceContract.name, tag: person, year: $0)
    }
    let found = try await invoices(listed(in: lists)).filter { name, invoice in
      let isNamed = invoice.names(pair.name) && invoice.facts.institution == facts.institution
      return !invoice.isRed && !pair.settlement.isReleased(from: name)
        && (isNamed || invoice.link.settlement == pair.name)
    }.map(\.value)
    return found.first { $0.status == .recorded } ?? found.first
  }
}
