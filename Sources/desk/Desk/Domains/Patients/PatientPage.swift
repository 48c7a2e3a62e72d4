internal import Flows
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import Logging
internal import NetworkLayout
internal import Synchronization
internal import Workflows

/// The listener for insured persons (我的医保记录, 授权挂件). It shares no route and no login with the
/// desk's own.
///
/// - Source: docs/guides/consent.md.
final class PatientPage: Sendable {
  static let addressRoute = Route(
    method: "GET", path: "/v1/patientPage", name: "patientPage",
    summary: "The address of the page for insured persons; empty if the desk knows none.",
    answer: .shape(["url": .string])
  ) { desk, _ in WebResponse(["url": .text(desk.configuration.patientPage?.address ?? "")]) }

  private static let bodyBytes = 2 << 10
  /// Requests that are worked on at once. Strangers count apart, and so cannot stop a revocation.
  private static let runningMax = (strangers: 64, logins: 64, person: 4)
  /// Modules that the page shares with the workbench.
  private static let sharedFiles = ["/static/dom.js", "/static/words.js", "/static/icon.svg"]

  let desk: Desk
  let provider: IdentityProvider
  let settings: PatientPageConfiguration
  let visitors: Mutex<Visitors>
  /// The provider's last word on it, or before that whether the chain accepts a stand-in.
  let isStandIn = Mutex<Bool?>(nil)
  let organisation = Mutex<String?>(nil)
  private let port: Int
  private let repeats = Repeats()
  private let started = ContinuousClock.now
  /// The identity number of each; empty for a stranger.
  private let running = Mutex<[String]>([])

  /// - Returns: `nil` if the desk serves no page.
  init?(of desk: Desk) throws {
    try desk.configuration.patientPage?.check()
    guard let settings = desk.configuration.patientPage, let port = settings.port else {
      return nil
    }
    guard let provider = desk.provider else {
      throw LayoutFault.malformed(
        path: "patientPage.port", reason: "name a provider too: only its check logs a person in")
    }
    (self.desk, self.provider, self.settings, self.port) = (desk, provider, settings, port)
    visitors = Mutex(Visitors(attemptsPerAddress: settings.attemptsPerAddress ?? 120))
  }

  var steadyMs: UInt64 { UInt64((ContinuousClock.now - started) / .milliseconds(1)) }

  /// Answers visitors until graceful shutdown.
  func listen() async throws {
    var api = APIConfiguration(
      host: settings.host ?? "127.0.0.1", port: port,
      hostNames: [settings.url.flatMap { URLComponents(string: $0)?.host }].compactMap(\.self))
    api.proxies = desk.configuration.proxies ?? []
    if let header = settings.addressHeader {
      api.forwardingHeader = header
      api.proxies += ["127.0.0.1", "::1"]
    }
    // Visitors must leave descriptors for the staff and for the desk's files.
    api.limits.connections = 512
    if let chain = settings.tlsCertificate, let key = settings.tlsKey {
      api.tls = .init(
        certificateChain: desk.home.resolving(chain).path, privateKey: desk.home.resolving(key).path
      )
    }
    let server = try APIServer(configuration: api, logger: desk.logger) { await self.answer($0) }
    try await Desk.run(server) { [tls = api.tls] in await self.tend(server, tls) }
  }

  /// Forgets what has ended, and serves a renewed certificate.
  private func tend(_ server: APIServer, _ tls: APIConfiguration.TLSFiles?) async {
    var warning = ExpiryWarning(logger: desk.logger)
    func noteExpiry() { desk.findings.withLock { $0.pageExpiry = server.certificateExpiry } }
    noteExpiry()
    while (try? await Task.sleep(for: .seconds(30))) != nil {
      defer { noteExpiry() }
      visitors.withLock { $0.expire(atMs: steadyMs) }
      repeats.expire(atMs: steadyMs)
      guard let tls else { continue }
      // Files that are being replaced do not fit for a moment; the old certificate then stays.
      if let renewed = try? await blocking({ try ServedCertificate(tls) }) { server.serve(renewed) }
      warning.update(
        daysLeft: ExpiryWarning.daysLeft(until: server.certificateExpiry, nowMs: desk.nowMs()))
    }
  }

  private func answer(_ request: WebRequest) async -> WebResponse {
    var response: WebResponse
    let node = desk.ledger.connection
    do { response = try await route(request) } catch {
      if (error as? LedgerClientFault)?.isLie == true { desk.ledger.leave(node) }
      response = WebResponse(problem: told(error))
    }
    let embedders = Self.isEmbeddable(request.path) ? settings.embedders ?? [] : []
    response.headers.merge([
      "content-security-policy": "default-src 'none'; script-src 'self'; style-src 'self'; "
        + "img-src 'self'; connect-src 'self'; form-action 'none'; base-uri 'none'; "
        + "frame-ancestors \(embedders.isEmpty ? "'none'" : embedders.joined(separator: " ")); "
        + "require-trusted-types-for 'script'",
      "referrer-policy": "no-referrer", "cache-control": "no-store",
      "x-content-type-options": "nosniff",
    ]) { own, _ in own }
    if request.path == "/confirm" { response.headers["cross-origin-opener-policy"] = "same-origin" }
    return response
  }

