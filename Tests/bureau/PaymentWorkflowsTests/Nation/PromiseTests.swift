import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Papers, corrections, clearings and policies beside the README's promises. A story says what its
/// patient is due, and the judge decides.
@Suite(.judged, .enabled(if: TestRules.reach(4))) struct PromiseTests {
  private let nation: Nation
  private let hainan: Bureau
  private let beijing: Bureau
  private let visit = Visit(1)

  init() async throws { try await self.init(in: Nation(needsEnrolments: true)) }

  init(in nation: Nation) async throws {
    self.nation = nation
    (hainan, beijing) = (Bureau(nation["hainan"]), Bureau(nation["beijing"]))
    try await nation.publish(percent: 100)
    try await nation.enrol(visit.person)
  }

  /// The flow of an older desk enters the payee again, and older clients pass the batch.
  @Test(
    "A reviewer's own application does not become a hospital's month with his account",
    arguments: [false, true])
  func flowAsFirstPerson(hasOlderClients: Bool) async throws {
    let (treated, own) = (Visit(1, isSettled: true), Visit(2))
    let payee = ["name": Visit.hospitalName, "account": own.account]
    try await issue(treated.invoiceFile(), own.invoiceFile())
    try await nation.settle(treated)
    let name = try await nation.apply(own, in: "hainan", with: ["payee": payee])
    let waiting = try nation.claim(name, on: "hainan")
    try #require(waiting.status == .accepted)
    try await hainan.step("return", Claims.asset(name), as: "review-1")
    let facts: [String: Any] = [
      "business": "MONTH", "agency": "bureau", "insurance": "310", "date": waiting.facts.date,
      "institution": treated.hospital, "period": 202_507, "totalFen": Visit.totalFen,
      "askedFen": Visit.shareFen,
    ]
    try await expect("claim.no_basis") {
      try await hainan.importClaim(["name": name, "facts": facts], updates: true, as: "review-1")
      nation.pass(seconds: 3_600)
      try await nation.settle()
      let entry = try PayeeEntry(claim: name, name: Visit.hospitalName, account: own.account)
      for member in (hasOlderClients ? ["insurance"] : []) + ["review-1"] {
        let session = hainan.chain[member]
        try await session.submit(session.namePayee(entry, .of(member), replaces: false).plan)
      }
      _ = try await hainan.month(7, as: "review-1").claim(in: "460000", .of("review-1"))
      _ = try await hainan.month(7, as: "review-2")
        .decide(.review, .of("review-2"), despiteDifferences: false, totalFen: nil)
      _ = try await hainan.month(7, as: "review-3")
        .decide(.approve, .of("review-3"), despiteDifferences: false, totalFen: nil)
      let batch = try await hainan.pick([name])
      try await nation.settle()
      for (number, step) in zip(1..., ["review", "recheck", "approve"]) where hasOlderClients {
        try await hainan.step(step, Funds.asset(batch), as: "review-\(number)")
      }
      while try await hainan.carryOn() {}
    }
  }

  @Test("An e-invoice is not paid after another province has paid the paper that was given for it")
  func paperThenEInvoice() async throws {
    owe(Play.benefitFen)
    try await issue(visit.invoiceFile())
    try await reimburse(nation.typePaper(of: visit, in: "beijing"), at: beijing)
    try await nation.recordExchange(of: visit)
    try await nation.settle()
    try await expect("claim.in_claim") { try await reimburse(visit.invoice.key, at: hainan) }
  }

  @Test("An exchange that comes after two provinces have paid makes one payment a debt")
  func lateExchange() async throws {
    owe(Play.benefitFen)
    try await issue(visit.invoiceFile())
    try await reimburse(nation.typePaper(of: visit, in: "beijing"), at: beijing)
    try await reimburse(visit.invoice.key, at: hainan)
    try await nation.recordExchange(of: visit)
  }

  @Test("A paper and the share of another province's settlement stay within the bill")
  func paperBesideShare() async throws {
    try await nation.record(
      settlement: visit.namingPaper(visit.settlementFile(insuredIn: "hainan")))
    try await nation.settle()
    try await hainan.pay([hainan.approveMonth(of: visit)], in: nation)
    let paper = try await nation.typePaper(of: visit, in: "beijing")
    try await expect("invoice.exceeds_remaining") { try await reimburse(paper, at: beijing) }
  }

  @Test("A share that is linked to a paper is paid only after the origin has reserved it")
  func shareOfPaper() async throws {
    let paper = try await nation.typePaper(of: visit, in: "hainan")
    nation.isolated = "finance"
    try await nation.settle(visit, namesInvoice: false)
    try #require(try nation.pair(visit).invoice == paper)
    let cause = try await Nation.refusal { try await hainan.approveMonth(of: visit) }
    #expect(cause?.contains("does not know the fund's share") == true)
    nation.isolated = nil
    nation.pass(seconds: 3_600)
    try await nation.settle()
    try await hainan.approve("460000:M1")
  }

  @Test("A claim that a withdrawn one's posting has limited is not paid short")
  func limitedByEndedClaim() async throws {
    owe(Play.benefitFen)
    try await issue(visit.invoiceFile())
    let (first, second) = (try await nation.apply(visit, in: "hainan"), "460000:C2")
    try await hainan.review(first)
    try await hainan.decide(first)
    try await nation.settle()
    try await hainan.withdraw(first)
    try await nation.claimAtCounter(visit.invoice.key, of: visit, as: second, in: "hainan")
    try #require(try hainan.claim(second)?.grantedFen == Visit.totalFen - Play.benefitFen)
    try await nation.settle()
    try await expect("claim.year_changed") { try await pay(second, at: hainan) }
    try await nation.counter(second, in: "hainan", as: "insurance").assess(
      granting: (Play.benefitFen, nil), basedOn: nil)
    try await pay(second, at: hainan)
  }

  @Test("Another province's share without an invoice counts against a reissued one")
  func reissueBesideUnnamedShare() async throws {
    try await issue(visit.invoiceFile())
    try await nation.settle(visit, in: "beijing", namesInvoice: false)
    try await beijing.pay([beijing.approveMonth(of: visit)], in: nation)
    try await issue(visit.redFile(), visit.reissued.invoiceFile())
    try await expect("invoice.same_treatment") {
      try await reimburse(visit.reissued.invoice.key, at: hainan)
    }
  }

  @Test("After its printout is refused, an application fetches the e-invoice")
  func refusedPrintout() async throws {
    owe(Play.benefitFen)
    try await issue(visit.invoiceFile())
    let printout = try await nation.typePaper(of: visit, in: "beijing", isPrintout: true)
    try await expect("invoice.not_paper") { try await reimburse(printout, at: beijing) }
    try await beijing.withdraw(beijing.chain.names(in: Claims.name)[0])
    try await nation.settle()
    try await pay(nation.apply(visit), at: beijing)
  }

  @Test("A paid printout stands on its late e-invoice, and a red invoice makes it a debt")
  func printoutThenRed() async throws {
    owe(Play.benefitFen)
    try await reimburse(nation.typePaper(of: visit, in: "beijing", isPrintout: true), at: beijing)
    try await issue(visit.invoiceFile())
    #expect(try Array(nation.posted(visit).values) == [Play.benefitFen])
    try await issue(visit.redFile())
  }

  @Test("A paper is not paid beside its e-invoice, whatever code that gives the hospital")
  func paperOtherHospitalCode() async throws {
    owe(Play.benefitFen)
    try await issue(visit.invoiceFile().replacing(visit.hospital, with: "12990100100000016E"))
    try await reimburse(visit.invoice.key, at: hainan)
    let paper = try await nation.typePaper(of: visit, in: "hainan")
    try await expect("claim.like_paper") { try await reimburse(paper, at: hainan) }
  }

  @Test("A duplicate is not paid as a further invoice of its own visit")
  func duplicateAsMakeUp() async throws {
    owe(32_320)
    try await nation.publish(
      .policy, "DY", in: "hainan", Nation.policy(percent: 80, deductibleFen: 0))
    try await issue(visit.invoiceFile())
    let claim = try await reimburse(visit.invoice.key, at: hainan)
    try await issue(visit.reissued.invoiceFile())
    try await expect("claim.like_invoice") {
      let made = try await hainan.makeCorrection(of: claim, invoice: visit.reissued.invoice.key)
      if let made { try await pay(made, at: hainan) }
    }
  }

  @Test("A province owes a cleared share that it has revoked")
  func clearingRevoked() async throws {
    try await clear(visit, month: 7)
    #expect(beijing.lines.map(\.fen) == [Visit.shareFen])
    try await hainan.step("revoke", visit.settlement, as: "insurance")
  }

  @Test("A province pays a visitor's share once, also if it is settled again in the next month")
  func clearingRenumbered() async throws {
    try await clearingRevoked()
    try await clear(visit.renumbered, month: 8)
    #expect(try await beijing.chain["insurance"].debts().isEmpty)
  }

  @Test("A repayment that bounces is owed again")
  func repaymentBounced() async throws {
    owe(Play.benefitFen)
    try await issue(visit.invoiceFile())
    let claim = try await reimburse(visit.invoice.key, at: hainan)
    try await issue(visit.redFile())
    let recovery = try #require(try await hainan.makeCorrection(of: claim))
    try await pay(recovery, at: hainan)
    try await hainan.bouncePayment(of: recovery)
  }

  @Test("After a bounced repayment, the reissued invoice is not paid")
  func recoveryBounced() async throws {
    try await repaymentBounced()
    try await issue(visit.reissued.invoiceFile())
    try await expect("claim.same_visit") {
      try await reimburse(visit.reissued.invoice.key, at: hainan)
    }
  }

  @Test("A new index key between an invoice and its settlement strands no claim")
  func claimAcrossIndexKeys() async throws {
    owe(Play.benefitFen - Visit.shareFen)
    let settled = Visit(1, isSettled: true)
    try await issue(settled.invoiceFile())
    try await nation.changeIndexKey(of: "hainan")
    try await nation.settle(settled)
    try await reimburse(settled.invoice.key, at: hainan)
  }

  @Test("No amount follows a policy that one person has changed")
  func policyAlone() async throws {
    owe(Play.benefitFen)
    try await nation.importItems(
      Nation.policy(percent: 100, deductibleFen: 0), into: "DY", in: "hainan")
    try await issue(visit.invoiceFile())
    try await reimburse(visit.invoice.key, at: hainan)
  }

  @Test("The refund of a stay that came after the year's clearing takes nothing back")
  func refundAfterClearing() async throws {
    func settle(_ number: Int, _ fen: Int64, home: String = "460100") async throws {
      try await nation.record(
        Bill(number, of: Visit(number).person, fen: 2 * fen) {
          ($0.hospital, $0.home, $0.funds) = (visit.hospital, home, ["310100": fen])
        })
    }
    func payMonth() async throws {
      _ = try await hainan.month(as: "insurance").claim(in: "460000", .of("insurance"))
      let rows = try await hainan.approveMonth().rows.filter(\.isChanged)
      try await hainan.pay(rows.compactMap(\.claimName), in: nation)
    }
    try await settle(1, 800_000)
    try await payMonth()
    let basis = try await hainan.stateYear(of: visit.hospital, dueFen: 900_000, in: nation)
    try await hainan.pay([hainan.approveYear(of: visit, on: basis, askedFen: 100_000)], in: nation)
    try await settle(2, 560_000)
    try await settle(3, 50_000, home: "110100")
    try await payMonth()
    #expect(hainan.lines.map(\.fen) == [800_000, 100_000, 50_000])
    try await hainan.step("refund", Settlements.asset("460000:S2"), as: "insurance")
    try await nation.settle()
    _ = try await hainan.month(as: "insurance").claim(in: "460000", .of("insurance"))
    try await hainan.approveMonth()
  }

  private func owe(_ fen: Int64) { nation.judge.papers.benefits[visit.person] = fen...fen }

  private func clear(_ visit: Visit, month: Int) async throws {
    try await nation.record(
      settlement: visit.settlementFile(
        insuredIn: "beijing", namesInvoice: false, day: "2025-0\(month)-07"))
    for bureau in [hainan, beijing] {
      try await nation.settle()
      try await bureau.claimBetweenProvinces(month)
    }
    try await nation.settle()
    try await hainan.approveMonth(month)
    let rows = try await beijing.approveMonth(month).rows
    #expect(rows.compactMap(\.refusal).map { "\($0)" } == [])
    try await beijing.pay(rows.compactMap(\.claimName), in: nation)
  }

  private func issue(_ invoices: String...) async throws {
    for invoice in invoices { try await nation.record(invoice: invoice) }
    try await nation.settle()
  }

  @discardableResult
  private func reimburse(_ invoice: String, at bureau: Bureau) async throws -> String {
    let name = bureau.chain.recordName("C\(bureau.chain.height)")
    try await nation.claimAtCounter(invoice, of: visit, as: name, in: bureau.chain.name)
    try await pay(name, at: bureau)
    return name
  }

  private func pay(_ claim: String, at bureau: Bureau) async throws {
    let entry = try PayeeEntry(claim: claim, name: Visit.patientName, account: visit.account)
    let handler = bureau.chain["insurance"]
    if try bureau.claim(claim)?.hasPayee == false {
      try await handler.submit(handler.namePayee(entry, .of("insurance"), replaces: false).plan)
    }
    try await nation.counter(claim, in: bureau.chain.name, as: "review-1")
      .review(confirming: entry, reason: nil, basedOn: nil)
    try await bureau.decide(claim)
    try await nation.settle()
    if let cause = nation.causes(of: claim, at: "\(bureau.chain.name)/insurance").first,
      try bureau.claim(claim)?.isGranted == false
    {
      throw LedgerClientFault.foreseen(cause, "claim", claim)
    }
    try await bureau.pay([claim], in: nation)
  }

  /// Expects a refusal, unless the story runs without its guard.
  private func expect(_ cause: String, _ work: () async throws -> Void) async throws {
    let found = try await Nation.refusal(of: work)
    #expect(found == (nation.expectedFindings.isEmpty ? cause : nil))
  }
}
