internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import Wording
internal import Workflows

// A table as its route would read it.
extension Desk {
  static let previewRoute: Route = Route(
    method: "POST", path: "/v1/tables/{key}", name: "tablePreview",
    summary: "Shows a table as it would be read, and records nothing. The key is its kind: "
      + "claim, account, payees, answer, catalogue, policy or paper.",
    roles: [tableSenders], parameters: tableParameters, body: .file,
    answer: .shape([
      "headings": .array(.string),
      "columns": .array(.shape(["name": .string, "needed": .boolean, "letter": .string])),
      "rows": .array(.array(.string)), "count": .whole, "notes": .array(.string), "fault": .problem,
      "reason": .string,
    ])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await preview(call) } }

  /// The roles of the routes that take these tables.
  private static let tableSenders: [String] = Set(
    [
      Kind.all.flatMap { $0.importer?.table == nil ? [] : $0.importer?.roles ?? [] },
      Publications.contract.method("setItems")?.roles ?? [],
      Funds.contract.method("report")?.roles ?? [],
      [FundContract.treasurer, AccountContract.handler, AccountContract.reviewer],
    ].joined()
  ).sorted()

  private static let soughtTables: [String: SoughtTable] = [
    Claims.name: Claims.table?.sought, Accounts.name: Accounts.table?.sought,
    "payees": PayeeTable.sought, "answer": .bankAnswer, "catalogue": .catalogue,
    "policy": SoughtTable(PolicyTable.columns), "paper": SoughtTable(PaperInvoice.columns),
  ].compactMapValues(\.self)

  /// A file without headings has no columns.
  private static func preview(_ call: Call) async throws -> WebResponse {
    guard let sought = soughtTables[call.key] else {
      throw Problem.invalid("key", .text(call.key), oneOf: soughtTables.keys.sorted())
    }
    let source = ByteSource(call.body, choices: try call.tableChoices())
    let preview = try await blocking { try TablePreview(source, sought) }
    let columns = zip(sought.columns, preview?.letters ?? []).map { form, letter in
      var column: JSON = ["name": .text(form.column.label), "needed": .flag(form.isNeeded)]
      column["letter"] = letter.map(JSON.text)
      return column
    }
    var answer: JSON = [
      "headings": .texts(preview?.headings ?? []), "columns": .list(columns),
      "rows": .list(preview?.rows.map { .texts($0) } ?? []), "count": .number(preview?.count ?? 0),
      "notes": .texts(preview?.notes.map { "\(Words(note: $0))" } ?? []),
    ]
    answer["fault"] = preview?.fault.map { Problem(fault: FileFault($0)).json }
    answer["reason"] = preview?.fault.map { .text("\(Words(finished: $0.description))") }
    return WebResponse(answer)
  }
}
