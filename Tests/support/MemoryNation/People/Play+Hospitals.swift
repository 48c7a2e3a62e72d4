import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import LedgerStore

@testable import ChainWorkflows
@testable import RecordWorkflows

// Invoices, settlements and months, and the corrections that come from outside.
extension Play {
  func issue(_ matter: Matter) async throws -> Bool {
    let visit = matter.visit
    guard !matter.lacksInvoice,
      !matter.meets(.printout) || matter.deeds.contains(Matter.secondClaim)
    else { return false }
    var papers = [(visit.invoice, visit.invoiceFile)]
    if matter.cheat == .twoKeys { papers = [(visit.invoice, visit.understatedFile)] }
    if matter.has(.redInvoice, .reissue) { papers.append((visit.redInvoice, visit.redFile)) }
    if matter.has(.reissue) { papers.append((visit.reissued.invoice, visit.reissued.invoiceFile)) }
    for (invoice, file) in papers where try nation["finance"].stored.asset(invoice) == nil {
      if try await tell("\(invoice)", { try await nation.record(invoice: file()) }) { return true }
    }
    return false
  }

  func settle(_ matter: Matter, at bureau: Bureau) async throws -> Bool {
    guard let share = matter.share else { return false }
    let province = bureau.chain.name
    let first = matter.visit.settlement(in: province)
    guard let state = try bureau.chain.value(SettlementState.self, first) else {
      guard try hasRested || moment(of: matter) >= share.arrives else { return false }
      return try await attempt("\(first)") {
        let file = try matter.visit.settlementFile(
          insuredIn: matter.home, namesInvoice: share.namesInvoice, recordedIn: province)
        try await nation.record(settlement: file, in: province)
      }
    }
    if state.isInForce {
      guard matter.has(.refund, .renumbering) else { return false }
      return try await tell("the end of \(first)") {
        try await bureau.step(matter.has(.refund) ? "refund" : "revoke", first, as: "insurance")
      }
    }
    let second = matter.visit.renumbered
    guard matter.has(.renumbering), province == "hainan",
      try bureau.chain.stored.asset(second.settlement) == nil
    else { return false }
    return try await attempt("\(second.settlement)") {
      try await nation.record(
        settlement: second.settlementFile(
          insuredIn: matter.home, namesInvoice: false, day: "2025-08-01"))
    }
  }

  /// Takes the next step with the monthly claim of a settlement.
  func handleMonths(of matter: Matter, at bureau: Bureau) async throws -> Bool {
    for (visit, period) in [(matter.visit, 202_507), (matter.visit.renumbered, 202_508 as UInt32)] {
      let asset = visit.settlement(in: bureau.chain.name)
      guard let settlement = try bureau.chain.value(SettlementState.self, asset) else { break }
      let name = try bureau.monthlyClaim(for: asset)
      let claim = try bureau.claim(name)
      let hasWorked =
        switch claim?.status {
        case nil where settlement.isInForce && !settlement.isLeftOut:
          try await attempt(name) { try await bureau.claimMonth(of: visit, period, as: name) }
        case .submitted, .accepted: try await attempt(name) { try await bureau.assessAsAsked(name) }
        // Contracts guard only a share that names its invoice; the first reviewer guards the rest.
        case .assessed where matter.cheat == .uncheckedMonth && matter.share?.namesInvoice == true:
          try await attempt(name) { try await bureau.reviewMonth(name, of: visit) }
        case .assessed:
          try await attempt(name) { try await bureau.checkAndReviewMonth(name, of: visit) }
        case .reviewed where matter.cheat == .uncheckedMonth:
          try await attempt(name) {
            try await bureau.step("approve", Claims.asset(name), as: "review-2")
          }
        case .reviewed: try await attempt(name) { try await bureau.approve(name) }
        case .approved: try await attempt(name) { try await bureau.pick([name]) }
        default: false
        }
      if hasWorked { return true }
    }
    return false
  }

  /// Two people give a settlement its reissued invoice, and end another province's duplicate.
  func decidePairs(of matter: Matter) async throws {
    let invoice = matter.current.invoice.key
    let settlements = try settlements(of: matter)
    for (place, (bureau, asset, state)) in settlements.enumerated() {
      let isDuplicate =
        try place > 0
        && (paidLines(of: matter).isEmpty || receipts(of: matter).patient < matter.dueFen)
      // The e-invoice's claim needs the settlement that its paper has.
      let isAtPaper =
        try state.invoice == matter.visit.paperKey && matter.isOwed
        && receipts(of: matter).patient <= 0
      guard isDuplicate || isAtPaper || matter.has(.reissue) && state.invoice != invoice else {
        continue
      }
      try await attempt("the pair of \(asset)") {
        if isAtPaper { try await bureau.decide(.release, asset.key, invoice: state.invoice) }
        // Before version 4, the origin's refusal lasts until the release from the first invoice.
        if !isDuplicate, state.pair.refusedAtOrigin, !["", invoice].contains(state.partner),
          try await bureau.chain.ledger.standing().settings.rulesVersion < 4
        {
          try await bureau.decide(.release, asset.key, invoice: state.partner)
        }
        try await bureau.decide(isDuplicate ? .release : .accept, asset.key, invoice: invoice)
        if isDuplicate { try await bureau.step("revoke", asset, as: "insurance") }
      }
    }
    if !matter.has(.reissue) { try await nameInvoice(of: matter) }
  }

