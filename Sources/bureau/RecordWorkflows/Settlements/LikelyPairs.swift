package import BuiltinContracts
package import ChainWorkflows
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import LightVerifier
package import Wire
package import Wording

// A settlement and an invoice of which neither names the other are found by their person, day and
// total (Z16). A contract only limits postings by them (I36); clients deduct, link and ask.

/// A settlement without an invoice in force, and the invoices that may be its own.
package struct LikelyPair: Sendable {
  package let name: String
  let settlement: SettlementState
  let invoices: [InvoiceState]

  /// The cause and the next step, while no invoice is linked.
  package var words: Words {
    let names = invoices.prefix(4).map(\.asset.key).joined(separator: ", ")
    guard settlement.partner.isEmpty else {
      return "invoice \(names) may replace the reversed one of settlement \(name): accept or "
        + "release it with 'settlement decide --invoice'"
    }
    guard settlement.paidInvoice.isEmpty else {
      return "settlement \(name) names an invoice that is not here, and fits \(names): accept or "
        + "release that one with 'settlement decide --invoice'"
    }
    return "settlement \(name) has the person and total of invoice \(names): name its invoice with "
      + "'settlement link', or release a wrong one with 'settlement decide'"
  }

  /// The only invoice of the same day and institution, if it says nothing of who paid.
  fileprivate var certain: InvoiceState? {
    let same = invoices.filter { $0.facts.issueDate == settlement.facts.date }
    guard settlement.paidInvoice.isEmpty, same.count == 1, let facts = same.first?.facts,
      !facts.hasSettled, facts.amountFen == settlement.facts.totalFen,
      facts.institution == settlement.facts.institution
    else { return nil }
    return same.first
  }
}

extension SettlementState {
  /// Whether this chain pays a share by the settlement.
  fileprivate var isPaidHere: Bool { isInForce && !isHeld && !head.hasOrigin && fundsFen > 0 }
}

extension RemoteLedger {
  /// For each record, the records of another kind that its person has in the years around a day.
  /// A member without the index key finds none.
  func records<Value: WireMessage>(
    _ type: Value.Type, of kind: String, beside records: [(asset: AssetID, day: UInt32)]
  ) async throws -> [Named<Value>] {
    guard !records.isEmpty else { return [] }
    let persons = try await zip(records, allValues(of: records.map(\.asset))).map { record, value in
      (value?.subjects?.subjects.first { $0.part == .person }?.tag.octets, record.day)
    }
    return try await self.records(type, of: kind, near: persons)
  }

  /// For each person's tag, the records of a kind in the year of a day. A day in the first or last
  /// quarter adds the neighbouring year.
  package func records<Value: WireMessage>(
    _ type: Value.Type, of kind: String, near persons: [(tag: [UInt8]?, day: UInt32)]
  ) async throws -> [Named<Value>] {
    let lists = persons.map { tag, day in
      guard let tag else { return [AssetID]() }
      let month = LedgerDay(day).month
      var years = [month.year]
      if month.ordinal <= 3 { years.append(month.year &- 1) }
      if month.ordinal >= 10 { years.append(month.year + 1) }
      return years.map { Records.list(of: kind, tag: tag, year: $0) }
    }
    var recordsByList: [AssetID: Named<Value>] = [:]
    do {
      var seen: Set<AssetID> = []
      let present = try await allValues(of: lists.joined().filter { seen.insert($0).inserted })
        .compactMap { $0?.asset }
      let records = try await each(of: present) { ledger, list -> Named<Value> in
        do {
          let names = try await ledger.listed(in: [list])
          return try await ledger.read(type, names.map { AssetID(namespace: kind, key: $0) })
        } catch let fault as LedgerClientFault where fault.isNotPermitted { return [] }
      }
      recordsByList = Dictionary(uniqueKeysWithValues: zip(present, records))
    } catch let fault as LedgerClientFault where fault.isNotPermitted {}
    return lists.map { $0.flatMap { recordsByList[$0] ?? [] } }
  }

  /// For each invoice, its person's settlements in force.
  package func settlements(beside invoices: [InvoiceState]) async throws -> [Named<SettlementState>]
  {
    try await records(
      SettlementState.self, of: Settlements.name,
      beside: invoices.map { ($0.asset, $0.facts.issueDate) }
    ).map { $0.filter(\.value.isInForce) }
  }

  /// The settlements that lack an invoice in force, each with the invoices that may be its own.
  /// - Parameter includesMissingInvoices: Includes settlements whose named invoice is not here: the
  ///   name may be mistyped.
  package func likelyPairs(
    of settlements: Named<SettlementState>, includesMissingInvoices: Bool = false
  )
    async throws
    -> [LikelyPair]
  {
    let paidHere = settlements.filter(\.value.isPaidHere)
    let partners = paidHere.map(\.value.partner).filter { !$0.isEmpty }
    let reversed = try await read(
      InvoiceState.self, partners.map { AssetID(namespace: InvoiceContract.name, key: $0) }
    ).filter { $1.status == .reversed }.map(\.name)
    let unpaired = paidHere.filter { _, settlement in
      let invoice = includesMissingInvoices ? settlement.partner : settlement.paidInvoice
      return invoice.isEmpty || reversed.contains(settlement.partner)
    }
    let invoices = try await records(
      InvoiceState.self, of: InvoiceContract.name,
      beside: unpaired.map { (Settlements.asset($0.name), $0.value.facts.date) })
    return zip(unpaired, invoices).map { settlement, invoices in
      let (name, state) = settlement
      let alike = invoices.map(\.value).filter(\.lacksSettlement).filter {
        Treatment($0).compare(with: state, isReissue: !state.partner.isEmpty) != .different
      }
      return LikelyPair(name: name, settlement: state, invoices: alike)
    }.filter { !$0.invoices.isEmpty }
  }
}

extension Session {
  /// The likely pairs in which some settlements and invoices have a part.
  package func likelyPairs(among records: [AssetID]) async throws -> [LikelyPair] {
    var settlements: Named<SettlementState> = []
    var invoices: [InvoiceState] = []
    for value in try await visible(records).values {
      switch BuiltinContracts.record(value.value, in: value.asset.namespace) {
      case let state as SettlementState: settlements.append((value.asset.key, state))
      case let state as InvoiceState where state.lacksSettlement || state.status == .reversed:
        invoices.append(state)
      default: break
      }
    }
    settlements += try await ledger.settlements(beside: invoices).flatMap(\.self)
    var seen = Set<String>()
    let pairs = try await ledger.likelyPairs(
      of: settlements.filter { seen.insert($0.name).inserted })
    guard !pairs.isEmpty, try await ledger.hasReservations() else { return [] }
    return pairs
  }

  /// Links the pairs that leave no doubt, if the member recorded their settlements.
  /// - Returns: The pairs that are not linked.
  @discardableResult
  package func linkCertain(_ pairs: [LikelyPair]) async throws -> [LikelyPair] {
    let links = pairs.filter { $0.settlement.head.hands.contains(identity.member) }
      .compactMap { pair in pair.certain.map { (name: pair.name, invoice: $0.asset.key) } }
    var linked = Set<String>()
    for links in links.chunks(of: Self.reservationsAtOnce) {
      let calls = links.flatMap { link(settlement: $0.name, to: $0.invoice).calls }
      for (link, receipt) in try await zip(links, ledger.submit(calls, by: identity))
      where ReceiptOutcome(receipt).done {
        linked.insert(link.name)
      }
    }
    return pairs.filter { !linked.contains($0.name) }
  }
}
