internal import BuiltinContracts
internal import Documents
internal import Foundation
internal import HTTPServer
internal import Layout
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

// A claim's calculation and its correction, a person's year, policies' tables and paper invoices.
extension Desk {
  static let stepFields: JSON = .shape([
    "fund": .string, "row": .whole, "conditions": .string, "bands": .string, "baseFen": .whole,
    "beforeFen": .whole, "deductibleFen": .whole, "deductedFen": .whole, "bandedFen": .whole,
    "capFen": .whole, "usedFen": .whole, "dueFen": .whole,
    "terms": .array(.shape(["words": .string, "fen": .whole])),
  ])
  static let visitsField: JSON = .array(
    .shape([
      "invoices": .array(.string), "careDate": .whole, "source": .string, "care": .string,
      "policy": .string, "eligibleFen": .whole, "steps": .array(stepFields), "obstacle": .string,
      "paidFen": .whole, "cutFen": .whole, "earlierFen": .whole, "grantedFen": .whole,
    ]))

  static let correctionRoutes: [Route] = [
    Route(
      method: "GET", path: "/v1/claim/{key}/calculation", name: "claimCalculation",
      summary: "Each step of a calculated claim; of a granted one, by its policy's version then.",
      roles: [[AccountContract.handler, AccountContract.reviewer]],
      answer: .shape(["visits": visitsField, "notes": .array(.problem)])
    ) { desk, call in
      let result = try await desk.readers.use(by: call.user) {
        try await desk.session.explain(claim: call.key)
      }
      return WebResponse([
        "visits": try JSON(encoding: result?.visits ?? []),
        "notes": .list((result?.notes ?? []).map { Problem(fault: $0).json }),
      ])
    },
    Route(
      method: "POST", path: "/v1/claim/{key}/correct", name: "claimCorrect",
      summary: "Calculates a paid claim again, and makes the claim that moves the difference.",
      roles: [[AccountContract.handler]] + .only(.opener), parameters: ["rehearse": .boolean],
      body: .fields(
        termFields + [
          "invoice": .string, "reason": .string, "distinct": .string, "differenceFen": .whole,
        ]),
      answer: .shape(
        differenceFields + [
          "correction": .string, "problem": .problem, "receipts": .array(.shape(receiptFields)),
        ]),
      once: .answer
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.correct(call) } },
  ]

  static let policyTableRoute: Route = Route(
    method: "GET", path: "/v1/\(Publications.name)/{key}/table", name: "\(Publications.name)Table",
    summary: "A policy's table as the workbook that the import of items reads.",
    types: [WorkbookWriter.contentType]
  ) { desk, call in
    try await workbook(
      PolicyTable.title, PolicyTable.columns, rows: desk.ledger.policyRows(of: call.key),
      examples: PolicyTable.exampleColumns)
  }

  static let benefitRoutes: [Route] = [
    Route(
      method: "GET", path: "/v1/templates/policy", name: "policyTemplate",
      summary: "An empty workbook with the columns of a policy's table.",
      types: [WorkbookWriter.contentType]
    ) { _, _ in
      try await workbook(
        PolicyTable.title, PolicyTable.columns, examples: PolicyTable.exampleColumns)
    },
    planTemplateRoute,
    Route(
      method: "GET", path: "/v1/templates/paper", name: "paperTemplate",
      summary: "An empty workbook with the columns of paper invoices.",
      types: [WorkbookWriter.contentType]
    ) { _, _ in try await workbook(PaperInvoice.title, PaperInvoice.columns) },
    Route(
      method: "POST", path: "/v1/papers", name: "papersEnter",
      summary: "Enters the paper invoices of a table. A second handler's equal entry records them.",
      roles: [[AccountContract.handler], ["keeper", "opener"]],
      parameters: tableParameters, body: .fields(["table": .file, "scan": .file]),
      answer: .shape([
        "invoices": .array(
          .shape([
            "invoice": .string, "entry": .choice(["entered", "recorded", "known"]),
            "refusal": .string, "problem": .problem,
          ])), "receipts": .array(.shape(receiptFields)), "notes": .array(.string),
      ]), once: .answer, bodyBytes: evidenceBytes
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.enterPapers(call) }
    },
    Route(
      method: "POST", path: "/v1/years", name: "personYear",
      summary: "A person's visits of a year, and the deductibles and caps that are left. "
        + "With `sealed` it opens no settlement.",
      roles: .only(.keeper),
      body: .fields([
        "person": .string, "year": .whole, "policies": .array(.string), "sealed": .boolean,
      ]),
      answer: yearAnswer
    ) { desk, call in try await desk.readers.use(by: call.user) { try await desk.personYear(call) }
    },
    Route(
      method: "POST", path: "/v1/differences", name: "claimDifferences",
      summary: "The calculated claims of a year of care that are due another amount today.",
      roles: [[AccountContract.handler]] + .only(.opener),
      body: .fields(termFields + ["year": .whole]),
      answer: .shape(["differences": .array(.shape(differenceFields))])
    ) { desk, call in
      let (year, work, session) = try (
        call.needed("year"), desk.assessing(call), desk.session(for: call)
      )
      let found = try await desk.readers.use(by: call.user) {
        try await offThePool { try await session.differences(in: Int(year), work) { _ in } }
      }
      return WebResponse(["differences": try JSON(encoding: found)])
    },
  ]

  private static let termFields: JSON = [
    "policies": .array(.string), "catalogues": .array(.string),
  ]
  private static let differenceFields: JSON = [
    "claim": .string, "differenceFen": .whole, "visits": visitsField,
  ]
  private static let yearAnswer: JSON = .shape([
    "year": .whole, "pending": .array(.string), "proofs": .array(.file),
    "visits": .array(
      .shape([
        "insurance": .string, "careDate": .whole, "care": .string, "institution": .string,
        "eligibleFen": .whole, "pooledFen": .whole, "seriousFen": .whole, "aidFen": .whole,
        "reversed": .boolean, "records": .array(.string),
      ])),
    "limits": .array(
      .shape([
        "policy": .string, "conditions": .string, "deductibleFen": .whole,
        "deductibleLeftFen": .whole, "capFen": .whole, "usedFen": .whole, "capLeftFen": .whole,
      ])),
  ])

  static func workbook(
    _ title: String, _ columns: [FormColumn], rows: [[String]] = [], examples: [FormColumn] = []
  ) async throws
    -> WebResponse
  {
    let file = try await blocking {
      try WorkbookWriter.template(title, columns: columns, rows: rows, examples: examples)
    }
    return WebResponse(contentType: WorkbookWriter.contentType, file)
  }

  private func assessing(_ call: Call) throws -> AssessClaim {
    var work = AssessClaim("")
    let catalogues = try call.names("catalogues")
    if !catalogues.isEmpty { work.costs = .catalogues(catalogues, codes: []) }
    (work.policies, work.parser, work.decision) = try (
      call.names("policies"), invoices, call.reasoned()
    )
    work.distinct = try call.fields.word("distinct") ?? ""
    return work
  }

  private func correct(_ call: Call) async throws -> WebResponse {
    let invoice = try call.fields.word("invoice")
    if let invoice { try Problem.check(name: invoice, of: "invoice") }
    let (outcome, receipts) = try await recording(call) { ledger in
      var session = session
      session.ledger = ledger
      return try await session.correct(
        claim: call.key, assessing(call), invoice: invoice,
        confirmedFen: call.fields.wholeNumber("differenceFen"), rehearses: call.flag("rehearse"))
    }
    var answer = try JSON(encoding: outcome) + ["receipts": .list(receipts)]
    answer["problem"] = outcome.obstacle.flatMap { Problem($0)?.json }
    return WebResponse(answer)
  }

  private func enterPapers(_ call: Call) async throws -> WebResponse {
    func file(_ field: String) throws -> [UInt8]? {
      try call.fields[field].map { json in
        guard let data = json.text.flatMap({ Data(base64Encoded: $0) }) else {
          throw Problem.invalid(field, "", remedy: "give the file in Base64")
        }
        return Array(data)
      }
    }
    let (table, scan, today) = (try file("table") ?? [], try file("scan"), today)
    let (papers, notes) = try await blocking {
      var notes: [Note] = []
      let papers = try PaperInvoice.all(in: table, today: today, choices: call.tableChoices()) {
        notes.append($0)
      }
      return (papers, notes)
    }
    guard scan == nil || papers.count == 1 else {
      throw Problem.invalid("scan", "", remedy: "send a scan with a table of one invoice")
    }
    let (results, receipts) = try await recording(call) { ledger in
      var session = session
      session.ledger = ledger
      return try await session.enter(papers, by: call.user.person) { _ in scan }
    }
    let invoices = try results.map { result in
      var json = try JSON(encoding: result)
      json["problem"] = result.fault.map { Problem(fault: $0).json }
      return json
    }
    return WebResponse([
      "invoices": .list(invoices), "receipts": .list(receipts),
      "notes": .texts(notes.map { "\(Words(note: $0))" }),
    ])
  }

  private func personYear(_ call: Call) async throws -> WebResponse {
    let report = try await session(for: call).year(
      Int(call.needed("year")), of: AccountOwner.person(call.text("person")),
      policies: call.names("policies"), opens: !call.fields.truth("sealed"))
    // They also prove records that were found to concern somebody else.
    let shown = call.permit == nil ? report.proofs : []
    let proofs = shown.map { JSON.base64($0.shortened(for: call.knownEpoch).encoded) }
    return WebResponse(try JSON(encoding: report) + ["proofs": .list(proofs)])
  }
}

extension Call {
  /// A short list of publications in the body.
  fileprivate func names(_ field: String) throws -> [String] {
    let names = try fields.words(field)
    guard names.count <= 16 else {
      throw Problem.invalid(field, .number(names.count), remedy: "give at most 16")
    }
    for name in names { try Problem.check(name: name, of: field) }
    return names
  }
}
