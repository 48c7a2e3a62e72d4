import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore
import TestSupport

@testable import RecordWorkflows

// Papers, corrections of paid claims, clearings, keys and policies.
extension Play {
  /// Takes the next step of any event in `Matter.moments`.
  func advanceEvents(of matter: Matter) async throws -> Bool {
    guard !matter.moments.isEmpty, !nation.chains.contains(where: \.isAway) else { return false }
    let before = (nation.revision, matter.deeds.count)
    if matter.meets(.paperFirst, .printout), matter.requests.isEmpty { matter.addPaper() }
    for request in matter.requests { try await claimPaper(request) }
    for event in Event.all {
      guard let due = matter.moments[event], try hasRested || moment(of: matter) >= due else {
        continue
      }
      try await advance(event, of: matter)
    }
    guard before != (nation.revision, matter.deeds.count) else { return false }
    // Nobody would do such a deed again after a restore.
    for chain in nation.chains { chain.backUp() }
    nation.pass(seconds: 0)
    return true
  }

  /// The make-ups and recoveries of a matter's claims.
  func corrections(of matter: Matter, at bureau: Bureau) throws -> [(
    name: String, state: ClaimState
  )] {
    var family = Set(matter.requests.map(\.claim)).subtracting([""])
    return try bureau.chain.records(ClaimState.self, Claims.name).filter {
      family.contains($1.facts.corrects) && family.insert($0).inserted
    }
  }

  private func advance(_ event: Event, of matter: Matter) async throws {
    switch event {
    case .paperFirst, .paperLater, .printout: try await revealPaper(of: matter)
    case .duplicate:
      guard let (bureau, name, _) = try paidClaims(of: matter).first else { return }
      let duplicate = matter.visit.reissued.reissued
      try await once("a duplicate", matter) {
        try await nation.record(invoice: duplicate.invoiceFile())
        matter.addRequest(in: matter.counterProvince, for: duplicate)
      }
      guard try bureau.chain.stored.asset(duplicate.invoice)?.closed.isEmpty == false else {
        return
      }
      try await once("a make-up", matter) {
        _ = try await bureau.makeCorrection(of: name, invoice: duplicate.invoice.key)
      }
    case .clearing: for bureau in bureaus { try await clear(matter, at: bureau) }
    case .repayment, .bouncedRepayment:
      for (bureau, name, claim) in try paidClaims(of: matter) where claim.owedFen > 0 {
        try await once("a repayment", matter) { _ = try await bureau.makeCorrection(of: name) }
      }
      for bureau in bureaus where event == .bouncedRepayment {
        for (name, claim) in try corrections(of: matter, at: bureau) where claim.status == .paid {
          try await bounce(name, of: matter, at: bureau, as: event)
        }
      }
    case .bounce:
      for (bureau, name, _) in try paidClaims(of: matter) {
        try await bounce(name, of: matter, at: bureau, as: event)
      }
    case .indexKey:
      try await once("a new key", matter) {
        try await nation.changeIndexKey(of: matter.rekeyedChain)
      }
    case .higherBenefit, .lowerBenefit, .policyAlone: try await changePolicy(event, of: matter)
    case .meddler: try await meddle(in: matter)
    default: break
    }
  }

  private func paidClaims(of matter: Matter) throws -> [(Bureau, String, ClaimState)] {
    try matter.requests.compactMap { request in
      let bureau = bureau(request.province)
      guard let claim = try bureau.claim(request.claim), claim.status == .paid, claim.grantedFen > 0
      else { return nil }
      return (bureau, request.claim, claim)
    }
  }

  private func bounce(_ claim: String, of matter: Matter, at bureau: Bureau, as event: Event)
    async throws
  {
    try await once("\(event)", matter) {
      _ = try await tell("a bounce") { try await bureau.bouncePayment(of: claim) }
    }
  }

  private func claimPaper(_ request: Matter.Request) async throws {
    guard let key = request.paper, request.claim.isEmpty else { return }
    request.claim = nation[request.province].recordName("P\(request.number.drop { !$0.isNumber })")
    try await attempt(request.claim) {
      try await nation.typePaper(
        of: request.visit, in: request.province, isPrintout: key == request.visit.invoice.key)
      try await nation.claimAtCounter(
        key, of: request.visit, as: request.claim, in: request.province)
    }
  }

  /// The patient claims the bill a second time, and finance hears of the paper's e-invoice.
  private func revealPaper(of matter: Matter) async throws {
    try await once(Matter.secondClaim, matter) {
      guard !matter.meets(.paperLater) else { return matter.addPaper() }
      for province in matter.provinces { matter.addRequest(in: province) }
    }
    guard !matter.meets(.printout), hasRested || nation.random.chance(15),
      try nation["finance"].stored.asset(matter.visit.invoice) != nil
    else { return }
    try await once("an exchange", matter) {
      _ = try await tell("an exchange") { try await nation.recordExchange(of: matter.visit) }
    }
  }

  private func changePolicy(_ event: Event, of matter: Matter) async throws {
    let deductibleFen = [.higherBenefit: 4_000, .lowerBenefit: 6_000][event] ?? 0
    try await once("\(event)", matter) {
      for province in matter.payers {
        try await nation.importItems(
          Nation.policy(percent: 100, deductibleFen: deductibleFen), into: "DY", in: province)
        if event != .policyAlone { try await nation.approveChanges(of: "DY", in: province) }
      }
    }
    for (bureau, name, _) in try paidClaims(of: matter) where event != .policyAlone {
      try await once("a correction of \(name)", matter) {
        _ = try await bureau.makeCorrection(of: name)
      }
    }
  }

  /// A province claims its months whenever it hears news of the settlement.
  private func clear(_ matter: Matter, at bureau: Bureau) async throws {
    for (visit, month) in [(matter.visit, 7), (matter.visit.renumbered, 8)] {
      guard let state = try bureau.chain.value(SettlementState.self, visit.settlement) else {
        continue
      }
      try await once("\((bureau.chain.name, month, state.status, state.isLeftOut, rests))", matter)
      {
        try await bureau.claimBetweenProvinces(month)
      }
    }
    let claims = try bureau.claimsBetweenProvinces()
    for (name, claim) in claims {
      var payee = matter.visit
      payee.hospital = claim.facts.institution
      switch claim.status {
      case .assessed:
        try await attempt(name) { try await bureau.checkAndReviewMonth(name, of: payee) }
      case .reviewed: try await attempt(name) { try await bureau.approve(name) }
      default: break
      }
    }
    let approved = claims.filter { $1.status == .approved }.map(\.name)
    if let newest = approved.last { try await attempt(newest) { try await bureau.pick(approved) } }
  }
}
