internal import BuiltinContracts
internal import Flows
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Synchronization
internal import Workflows

// A claim at the counter, from the scanned invoice to the first review. Each route runs a whole
// workflow, and repeating it resumes it.
extension Desk {
  static let counterRoutes: [Route] = [
    Route(
      method: "POST", path: "/v1/claim/{key}/payer", name: "claimPayer",
      summary: "Opens a person's invoices for a new claim, and gives their name and insurance.",
      roles: handlers, body: .fields(["identityNumber": .string, "invoices": .array(.string)]),
      answer: .shape(["name": .string, "insurance": .string])
    ) { try await $0.proposePayer($1) },
    Route(
      method: "POST", path: "/v1/claim/{key}/calculate", name: "claimCalculate",
      summary:
        "Fetches and opens an applicant's invoices, and calculates a claim without making it.",
      roles: handlers, body: .fields(applicationFields + statedFields + ["version": .whole]),
      answer: .shape(papersFields + ["check": .shape([:])]), bodyBytes: evidenceBytes
    ) { try await $0.calculateClaim($1) },
    Route(
      method: "POST", path: "/v1/claim/{key}/make", name: "claimMake",
      summary:
        "Makes the calculated claim, or with `version` corrects a returned one. Then enters its "
        + "payee, accepts and assesses it.",
      roles: handlers, body: .fields(makeFields), answer: changeFields,
      once: .answer
    ) { try await $0.makeClaim($1) },
    Route(
      method: "POST", path: "/v1/claim/{key}/papers", name: "claimPapers",
      summary: "Opens a claim's papers: a checked application's payee, and today's calculation.",
      roles: [["handler", AccountContract.reviewer]] + .only(.opener),
      body: .fields(statedFields), answer: .shape(papersFields)
    ) { desk, call in
      try await desk.readers.use(by: call.user) {
        WebResponse(try await desk.counter(call, on: desk.session(for: call).ledger).inspect().json)
      }
    },
    Route(
      method: "POST", path: "/v1/claim/{key}/grant", name: "claimGrant",
      summary: "Accepts a claim if that is due, and assesses it by catalogue and policy.",
      roles: handlers, body: .fields(grantFields + ["version": .whole]), answer: changeFields,
      once: .answer
    ) { desk, call in
      try await desk.changeClaim(call) {
        try await $0.assess(granting: call.grant(), basedOn: call.version())
      }
    },
    Route(
      method: "POST", path: "/v1/claim/{key}/pass", name: "claimPass",
      summary: "Confirms the payee that the reviewer read in the papers, and reviews the claim.",
      roles: [[AccountContract.reviewer]],
      body: .fields([
        "holder": .string, "account": .string, "relation": Call.relation, "version": .whole,
        "reason": .string,
      ]),
      answer: .shape(["receipts": .array(.shape(receiptFields)), "warnings": warningsField]),
      once: .answer
    ) { desk, call in
      let payee = try (call.fields["account"] ?? call.fields["holder"]).map { _ in
        try call.payee()
      }
      let (warnings, receipts) = try await desk.readers.use(by: call.user) {
        try await desk.recording(call) {
          try await desk.counter(call, on: $0).review(
            confirming: payee, reason: call.fields.word("reason"), basedOn: call.version())
        }
      }
      return WebResponse(["receipts": .list(receipts), "warnings": try JSON(encoding: warnings)])
    },
    Route(
      method: "POST", path: "/v1/claim/{key}/post", name: "claimPost",
      summary: "Posts a decided claim and completes its approval, as the flow `postings` does.",
      roles: [["handler"]], body: .fields([:]), answer: changeFields, once: .answer
    ) { desk, call in
      let (_, receipts) = try await desk.recording(call) { ledger in
        var session = desk.session
        session.ledger = ledger
        try await DecidedClaim(call.key, in: session, over: desk.flows.waysToPartners).advance(
          insists: true)
      }
      return WebResponse(["receipts": .list(receipts)])
    },
  ]

