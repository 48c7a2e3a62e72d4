internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Flows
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
    // It notes the days that lie ahead, so it cannot outlive today.
    let parser = InvoiceParser(dialects: desk.dialects, today: desk.today)
    let recorder = try await InvoiceRecorder(
      ledger, as: desk.identity, owner: call.query["owner"]?.text, person: call.user.person,
      parser: parser, signers: ledger.invoiceSigners(), nowMs: desk.nowMs)
    var rows: [ImportRow] = []
    try await recorder.record(list.files) { rows += $0 }
    for row in rows {
      guard let code = row.fault?.code, let name = row.invoice else { continue }
      try await desk.flows.noteRefusal(ofInvoice: name.replacing(" ", with: ":"), code: code)
    }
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
      let value = try await session.visible([asset]).values.first,
      let head = Records.head(of: value.value)
    else { return nil }
    func find() async -> [UInt8]? {
      await onThread { [identity, ledger] in
        SealedContent.blinding(
          of: file, among: head.contents, of: asset, by: identity, suite: ledger.suite)
      }
    }
    if let found = await find() { return found }
    try await identity.requireAllKeys()
    return await find()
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
      let records = try? Settlements.Reading().records(in: content)
      guard let put = records?.first?.call as? SettlementPut else { throw Problem.otherKind }
      return [
        "kind": .text(Settlements.name), "key": .text(put.draft.name),
        "facts": ["totalFen": .number(put.facts.totalFen), "date": .number(put.facts.date)],
      ]
    }
  }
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
