import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import ClaimWorkflowsTests
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import PaymentWorkflowsTests
@testable import RecordWorkflows

/// A new way for money to move must come before the judge.
@Suite(.judged) struct JudgedCoverageTests {
  /// These change no amount, payee, posting, share or debt. A contract's name stands before its
  /// methods.
  private static let withoutMoney = """
    governance: withdraw reportEquivocation
    relay: skip giveUp decide open lapse blame recognise revoke dispute
    account: attach openForRecord addTag endTag checkIdentity moveEnrolment
    account: shareStanding adoptFiling close annul
    authorisation: request issueCode approve accept refuse hit revoke
    invoice: putDetail print lock unlock reportPayment ask reply removeReader matchPayer
    invoice: confirmPayer confirmEvidence
    settlement: attach confirm addReader removeReader
    publication: discard adopt
    statement: confirm dispute withdraw annul addReader removeReader attribute
    archive: check transfer revoke annul adopt removeReader attribute
    claim: adopt removeReader attribute
    fund: reconcile setBudget annul removeReader
    message: notice notice.confirmed identity.revoke invoice.refuse invoice.check invoice.feedback
    message: invoice.compare invoice.lock invoice.unlock invoice.authorise invoice.revoke
    message: policy.query catalogue.query standing.share authorisation.put authorisation.revoke
    message: archive.put archive.revoke invoice.request voucher.query voucher.report
    """

  /// These can move money, but only with a gateway, a legacy chain or a recognised member, which
  /// the nation lacks. `RelayTests`, `LiveOrderTests` and `SuccessionTests` have those.
  private static let outsideNation = """
    relay: deposit settle
    invoice: supply
    message: payment.order member.call
    """

