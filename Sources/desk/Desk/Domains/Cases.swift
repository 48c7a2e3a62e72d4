internal import BuiltinContracts
internal import HTTPServer
internal import Layout
internal import NetworkLayout
internal import Workflows

// Payment by points: case tables, the value of a point, and the explanation of each stay.
extension Desk {
  /// The most stays of an institution and insurance in one answer.
  private static let staysMax: Int = 10_000

  static let staysRoute: Route = Route(
    method: "POST", path: "/v1/months/{key}/stays", name: "monthStays",
    summary: "Explains the points and deductions of institutions' stays in a month or a year.",
    roles: [["clerk", "handler", "reviewer"], ["opener"]], body: .fields(monthBody),
    answer: .shape(["years": .array(yearShape)])
  ) { desk, call in
    try await desk.month(call, in: call.fields) {
      try await ["years": $0.stays(atMost: staysMax, by: call.user.person)]
    }
  }

  static let valueRoute: Route = Route(
    method: "POST", path: "/v1/\(Publications.name)/{key}/value", name: "\(Publications.name)Value",
    summary: "Calculates the value of a plan's points through a month, and proposes it.",
    roles: [[PublicationContract.publisher]], body: .fields(["through": .whole]),
    answer: .shape(valueFields + ["key": .string, "receipts": .array(.shape(receiptFields))]),
    once: .answer
  ) { try await $0.proposeValue($1) }

  static let figuresRoute: Route = Route(
    method: "GET", path: "/v1/\(Publications.name)/{key}/figures",
    name: "\(Publications.name)Figures",
    summary: "The figures of a plan, of a point's value or of a table of rights, as they are read.",
    answer: .shape([
      "version": .whole, "value": .shape(valueFields),
      "calculation": .shape(["plannedFen": .whole, "shareBp": .whole, "fundFen": .whole]),
      "sheets": .array(
        .shape([
          "title": .string, "headings": .array(.string), "rows": .array(.array(.string)),
          "count": .whole,
        ])),
    ])
  ) { desk, call in
    try await desk.readers.use(by: call.user) {
      let figures = try await offThePool {
        try await PublishedFigures(of: call.key, on: desk.ledger)
      }
      return try WebResponse(encoding: figures)
    }
  }

  static let planTemplateRoute: Route = Route(
    method: "GET", path: "/v1/templates/plan", name: "planTemplate",
    summary: "An empty workbook with the sheets of a plan.", types: [WorkbookWriter.contentType]
  ) { _, _ in
    let file = try await blocking { try WorkbookWriter.template(sheets: CaseColumn.sheets) }
    return WebResponse(contentType: WorkbookWriter.contentType, file)
  }

  private static let valueFields: JSON = [
    "plan": .string, "through": .whole, "stays": .whole, "points": .string, "pooledFen": .whole,
    "othersFen": .whole, "value": .string,
  ]

  private static let stayShape: JSON = .shape([
    "settlements": .array(.string), "date": .whole, "region": .string, "totalFen": .whole,
    "pooledFen": .whole, "group": .string, "days": .whole, "factor": .string, "plan": .string,
    "hasUnstatedDays": .boolean,
    "weighing": .shape([
      "formula": .choice(CasePlan.Weighing.Formula.allCases.map(\.rawValue)), "base": .string,
      "coefficient": .string, "mean": .string, "terms": .string, "points": .string,
    ]),
    "value": .string, "advanceBp": .whole, "dueFen": .whole,
    "findings": .array(.shape(["rule": .string, "fund": .string, "fen": .whole])),
    "deductedFen": .shape(JSON(RecordFund.allCases.map { ("\($0)", .whole) })),
  ])
  private static let yearShape: JSON = .shape([
    "institution": .string, "insurance": .string, "year": .whole, "stays": .array(stayShape),
    "stayCount": .whole,
    "lines": .array(.shape(["item": .string, "count": .whole, "fen": .whole])),
    "dueFen": .whole, "otherClaims": .array(.string), "adjustmentFen": .whole,
    "clearingFen": .whole, "notes": .array(.string),
  ])

  private func proposeValue(_ call: Call) async throws -> WebResponse {
    let through = try UInt32(clamping: call.needed("through"))
    let (answer, receipts) = try await readers.use(by: call.user) {
      try await recording(call) { ledger in
        var session = session(for: call)
        session.ledger = ledger
        let (name, value, plan) = try await offThePool {
          try await session.proposeValue(
            of: call.key, through: through, by: call.user.person, progress: { _ in })
        }
        if let plan { try await session.submit(plan) }
        return try JSON(encoding: value) + ["key": .text(name)]
      }
    }
    return WebResponse(answer + ["receipts": .list(receipts)])
  }
}

extension Importer {
  static let statements: Importer = {
    var importer = Importer(
      Statements.self,
      [
        .init(
          name: "place",
          description: "For a table of groups or findings: the region code of its settlements."
        ) { $0.region = $1 },
        .init(name: "dueDate", description: "The last day for an answer to such a table, yyyymmdd.")
        { $0.due = $1 },
        .init(name: "fund", description: "The fund of the findings that name none, such as 统筹.") {
          $0.fund = $1
        },
      ])
    importer.parameters = importer.parameters + Desk.tableParameters
    return importer
  }()
}
