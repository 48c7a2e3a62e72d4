internal import BuiltinContracts
package import Clocks
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
package import Logging
package import NetworkLayout
internal import ServiceLifecycle
internal import Wire
internal import Workflows

/// A provider for trials. It checks nobody and signs that it is a stand-in, so contracts accept its
/// outcomes only on a chain for trials.
///
/// - Source: docs/provider-openapi.yaml.
package struct StandInProvider: Service {
  /// A check of a person with this name fails.
  private static let failingName: String = "fail"
  private static let notice: String = "This stand-in checks nobody. 模拟核验，不核验任何人。"

  private let name: String
  private let key: PrivateKey
  private let port: Int
  private let logger: Logger
  private let clock: ProgramClock

  package init(home: StandInHome, logger: Logger, clock: ProgramClock) throws {
    let file = try KeyFile.decode(
      String(decoding: try Files.read(home.key), as: UTF8.self),
      passphrase: SecretBytes(copying: try Files.passphrase(in: home.passphrase)))
    name = file.identity.name
    key = file.signing
    port = try home.port()
    self.logger = logger
    self.clock = clock
  }

  package func run() async throws {
    logger.warning("this provider is a stand-in: it checks nobody", metadata: ["port": "\(port)"])
    try await APIServer(
      configuration: APIConfiguration(host: "127.0.0.1", port: port), logger: logger,
      handler: answer
    ).run()
  }

  @Sendable private func answer(_ request: WebRequest) async -> WebResponse {
    do {
      return try await request.withBody(limit: Desk.evidenceBytes) { body in
        switch (request.method, request.path) {
        case ("POST", "/v1/codes"): try WebResponse(encoding: sendCode(Self.read(body)))
        case ("POST", "/v1/checks"): try WebResponse(encoding: check(Self.read(body)))
        case ("GET", "/"), ("GET", "/healthz"):
          WebResponse(["provider": .text(name), "standIn": true, "notice": .text(Self.notice)])
        default:
          throw Problem(
            "request.unknown_route", status: 404, field: "path", value: request.path,
            remedy: "post to /v1/codes or /v1/checks")
        }
      }
    } catch {
      let problem = Problem(error) ?? .failed
      return WebResponse(
        problem: problem,
        ["detail": .text(problem.remedy), "standIn": true, "notice": .text(Self.notice)])
    }
  }

  private func sendCode(_ request: CodeRequest) -> SentCode {
    SentCode(
      challenge: request.consent.map {
        StandInSMS.challenge(request.number, request.phone, for: $0)
      }
        ?? StandInSMS.challenge(request.number, request.phone, showing: request.payee),
      standIn: true,
      notice: "\(Self.notice) No SMS is sent: the code is \(StandInSMS.code).")
  }

  private func check(_ request: CheckRequest) throws -> CheckOutcome {
    let evidence = request.evidence
    try evidence.check()
    let isOfApplication = !request.terms.application.isEmpty
    guard !isOfApplication || !request.terms.purpose.hasPrefix(ShownPayee.purposePrefix) else {
      throw Problem.invalid("purpose", "", remedy: "leave it out of the check of an applicant")
    }
    let sent = StandInSMS.challenge(evidence.number, evidence.phone ?? "")
    let payee = isOfApplication ? String(evidence.challenge?.dropFirst(sent.count) ?? "") : ""
    let consent = ShownConsent(grantee: request.terms.grantee, purpose: request.terms.purpose)
    let isShown =
      !request.terms.authorisation.isEmpty
      && evidence.challenge
        == StandInSMS.challenge(evidence.number, evidence.phone ?? "", for: consent)
    let hasCode =
      evidence.knownMeans != .sms
      || evidence.code == StandInSMS.code
        && (isShown || evidence.challenge == sent + payee)
    var check = request.outcome(
      hasCode && evidence.name != Self.failingName ? .verified : .failed, by: name, standIn: true,
      atMs: clock.nowMs())
    guard !check.showedConsent else {
      throw Problem.invalid("id", .text(check.id), remedy: "use a random id")
    }
    if isShown { check.markConsentShown() }
    if !payee.isEmpty { check.purpose = ShownPayee.purpose(of: payee, salt: request.salt) }
    do { try check.checkForm() } catch {
      throw Problem.invalid(error.field, .text(error.value), remedy: "correct \(error.field)")
    }
    let text = check.signedText
    check.signature = try key.publicKey.suite.suite.sign(text.span, with: key).bytes.data
    return CheckOutcome(check, notice: Self.notice)
  }

  private static func read<Request: Decodable>(_ body: [UInt8]) throws(Problem) -> Request {
    guard let request = try? JSONDecoder().decode(Request.self, from: Data(body)) else {
      throw .invalid("body", "", remedy: "send the JSON that provider-openapi.yaml describes")
    }
    return request
  }
}
