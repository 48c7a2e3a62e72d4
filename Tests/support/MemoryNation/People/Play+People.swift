import BuiltinContracts
import Clocks
import Cryptography
import Flows
import LedgerClient
import LedgerModel
import LedgerStore
import TestSupport

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

// Each person acts on what the ledger shows, and so does again what a restore has lost.
extension Play {
  static let recoveredFen: Int64 = 1_000

  /// After a refusal, a person leaves a task for so long.
  private static let patienceMs: UInt64 = 20_000

  func people() -> [Worker] {
    matters.flatMap(people)
      + bureaus.map { bureau in
        person("payers", on: bureau.chain.name) { try await $0.pay(at: bureau) }
      }
  }

  /// The matter's claims as their provinces have them.
  func claims(of matter: Matter) throws -> [ClaimState] {
    try matter.requests.compactMap { try bureau($0.province).claim($0.claim) }
  }

  /// Tries a task, unless it was refused a moment ago.
  /// - Returns: Whether it is done.
  @discardableResult
  func attempt(_ task: String, _ work: () async throws -> Void) async throws -> Bool {
    let last = refusals[task]
    guard nation.time.nowMs >= last?.timeMs ?? 0 else { return false }
    guard let cause = try await Nation.refusal(of: work) else {
      refusals[task] = nil
      return true
    }
    refusals[task] = (cause, nation.time.nowMs + (last == nil ? Self.patienceMs : 3_600_000))
    nation.history.append("a person is refused: \(cause)")
    return false
  }

  /// The causes that screens show for an application and its claim.
  func causes(of request: Matter.Request) -> [String] {
    nation.desks.filter { $0.line.chain.name == request.province }.flatMap(\.todos)
      .filter { todo in
        todo.job.assets.contains {
          $0.key == request.claim || $0.key.hasSuffix(":\(request.number)")
        }
      }
      .compactMap(\.failure?.code) + [refusals[request.claim]?.cause].compactMap(\.self)
  }

  /// The way on from a lasting hold: staff end the batch or claim, and the patient applies again.
  /// - Returns: Whether there was one.
  func endHeldWork() async throws -> Bool {
    rests += 1
    let before = (nation.revision, matters.flatMap(\.requests).count)
    for bureau in bureaus {
      try await compareAfterLoss(at: bureau)
      for (name, batch) in try bureau.chain.records(FundState.self, Funds.name)
      where refusals[name] != nil && bureau.lostOrders.isEmpty
        && batch.status.rawValue < FundState.Status.ordered.rawValue
      {
        try await bureau.chain["treasurer"].end(batch: name, with: "revoke", .of("treasurer"))
      }
      for (name, _) in try bureau.claimsBetweenProvinces() where refusals[name] != nil {
        try await end(name, at: bureau)
      }
    }
    for matter in matters where matter.mayBeHeld {
      // What has waited for its moment goes first.
      _ = try await advanceEvents(of: matter)
      if try await correct(matter) || nation.revision != before.0 && rests == 1 { continue }
      for request in matter.requests
      where matter.meets(.meddler, .lowerBenefit, .higherBenefit) || !causes(of: request).isEmpty {
        if try await explainShare(beside: request, of: matter) { continue }
        // No ledger joins a reissued invoice to a held settlement that names the reversed one.
        let isUnjoined =
          try matter.has(.reissue) && matter.visit.otherFundsFen > 0
          && settlements(of: matter).contains { $0.state.pair.differing == ["invoiceEnded"] }
        if try isUnjoined || receipts(of: matter).patient < matter.dueFen {
          try await seekRest(of: request)
        }
        try await end(request.claim, at: bureau(request.province))
      }
      for bureau in bureaus {
        let months = try [matter.visit, matter.visit.renumbered].map {
          try bureau.monthlyClaim(for: $0.settlement(in: bureau.chain.name))
        }
        for name in try corrections(of: matter, at: bureau).map(\.name) + months
        where refusals[name] != nil {
          try await end(name, at: bureau)
        }
      }
      try await decidePairs(of: matter)
      if try settlements(of: matter).contains(where: \.state.isHeld) {
        try await nation.settle()
        try await retrySettlements(of: matter)
      }
      // The postings of an ended claim leave no room until their origin has revoked them.
      if nation.revision != before.0 { try await nation.settle() }
      if matter.isOwed, try receipts(of: matter).patient <= 0,
        try claims(of: matter).allSatisfy({
          [.refused, .withdrawn, .recovered].contains($0.status)
        })
      {
        matter.addRequest(in: matter.home)
        // This time the patient adds the settlement, of which a silent invoice says nothing.
        matter.requests.last?.settlements = try settlements(of: matter).prefix(1).map(\.asset.key)
      }
    }
    return rests == 1 || before != (nation.revision, matters.flatMap(\.requests).count)
  }