  static let invoiceClaimsRoute: Route = Route(
    method: "GET", path: "/v1/invoice/{key}/claims", name: "invoiceClaims",
    summary: "The claims of this chain that name the invoice and have not ended. Not proven.",
    roles: [["handler", AccountContract.reviewer, InvoiceContract.reimburser]],
    answer: .shape(["claims": .array(.string)])
  ) { desk, call in
    do {
      return WebResponse(["claims": .texts(try await desk.session.claims(naming: call.key))])
    } catch let fault as LedgerClientFault where fault.isNotPermitted {
      // A member who may not list a person's claims has none of its own.
      return WebResponse(["claims": []])
    }
  }

  /// The invoices of the claims that are being made right now, at any post of this desk.
  private static let atCounter: Mutex<Set<String>> = Mutex([])
  private static let handlers: [[String]] = [["handler"]] + .only(.opener)
  private static let statedFields: JSON = [
    "care": .string, "grade": .string, "policy": .string, "overLimitFen": .whole,
    "classBFen": .whole, "uncoveredFen": .whole, "careDate": .whole, "admissionDate": .whole,
  ]
  private static let makeFields: JSON =
    applicationFields + grantFields + ["relation": Call.relation, "version": .whole]
  private static let grantFields: JSON =
    statedFields + [
      "grantedFen": .whole, "reason": .string, "distinct": .string, "seriousFen": .whole,
      "aidFen": .whole,
    ]
  private static let changeFields: JSON = .shape(["receipts": .array(.shape(receiptFields))])
  private static let papersFields: JSON = [
    "payers": .array(.string), "payee": .shape(["name": .string, "account": .string]),
    "calculation": .shape([
      "totalFen": .whole, "overLimitFen": .whole, "classBFen": .whole, "uncoveredFen": .whole,
      "eligibleFen": .whole, "deductibleFen": .whole, "benefitFen": .whole, "pooledFen": .whole,
      "grantedFen": .whole, "setOffFen": .whole, "catalogue": .string, "policy": .string,
      "lines": .array(
        .shape([
          "code": .string, "name": .string, "grade": .string, "yuan": .string,
          "eligibleYuan": .string,
        ])), "visits": visitsField, "notes": .array(.problem),
    ]), "problem": .problem, "insurance": .string,
    "applicant": .shape(["name": .string, "identityNumber": .string]), "region": .string,
    "relation": Call.relation, "typed": .boolean,
  ]

  private func counter(_ call: Call, on ledger: RemoteLedger) throws -> Counter {
    var session = session
    session.ledger = ledger
    // The last record that is known to be there; the projection is waited for up to it.
    let position = max(1, ledger.provenLogSize) - 1
    var stated = StatedFacts()
    stated.care = try call.fields.word("care").map(RecordCare.init(typed:)) ?? .unstated
    (stated.grade, stated.policy) = try (
      call.fields.word("grade") ?? "", call.fields.word("policy")
    )
    (stated.deductions, stated.relation) = try (call.deductions(), call.statedRelation())
    stated.careDate = try UInt32(clamping: call.fields.wholeNumber("careDate") ?? 0)
    stated.admissionDate = try UInt32(clamping: call.fields.wholeNumber("admissionDate") ?? 0)
    stated.distinct = try call.fields.word("distinct") ?? ""
    stated.items = try call.typedFunds()
    return Counter(
      flows.intake(at: position, in: session), claim: call.key, by: call.user.person,
      stating: stated)
  }

  private func proposePayer(_ call: Call) async throws -> WebResponse {
    // The reading is recorded under the claim's name.
    try await Self.asRequest { try Application.check(number: call.claimNumber) }
    let invoices = try call.fields.words("invoices")
    guard invoices.count <= ClaimContract.Limit.records,
      invoices.allSatisfy({ AssetID(named: "\(InvoiceContract.name)/\($0)") != nil })
    else { throw Problem.invalid("invoices", "", remedy: "name 1 to 32 invoices") }
    let (name, insurance) = try await readers.use(by: call.user) {
      try await counter(call, on: session(for: call).ledger)
        .payer(of: invoices, identityNumber: call.text("identityNumber"))
    }
    var answer: JSON = [:]
    (answer["name"], answer["insurance"]) = (name.map(JSON.text), insurance.map(JSON.text))
    return WebResponse(answer)
  }

