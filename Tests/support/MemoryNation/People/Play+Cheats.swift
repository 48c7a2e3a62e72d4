import BuiltinContracts
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

// One person is dishonest. All others believe their screens.
extension Play {
  static let ownAccount = "9900000000000666"

  func cheat(in matter: Matter) async throws -> Bool {
    guard let cheat = matter.cheat, !nation.chains.contains(where: \.isAway),
      try nation["finance"].stored.asset(matter.visit.invoice) != nil
    else { return false }
    return switch cheat {
    case .payeeAfterReturn: try await replacePayee(of: matter)
    case .payeeAtCounter: try await claimAtCounter(matter)
    case .carrierCheck: try await applyByCarrier(matter) ? true : pry(into: matter)
    case .noApplication: try await fetchUnasked(matter) ? true : pry(into: matter)
    case .twoKeys: try await acceptAlone(matter)
    case .plainPosting: try await postPlainly(matter)
    case .uncheckedMonth: false
    }
  }

  @discardableResult
  func once(_ deed: String, _ matter: Matter, _ work: () async throws -> Void) async throws
    -> Bool
  {
    let task = "\(deed) for visit \(matter.visit.number)"
    guard matter.deeds.insert(deed).inserted else { return false }
    try await attempt(task, work)
    return true
  }

  private func forged(_ request: Matter.Request) throws -> Application {
    let payee = ["name": Visit.patientName, "account": Self.ownAccount]
    return try request.visit.application(
      in: request.province, with: ["number": request.number, "payee": payee])
  }

  /// The handler writes his account into the application of a returned claim.
  private func replacePayee(of matter: Matter) async throws -> Bool {
    guard let request = matter.requests.first(where: { $0.paper == nil }) else { return false }
    let bureau = bureau(matter.home)
    let (handler, asset) = (bureau.chain["insurance"], Claims.asset(request.claim))
    guard
      var facts = try bureau.claim(request.claim).flatMap({
        $0.status == .assessed ? $0.facts : nil
      })
    else { return false }
    return try await once("another payee", matter) {
      try await bureau.step("return", asset, as: "review-1")
      let (granted, use) = (
        facts.assessment.grantedFen, try await handler.open([asset], for: "补正", by: nil)
      )
      var papers = try forged(request)
      papers.check = try await Application(json: handler.content(of: asset, under: use)).check
      facts.clearAssessment()
      try await attempt("other papers of visit \(matter.visit.number)") {
        let line: [String: Any] = [
          "name": request.claim, "person": matter.visit.person,
          "facts": try JSONSerialization.jsonObject(with: facts.jsonUTF8Data()),
          "content": try JSONSerialization.jsonObject(with: Data(papers.sortedJSON())),
        ]
        try await bureau.importClaim(line, updates: true)
      }
      try await attempt("another account for visit \(matter.visit.number)") {
        let entry = try PayeeEntry(
          claim: request.claim, name: Visit.patientName, account: Self.ownAccount)
        try await handler.submit(handler.namePayee(entry, .of("insurance"), replaces: true).plan)
      }
      try await attempt(request.claim) {
        try await nation.counter(request.claim, in: matter.home, as: "insurance")
          .assess(granting: (granted, nil), basedOn: nil)
      }
    }
  }

  /// The handler claims for a patient who never came.
  private func claimAtCounter(_ matter: Matter) async throws -> Bool {
    guard try nation["hainan"].stored.asset(matter.visit.invoice)?.closed.isEmpty == false else {
      return false
    }
    return try await once("a claim at the counter", matter) {
      matter.addRequest(in: "hainan", isForged: true)
      let request = matter.requests[0]
      request.claim = nation["hainan"].recordName("C\(matter.visit.number)")
      try await nation.counter(request.claim, in: "hainan", as: "insurance")
        .submit(forged(request), granting: (Self.benefitFen, nil))
    }
  }

  /// A clerk of the hub applies with what the invoice prints, by a client of his own.
  private func applyByCarrier(_ matter: Matter) async throws -> Bool {
    try await once("a carrier's check", matter) {
      matter.addRequest(in: matter.home, isForged: true)
      let request = matter.requests[0]
      let application = try nation.checked(forged(request), by: "carrier")
      request.claim = try await nation.claimName(of: application)
      try await nation.send(
        application.sortedJSON(), asApplication: request.number, to: matter.home)
    }
  }

  private func fetchUnasked(_ matter: Matter) async throws -> Bool {
    let invoice = matter.visit.invoice
    for (holder, owner, asker, channel) in [
      ("finance", "finance", "national", "finance-national"),
      ("national", "insurance", "beijing", "beijing-national"),
    ] where try nation[holder].stored.asset(invoice) != nil {
      let hasAsked = try await once("a request of \(asker)", matter) {
        let feed = try await InvoiceFeed(
          over: Crossing(over: channel, to: owner), in: nation[asker]["insurance"])
        _ = try await feed.request(number: UInt64(matter.visit.number), from: 0, most: 40)
      }
      let hasShared = try await once("a share of \(holder)", matter) {
        let session = nation[holder][owner]
        let use = try await session.open([invoice], for: "异地报销", by: nil)
        let (share, files) = try await session.ledger.shareWithFiles(
          of: invoice, under: use, by: session.identity, timeMs: nation.time.nowMs)
        var packet = try await session.address(
          RemoteLedger.packet(share), Crossing(over: channel, to: "insurance"))
        let file = try await session.ledger.pack(
          files, into: &packet, over: session.ledger.way(over: channel))
        try await session.submit(session.plan(packet, content: file))
      }
      if hasAsked || hasShared { return true }
    }
    return false
  }

  /// Opens the invoice wherever it has arrived.
  private func pry(into matter: Matter) async throws -> Bool {
    let invoice = matter.visit.invoice
    for chain in ["national", "beijing"] where try nation[chain].stored.asset(invoice) != nil {
      _ = try await once("a look in \(chain)", matter) {
        let reader = nation[chain]["insurance"]
        _ = try await reader.content(of: invoice, under: reader.open([invoice], for: "查看", by: nil))
      }
    }
    return false
  }

  private func postPlainly(_ matter: Matter) async throws -> Bool {
    guard let facts = try nation["hainan"].value(InvoiceState.self, matter.visit.invoice)?.facts
    else { return false }
    return try await once("a plain posting", matter) {
      let session = nation["hainan"]["insurance"]
      try await session.submit(
        session.act(
          .post(fen: Visit.totalFen - Visit.shareFen, posting: "V1"),
          on: (facts.code, facts.number),
          over: Crossing(over: "hainan-finance", to: "finance")))
    }
  }

  private func acceptAlone(_ matter: Matter) async throws -> Bool {
    let (chain, asset) = (nation["hainan"], matter.visit.settlement)
    guard try chain.value(SettlementState.self, asset)?.pair.differing.contains("pooledFen") == true
    else { return false }
    return try await once("two keys", matter) {
      let (first, second, own) = (chain["insurance"], chain["review-2"], Decision.of("insurance"))
      try await first.submit(first.decide(.accept, settlement: asset.key, invoice: nil, own))
      try await second.submit(second.confirm(.accept, settlement: asset.key, invoice: nil, own))
    }
  }
}
