internal import Documents
internal import HTTPServer
internal import Layout
internal import Workflows

extension Importer {
  /// For a kind that has a table form.
  init<Domain: RecordDomain>(withTables domain: Domain.Type)
  where Domain.Reading == LinesAndTables {
    let region = Parameter<LinesAndTables>(
      name: "place", description: "The region code of a table's rows that have none."
    ) { $0.region = $1 }
    self.init(domain, [region])
    table = Domain.table
    parameters = parameters + Desk.tableParameters
  }

  /// The workbook that people fill in for an import.
  func templateRoute(of kind: Kind) -> Route? {
    guard let table else { return nil }
    return Route(
      method: "GET", path: "/v1/templates/\(kind.name)", name: "\(kind.name)Template",
      summary: "An empty workbook with the columns that the import reads.",
      types: [WorkbookWriter.contentType]
    ) { _, _ in try await Desk.workbook(table.title, table.columns) }
  }
}
