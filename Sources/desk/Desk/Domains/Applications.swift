internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

// A business system of the national platform sends applications, and asks where they are.
extension Desk {
  static let applicationRoutes: [Route] = [
    Route(
      method: "POST", path: "/v1/applications", name: "sendApplication",
      summary:
        "Sends an application for reimbursement to its province. Sending it again is harmless.",
      roles: [["clerk"], ["sender"]],
      body: .fields(applicationFields + ["number": .string]),
      answer: .shape(progressFields + ["already": .boolean]), bodyBytes: evidenceBytes
    ) { try await $0.sendApplication($1) },
    Route(
      method: "GET", path: "/v1/applications/{key}", name: "application",
      summary: "The progress of the organisation's application with this number.",
      roles: .only(.clerk), answer: .shape(progressFields)
    ) { desk, call in
      let progress = try await asRequest { try await desk.outbox().progress(of: call.key) }
      guard let progress else { throw Problem.absent(call.key) }
      return WebResponse(progress.json)
    },
  ]

  static let applicationFields: JSON = [
    "applicant": .shape(["name": .string, "identityNumber": .string]), "region": .string,
    "insurance": .string, "invoices": .array(.string), "settlements": .array(.string),
    "payee": .shape(["name": .string, "account": .string, "bank": .string, "city": .string]),
    "check": .shape(["outcome": .shape([:]), "salt": .string]), "verify": .shape(evidence),
  ]
  private static let evidence: JSON = [
    "means": .choice(["face", "carrier", "sms", "idCard"]), "phone": .string,
    "challenge": .string, "code": .string, "picture": .file,
  ]
  private static let progressFields: JSON = [
    "number": .string, "status": .string, "claim": .string, "packet": .string,
    "grantedFen": .whole, "cause": .shape(["code": .string, "remedy": .string]),
  ]

  private func outbox() async throws -> ApplicationOutbox {
    try await ApplicationOutbox(in: session, over: rules.current.neighbours)
  }

  private func sendApplication(_ call: Call) async throws -> WebResponse {
    let order = try await Self.asRequest { try ApplicationOrder(json: call.fields.encoded) }
    let (progress, already) = try await outbox().send(order) { try identityProvider() }
    return WebResponse(progress.json + ["already": .flag(already)])
  }

  /// Answers a fault of the format with 400.
  static func asRequest<Value>(_ work: () async throws -> Value) async throws -> Value {
    do { return try await work() } catch LedgerClientFault.refused(
      ApplicationCause.malformed.name, let field, let value, let remedy)
    {
      throw Problem.invalid(field, .text(value), remedy: remedy)
    }
  }
}

extension ApplicationProgress {
  fileprivate var json: JSON {
    var json: JSON = ["number": .text(number), "status": .text(status), "claim": .text(claim)]
    json["packet"] = packet.map(JSON.text)
    json["grantedFen"] = grantedFen.map { .number($0) }
    json["cause"] = cause.map {
      ["code": .text($0.code), "remedy": .text(Words(remedy: $0.remedy, of: $0.code).description)]
    }
    return json
  }
}
