import BuiltinContracts
import LedgerClient
import LedgerModel
import TestSupport

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

// One member takes random steps that its roles permit, with a client that checks nothing.
extension Play {
  private typealias Step = () async throws -> Void

  private static let meddlingsMax = 6

  func meddle(in matter: Matter) async throws {
    let count = matter.deeds.count { $0.hasPrefix("meddling") }
    guard !hasRested, count < Self.meddlingsMax, nation.random.chance(35) else { return }
    let bureau = bureau(matter.home)
    let claims = try bureau.chain.records(ClaimState.self, Claims.name).filter {
      !$1.head.hasOrigin
    }
    let steps =
      try claims.flatMap { self.steps(with: $0, $1, of: matter) }
      + bureau.chain.records(FundState.self, Funds.name).flatMap {
        self.steps(with: $0, $1, of: matter)
      }
    guard let step = steps.randomElement(using: &nation.random) else { return }
    try await once("meddling \(count)", matter, step)
  }

  private func steps(with name: String, _ claim: ClaimState, of matter: Matter) -> [Step] {
    let (bureau, member, asset) = (bureau(matter.home), matter.meddler, Claims.asset(name))
    let (session, own) = (bureau.chain[member], Decision.of(member))
    func plain(_ methods: String...) -> [Step] {
      methods.map { method in { try await bureau.step(method, asset, as: member) } }
    }
    let ownPayee: Step = {
      let holder = claim.facts.institution.isEmpty ? Visit.patientName : Visit.hospitalName
      let entry = try PayeeEntry(claim: name, name: holder, account: Self.ownAccount)
      try await session.submit(session.namePayee(entry, own, replaces: true).plan)
    }
    let month: Step = {
      let facts: [String: Any] = [
        "business": "MONTH", "agency": "bureau", "insurance": "310", "date": claim.facts.date,
        "institution": matter.visit.hospital, "period": 202_507, "askedFen": Visit.shareFen,
      ]
      try await bureau.importClaim(["name": name, "facts": facts], updates: true, as: member)
    }
    let writeOff: Step = {
      try await session.submit(session.writeOff(claim.owedFen, of: name, own))
    }
    let unpost: Step = {
      let key = claim.facts.invoices.first ?? ""
      let way =
        matter.home == "hainan"
        ? Crossing(over: "hainan-finance", to: "finance")
        : Crossing(over: "beijing-national", to: "insurance")
      let invoice = (String(key.prefix(8)), String(key.suffix(10)))
      try await session.submit(session.act(.unpost(posting: name), on: invoice, over: way))
    }
    let unposting = claim.facts.invoices.isEmpty || member != "insurance" ? [] : [unpost]
    let all: (handler: [Step], reviewer: [Step]) =
      switch claim.status {
      case .submitted: (plain("accept", "withdraw") + [ownPayee, month], [])
      case .accepted: ([ownPayee], plain("return", "refuse"))
      case .assessed: ([ownPayee], plain("review", "return", "refuse"))
      case .reviewed: ([ownPayee] + unposting, plain("approve", "decide", "return", "annulReview"))
      case .approved: ([ownPayee] + unposting, plain("annulReview"))
      case .paying, .paid: (unposting + [writeOff], claim.owedFen > 0 ? [writeOff] : [])
      default: ([], [])
      }
    let pick: Step = { try await bureau.pick([name]) }
    return switch member {
    case "insurance": all.handler
    case "review-1": all.handler + all.reviewer
    case "review-2": all.reviewer
    default: claim.isGranted ? [pick] : []
    }
  }

  private func steps(with name: String, _ batch: FundState, of matter: Matter) -> [Step] {
    let (bureau, member) = (bureau(matter.home), matter.meddler)
    let (session, own, payment) = (bureau.chain[member], Decision.of(member), "\(name)-1")
    let reviews: [FundState.Status: String] = [
      .accepted: "review", .reviewed: "recheck", .rechecked: "approve",
    ]
    switch (member, batch.status) {
    case ("insurance", _), (_, .returned), (_, .revoked): return []
    case ("treasurer", .answered):
      return [
        { try await session.submit(session.correct((payment, .bounced, "E-2", ""), in: name, own)) }
      ]
    case ("treasurer", _):
      return [
        { try await session.stop([payment], of: name, own) },
        { try await session.end(batch: name, with: "revoke", own) },
        { try await session.override([payment], of: name, own) },
      ]
    default:
      guard let review = reviews[batch.status] else { return [] }
      return [
        { try await bureau.step(review, Funds.asset(name), as: member) },
        { try await session.end(batch: name, with: "return", own) },
      ]
    }
  }
}