  private static func isEmbeddable(_ path: String) -> Bool {
    path.wholeMatch(of: #//|/claims|/consent/[0-9a-f]{32}/#) != nil
  }

  private func route(_ request: WebRequest) async throws -> WebResponse {
    if ["GET", "HEAD"].contains(request.method), let file = Self.file(at: request.path) {
      return file
    }
    if request.method == "GET", request.path == "/readyz" { return readiness }
    guard let operation = PatientOperation.all["\(request.method) \(request.path)"] else {
      throw Problem.patient("unknown", 404)
    }
    try desk.requireLog()
    let patient = try operation.scope.map { scope in
      try visitors.withLock { try $0.admit(request.token, to: scope, atMs: steadyMs) }
    }
    return try await request.withBody(limit: Self.bodyBytes) { body in
      // No other site's form can send this type, so none spends its visitors' attempts.
      guard body.isEmpty || request.header("content-type") == "application/json",
        let fields = body.isEmpty ? [:] : JSON.read(body)
      else { throw Problem.patient("invalid", 400, field: "body") }
      let visit = Visit(request: request, fields: fields, loggedIn: patient)
      let work: @Sendable () async throws -> WebResponse = {
        try await self.desk.asOneJob {
          try await self.bounded(patient) { try await operation.handler(self, visit) }
        }
      }
      guard operation.callsProvider, let key = request.header("idempotency-key") else {
        return try await work()
      }
      let whole: JSON = [.text(key), .text(request.path), .text(request.token), fields]
      let name = DeskOperator.digest(of: String(decoding: whole.encoded, as: UTF8.self))
      return try await repeats.once(name, atMs: steadyMs, work)
    }
  }

  /// Logins live in one desk's memory, so only the page of the desk with the lease is ready.
  private var readiness: WebResponse {
    let isReady = desk.obstacles.isEmpty && desk.lease.isHeld
    return WebResponse(
      status: isReady ? 200 : 503, contentType: "text/plain; charset=utf-8",
      Array((isReady ? "ok\n" : "not ready\n").utf8))
  }

  private static func file(at path: String) -> WebResponse? {
    if isEmbeddable(path) || path == "/confirm" {
      return Workbench.file(at: "/static/Patient/index.html")
    }
    let name = Workbench.name(at: path)
    let isOwn = name.hasPrefix("/static/Patient/") && !name.hasSuffix(".html")
    return isOwn || sharedFiles.contains(name) ? Workbench.file(at: path) : nil
  }

  private func bounded(
    _ patient: Patient?, _ work: () async throws -> WebResponse
  ) async throws -> WebResponse {
    let (who, most) = (patient?.number ?? "", Self.runningMax)
    try running.withLock { running in
      let own = running.count { $0 == who }
      let hasRoom =
        who.isEmpty
        ? own < most.strangers : own < most.person && running.count { !$0.isEmpty } < most.logins
      guard hasRoom else { throw Problem.patientBusy }
      running.append(who)
    }
    defer { running.withLock { all in _ = all.firstIndex(of: who).map { all.remove(at: $0) } } }
    return try await work()
  }

  /// A visitor learns a code, and never a value: those of the desk name accounts and addresses.
  private func told(_ error: any Error) -> Problem {
    switch error {
    case PatientFault.notVerified: return .patient("not_verified", 403)
    case PatientFault.unknown: return .patient("unknown", 404)
    case PatientFault.closed: return .patient("closed", 409)
    case is UnfitRecordCount: return .patient("unfit_records", 409)
    case let problem as Problem where problem.code != "patient.too_many_attempts": return problem
    default: break
    }
    let problem = Problem(error) ?? .failed
    desk.log(refusal: problem, of: nil, route: "patientPage")
    return switch (problem.code, problem.status) {
    case ("patient.too_many_attempts", _): problem
    case ("provider.refused", _): .patient("not_verified", 403)
    case (_, 409), (_, 422): .patient("refused", 409)
    default: .patient("unavailable", 503, wait: 5)
    }
  }
}

extension Problem {
  static let patientBusy = patient("busy", 429, wait: 1)

  /// The page has the words for each code.
  static func patient(_ code: String, _ status: Int, field: String = "", wait: Int? = nil)
    -> Problem
  {
    Problem(
      "patient.\(code)", status: status, field: field, value: "",
      remedy: "do as the page says, or ask at the counter", retryAfter: wait)
  }
}
