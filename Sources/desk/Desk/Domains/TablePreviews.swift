internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerModel
internal import Wording
internal import Workflows

// A table as its route would read it.
extension Desk {
  static let previewRoute: Route = Route(
    method: "POST", path: "/v1/tables/{key}", name: "tablePreview",
    summary: "Reads a table as its import does, and records nothing. The key is its kind: "
      + TableKind.allCases.map(\.rawValue).joined(separator: ", ") + ".",
    roles: [tableSenders], parameters: tableParameters + itemsParameters + ["place": .string],
    body: .file,
    answer: .shape([
      "headings": .array(.string),
      "columns": .array(.shape(["name": .string, "needed": .boolean, "letter": .string])),
      "rows": .array(.array(.string)), "count": .whole, "notes": .array(.string), "fault": .problem,
      "reason": .string,
    ])
  ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.preview(call) } }

  /// The roles of the routes that take these tables.
  private static let tableSenders: [String] = Set(
    [
      Kind.all.flatMap { $0.importer?.table == nil ? [] : $0.importer?.roles ?? [] },
      Publications.contract.method("setItems")?.roles ?? [],
      Funds.contract.method("report")?.roles ?? [],
      [FundContract.treasurer, AccountContract.handler, AccountContract.reviewer],
    ].joined()
  ).sorted()

  /// - Parameter day: The first day of rows, unless the request or the rows name one.
  func tableOptions(of call: Call, from day: UInt32? = nil) throws -> TableReading.Options {
    var options = TableReading.Options(today: today)
    let day =
      try call.number("fromDate").map { UInt32(clamping: $0) } ?? day ?? options.first.number
    guard let first = CalendarDate(number: day) else {
      throw Problem.invalid("fromDate", .number(day), remedy: "give a day as yyyymmdd")
    }
    (options.first, options.rowsMax) = (first, Self.most.files)
    (options.region, options.grade) = (call.query["place"]?.text, call.query["class"]?.text)
    options.classBPercent = try call.number("classBPercent", in: 0...100).map { UInt32($0) }
    options.choice = try RowChoice(call.parts(of: "only"))
    return options
  }

  /// A file without headings has no columns.
  private func preview(_ call: Call) async throws -> WebResponse {
    guard let kind = TableKind(rawValue: call.key) else {
      throw Problem.invalid("key", .text(call.key), oneOf: TableKind.allCases.map(\.rawValue))
    }
    let (source, sought) = (ByteSource(call.body, choices: try call.tableChoices()), kind.sought)
    var options = try tableOptions(of: call)
    if kind == .claim { options.organisation = try await session.member().organisation }
    let (preview, verdict) = try await blocking { [options] in
      (try TablePreview(source, sought), Result { try kind.read(source, named: "body", options) })
    }
    let reading = try? verdict.get()
    let rows = (reading?.rows ?? preview?.rows ?? []).prefix(20)
    let notes = reading?.lines ?? preview?.notes.map(Words.init(note:)) ?? []
    let columns = zip(sought.columns, preview?.letters ?? []).map { form, letter in
      var column: JSON = ["name": .text(form.column.label), "needed": .flag(form.isNeeded)]
      column["letter"] = letter.map(JSON.text)
      return column
    }
    var answer: JSON = [
      "headings": .texts(preview?.headings ?? []), "columns": .list(columns),
      "rows": .list(rows.map { .texts($0) }), "notes": .texts(notes.map(\.description)),
      "count": .number(reading?.count ?? preview?.count ?? 0),
    ]
    if case .failure(let error) = verdict {
      guard let problem = (error as? FileFault).map({ Problem(fault: $0) }) ?? Problem(error) else {
        throw error
      }
      answer["fault"] = problem.json
      answer["reason"] = (error as? DocumentFault).map {
        .text("\(Words(finished: $0.description))")
      }
    }
    return WebResponse(answer)
  }
}
