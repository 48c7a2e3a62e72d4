internal import LedgerModel
internal import Wire

// Z7. The methods that make and end reservations.

extension SettlementContract {
  /// A new settlement has its shares within its total, and makes its reservation.
  static func reserving(_ put: Method) -> Method {
    put.with(bulk: BulkSettlementPut.form(in: 1)).amended(
      in: 2, SettlementPut.self, bulk: BulkSettlementPut.form(in: 2),
      derives: { call, state in
        assets(comparing: call.draft.name, settlements.newRecord(call.facts), state)
      },
      perform: { (call, scope, former) throws(Refusal) in
        try former(&scope)
        guard scope.has(.reservations) else { return }
        if let fault = call.facts.sharesFault { throw fault }
        try scope.compare(call.draft.name)
      }
    )
  }

  /// A settlement that ends is held back no longer, and frees the invoice from which it differed.
  static func releasing<Call: NamesRecord & WireMessage>(_ end: Method, _ type: Call.Type) -> Method
  {
    end.amended(
      in: 2, type,
      derives: { call, state in
        guard let settlement = settlements.record(in: state(settlements.asset(call.record))),
          settlement.isLeftOut
        else { return [] }
        return [held(settlement.facts), InvoiceContract.invoices.asset(settlement.pair.invoice)]
      },
      perform: { (call, scope, former) throws(Refusal) in
        try former(&scope)
        guard let state = scope.value(of: settlements.asset(call.record), as: SettlementState.self),
          state.isLeftOut
        else { return }
        guard state.isHeld else {
          return try scope.store(Settling(name: call.record, state: state), end.name, details: call)
        }
        if let invoice = scope.recordedInvoice(state.pair.invoice),
          invoice.link.settlement == call.record
        {
          try scope.set(nil, of: invoice)
        }
        var settlement = Settling(name: call.record, state: state)
        settlement.note("", differing: [])
        try scope.store(settlement, end.name, details: call)
      })
  }

  /// Any member has a settlement, an invoice or both make their reservations, and be compared
  /// again. Records of version 1 need that, and a pair whose difference is gone.
  static let reserve: Method = Method(
    "reserve", arguments: SettlementLink.self, touches: records(of:), derives: assets(reserving:_:),
    perform: { (call, scope) throws(Refusal) in
      try scope.reserve(call)
      guard !scope.pending.isEmpty else { throw call.changesNothing }
    }
  ).since(2)

  /// Z4. As `reserve`, for two records that must end as a pair. The settler who recorded a
  /// settlement without an invoice may name one, also before it is on the ledger.
  static let reservingLink: Method = Method(
    "link", arguments: SettlementLink.self, touches: records(of:),
    derives: { call, state in
      assets(reserving: call, state) + assets(naming: call.invoice, state)
    },
    perform: { (call, scope) throws(Refusal) in try scope.link(call) }
  ).since(.reservations, replacing: link)

  @Sendable private static func records(of call: SettlementLink) -> [AssetID] {
    (call.record.isEmpty ? [] : [settlements.asset(call.record)])
      + (call.invoice.isEmpty ? [] : [InvoiceContract.invoices.asset(call.invoice)])
  }

  @Sendable private static func assets(
    reserving call: SettlementLink, _ state: (AssetID) -> AssetValue?
  ) -> [AssetID] {
    var assets = assets(comparing: call.record, state)
    let paper = call.invoice.isEmpty ? nil : state(InvoiceContract.invoices.asset(call.invoice))
    if let invoice = InvoiceContract.invoices.record(in: paper) {
      assets += self.assets(reservingFor: invoice.facts, state)
    }
    let named = records(of: call)
    return assets.distinct.filter { !named.contains($0) }
  }
}

extension SettlementLink {
  fileprivate var changesNothing: Refusal {
    Refusal(
      Records.duplicate, field: invoice.isEmpty ? "record" : "invoice",
      value: invoice.isEmpty ? record : invoice)
  }
}

extension CallScope {
  fileprivate mutating func reserve(_ call: SettlementLink) throws(Refusal) {
    if !call.record.isEmpty || call.invoice.isEmpty { _ = try ownSettlement(call.record) }
    if !call.invoice.isEmpty {
      let invoice = try record(call.invoice, of: InvoiceContract.invoices).1
      try noteSpelling(call.invoice)
      if invoice.isLive {
        let linked = invoice.link.settlement
        if invoice.hasLink, settlementInForce(linked) == nil { try set(nil, of: invoice) }
        try compare(linked, offering: call.invoice)
        try reserve(for: invoice.facts)
      }
      try join(bill: call.invoice)
    }
    try compare(call.record, offering: call.invoice)
  }

  fileprivate mutating func link(_ call: SettlementLink) throws(Refusal) {
    if let invoice = recordedInvoice(call.invoice), invoice.link.settlement == call.record,
      !invoice.link.differing.isEmpty, settlementInForce(call.record) == nil
    {
      // A settlement that differed has ended: the fund paid nothing by it.
      return try set(nil, of: invoice)
    }
    var settlement = try ownSettlement(call.record)
    let found = invoice(spelt: call.invoice)
    let state = settlement.state
    // The answer 2207 names no invoice: its settler learns that from the voucher.
    if state.namedInvoice.isEmpty, state.partner.isEmpty, state.head.hands.contains(caller.id),
      InvoiceContract.isName(call.invoice), !state.isReleased(from: call.invoice),
      found?.facts.settled.id.isEmpty ?? true
    {
      settlement.state.pair.named = call.invoice
      try store(settlement, "link", details: call)
      if found == nil { return try compare(call.record) }
    }
    guard let found else {
      throw Refusal(Records.notFound, field: InvoiceContract.name, value: call.invoice)
    }
    try found.checkUsable()
    try compare(call.record, offering: found.facts.name)
    settlement = try ownSettlement(call.record)
    let linked = recordedInvoice(found.facts.name)?.link.settlement ?? ""
    guard linked == call.record, settlement.state.partner == found.facts.name else {
      let isTaken = !linked.isEmpty && linked != call.record
      throw Refusal(
        SettlementContract.otherInvoice, field: isTaken ? "record" : "invoice",
        value: isTaken ? linked : call.invoice)
    }
    // The first call succeeds although the records have found each other by themselves.
    settlement.state.pair.linked = true
    try store(settlement, "link", details: call)
    guard !pending.isEmpty else { throw call.changesNothing }
  }

  /// A settlement of this chain that is in force.
  func ownSettlement(_ name: String) throws(Refusal) -> Settling {
    guard !name.isEmpty else { throw Refusal(Records.malformed, field: "record", value: "none") }
    let state = try record(name, of: SettlementContract.settlements).1
    try state.checkStatus(in: SettlementContract.valid)
    guard !state.head.hasOrigin else {
      throw Refusal(SettlementContract.otherInvoice, field: "record", value: name)
    }
    return Settling(name: name, state: state)
  }
}