  /// Staff follow the to-dos of a patient who is due another amount. Money that the bank paid
  /// besides a grant comes back first.
  private func seekRest(of request: Matter.Request) async throws {
    let (bureau, causes) = (bureau(request.province), causes(of: request))
    guard let claim = try bureau.claim(request.claim) else { return }
    let isBackdated = nation.desk("\(request.province)/insurance").todos.contains {
      $0.failure?.code == "claim.backdated"
    }
    try await attempt("the rest of \(request.number)") {
      if causes.contains("claim.paid_twice") {
        try await bureau.collectSecondPayment(of: claim, from: request.visit)
      } else if Set(causes) == ["claim.differs"] || isBackdated && claim.status == .paid {
        _ = try await bureau.makeCorrection(of: request.claim)
      }
    }
  }

  /// A printout is never linked to another province's settlement, so its handler gives a reason.
  private func explainShare(beside request: Matter.Request, of matter: Matter) async throws -> Bool
  {
    guard matter.meets(.printout), !request.settlements.isEmpty,
      Set(causes(of: request)) == ["claim.like_paper"]
    else { return false }
    var stated = StatedFacts()
    stated.distinct = "已扣除该结算"
    let intake = nation.counter(request.claim, in: request.province, as: "insurance").intake
    let counter = Counter(
      intake, claim: request.claim, by: Bureau.staff("insurance"), stating: stated)
    return try await attempt(request.claim) {
      let fen = try await counter.inspect().calculation?.assessment.grantedFen ?? 0
      try await counter.assess(granting: (fen, nil), basedOn: nil)
    }
  }

  private func end(_ name: String, at bureau: Bureau) async throws {
    let status = try bureau.claim(name)?.status
    // A colleague may have ended it since this person was refused.
    if [.refused, .withdrawn].contains(status) { refusals[name] = nil }
    guard [.submitted, .accepted, .assessed, .reviewed, .approved].contains(status) else { return }
    refusals[name] = nil
    try await attempt(name) {
      guard status == .submitted else { return try await bureau.withdraw(name) }
      try await bureau.step("withdraw", Claims.asset(name), as: "insurance")
    }
  }

  private func people(of matter: Matter) -> [Worker] {
    let (number, home) = (matter.visit.number, matter.home)
    let settlers = (matter.share?.provinces ?? []).map(bureau).flatMap { bureau in
      [
        person("settler \(number)", on: bureau.chain.name, home) {
          try await $0.settle(matter, at: bureau)
        },
        person("months \(number)", on: bureau.chain.name) {
          try await $0.handleMonths(of: matter, at: bureau)
        },
      ]
    }
    let staff = matter.payers.map(bureau).map { bureau in
      person("staff \(number)", on: bureau.chain.name) { try await $0.handle(matter, at: bureau) }
    }
    return settlers + staff + [
      person("hospital \(number)", on: "finance") { try await $0.issue(matter) },
      person("patient \(number)", on: "national") { try await $0.apply(matter) },
      person("insurer \(number)", on: "hainan") { try await $0.read(matter) },
      person("correction \(number)", on: home, matter.provinces.last ?? home) {
        try await $0.correct(matter)
      },
      person("events \(number)", on: home, home == "hainan" ? "beijing" : "hainan") {
        try await $0.advanceEvents(of: matter)
      },
      person("operator \(number)", on: home) { try await $0.losePayment(of: matter) },
      person("cheat \(number)", on: home, "national") { try await $0.cheat(in: matter) },
    ]
  }

  /// - Parameters:
  ///   - chains: The person works on the first, and also hears news of the second.
  ///   - act: Returns whether anything was due. After a refusal the person waits for news.
  private func person(
    _ name: String, on chains: String..., act: @escaping (Play) async throws -> Bool
  ) -> Worker {
    Worker("\(name) in \(chains[0])", on: chains.map { nation[$0] }) { [unowned self] in
      do {
        return try await !nation[chains[0]].isAway ? (act(self) ? .worked : .idle) : .idle
      } catch LedgerClientFault.refused(let code, _, _, _) {
        nation.history.append("\(name) is refused: \(code)")
        return .idle
      }
    }
  }

  /// The patient applies, and again if the application was not delivered.
  private func apply(_ matter: Matter) async throws -> Bool {
    for request in matter.requests where !request.isForged && request.paper == nil {
      let sent = try nation["national"].sentDocuments(Arrival.applicationType, key: request.number)
      guard sent.allSatisfy(\.released) else { continue }
      request.claim = try await nation.send(
        request.visit.application(
          in: request.province,
          with: ["number": request.number, "settlements": request.settlements]))
      return true
    }
    return false
  }

  private func handle(_ matter: Matter, at bureau: Bureau) async throws -> Bool {
    let own = matter.requests.filter { $0.province == bureau.chain.name }.map(\.claim)
    for name in try own + corrections(of: matter, at: bureau).map(\.name) {
      guard let step = try nextStep(with: name, of: matter, at: bureau) else { continue }
      if try await attempt(name, step) { return true }
    }
    return false
  }

