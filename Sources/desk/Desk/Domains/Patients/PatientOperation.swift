internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Synchronization
internal import Workflows

/// A route of the patients' page. Only those of the login take a person from the request.
struct PatientOperation: Sendable {
  static let all: [String: Self] = [
    "GET /v1/page": Self { page, _ in try await page.describe() },
    "POST /v1/codes": Self(callsProvider: true) { try await $0.sendCode(to: $1.claimed(), $1) },
    "POST /v1/login": Self(callsProvider: true) { try await $0.logIn($1) },
    "DELETE /v1/login": Self { page, visit in
      page.visitors.withLock { $0.logOut(visit.request.token) }
      return WebResponse([:])
    },
    "POST /v1/requests": Self(scope: .page) { try await $0.requests($1) },
    "GET /v1/readings": Self(scope: .page) { try await $0.readings($1) },
    "GET /v1/claims": Self(scope: .page) { page, visit in
      let claims = try await page.desk.session.claims(of: visit.patient())
      return WebResponse(["claims": try JSON(encoding: claims)])
    },
    "POST /v1/year": Self(scope: .page) { page, visit in
      let year = try visit.fields.wholeNumber("year").map { Int($0) } ?? page.desk.today.year
      return WebResponse(
        try JSON(encoding: await page.desk.session.year(year, of: visit.patient())))
    },
    "POST /v1/decline": Self(scope: .page) { page, visit in
      try await page.desk.session.decline(visit.number(), as: visit.patient())
      return try page.done("declined", visit)
    },
    "POST /v1/revoke": Self(scope: .page) { page, visit in
      try await page.desk.session.revoke(visit.number(), as: visit.patient())
      return try page.done("revoked", visit)
    },
    "POST /v1/confirmation": Self(scope: .confirmation) { try await $0.question($1) },
    "POST /v1/confirmation/codes": Self(scope: .confirmation, callsProvider: true) {
      try await $0.sendCode(to: $1.patient(), $1)
    },
    "POST /v1/confirmation/consent": Self(scope: .confirmation, callsProvider: true) {
      try await $0.consent($1)
    },
  ]

  /// `nil` if it needs no login.
  var scope: Visitors.Scope?
  /// A provider counts and may charge each call, so a repeated `Idempotency-Key` makes none.
  var callsProvider = false
  let handler: @Sendable (PatientPage, Visit) async throws -> WebResponse
}

/// A visitor's request.
struct Visit: Sendable {
  let request: WebRequest
  let fields: JSON
  let loggedIn: Patient?

  func patient() throws(Problem) -> Patient {
    guard let loggedIn else { throw .patient("not_logged_in", 401) }
    return loggedIn
  }