  /// Those in force. The first is the one whose number the origin has taken, or else Hainan's.
  func settlements(of matter: Matter) throws -> [(Bureau, asset: AssetID, state: SettlementState)] {
    let all = try (matter.share?.provinces ?? []).map(bureau).compactMap { bureau in
      let asset = matter.visit.settlement(in: bureau.chain.name)
      return try bureau.chain.value(SettlementState.self, asset).map {
        (bureau, asset: asset, state: $0)
      }
    }.filter(\.state.isInForce)
    let isSecond =
      all.first?.state.pair.numberTaken == true || all.last?.state.pair.numberReserved == true
    return isSecond ? all.reversed() : all
  }

  /// A clerk tries again each to-do about a settlement that is held back.
  func retrySettlements(of matter: Matter) async throws {
    for (bureau, asset, state) in try settlements(of: matter) where state.isHeld {
      let desk = nation.desk("\(bureau.chain.name)/insurance")
      for job in desk.todos.map(\.job)
      where ["sync", "compare"].contains(job.rule)
        && [asset, matter.current.invoice].contains(where: job.assets.contains)
      { _ = try? await desk.context.decide(.perform, on: job) }
    }
  }

  /// The settler names the invoice of a settlement whose to-do or month asks for that.
  private func nameInvoice(of matter: Matter) async throws {
    let (settler, visit) = (nation["hainan"]["insurance"], matter.current)
    let todos = nation.desk("hainan/insurance").todos.compactMap(\.failure)
    for asset in [visit, visit.renumbered].map(\.settlement) {
      let (name, state) = (asset.key, try nation["hainan"].value(SettlementState.self, asset))
      let stopsMonth =
        state?.isInForce == true && state?.paidInvoice == ""
        && nation.history.contains { $0.contains("refused: settlement \(name) has the person") }
      guard
        stopsMonth || todos.contains(where: { $0.code == "compare.unnamed" && $0.value == name })
      else { continue }
      try await attempt("the invoice of \(name)") {
        try await settler.submit(settler.link(settlement: name, to: visit.invoice.key))
      }
      // Two people give an invoice a further settlement, once the first one's share is free.
      guard refusals["the invoice of \(name)"]?.cause == "invoice.settlement_ended" else {
        continue
      }
      try await nation.settle()
      try await attempt("the pair of \(name)") {
        try await bureau("hainan").decide(.accept, name, invoice: visit.invoice.key)
      }
    }
  }

  /// Lets the correction happen at its moment. The bank then takes back its wrong word.
  func correct(_ matter: Matter) async throws -> Bool {
    guard let (kind, due) = matter.correction else { return false }
    let bureau = bureau(matter.home)
    let mistaken = try bureau.mistakenPayment(to: matter.visit.account)
    if matter.isCorrected {
      guard let (name, payment) = mistaken, payment.status == .failed else { return false }
      return try await tell("the bank's word on \(name)") {
        try await bureau.correctToPaid(name, in: payment.facts.batch)
      }
    }
    guard !matter.isMisreported || mistaken?.state.status == .failed,
      kind != .paidAfterWithdrawal || matter.deeds.contains("a withdrawal"),
      try hasRested || moment(of: matter) >= due
    else { return false }
    matter.isCorrected = true
    nation.history.append("\(kind) of visit \(matter.visit.number)")
    if kind == .reissue, let province = matter.provinces.last { matter.addRequest(in: province) }
    nation.pass(seconds: 0)
    return true
  }

  /// How far the patient's claims have come; without a patient, the hospital's.
  func moment(of matter: Matter) throws -> Matter.Moment {
    let claims =
      matter.hasPatient
      ? matter.requests.map { ($0.province, $0.claim) } : [("hainan", matter.visit.settlement.key)]
    return try claims.map { try bureau($0).moment(of: $1) }.max() ?? .atOnce
  }

  /// Hands in a fact from outside, which no ledger may refuse.
  func tell(_ fact: String, _ work: () async throws -> Void) async throws -> Bool {
    if try await attempt(fact, work) { return true }
    note(.factRefused, "\(fact): \(refusals[fact]?.cause ?? "")")
    return false
  }
}

extension Bureau {
  fileprivate func decide(_ verdict: SettlementDecide.Verdict, _ name: String, invoice: String)
    async throws
  {
    let (first, second) = (chain["insurance"], chain["review-2"])
    try await first.submit(
      first.decide(verdict, settlement: name, invoice: invoice, .of("insurance")))
    try await second.submit(
      second.confirm(verdict, settlement: name, invoice: invoice, .of("review-2")))
  }

  func checkAndReviewMonth(_ name: String, of visit: Visit) async throws {
    try await chain["review-1"].check(
      claim(name) ?? ClaimState(), named: name, before: "review", by: Self.staff("review-1"))
    try await reviewMonth(name, of: visit)
  }

  /// It has the settlement's name, with a letter more for each claim that has ended unpaid.
  func monthlyClaim(for settlement: AssetID) throws -> String {
    var name = settlement.key
    while try [.refused, .withdrawn].contains(claim(name)?.status) { name += "A" }
    return name
  }

  fileprivate func moment(of name: String) throws -> Matter.Moment {
    guard let claim = try claim(name) else { return .atOnce }
    switch claim.status {
    case .assessed, .reviewed: return claim.isDecided ? .decided : .assessed
    case .approved: return .approved
    case .paying:
      let payment = try chain.value(FundPaymentState.self, Payments.asset(claim.payment))
      let batch = try chain.value(FundState.self, Funds.asset(payment?.facts.batch ?? ""))
      return batch?.status == .ordered ? .ordered : .inBatch
    case .paid: return .paid
    default: return .atOnce
    }
  }
}

extension Visit {
  /// An invoice whose pooled share is 200 yuan below the settlement's.
  fileprivate func understatedFile() throws -> String {
    try invoiceFile().replacing("236.89", with: "36.89").replacing("314.26", with: "514.26")
  }
}
