internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import Workflows

extension Importer {
  static let invoices = Importer(roles: InvoiceContract.contract.method("putBlue")?.roles ?? []) {
    list, ledger, desk, call in
    let recorder = try await InvoiceRecorder(
      ledger, as: desk.identity, owner: call.query["owner"]?.text, person: call.user.person,
      parser: desk.invoices, signers: ledger.invoiceSigners(), nowMs: desk.nowMs)
    var rows: [ImportRow] = []
    try await recorder.record(list.files) { rows += $0 }
    return rows.map { row in
      Row(
        file: row.file, key: row.invoice?.replacing(" ", with: ":"), outcome: row.outcome.rawValue,
        fault: row.fault, notes: row.notes)
    }
  }
}

extension Desk {
  static let fileRoute = Route(
    method: "POST", path: "/v1/files", name: "recognise",
    summary: "Identifies which invoice or settlement a file or a picture of a QR code is about.",
    body: .file,
    answer: .shape(["kind": .string, "key": .string, "facts": .shape([:]), "blinding": .digits])
  ) { desk, call in
    var found = try await parsing([call.body]) { try desk.recognise(call.body) }
    // It confirms a guess at what is sealed.
    if call.user.has(.only(.opener)) {
      found["blinding"] = try await desk.blinding(of: call.body, as: found).map { .text($0.hex) }
    }
    return WebResponse(found)
  }

  /// Shows that a file is the original, without an opening. Only the member that sealed it can.
  private func blinding(of file: [UInt8], as found: JSON) async throws -> [UInt8]? {
    guard let asset = AssetID(named: "\(found["kind"]?.text ?? "")/\(found["key"]?.text ?? "")"),
      let value = try await visible([asset]).values.first, let head = Records.head(of: value.value)
    else { return nil }
    return await onThread { [identity, ledger] in
      SealedContent.blinding(
        of: file, among: head.contents, of: asset, by: identity, suite: ledger.suite)
    }
  }

  private func recognise(_ file: [UInt8]) throws -> JSON {
    func invoice(_ name: InvoiceReference, _ amount: Fen?, _ date: CalendarDate?) -> JSON {
      var facts: JSON = ["code": .text(name.code), "number": .text(name.number)]
      facts["amountFen"] = amount.map { .number($0.rawValue) }
      facts["issueDate"] = date.map { .number($0.number) }
      return [
        "kind": .text(InvoiceContract.name), "key": "\(name.code):\(name.number)", "facts": facts,
      ]
    }
    switch try FileReader(invoices: invoices).read(ByteSource(file)).content {
    case .invoice(let found): return invoice(found.reference, found.totalAmount, found.issueDate)
    case .print(let found): return invoice(found.reference, found.totalAmount, found.issueDate)
    case let content:
      let nothing = FileFolder(paths: { [] }, open: { _ in nil }, digest: { _, _ in nil })
      let records = try? Settlements.Reading().records(in: content, beside: nothing)
      guard let put = records?.first?.call as? SettlementPut else { throw Problem.otherKind }
      return [
        "kind": .text(Settlements.name), "key": .text(put.draft.name),
        "facts": ["totalFen": .number(put.facts.totalFen), "date": .number(put.facts.date)],
      ]
    }
  }

  /// Z4. Compares the member's invoices with their settlements where only the earlier of the two
  /// names the other. An import links what it names itself, and version 2 of the rules links all.
  var linkingLate: Follower {
    follower("links", of: [Settlements.name, InvoiceContract.name]) { [self] events in
      let arrived = events.filter { ["put", "putBlue"].contains($0.event.operation) }
      guard let last = arrived.last, ledger.mayHaveUnreserved, try await !ledger.hasReservations()
      else { return }
      while followers[Self.projector()].position <= last.position {
        try await Task.sleep(for: .milliseconds(200))
      }
      let links = try await projection.reading { _ in try self.links(of: arrived.assets) }
      guard try await checkedPosition() > last.position else { throw ProjectionFault.wentBack }
      let invoices = try await visible(
        links.map { AssetID(namespace: InvoiceContract.name, key: $0.invoice) })
      for (settlement, invoice) in try await session.link(links, among: invoices.values) {
        let invoice = AssetID(namespace: InvoiceContract.name, key: invoice)
        try await follow(Job(.linkLate, [invoice, Settlements.asset(settlement)]))
      }
    }
  }

  /// With the newest records that name these. The projection only suggests them.
  private func links(of records: [AssetID]) throws -> [(settlement: String, invoice: String)] {
    let invoices = records.filter { $0.namespace == InvoiceContract.name }.map(\.key)
    let settlements = records.filter { $0.namespace != InvoiceContract.name }.map(\.key)
    let numbers = settlements.map { String($0.drop { $0 != ":" }.dropFirst()) }
    let ofInvoice = try projection.keys(
      Settlements.name, where: "invoice", isAmong: invoices, limit: 4)
    let ofNumber = try projection.keys(
      InvoiceContract.name, where: "settledId", isAmong: numbers, limit: 4)
    var pairs: [(settlement: String, invoice: String)] = []
    for invoice in invoices { pairs += ofInvoice[invoice, default: []].map { ($0, invoice) } }
    for (settlement, number) in zip(settlements, numbers) {
      pairs += ofNumber[number, default: []].map { (settlement, $0) }
    }
    return pairs
  }
}

extension Rule {
  /// Links an invoice of the member with what another place settled. The contract lets an owner do
  /// that, but a rival's settlement could then end the invoice: so a person always decides.
  static let linkLate = Rule(
    name: "linkLate", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { desk, job in
      let invoices = try await desk.visible(Array(job.assets.prefix(1))).values
      return try invoices.contains { try !desk.ledger.invoiceState($0.value).hasLink }
    },
    perform: { desk, job in
      let keys = job.assets.map(\.key)
      try await desk.session.submit(
        desk.session.link(settlement: keys.last ?? "", to: keys.first ?? ""))
    })
}

extension Kind {
  /// The invoice that a search names by its code and number: that is a look-up, not a list.
  func asset(namedIn call: Call) -> AssetID? {
    guard name == InvoiceContract.name, call.query["text"] == nil, call.query["cursor"] == nil,
      let code = call.query["code"]?.text, let number = call.query["number"]?.text
    else { return nil }
    return AssetID(named: "\(InvoiceContract.asset(code: code, number: number))")
  }
}
