internal import ArgumentParser
internal import BuiltinContracts
internal import Documents
internal import Importing
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import NodeAPI
internal import Projection
internal import SwiftProtobuf
internal import Synchronization
internal import Wire

extension Importer {
  static let invoices = Importer(roles: InvoiceContract.contract.method("putBlue")?.roles ?? []) {
    list, ledger, identity, call in
    let recorder = try await InvoiceRecorder(
      ledger, as: identity, owner: call.query["owner"]?.text, person: call.user.name,
      parser: InvoiceParser(),
      signers: ledger.invoiceSigners())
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
    summary: "Says which invoice or settlement a file or a picture of a QR code is about.",
    body: .file, answer: .shape(["kind": .string, "key": .string, "facts": .shape([:])])
  ) { desk, call in
    try await desk.readers.use(by: call.user) {
      WebResponse(try await blocking { try desk.recognise(call.body) })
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
    switch try FileReader().read(ByteSource(file)).content {
    case .invoice(let found): return invoice(found.reference, found.totalAmount, found.issueDate)
    case .print(let found): return invoice(found.reference, found.totalAmount, found.issueDate)
    case let content:
      let nothing = FileFolder(paths: { [] }, open: { _ in nil }, digest: { _, _ in nil })
      let records = try? Settlements.Reading.parse([]).records(in: content, beside: nothing)
      guard let put = records?.first?.call as? SettlementPut else { throw Problem.otherKind }
      return [
        "kind": .text(Settlements.name), "key": .text(put.draft.name),
        "facts": ["totalFen": .number(put.facts.totalFen), "date": .number(put.facts.date)],
      ]
    }
  }

  /// Z4. Compares the member's invoices with their settlements where only the earlier of the two
  /// names the other. An import links what it names itself.
  var linkingLate: Follower {
    follower("links", of: [Settlements.name, InvoiceContract.name]) { [self] events in
      let arrived = events.filter { ["put", "putBlue"].contains($0.event.operation) }
      guard let last = arrived.last else { return }
      while health.withLock({ $0.projected }) <= last.position {
        try await Task.sleep(for: .milliseconds(200))
      }
      let links = try await blocking { try arrived.assets.flatMap(self.links(of:)) }
      let invoices = try await visible(
        links.map { AssetID(namespace: InvoiceContract.name, key: $0.invoice) })
      var places: [String: [String]] = [:]
      for value in invoices.values {
        let invoice = try ledger.invoiceState(value.value)
        guard !invoice.hasLink, invoice.head.owner == identity.member, invoice.facts.amountFen > 0
        else { continue }
        places[value.asset.key] = invoice.facts.placesOfCare
      }
      // The contract lets an owner link what any place settled. A rival's settlement would then end
      // the invoice, so that is left to people.
      let calls = links.filter {
        places[$0.invoice, default: []].contains(String($0.record.prefix(6)))
      }.map {
        ledger.prepare(Settlements.name, "link", $0).call
      }
      if !calls.isEmpty { _ = try await ledger.submit(calls, by: identity) }
    }
  }

  /// With the newest records that name this one. The projection only suggests them.
  private func links(of record: AssetID) throws -> [SettlementLink] {
    let isInvoice = record.namespace == InvoiceContract.name
    let name = isInvoice ? record.key : String(record.key.drop { $0 != ":" }.dropFirst())
    let filter = Projection.Filter(
      column: isInvoice ? "invoice" : "settledId", comparison: .equal, value: .text(name))
    return try projection.search(
      isInvoice ? Settlements.name : InvoiceContract.name, filters: [filter], text: nil,
      before: nil, limit: 4
    ).map { hit in
      SettlementLink.with {
        ($0.record, $0.invoice) = isInvoice ? (hit.key, name) : (record.key, hit.key)
      }
    }
  }
}
