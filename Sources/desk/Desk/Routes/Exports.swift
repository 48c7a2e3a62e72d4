internal import HTTPServer
internal import Layout
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Workflows

/// An amount that follows from a record and is none of its facts.
struct DerivedAmount: Sendable {
  let name: String
  /// In Chinese.
  let label: String
  /// `nil` for an empty cell.
  let fen: @Sendable (ProvenValue) -> Int64?
}

/// A column of texts that are not in the records' values, one for each row.
struct ExportedText: Sendable {
  let name: String
  /// In Chinese.
  let label: String
  let texts: [String?]
}

// The hits of a search as a file: CSV for programs, or a workbook for people.
extension Kind {
  /// - Parameter filters: The parameters of the kind's search.
  func exportRoute(filters: JSON) -> Route {
    Route(
      method: "GET", path: "/v1/exports/\(name)", name: "\(name)Export",
      summary:
        "The same search as CSV or a workbook. The header `Yilian-Cursor` names the next page.",
      parameters: filters + ExportForm.parameters,
      types: Desk.exportTypes
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.export(self, call) }
    }
  }

  /// The amounts that an export in this form has after the facts.
  func derivedAmounts(in form: ExportForm) -> [DerivedAmount] {
    form.hasDerived ? Self.derivedAmounts[name, default: []] : []
  }

  fileprivate func rows(of records: [ProvenValue], in form: ExportForm) -> [Projection.Row] {
    let derived = derivedAmounts(in: form)
    return records.enumerated().map { place, record in
      var row = row(record)
      for amount in derived { row.values[amount.name] = amount.fen(record).map { .integer($0) } }
      for column in form.texts { row.values[column.name] = column.texts[place].map { .text($0) } }
      return row
    }
  }

  fileprivate func csv(of rows: [Projection.Row], in form: ExportForm) -> [UInt8] {
    let names = form.texts.map(\.name) + columns.map(\.name) + derivedAmounts(in: form).map(\.name)
    let lines = rows.map { row in
      [row.key]
        + names.map { name in
          switch row.values[name] {
          case .text(let text): text
          case .integer(let number): "\(number)"
          case nil: ""
          }
        }
    }
    return CSV.file([["key"] + names] + lines)
  }
}

extension Desk {
  static let exportTypes: [String] = [csvType, WorkbookWriter.contentType]
  private static let csvType: String = "text/csv;charset=utf-8"
  /// Rows of one file.
  private static let exportedMax: Int64 = 10_000

  /// - Parameter texts: Gives further columns for the records that were found.
  func export(
    _ kind: Kind, _ call: Call, rowsMax: Int64 = exportedMax,
    texts: ([ProvenValue]) async throws -> [ExportedText] = { _ in [] }
  ) async throws -> WebResponse {
    let asked = try ExportForm(query: call.query)
    let limit = try call.number("limit", in: 1...rowsMax) ?? rowsMax
    let found = try await find(kind, call, limit: Int(limit))
    let records = found.records
    let form = asked.adding(try await texts(records))
    try audit("exports", by: call, ["kind": "\(kind.name)", "records": "\(records.count)"])
    var response: WebResponse
    if form.isWorkbook {
      let file = try await blocking {
        try WorkbookWriter.file([kind.worksheet(of: kind.rows(of: records, in: form), in: form)])
      }
      response = WebResponse(contentType: WorkbookWriter.contentType, file)
    } else {
      let file = try await blocking { kind.csv(of: kind.rows(of: records, in: form), in: form) }
      response = WebResponse(contentType: Self.csvType, file)
    }
    response.headers["yilian-cursor"] = found.cursor
    return response.stating(found.progress)
  }
}