  private func nextStep(with name: String, of matter: Matter, at bureau: Bureau) throws
    -> (() async throws -> Void)?
  {
    guard let claim = try bureau.claim(name) else { return nil }
    let (visit, province) = (matter.visit, bureau.chain.name)
    let recovery = bureau.chain.recordName("R\(visit.number)")
    switch claim.status {
    case .assessed where matter.isRefused:
      return { try await bureau.step("refuse", Claims.asset(name), as: "review-1") }
    case .assessed
    where matter.cheat == .payeeAfterReturn && !matter.deeds.contains("another payee") && !hasRested
      && claim.facts.business == .remote:
      return nil
    case .assessed where !claim.hasPayee && !claim.facts.corrects.isEmpty,
      .approved where !claim.hasPayee && !claim.facts.corrects.isEmpty:
      return { try await bureau.namePayee(of: name, account: visit.account) }
    // A patient whose repayment has bounced takes time for the next.
    case .approved where claim.grantedFen < 0 && !claim.payment.isEmpty && !hasRested: return nil
    case .assessed:
      // The reviewer confirms the payee on the screen; if none is shown, the patient's own papers'.
      let counter = nation.counter(name, in: province, as: "review-1")
      return {
        let payee = try await counter.inspect().payee ?? (Visit.patientName, visit.account)
        let entry = try PayeeEntry(claim: name, name: payee.name, account: payee.account)
        try await counter.review(confirming: entry, reason: nil, basedOn: nil)
      }
    case .reviewed where !claim.isDecided: return { try await bureau.decide(name) }
    case .approved
    where matter.correction?.kind == .paidAfterWithdrawal && !claim.payment.isEmpty
      && claim.facts.corrects.isEmpty:
      guard try bureau.mistakenPayment(to: visit.account) != nil else { fallthrough }
      return { [nation] in
        try await bureau.withdraw(name)
        guard matter.deeds.insert("a withdrawal").inserted else { return }
        matter.addRequest(in: province)
        nation.pass(seconds: 0)
      }
    case .approved:
      prepareLoss(in: matter)
      return { try await bureau.pick([name]) }
    case .paid
    where try matter.isRecovered && claim.grantedFen > Self.recoveredFen
      && bureau.claim(recovery) == nil:
      return {
        try await bureau.recover(Self.recoveredFen, of: name, from: visit.person, as: recovery)
      }
    default: return nil
    }
  }

  private func pay(at bureau: Bureau) async throws -> Bool {
    for (name, batch) in try bureau.chain.records(FundState.self, Funds.name) {
      guard let step = bureau.nextStep(with: name, batch) else { continue }
      if try await attempt(name, step) { return true }
      if batch.status == .ordered, try bureau.decline(name) {
        refusals[name] = nil
        return true
      }
    }
    return false
  }

  /// The bank gets the patient's consent, asks for the invoice, and reads it once the owner's desk
  /// has released its key.
  private func read(_ matter: Matter) async throws -> Bool {
    let (chain, invoice) = (nation["hainan"], matter.visit.invoice)
    guard matter.hasConsent, !matter.wasRead,
      try chain.stored.asset(invoice)?.closed.isEmpty == false,
      let content = try chain.value(InvoiceState.self, invoice)?.head.contents.first
    else { return false }
    func name(_ word: String) -> String {
      String(Digest(ofLines: [invoice.key, word]).hex.prefix(32))
    }
    // A newer index key needs a new consent.
    let keys = try await chain["insurance"].tags(of: .person(matter.visit.person)).count
    let consent = name("consent \(keys)")
    guard chain.names(in: AuthorisationContract.name).contains(consent) else {
      try await nation.grant(consent, by: matter.visit.person)
      return true
    }
    // A use lasts only so long, and does not cover the file that replaces a printout.
    let day = nation.time.nowMs / AuthorisationContract.Limit.useMs
    let use = AuthorisationContract.asset(
      ofUse: name("\(day) \(Array(content.attachment))"))
    switch try chain.value(AuthorisationUseState.self, use)?.status {
    case nil:
      _ = try await chain["bank"].ask(
        for: ["\(invoice)"], under: consent, purpose: "理赔", by: nil, named: use.key, waitSeconds: 0)
    case .answered:
      let file = try await chain["bank"].content(of: invoice, under: use)
      matter.wasRead = try file == Array(matter.visit.invoiceFile().utf8)
    default: break
    }
    return false
  }
}

extension MemoryChain {
  /// The fate of each version of a document.
  fileprivate func sentDocuments(_ type: String, key: String) throws -> [RelayBusinessKeyUse] {
    let start = RelayContract.sentKey(type, "\(key):")
    return try names(in: start.namespace).filter { $0.hasPrefix(start.key) }.compactMap {
      try value(RelayBusinessKeyUse.self, AssetID(namespace: start.namespace, key: $0))
    }
  }
}
