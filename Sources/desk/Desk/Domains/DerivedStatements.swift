internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import Layout
internal import NetworkLayout
internal import Workflows

// Statements whose figures follow from the ledger.
extension Desk {
  static let fundReportRoute: Route = Route(
    method: "POST", path: "/v1/months/{key}/report", name: "monthReport",
    summary: "Issues each region's fund report and payment form of a month (yyyymm).",
    roles: [[AccountContract.handler]], parameters: ["rehearse": .boolean],
    body: .fields([
      "insurance": .string, "region": .string, "recipient": .string, "dueDate": .whole,
    ]),
    answer: .shape([
      "insurances": .array(
        .shape([
          "insurance": .string, "statements": .array(reportedStatement), "reportedFen": .whole,
          "otherFundsFen": .whole, "unassignedFen": .whole, "advancedFen": .whole,
          "bankFen": .whole,
        ]))
    ]), once: .answer
  ) { try await $0.issueReports($1) }

  static let statementRoutes: [Route] = [
    gapRoute,
    Route(
      method: "POST", path: "/v1/\(Statements.name)/{key}/check", name: "\(Statements.name)Check",
      summary: "Calculates a derived statement again from its inputs.", body: .fields([:]),
      answer: .shape([
        "verdict": .choice(StatementCheck.Verdict.allCases.map(\.rawValue)), "text": .string,
      ])
    ) { desk, call in
      try await desk.readers.use(by: call.user) {
        let session = desk.session(for: call)
        return WebResponse(
          try JSON(encoding: await session.check(statement: call.key, by: call.user.person)))
      }
    },
    Route(
      method: "POST", path: "/v1/\(Statements.name)/{key}/layout", name: "\(Statements.name)Layout",
      summary: "Answers with a layout file of the statement's lines.",
      body: .fields(["format": .choice(layoutFormats)]), types: layoutTypes
    ) { desk, call in
      try await desk.readers.use(by: call.user) { try await desk.statementLayout(call) }
    },
  ]

  private static let reportedStatement: JSON = .shape([
    "key": .string, "sort": .string, "recipient": .string,
    "outcome": .choice(FundReports.Statement.Outcome.allCases.map(\.rawValue)),
    "lines": .array(.shape(["item": .string, "count": .whole, "fen": .whole])),
  ])

  private func issueReports(_ call: Call) async throws -> WebResponse {
    guard call.key.utf8.count == 6, let first = CalendarDate(written: call.key + "01") else {
      throw Problem.invalid("key", .text(call.key), remedy: "give the month as yyyymm")
    }
    var reports = FundReports(first, by: call.user.person, in: session(for: call))
    reports.insurance = try call.fields.word("insurance")
    reports.region = try call.fields.word("region")
    reports.recipient = try call.fields.word("recipient")
    reports.rehearses = try call.flag("rehearse")
    if call.fields["dueDate"] != nil { reports.due = try call.dueDate() }
    return WebResponse(["insurances": try JSON(encoding: await reports.issue())])
  }

  private func statementLayout(_ call: Call) async throws -> WebResponse {
    let format = try call.layoutFormat()
    let source = try await session.layoutSource(ofStatement: call.key)
    do {
      let file = try await blocking { [renderer, key = call.key] in
        try renderer.render(
          source.files, kind: Statements.name, key: key, status: source.status,
          published: source.style, as: format)
      }
      return WebResponse(contentType: "application/\(format)", file)
    } catch let fault as RenderingFault {
      throw Problem(noLayoutOf: call.key, fault)
    }
  }
}

extension Call {
  /// The last day for the answer to a statement.
  func dueDate() throws -> CalendarDate {
    guard let due = try CalendarDate(written: "\(needed("dueDate"))") else {
      throw Problem.invalid("dueDate", fields["dueDate"] ?? "", remedy: "give a day as yyyymmdd")
    }
    return due
  }
}