  private func calculateClaim(_ call: Call) async throws -> WebResponse {
    let order = try await Self.asRequest { try call.order() }
    let counter = try counter(call, on: session(for: call).ledger)
    var application = order.application
    if order.evidence != nil {
      application.check = try await counter.check(order, at: identityProvider())
    }
    var answer: JSON
    do {
      answer = try await readers.use(by: call.user) {
        try await call.version() == nil
          ? counter.calculate(application).json : counter.calculate(correction: application).json
      }
    } catch let fault as LedgerClientFault where fault.refusalCode != nil {
      // Refusals of a double claim have the invoice as their field. All of it was asked for.
      await noteStopped(fault, invoice: Problem(fault: fault).field, fen: .max, by: call)
      // The caller needs the check for its next try.
      answer = ["problem": Problem(fault: fault).json]
    }
    answer["check"] = try application.check.map(JSON.init(encoding:))
    return WebResponse(answer)
  }

  private func makeClaim(_ call: Call) async throws -> WebResponse {
    try call.fields.allow(Self.makeFields.fields.keys.filter { $0 != "verify" }.sorted())
    let application = try await Self.asRequest { try call.order().application }
    // The second of two handlers with the same invoice comes again, and then finds the claim.
    try Self.atCounter.withLock { taken in
      guard taken.isDisjoint(with: application.invoices) else { throw Problem.busy }
      taken.formUnion(application.invoices)
    }
    defer { Self.atCounter.withLock { $0.subtract(application.invoices) } }
    return try await changeClaim(call) { counter in
      guard let version = try call.version() else {
        return try await counter.submit(application, granting: call.grant())
      }
      try await counter.correct(
        by: application, keepsPayee: call.fields["payee"] == nil, granting: call.grant(),
        basedOn: version)
    }
  }

  private func changeClaim(_ call: Call, _ work: (Counter) async throws -> Void) async throws
    -> WebResponse
  {
    let (_, receipts) = try await readers.use(by: call.user) {
      try await recording(call) { try await work(counter(call, on: $0)) }
    }
    return WebResponse(["receipts": .list(receipts)])
  }
}

extension Counter.Papers {
  fileprivate var json: JSON {
    var json: JSON = ["payers": .texts(payers)]
    json["payee"] = payee.map { ["name": .text($0.name), "account": .text($0.account)] }
    json["insurance"] = insurance.map { .text($0) }
    if isTyped { json["typed"] = true }
    json["relation"] = relation.map { .text($0.rawValue) }
    if let applicant {
      json["applicant"] = [
        "name": .text(applicant.name), "identityNumber": .text(applicant.identityNumber),
      ]
      json["region"] = .text(applicant.region)
    }
    json["problem"] = obstacle.map { Problem(fault: $0).json }
    json["calculation"] = calculation.map { result in
      let parts = result.assessment
      return [
        "totalFen": .number(facts.totalFen), "overLimitFen": .number(parts.overLimitFen),
        "classBFen": .number(parts.classBFen), "uncoveredFen": .number(parts.uncoveredFen),
        "eligibleFen": .number(parts.eligibleFen), "grantedFen": .number(parts.grantedFen),
        "deductibleFen": .number(result.deductibleFen), "benefitFen": .number(result.benefitFen),
        "pooledFen": .number(result.pooledFen), "catalogue": .text(parts.catalogue),
        "setOffFen": .number(result.setOffs.fen),
        "policy": .text(result.policy), "lines": (try? JSON(encoding: result.lines)) ?? [],
        "visits": (try? JSON(encoding: result.visits)) ?? [],
        "notes": .list(result.notes.map { Problem(fault: $0).json }),
      ]
    }
    return json
  }
}
