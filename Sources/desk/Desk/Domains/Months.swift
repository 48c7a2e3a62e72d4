internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import Logging
internal import NetworkLayout
internal import Synchronization
internal import Wording
internal import Workflows

// A month of all institutions. Each route takes many transactions, and repeating it resumes it.
extension Desk {
  static let monthRoutes: [Route] =
    [
      Route(
        method: "GET", path: "/v1/months/{key}", name: "monthShow",
        summary:
          "The claims of a month (yyyymm) or a year (yyyy), and the settlements that differ.",
        roles: [["handler", "reviewer", "treasurer", "auditor"]], parameters: monthParameters,
        answer: monthAnswer
      ) { desk, call in try await desk.month(call, in: call.query) { try await $0.report() } },
      Route(
        method: "POST", path: "/v1/months/{key}/claim", name: "monthClaim",
        summary: "Makes and assesses all institutions' claims of a month, or clearings of a year.",
        roles: [[AccountContract.handler]],
        body: .fields(monthBody + ["place": .string, "dueDate": .whole, "distinct": reasons]),
        answer: monthAnswer, once: .answer
      ) { desk, call in
        try await desk.month(call, in: call.fields) {
          try await $0.claim(in: call.text("place"), call.reasoned())
        }
      },
      Route(
        method: "POST", path: "/v1/months/{key}/clear", name: "monthClear",
        summary: "Makes and assesses the month's claims with other provinces.",
        roles: [[AccountContract.handler]],
        body: .fields(monthBody + ["place": .string, "distinct": reasons]),
        answer: monthAnswer, once: .answer
      ) { desk, call in
        try await desk.month(call, in: call.fields) {
          try await $0.claimBetweenProvinces(in: call.text("place"), call.reasoned())
        }
      },
      Route(
        method: "POST", path: "/v1/months/{key}/payees", name: "monthPayees",
        summary: "Enters or confirms the payees of a month's claims, from a table of institutions. "
          + "With an empty body, from their standing payees.",
        roles: [[AccountContract.handler, AccountContract.reviewer]],
        parameters: monthParameters + tableParameters + ["replace": .boolean], body: .file,
        answer: monthAnswer,
        once: .answer
      ) { desk, call in
        try await desk.month(call, in: call.query) {
          try await $0.namePayees(
            from: call.body.isEmpty ? nil : call.body, call.reasoned(),
            replaces: call.flag("replace"),
            choices: call.tableChoices())
        }
      },
      Route(
        method: "POST", path: "/v1/months/{key}/pay", name: "monthPay",
        summary: "Makes one batch of a month's approved claims that lack nothing.",
        roles: [[FundContract.treasurer]],
        body: .fields(monthBody + batchTerms + ["batch": .string, "totalFen": .whole]),
        answer: monthAnswer, once: .answer
      ) { desk, call in
        try Problem.check(name: call.text("batch"), of: "batch")
        let terms = try await desk.batchTerms(call, in: call.fields)
        return try await desk.month(call, in: call.fields) {
          try await $0.pay(
            batch: call.text("batch"), terms, totalFen: call.fields.wholeNumber("totalFen"))
        }
      },
      Route(
        method: "GET", path: "/v1/months/{key}/progress", name: "monthProgress",
        summary: "How far this desk is with the caller's request about the month; empty if none.",
        answer: .shape(["progress": .string])
      ) { desk, call in
        WebResponse(["progress": .text(desk.monthProgress.withLock { $0[call.monthWork] ?? "" })])
      },
    ] + WholeMonth.Step.allCases.map(monthRoute)

  private static func monthRoute(_ step: WholeMonth.Step) -> Route {
    let summary =
      switch step {
      case .review: "Reviews each assessed claim of a month."
      case .approve: "Approves each reviewed claim of a month, but for those with differences."
      case .return: "Returns the named institutions' claims, or those whose settlements changed."
      case .refuse: "Refuses the named institutions' claims of a month."
      }
    let own: JSON = step == .approve ? ["despiteDifferences": .boolean] : [:]
    return Route(
      method: "POST", path: "/v1/months/{key}/\(step)", name: "month\("\(step)".capitalised)",
      summary: summary, roles: [[AccountContract.reviewer]],
      body: .fields(monthBody + own + ["totalFen": .whole]), answer: monthAnswer, once: .answer
    ) { desk, call in
      try await desk.month(call, in: call.fields) {
        try await $0.decide(
          step, call.reasoned(), despiteDifferences: call.fields.truth("despiteDifferences"),
          totalFen: call.fields.wholeNumber("totalFen"))
      }
    }
  }

