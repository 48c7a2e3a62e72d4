internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import NetworkLayout
internal import Workflows

// Figures of a year that follow from the ledger: a fund's gap, and aided persons' own shares.
extension Desk {
  static let gapRoute: Route = Route(
    method: "POST", path: "/v1/\(Statements.name)/{key}/gap", name: "\(Statements.name)Gap",
    summary: "Computes a year's gap and its shares, and issues them as statements.",
    roles: [[AccountContract.handler]], parameters: ["rehearse": .boolean],
    body: .fields([
      "recipient": .string, "insurance": .string, "year": .whole, "dueDate": .whole,
      "basis": .choice(Gap.Basis.allCases.map(\.rawValue)), "reports": .array(.string),
      "region": .string, "shares": .string, "governmentFen": .whole, "baseFen": .whole,
      "own": .boolean, "update": .boolean,
    ]),
    answer: .shape([
      "statements": .array(
        .shape([
          "key": .string, "sort": .string,
          "lines": .array(.shape(["item": .string, "count": .whole, "fen": .whole])),
          "unassignedFen": .whole, "advancedFen": .whole,
        ])), "receipts": .array(.shape(receiptFields)),
    ]), once: .answer
  ) { try await $0.issueGap($1) }

  static let aidRoute: Route = Route(
    method: "POST", path: "/v1/aid", name: "aidCheck",
    summary: "Lists the persons whose own share of a year is over their identity's line.",
    roles: .only(.keeper), body: .fields(aidFields + ["persons": .array(.string)]),
    answer: aidAnswer
  ) { desk, call in try await desk.checkAid(call) { try await $0.run() } }

  static let aidListRoute: Route = Route(
    method: "POST", path: "/v1/aid/{key}", name: "aidList",
    summary: "The same, and issues a LIST statement that seals their names. A reviewer's request "
      + "releases it, and the issuer's next one lets its recipient read it.",
    roles: .only(.keeper) + [[AccountContract.handler, AccountContract.reviewer]],
    body: .fields(aidFields + ["recipient": .string, "dueDate": .whole]), answer: aidAnswer,
    once: .answer
  ) { desk, call in
    try await desk.checkAid(call) {
      try await $0.issue(
        call.key, to: call.text("recipient"), due: call.dueDate(), by: call.user.person)
    }
  }

  private static let aidFields: JSON = [
    "year": .whole, "thresholds": .string,
    "measure": .choice(AidCheck.Measure.allCases.map(\.rawValue)),
  ]

  private static let aidAnswer: JSON = .shape([
    "date": .whole, "over": .whole, "within": .whole, "notCompared": .whole,
    "list": .choice(AidCheck.ListStage.allCases.map(\.rawValue)),
    "persons": .array(
      .shape([
        "account": .string, "number": .string, "place": .string, "identity": .string,
        "verdict": .choice(AidCheck.Person.Verdict.allCases.map(\.rawValue)),
        "settlements": .whole, "ownFen": .whole, "lineFen": .whole, "overFen": .whole,
        "reason": .string,
      ])),
  ])

  private func issueGap(_ call: Call) async throws -> WebResponse {
    let fields = call.fields
    guard let basis = try Gap.Basis(rawValue: call.text("basis")) else {
      throw Problem.invalid(
        "basis", fields["basis"] ?? "", oneOf: Gap.Basis.allCases.map(\.rawValue))
    }
    let due = try call.dueDate()
    let reports = try fields.words("reports")
    for report in reports { try Problem.check(name: report, of: "reports") }
    var gap = try Gap(
      year: Int(call.needed("year")), insurance: call.text("insurance"), basis: basis,
      reports: reports)
    gap.region = try fields.word("region") ?? ""
    if ["shares", "governmentFen", "baseFen", "own"].contains(where: { fields[$0] != nil }) {
      try Problem.check(name: call.text("shares"), of: "shares")
      gap.sharing = try Gap.Sharing(
        plan: call.text("shares"), governmentFen: call.needed("governmentFen"),
        baseFen: fields.wholeNumber("baseFen") ?? 0, isOwn: fields.truth("own"))
    }
    let (figures, receipts) = try await recording(call) { ledger in
      var session = session
      session.ledger = ledger
      return try await gap.issue(
        call.key, to: call.text("recipient"), due: due, updates: fields.truth("update"),
        rehearses: call.flag("rehearse"), by: call.user.person, in: session)
    }
    return WebResponse(["statements": try JSON(encoding: figures), "receipts": .list(receipts)])
  }

  private func checkAid(_ call: Call, _ work: (AidCheck) async throws -> AidCheck.Report)
    async throws -> WebResponse
  {
    try Problem.check(name: call.text("thresholds"), of: "thresholds")
    var check = try AidCheck(
      year: Int(call.needed("year")), thresholds: call.text("thresholds"),
      in: session(for: call))
    check.persons = try call.fields.words("persons")
    if let named = try call.fields.word("measure") {
      guard let measure = AidCheck.Measure(rawValue: named) else {
        throw Problem.invalid(
          "measure", .text(named), oneOf: AidCheck.Measure.allCases.map(\.rawValue))
      }
      check.measure = measure
    }
    return try await readers.use(by: call.user) {
      try WebResponse(encoding: await work(check))
    }
  }
}

extension Call {
  /// A whole number of the body that must be there.
  func needed(_ name: String) throws(Problem) -> Int64 {
    guard let number = try fields.wholeNumber(name) else {
      throw .invalid(name, "", remedy: "give a whole number")
    }
    return number
  }
}
