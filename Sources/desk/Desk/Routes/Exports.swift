internal import HTTPServer
internal import Layout
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Workflows

// The hits of a search as a file: CSV for programs, or a workbook for people.
extension Kind {
  /// - Parameter filters: The parameters of the kind's search.
  func exportRoute(filters: JSON) -> Route {
    Route(
      method: "GET", path: "/v1/exports/\(name)", name: "\(name)Export",
      summary:
        "The same search as CSV or a workbook. The header `Yilian-Cursor` names the next page.",
      parameters: filters + ExportForm.parameters
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.export(self, call) }
    }
  }

  fileprivate func csv(of rows: [Projection.Row]) -> [UInt8] {
    let names = columns.map(\.name)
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
  /// Rows of one file.
  private static let exportedMax: Int64 = 10_000

  fileprivate func export(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let form = try ExportForm(query: call.query)
    let limit = try call.number("limit", in: 1...Self.exportedMax) ?? Self.exportedMax
    let found = try await find(kind, call, limit: Int(limit))
    let records = found.records
    logger.info(
      "exports",
      metadata: [
        "operator": "\(call.user.name)", "kind": "\(kind.name)", "records": "\(records.count)",
      ])
    var response: WebResponse
    if form.isWorkbook {
      let file = try await blocking {
        try WorkbookWriter.file([kind.worksheet(of: records.map(kind.row), in: form)])
      }
      response = WebResponse(contentType: WorkbookWriter.contentType, file)
    } else {
      let file = try await blocking { kind.csv(of: records.map(kind.row)) }
      response = WebResponse(contentType: "text/csv;charset=utf-8", file)
    }
    response.headers["yilian-cursor"] = found.cursor
    return response.stating(found.progress)
  }
}
