internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

// Steps with the entries of many accounts. Repeating a request resumes it.
extension Desk {
  static let entryRoutes: [Route] = [
    Route(
      method: "POST", path: "/v1/entries/confirm", name: "confirmEntries",
      summary: "Confirms the entries of a table of enrolments, if they wait as the rows have them.",
      roles: [[AccountContract.reviewer]],
      parameters: tableParameters + ["place": .string, "rehearse": .boolean], body: .file,
      answer: entriesAnswer, once: .answer
    ) { desk, call in
      try await desk.entries(call) {
        try await $0.confirm(call.table(), region: call.query["place"]?.text, reason: "")
      }
    },
    Route(
      method: "POST", path: "/v1/entries/move", name: "moveEnrolments",
      summary: "Proposes or completes moves between units: those of a table, or with `unit`, `to` "
        + "and an empty body those of all its persons.",
      roles: [[AccountContract.handler]],
      parameters: tableParameters + [
        "unit": .string, "to": .string, "fromDate": .whole, "rehearse": .boolean,
      ], body: .file, answer: entriesAnswer, once: .answer
    ) { desk, call in try await desk.entries(call) { try await call.move(with: $0) } },
  ]

  private static let entriesAnswer: JSON = .shape([
    "rows": .array(
      .shape([
        "place": .string, "account": .string, "fault": .problem,
        "outcome": .choice(EntryTables.Outcome.allCases.map(\.rawValue)),
      ])), "notes": .array(.string), "receipts": .array(.shape(receiptFields)),
  ])

  /// A refused row gives the answer its status, as in an import.
  private func entries(_ call: Call, _ work: (EntryTables) async throws -> EntryTables.Report)
    async throws -> WebResponse
  {
    let (report, receipts) = try await readers.use(by: call.user) {
      try await recording(call) { ledger in
        var session = session
        session.ledger = ledger
        var tables = EntryTables(in: session, by: call.user.person)
        (tables.permit, tables.rowsMax) = (call.permit, Self.most.files)
        tables.rehearses = try call.flag("rehearse")
        do { return try await offThePool { try await work(tables) } } catch let fault as FileFault {
          throw Problem(fault: fault)
        }
      }
    }
    let rows = report.rows.map { row in
      var json: JSON = ["place": .text(row.place), "outcome": .text(row.outcome.rawValue)]
      json["account"] = row.account.map(JSON.text)
      json["fault"] = row.fault.map { Problem(fault: $0).json }
      return json
    }
    let answer: JSON = [
      "rows": .list(rows), "notes": .texts(report.notes.map(\.description)),
      "receipts": .list(receipts),
    ]
    guard let fault = report.rows.compactMap(\.fault).first else { return WebResponse(answer) }
    return WebResponse(problem: Problem(fault: fault), answer)
  }
}

extension Step {
  /// A step that confirms an entry, with the account's version that the confirmer saw.
  var comparingEntry: Step {
    let methods = [AccountMethods.confirmStanding, AccountMethods.moveEnrolment]
    guard let handle = methods.first(where: { $0.name == method.name }) else { return self }
    var step = self
    step.fields.append(("version", .whole))
    step.workflow = { desk, call, asset in
      var arguments = try call.read(AccountStandingStep.self)
      arguments.record = asset.key
      return try await desk.session.confirm(
        arguments, by: handle, basedOn: call.version(), as: call.user.person)
    }
    return step
  }
}

extension Call {
  fileprivate func table() throws -> ByteSource { ByteSource(body, choices: try tableChoices()) }

  fileprivate func move(with tables: EntryTables) async throws -> EntryTables.Report {
    guard ["unit", "to", "fromDate"].contains(where: { query[$0] != nil }) else {
      return try await tables.move(table())
    }
    guard body.isEmpty, let unit = query["unit"]?.text, let receiver = query["to"]?.text else {
      throw Problem.invalid("unit", "", remedy: "send either a table, or 'unit' and 'to'")
    }
    let from = try number("fromDate").map { day in
      guard let date = CalendarDate(number: UInt32(clamping: day)) else {
        throw Problem.invalid("fromDate", .number(day), remedy: "give a day as yyyymmdd")
      }
      return date
    }
    return try await tables.move(allOf: unit, to: receiver, from: from)
  }
}