  /// The person whom a stranger says that they are. Each has one spelling, by which attempts count.
  func claimed() throws(Problem) -> Patient {
    Patient(
      number: try text("person", #/[0-9]{17}[0-9X]/#), name: try text("name", #/\P{Cc}{1,50}/#),
      phone: try text("phone", #/1[0-9]{10}/#))
  }

  func sms() throws(Problem) -> SmsProof {
    (try text("challenge", #/\P{Cc}{1,256}/#), try text("code", #/[0-9A-Za-z]{4,12}/#))
  }

  func number() throws(Problem) -> String { try text("number", #/[0-9a-f]{32}/#) }

  private func text(_ name: String, _ form: Regex<Substring>) throws(Problem) -> String {
    guard let text = fields[name]?.text, text.utf8.count <= 256,
      text.wholeMatch(of: form.matchingSemantics(.unicodeScalar)) != nil
    else { throw .patient("invalid", 400, field: name) }
    return text
  }
}

extension PatientPage {
  /// The newest requests of all persons, among which a patient's are looked for.
  private static let searchedMax = 1_024

  fileprivate func describe() async throws -> WebResponse {
    if organisation.withLock({ $0 == nil }) {
      let isTrial = try await desk.ledger.standing().settings.providers.isTrial
      let name = try await desk.session.organisationNames()[desk.session.member().organisation]
      isStandIn.withLock { $0 = $0 ?? isTrial }
      organisation.withLock { $0 = name }
    }
    return WebResponse([
      "organisation": .text(organisation.withLock { $0 ?? "" }),
      "standIn": .flag(isStandIn.withLock { $0 ?? true }),
    ])
  }

  fileprivate func sendCode(to patient: Patient, _ visit: Visit) async throws -> WebResponse {
    try attempt(.codesSent(phone: patient.phone), visit)
    var consent: ShownConsent?
    if visit.loggedIn != nil, visit.fields["number"] != nil {
      _ = try await desk.session.authorisation(visit.number(), of: patient)
      consent = try await desk.session.shownConsent(visit.number())
    }
    let sent = try await provider.sendCode(
      to: patient.phone, number: patient.number, name: patient.name, for: consent)
    isStandIn.withLock { $0 = sent.standIn }
    return WebResponse(["challenge": .text(sent.challenge), "standIn": .flag(sent.standIn)])
  }

  fileprivate func logIn(_ visit: Visit) async throws -> WebResponse {
    let (patient, sms) = (try visit.claimed(), try visit.sms())
    try await guessing(for: patient, visit) {
      try await desk.session.logIn(patient, by: sms, at: $0)
    }
    let token = randomBytes(32).hex
    try visitors.withLock { try $0.logIn(patient, token: token, atMs: steadyMs) }
    desk.logger.info("a patient logged in")
    return WebResponse([
      "token": .text(token), "confirmation": .text(Visitors.confirmationToken(of: token)),
      "idleSeconds": .number(Visitors.idleMs / 1_000),
    ])
  }

  /// The open requests that name the patient, after the one whose number the visitor brings.
  fileprivate func requests(_ visit: Visit) async throws -> WebResponse {
    let (patient, now) = (try visit.patient(), desk.nowMs())
    var found = try await desk.session.authorisations(
      of: patient, among: newest("REQUESTED", endingAfter: now)
    ).filter { $0.state.isOpen(atMs: now) }
    if visit.fields["number"] != nil {
      let number = try visit.number()
      found.removeAll { $0.number == number }
      do {
        found.insert((number, try await desk.session.authorisation(number, of: patient)), at: 0)
      } catch PatientFault.unknown {
        // The page says so when the number is not among them.
      }
    }
    let names = try await desk.session.organisationNames()
    let requests = found.map { names.consent($0.number, $0.state, atMs: now) }
    return WebResponse(["requests": try JSON(encoding: requests)])
  }

  fileprivate func readings(_ visit: Visit) async throws -> WebResponse {
    let declined = await newest("REFUSED", endingAfter: 0)
    return WebResponse(
      try JSON(encoding: await desk.session.readings(of: visit.patient(), declined: declined)))
  }

  /// The request as the window of the confirmation shows it.
  fileprivate func question(_ visit: Visit) async throws -> WebResponse {
    let (patient, number, now) = (try visit.patient(), try visit.number(), desk.nowMs())
    let state = try await desk.session.authorisation(number, of: patient)
    let records =
      state.isOpen(atMs: now)
      ? try await desk.session.records(of: patient, coveredBy: state.facts).count : 0
    let request = try await desk.session.organisationNames().consent(number, state, atMs: now)
    return WebResponse([
      "request": try JSON(encoding: request), "records": .number(records),
      "recordsMax": .number(AuthorisationContract.Limit.records),
      "phoneEnd": .text(String(patient.phone.suffix(4))),
    ])
  }

  fileprivate func consent(_ visit: Visit) async throws -> WebResponse {
    let (patient, number, sms) = (try visit.patient(), try visit.number(), try visit.sms())
    try await guessing(for: patient, visit) {
      try await desk.session.consent(to: number, as: patient, by: sms, at: $0)
    }
    return try done("consented", visit)
  }

  fileprivate func done(_ act: String, _ visit: Visit) throws -> WebResponse {
    let number = try visit.number()
    desk.logger.info(
      "a patient decided", metadata: ["act": "\(act)", "authorisation": "\(number)"])
    return WebResponse([:])
  }

  private func attempt(_ count: Visitors.Count, _ visit: Visit) throws {
    let address = visit.request.origin
    try visitors.withLock { try $0.attempt([.address(address), count], atMs: steadyMs) }
  }

  /// A fault after the provider's check counts too: it could hide a wrong guess.
  private func guessing(
    for patient: Patient, _ visit: Visit, _ check: (IdentityProvider) async throws -> Void
  ) async throws {
    let count = Visitors.Count.wrongCodes(number: patient.number, phone: patient.phone)
    try attempt(count, visit)
    let wasAsked = Mutex(false)
    var provider = provider
    provider.willCheckCode = { wasAsked.withLock { $0 = true } }
    do { try await check(provider) } catch {
      if !wasAsked.withLock(\.self) || (error as? ProviderFault)?.kind == .away {
        visitors.withLock { $0.forgive(count) }
      }
      throw error
    }
    visitors.withLock { $0.forgive(count) }
  }

  /// The projection only suggests numbers. Without it a patient can still consent and revoke.
  private func newest(_ status: String, endingAfter time: UInt64) async -> [String] {
    let filters: [Projection.Filter] = [
      .init(column: "status", comparison: .equal, value: .text(status)),
      .init(column: "expiresMs", comparison: .atLeast, value: .integer(Int64(clamping: time))),
    ]
    let hits = try? await desk.projection.reading {
      try $0.search(
        AuthorisationContract.name, filters: filters, text: nil, before: nil,
        limit: Self.searchedMax)
    }
    return hits?.map(\.key) ?? []
  }
}