  @Test("Each business, message type and method is in a judged history, or is listed")
  func declared() async throws {
    try await playHistories()
    var seen = Set<String>()
    for nation in try #require(Judged.founded).nations {
      for chain in nation.chains {
        seen.formUnion(chain.calls.map { "\($0.call.contract): \($0.call.method)" })
        let packets = try chain.records(RelayReceivedPacket.self, "relay.received")
        seen.formUnion(packets.map { "message: \($0.state.packet.messageType)" })
      }
      let paid = try nation.judge.balances().claims.filter { $0.paidFen != 0 }
      seen.formUnion(paid.map { "business: \($0.facts.business)" })
    }
    let methods = BuiltinContracts.all.flatMap { contract in
      contract.methods.map { "\(contract.name): \($0.name)" }
    }
    let declared = Set(methods)
      .union(RelayContract.messageTypeNames.map { "message: \($0)" })
      .union(ClaimFacts.Business.allCases.map { "business: \($0)" })
    let listed = "\(Self.withoutMoney)\n\(Self.outsideNation)".split(separator: "\n").flatMap {
      line in
      let words = line.split(separator: " ")
      return words.dropFirst().map { "\(words[0]) \($0)" }
    }
    let unjudged = declared.subtracting(seen).subtracting(listed).sorted()
    #expect(unjudged == [], "add a history, or list what moves no money")
    let unknown = listed.filter { !declared.contains($0) }
    #expect(unknown == [], "no contract declares these")
  }

  private func playHistories() async throws {
    let plots: [[Event]] = [
      [.clearing, .correction(.renumbering), .consent], [.paperFirst, .higherBenefit],
      [.bouncedRepayment, .share], [.lostPayment],
    ]
    for events in plots {
      var random = SeededGenerator(seed: 1)
      let matter = Matter(1, with: events, by: &random)
      let play = try await Play.played(Plot(matters: [matter], faults: [.timeout]))
      #expect(play.findings == [], "\(play.story)")
    }
    try await rareBusinesses()
    try await rareEnds()
    try await CorrectionTests().furtherInvoice()
    try await PolicyChangeTests().alone()
    try await StandingPayeeTests().changed()
    try await StandingPayeeTests().rewritten()
    try await GroundTests().reusedNumber()
    try await PromiseTests().refundAfterClearing()
    try await LateFactTests().repaid()
    try await LateFactTests().redAfterOrder()
    try await LateFactTests().lateFunds()
    try await TreatmentTests().mistyped()
    try await PersonYearTests().dueLess()
    try await CounterCorrectionTests().takenOut(rules: TestRules.version)
    try await OriginReservationTests().upload(isOlderOrigin: true)
    try await OriginReservationTests().moved()
    try await PaperOriginTests().earlierShare(namesPaper: false)
  }

  /// A paper is paid after its first two claims and a settlement have ended.
  private func rareEnds() async throws {
    let (office, visit) = (try await Office(), Visit(1))
    let (nation, bureau, governor) = (office.nation, office.bureau, office.chain["governor"])
    let settled = Visit(2, isSettled: true, otherFundsFen: 30_000)
    try await nation.publish(in: ["hainan"])
    try await office.record(settled)
    try await office.issue(settled.redFile())
    try await nation.settle(Visit(3), namesInvoice: false)
    let paper = try await nation.typePaper(of: visit, in: "hainan")
    let claims = (1...3).map { Claims.asset("460000:C\($0)") }
    try await nation.claimAtCounter(paper, of: visit, as: claims[0].key, in: "hainan")
    try await bureau.step("return", claims[0], as: "review-1")
    try await bureau.step("withdraw", claims[0], as: "insurance")
    try await nation.claimAtCounter(paper, of: visit, as: claims[1].key, in: "hainan")
    for record in [claims[1], Visit(3).settlement] {
      try office.chain.decide([WireChange(.annulRecord("\(record)"))])
      try await governor.submit(governor.annul(record))
    }
    try await nation.claimAtCounter(paper, of: visit, as: claims[2].key, in: "hainan")
    try await bureau.namePayee(of: claims[2].key, account: visit.account)
    try await bureau.step("review", claims[2], as: "review-1")
    try await bureau.decide(claims[2].key)
    try await nation.settle()
    try await office.pay(claims[2].key)
    #expect(office.paid(to: visit.account) == Visit.benefitFen)
  }

  /// Each is paid once, although its first two batches end.
  private func rareBusinesses() async throws {
    let province = try await Province()
    let (bureau, chain) = (province.bureau, province.bureau.chain)
    var names = [try await bureau.submit(province.bill(1_000), with: ["business": "MATERNITY"])]
    try await bureau.assess(names[0])
    try await province.approve(names[0])
    for business in [
      "ALLOWANCE", "SPECIAL", "REFUND", "TRANSFER", "ALLOCATION", "MANUAL", "PREPAYMENT",
    ] {
      let (name, isHospitals) = (chain.recordName(business), business == "PREPAYMENT")
      var facts: [String: Any] = [
        "business": business, "agency": "bureau", "insurance": "310", "askedFen": 100,
        "date": province.handler.today.number, "basis": "task/\(name)",
      ]
      if isHospitals { (facts["institution"], facts["period"]) = (Visit(1).hospital, 202_510) }
      var line: [String: Any] = ["name": name, "facts": facts]
      if !isHospitals { line["person"] = province.person }
      try await bureau.importClaim(line, updates: false)
      try await bureau.assessAsAsked(name)
      try await isHospitals ? bureau.reviewMonth(name, of: Visit(1)) : bureau.pass(name)
      try await chain["review-1"].confirmBasis(ofClaims: [name], .of("review-1"))
      try await bureau.approve(name)
      names.append(name)
    }
    for (member, step) in [("review-1", "return"), ("treasurer", "revoke")] {
      let batch = try await bureau.pick(names)
      try await chain[member].override(["\(batch)-1"], of: batch, .of(member))
      try await chain[member].end(batch: batch, with: step, .of(member))
    }
    try await bureau.pay(names, in: province.nation)
    #expect(province.paidFen == 1_500)
  }
}
