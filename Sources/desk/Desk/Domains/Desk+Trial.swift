internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Synchronization
internal import Workflows

// The page `/trial`, which takes one login through all posts. Its requests are no part of the API.
extension Desk {
  private static let trialBodyBytes: Int = 1 << 10

  /// The tour, if this is the desk of a trial chain, and only this machine can reach it.
  func tour(for request: WebRequest) async throws -> TrialTour? {
    let isPassedOn = ["forwarded", "x-forwarded-for"].contains { request.header($0) != nil }
    guard configuration.isOnLoopback, configuration.hostNames?.isEmpty != false, !isPassedOn,
      let tour = try await blocking(on: .home, { TrialTour.read(in: self.home) }),
      try await ledger.standing().settings.providers.isTrial
    else { return nil }
    return tour
  }

  /// - Returns: `nil` for another path.
  func answer(_ request: WebRequest, on tour: TrialTour) async throws -> WebResponse? {
    let user = try admit(request, isActivity: false)
    guard user.unit == nil,
      user.name == TrialTour.login || logins.sessions.withLock({ $0.isLent(request.token) })
    else {
      throw Problem(
        "desk.not_permitted", status: 403, field: "operator", value: user.name,
        remedy: "the tour is for the login admin")
    }
    switch (request.method, request.path) {
    case ("GET", "/v1/trial"): return WebResponse(try await progress(of: tour).json)
    case ("POST", "/v1/trial/person"):
      return try await request.withBody(limit: Self.trialBodyBytes) { body in
        try lend(JSON.read(body)?["person"]?.text ?? "", on: tour)
      }
    case ("POST", "/v1/trial/answer"):
      if let batch = try await progress(of: tour).batch { try await pay(batch, on: tour) }
      return WebResponse(try await progress(of: tour).json)
    default: return nil
    }
  }

  private func lend(_ person: String, on tour: TrialTour) throws -> WebResponse {
    guard tour.persons.contains(person) else {
      throw Problem.invalid("person", .text(person), oneOf: tour.persons)
    }
    let token = randomBytes(32).hex
    try logins.sessions.withLock { try $0.lend(person, token: token, atMs: logins.steadyMs) }
    logger.info("logged in by the tour", metadata: ["operator": "\(person)"])
    return WebResponse(["token": .text(token)])
  }

  /// The tour's claim and its batch, as far as they have come.
  private func progress(of tour: TrialTour) async throws -> (json: JSON, batch: String?) {
    var json: JSON = ["papers": JSON(tour.papers.map { ($0, .text($1)) })]
    guard let name = try await session.claims(naming: tour.papers["invoice"] ?? "").first else {
      return (json, nil)
    }
    json["claim"] = .text(name)
    let claim = try await ledger.existing(ClaimState.self, Claims.asset(name))
    json["claimStatus"] = .text(
      claim.isDecided ? "DECIDED" : Schema.name(ofStatus: claim.statusName))
    guard claim.status == .paying else { return (json, nil) }
    let payment = try await ledger.existing(FundPaymentState.self, Payments.asset(claim.payment))
    let batch = try await ledger.existing(FundState.self, Funds.asset(payment.facts.batch))
    json["batch"] = .text(payment.facts.batch)
    json["batchStatus"] = .text(Schema.name(ofStatus: batch.statusName))
    return (json, batch.status == .ordered ? payment.facts.batch : nil)
  }

  /// The bank has a desk of its own, so the tour signs its answer with the bank's key.
  private func pay(_ batch: String, on tour: TrialTour) async throws {
    let bank = try await blocking {
      try Identity.open(
        self.home.resolving(tour.bankKey),
        passphrase: self.home.resolving(self.configuration.passphrase))
    }
    let asked = ledger.asked(by: Asker(nowMs: nowMs) { bank })
    try await Session(asked, as: bank, clock: clock).reportAllPaid(batch: batch)
  }
}