  private static let monthParameters: JSON = [
    "institution": .string, "insurance": .string, "fund": .string,
  ]
  static let monthBody: JSON = [
    "institutions": .array(.string), "insurance": .string, "fund": .string, "reason": .string,
  ]
  private static let reasons: JSON = .array(.shape(["settlement": .string, "reason": .string]))
  private static let pairCounts: JSON = .shape([
    "agree": .whole, "differ": .whole, "notCompared": .whole,
  ])
  private static let monthFinding: JSON = .shape([
    "verdict": .choice(MonthRow.Finding.Verdict.allCases.map(\.rawValue)), "settlement": .string,
    "invoice": .string, "pooledFen": .whole, "reason": .string,
  ])
  private static let monthRow: JSON = .shape([
    "institution": .string, "insurance": .string, "settlements": .whole, "pooledFen": .whole,
    "heldFen": .whole, "unclaimedFen": .whole, "claim": .string, "status": .string,
    "askedFen": .whole, "grantedFen": .whole, "approved": .array(.string), "stale": .boolean,
    "pairs": pairCounts, "unknownAtOrigin": .whole, "findings": .array(monthFinding),
    "changed": .boolean, "refusal": .string, "fund": .string, "dueFen": .whole,
    "period": .whole, "leftOutCount": .whole, "outsideAgreement": .whole,
    "leftOut": .array(.shape(["settlement": .string, "pooledFen": .whole, "reason": .string])),
    "undividedFen": .whole, "warnings": warningsField,
    "institutionName": .string, "payeeLacks": .choice(["entry", "confirmation"]),
    "readyFen": .whole, "obstacle": .string, "sort": .choice(["ADJUSTMENT", "CLEARING"]),
    "statement": .string, "notes": .array(.string), "doubts": .array(.array(.string)),
    "careRegion": .string, "homeRegion": .string, "otherSideFen": .whole, "listed": .array(.string),
  ])
  private static let monthAnswer: JSON = .shape([
    "period": .whole, "rows": .array(monthRow), "changed": .whole, "changedFen": .whole,
    "refused": .whole, "pairs": pairCounts, "unknownAtOrigin": .whole, "notes": .array(.string),
  ])

  /// Runs a workflow on the month that a request names.
  /// - Parameter given: The body's fields, or the query's parameters.
  func month<Answer: Encodable & Sendable>(
    _ call: Call, in given: JSON, _ work: (WholeMonth) async throws -> Answer
  ) async throws -> WebResponse {
    guard let period = MonthOrYear(call.key) else {
      throw Problem.invalid("key", .text(call.key), remedy: "give the month as yyyymm, or a year")
    }
    var month = WholeMonth(period, in: session(for: call))
    month.due = try given.wholeNumber("dueDate").map { "\($0)" }
    month.institutions = Set(
      try given.words("institutions") + [given.word("institution")].compactMap(\.self))
    month.insurance = try given.word("insurance")
    month.fund = try given.word("fund").map(RecordFund.init(typed:))
    month.distinct = try DistinctTable(given["distinct"] ?? .list([]))
    month.progress = { [self, language = Language.current] words in
      let text = Language.$current.withValue(language) { "\(words)" }
      monthProgress.withLock { $0[call.monthWork] = text }
      logger.info("works on a month", metadata: ["period": "\(call.key)", "at": "\(words)"])
    }
    defer { monthProgress.withLock { $0[call.monthWork] = nil } }
    return try await readers.use(by: call.user) {
      try WebResponse(encoding: await offThePool { try await work(month) })
    }
  }
}

extension DistinctTable {
  fileprivate init(_ json: JSON) throws(Problem) {
    self.init()
    let rows: [JSON] = if case .list(let rows) = json { rows } else { [.null] }
    for row in rows {
      guard let settlement = row["settlement"]?.text, let reason = row["reason"]?.text else {
        throw .invalid(
          "distinct", row, remedy: "give a list of objects with 'settlement' and 'reason'")
      }
      add(reason, for: settlement)
    }
  }
}

extension Call {
  fileprivate var monthWork: String { "\(key) \(user.name)" }

  /// The request's reason, with its user.
  func reasoned() throws(Problem) -> Decision {
    Decision(reason: try fields.word("reason"), by: user.person)
  }
}
