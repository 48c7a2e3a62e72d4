internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import Logging
internal import NetworkLayout
internal import Workflows

// Identity checks by a provider. Pictures pass through memory, and are written nowhere.
extension Desk {
  /// Most bytes of a request with a picture in Base64.
  static let evidenceBytes: Int = 2 * CheckEvidence.pictureBytes

  static let identityRoutes: [Route] = [smsRoute, checkRoute, PatientPage.addressRoute]

  private static let smsRoute: Route = Route(
    method: "POST", path: "/v1/identity/codes", name: "sendSmsCode",
    summary: "Has the provider send a code to a person's phone, for a check by SMS.",
    roles: [["registrar", "sender", "handler"]],
    body: .fields([
      "person": .string, "name": .string, "phone": .string, "holder": .string, "account": .string,
      "grantee": .string, "purpose": .string,
    ]),
    answer: .shape(["challenge": .string, "standIn": .boolean, "notice": .string]), once: .answer
  ) { desk, call in
    let payee = try (call.fields["holder"] ?? call.fields["account"]).map { _ in
      try ShownPayee(name: call.text("holder"), account: call.text("account"))
    }
    let consent = try (call.fields["grantee"] ?? call.fields["purpose"]).map { _ in
      try ShownConsent(grantee: call.text("grantee"), purpose: call.text("purpose"))
    }
    let sent = try await desk.identityProvider().sendCode(
      to: call.text("phone"), number: call.text("person"), name: call.text("name"), showing: payee,
      for: consent)
    desk.logger.info("had a code sent", metadata: ["operator": "\(call.user.name)"])
    return try WebResponse(encoding: sent)
  }

  private static let checkRoute: Route = Route(
    method: "POST", path: "/v1/identity/checks", name: "checkPerson",
    summary: "Has the provider check a person, and records its signed outcome, a failure too.",
    roles: [["registrar", "sender"]],
    body: .fields([
      "person": .string, "name": .string, "means": .choice(["face", "carrier", "sms", "idCard"]),
      "phone": .string, "challenge": .string, "code": .string, "picture": .file,
      "authorisation": .string, "grantee": .string, "purpose": .string, "application": .digits,
    ]),
    answer: .shape([
      "verified": .boolean, "standIn": .boolean, "notice": .string,
      "check": .shape(["outcome": outcomeSchema, "salt": .digits]),
    ]), once: .answer, bodyBytes: evidenceBytes
  ) { try await $0.checkPerson($1) }

  private static let outcomeSchema: JSON = .shape([
    "provider": .string, "standIn": .boolean, "means": .string,
    "outcome": .choice(["failed", "recognised", "verified"]), "timeMs": .whole, "person": .digits,
    "signature": .digits, "notice": .string,
    "terms": .shape([
      "id": .digits, "chain": .digits, "account": .string, "grantee": .string, "purpose": .string,
      "authorisation": .string, "application": .string,
    ]),
  ])

  /// The service that checks identities for this desk.
  func identityProvider() throws(Problem) -> IdentityProvider {
    guard let provider else {
      throw Problem(
        "desk.no_provider", status: 409, field: "provider", value: "",
        remedy: "name a provider in desk.json and restart the desk")
    }
    return provider
  }

  private func checkPerson(_ call: Call) async throws -> WebResponse {
    let evidence = try call.evidence()
    try audit("has a person checked", by: call)
    let outcome: CheckOutcome
    let check: JSON
    if let application = try call.application() {
      let made = try await session.checkApplicant(evidence, of: application, at: identityProvider())
      outcome = made.outcome
      check = try JSON(encoding: made)
    } else {
      // The outcome names the account, whose key is for keepers.
      try call.user.need([["registrar"]] + .only(.keeper))
      outcome = try await session.checkPerson(
        evidence, for: call.occasion(), at: identityProvider())
      check = ["outcome": try JSON(encoding: outcome)]
    }
    var answer: JSON = [
      "verified": .flag(outcome.isVerified), "standIn": .flag(outcome.standIn), "check": check,
    ]
    answer["notice"] = outcome.notice.map(JSON.text)
    return WebResponse(answer)
  }
}

extension Call {
  fileprivate func evidence() throws(Problem) -> CheckEvidence {
    let picture = try given("picture").map { (text) throws(Problem) in
      guard let bytes = Data(base64Encoded: text) else {
        throw .invalid("picture", "", remedy: "send a JPEG or PNG file in Base64")
      }
      return bytes
    }
    return CheckEvidence(
      means: try text("means"), number: try text("person"), name: try text("name"),
      phone: try given("phone"), challenge: try given("challenge"), code: try given("code"),
      picture: picture)
  }

  fileprivate func application() throws(Problem) -> Digest? {
    guard let text = try given("application") else { return nil }
    guard let digest = [UInt8](hex: text).flatMap({ Digest($0) }) else {
      throw .invalid("application", .text(text), remedy: "give 64 hexadecimal digits")
    }
    for name in ["authorisation", "grantee", "purpose"] where fields[name] != nil {
      throw .invalid(name, "", remedy: "leave it out of the check of an applicant")
    }
    return digest
  }

  fileprivate func occasion() throws(Problem) -> CheckOccasion {
    guard fields["grantee"] == nil else {
      return .grant(
        try text("authorisation"), grantee: try text("grantee"), purpose: try text("purpose"))
    }
    guard let number = try given("authorisation") else {
      return .other(purpose: try given("purpose") ?? "")
    }
    try Problem.check(name: number, of: "authorisation")
    guard fields["purpose"] == nil else {
      throw .invalid("purpose", "", remedy: "a request has its purpose: leave it out")
    }
    return .request(number)
  }

  private func given(_ name: String) throws(Problem) -> String? {
    fields[name] == nil ? nil : try text(name)
  }
}

extension JSON {
  init(encoding value: some Encodable) throws {
    self = try JSONDecoder().decode(JSON.self, from: JSONEncoder().encode(value))
  }
}

extension Problem {
  init(fault: ProviderFault) {
    let status: Int =
      switch fault.kind {
      case .away: 503
      case .slow: 504
      case .refused: 422
      case .wrongAnswer: 502
      }
    self.init(
      "provider.\(fault.kind.rawValue)", status: status, field: "provider", value: "",
      remedy: "\(fault)", retryAfter: fault.kind == .away ? 5 : nil)
  }
}
