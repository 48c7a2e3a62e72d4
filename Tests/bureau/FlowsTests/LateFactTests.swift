import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// Red invoices, refunds and the bank's later word, judged by the bank's lines.
@Suite(.judged) struct LateFactTests {
  private let visit = Visit(1)

  @Test("A red invoice after the approval is recorded, and stops the claim's payment")
  func redAfterApproval() async throws {
    let office = try await Office(approving: visit)
    let other = try await office.approve(Visit(2))
    try await office.bureau.pick([office.claim, other])
    try await office.issue(visit.redFile())
    try await office.finishBatches()
    #expect(office.bureau.lines.map(\.account) == [Visit(2).account])
    #expect(office.todos == ["claim.stopped"])
    #expect(await code { try await office.bureau.pick([office.claim]) } == "fund.not_approved")
    try await office.bureau.withdraw(office.claim)
    try await office.pay(office.approve(visit.reissued))
    #expect(office.paid(to: visit.account) == Visit.benefitFen && office.todos.isEmpty)
  }

  @Test("After the order only the bank ends the payment, and the other rows are paid once")
  func redAfterOrder() async throws {
    let office = try await Office(approving: visit)
    let batch = try await office.order([office.claim, office.approve(Visit(2))])
    try await office.issue(visit.redFile())
    #expect(office.todos == ["claim.recalled"])
    #expect(await code { try await office.finishBatches() } == "fund.recalled")
    for (member, row) in [("treasurer", 1), ("bank", 2)] {
      let refusal = await code {
        try await office.chain[member].stop(["\(batch)-\(row)"], of: batch, .of(member))
      }
      #expect(refusal == "record.wrong_status")
    }
    try await office.chain["bank"].stop(["\(batch)-1"], of: batch, .of("bank"))
    await #expect(throws: Objection.self) { try await office.finishBatches() }
    var approved = FundState()
    approved.status = .approved
    try await office.bureau.nextStep(with: batch, approved)?()
    try await office.finishBatches()
    #expect(office.bureau.lines.map(\.account) == [Visit(2).account])
    #expect(office.todos == ["claim.stopped"])
  }

  @Test("A reissued invoice sets the debt off, and annulling that restores it")
  func reissued() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    #expect(try await office.debts() == [Visit.benefitFen] && office.todos == ["claim.owed"])
    var another = Visit(2)
    another.person = visit.person
    try await office.issue(
      another.invoiceFile().replacing(
        "<BizCode>", with: "<MedicalDate>20250701</MedicalDate><BizCode>"))
    try await office.pay(office.approve(office.nation.apply(another, in: "hainan")))
    #expect(office.paid(to: another.account) == Visit.benefitFen)
    let second = try await office.approve(visit.reissued)
    #expect(try office.bureau.claim(second)?.grantedFen == 0)
    #expect(try office.nation.posted(visit.reissued) == [second: Visit.benefitFen])
    #expect(try await office.debts().isEmpty && office.todos.isEmpty)
    try await office.bureau.withdraw(second)
    #expect(try await office.debts() == [Visit.benefitFen])
  }

  @Test("A reissued invoice with a new serial number sets the debt off too")
  func newNumber() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    var again = Visit(2)
    again.person = visit.person
    #expect(try await office.bureau.claim(office.approve(again))?.grantedFen == 0)
  }

  @Test("A treatment that is settled directly afterwards waits for the patient's repayment")
  func settledAfterwards() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    let settled = Visit(1, isSettled: true).reissued
    try await office.record(settled)
    let refusal = await code { _ = try await office.bureau.approveMonth(of: settled) }
    #expect(refusal?.contains("paid the patient") == true, "\(refusal ?? "approved")")
  }

  @Test(
    "So does a settlement whose invoice has yet to come, unless it is another person's",
    arguments: [1, 2], [true, false])
  func settledWithoutInvoice(patient: Int, namesInvoice: Bool) async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    let settled = Visit(patient, isSettled: true).reissued
    try await office.nation.settle(settled, namesInvoice: namesInvoice)
    let refusal = await code { _ = try await office.bureau.approveMonth(of: settled) }
    #expect(
      refusal?.contains("paid the patient") == (patient == 1 ? true : nil),
      "\(refusal ?? "approved")")
  }

  @Test("A reissued invoice's claim is not ordered if the bank paid the first claim after all")
  func reissuedAndPaidAfterAll() async throws {
    let office = try await Office(approving: visit)
    office.bureau.mistakenAccounts = [visit.account]
    let batch = try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    try await office.bureau.withdraw(office.claim)
    let second = try await office.approve(visit.reissued)
    try await office.bureau.correctToPaid("\(batch)-1", in: batch)
    #expect(await code { try await office.pay(second) } == "fund.not_approved")
    #expect(office.paid(to: visit.account) == Visit.benefitFen)
  }

  @Test(
    "A second invoice of a paid visit is not paid, in any province, also without a red one",
    arguments: [2, 3] as [UInt64])
  func sameVisit(rules: UInt64) async throws {
    let office = try await Office(approving: visit, rules: rules)
    try await office.pay(office.claim)
    try await office.issue(visit.reissued.invoiceFile())
    for (province, cause) in [
      ("hainan", "claim.same_visit"), ("beijing", "application.paid_elsewhere"),
    ] {
      try await office.nation.apply(visit.reissued, in: province)
      let number = visit.reissued.applicationNumber(in: province)
      #expect(office.nation.causes(of: number, at: "\(province)/insurance") == [cause])
    }
  }

  @Test("A reissued invoice keeps its settlement", arguments: ["hainan", "beijing"])
  func reissuedWithSettlement(province: String) async throws {
    let visit = Visit(1, isSettled: true)
    let office = try await Office(approving: visit, in: province)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    try await office.issue(visit.reissued.invoiceFile())
    try await office.pay(office.approve(office.nation.apply(visit.reissued, in: province)))
    #expect(office.paid(to: visit.account) == Visit.benefitFen - Visit.shareFen)
    #expect(try await office.debts().isEmpty)
  }

  @Test("A batch from before the move is not ordered on a red invoice, and its claim is stopped")
  func olderProvince() async throws {
    let office = try await Office(approving: visit, rules: 2)
    try await office.bureau.pick([office.claim])
    try office.nation.move("finance", toRules: 3)
    try await office.issue(visit.redFile())
    #expect(office.todos == ["claim.recalled"])
    try office.nation.move("hainan")
    // No desk or router has stopped the claim yet.
    let refusal = await code { while try await office.bureau.carryOn() {} }
    #expect(refusal == "fund.not_approved")
    try await office.chain["insurance"].checkDebt(of: office.claim)
    try await office.finishBatches()
    #expect(office.todos == ["claim.stopped"] && office.bureau.lines.isEmpty)
  }

  @Test("A red invoice that older rules refuse is a to-do until it is recorded")
  func refusedRed() async throws {
    let office = try await Office(approving: visit, rules: 2)
    let (desk, red) = (office.nation.desk("finance/finance"), visit.redInvoice.key)
    let refusal = await code { try await office.issue(visit.redFile()) }
    try await desk.context.noteRefusal(ofInvoice: red, code: refusal ?? "")
    try await office.bureau.withdraw(office.claim)
    try await office.nation.settle()
    #expect(office.nation.causes(of: red, at: desk.name) == ["invoice.red_waits"])
    try await office.issue(visit.redFile())
    office.nation.pass(seconds: 600)
    try await office.nation.settle()
    #expect(desk.todos.isEmpty)
  }

  @Test("A debt is repaid in part, and two people write off the rest")
  func repaid() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    try await office.bureau.recover(20_000, of: office.claim, from: visit.person, as: "460000:Z1")
    try await office.collect("460000:Z1", from: visit)
    let rest = Visit.benefitFen - 20_000
    func writeOff(_ fen: Int64, as member: String, by person: String) async -> String? {
      let session = office.chain[member]
      return await code {
        try await session.submit(session.writeOff(fen, of: office.claim, .of(person)))
      }
    }
    #expect(await writeOff(rest + 1, as: "insurance", by: "A") == "claim.other_debt")
    for _ in 1...2 { #expect(await writeOff(rest, as: "insurance", by: "A") == nil) }
    #expect(await writeOff(rest, as: "review-2", by: "a") == "claim.same_staff")
    #expect(try await office.debts() == [rest])
    for _ in 1...2 { #expect(await writeOff(rest, as: "review-2", by: "B") == nil) }
    #expect(try await office.debts().isEmpty && office.todos.isEmpty)
    #expect(try await office.bureau.claim(office.approve(visit.reissued))?.grantedFen == 20_000)
  }

  @Test(
    "Each of a person's equal invoices sets its own visit's debt off", arguments: [true, false])
  func equalInvoices(isLaterFirst: Bool) async throws {
    let office = try await Office()
    var later = Visit(2)
    later.person = visit.person
    func issue(_ visit: Visit, on day: String, red: Bool = false) async throws {
      let file = try red ? visit.redFile() : visit.invoiceFile()
      try await office.issue(file.replacing("<IssueDate>20250707", with: "<IssueDate>\(day)"))
    }
    func approve(_ visit: Visit, as name: String) async throws -> [String] {
      let facts: [String: Any] = [
        "business": "SCATTERED", "agency": "bureau", "insurance": "310", "date": 20_251_109,
        "totalFen": Visit.totalFen, "invoices": [visit.invoice.key],
      ]
      try await office.bureau.importClaim(
        ["name": name, "person": visit.person, "facts": facts], updates: false)
      try await office.bureau.step("accept", Claims.asset(name), as: "insurance")
      var assessing = AssessClaim(name)
      (assessing.typedFen, assessing.decision) = (10_000, .of("insurance"))
      let handler = office.chain["insurance"]
      try await handler.submit(assessing.prepare(in: handler).plan)
      try await office.bureau.step("review", Claims.asset(name), as: "review-1")
      try await office.bureau.decide(name)
      try await office.nation.settle()
      return try office.bureau.claim(name)?.setOffs.map(\.claim) ?? []
    }
    for (visit, day, name) in [(visit, "20250707", "460000:C1"), (later, "20250714", "460000:C2")] {
      try await issue(visit, on: day)
      #expect(try await approve(visit, as: name) == [])
      try await office.collect(name, from: visit)
    }
    try await issue(visit, on: "20250707", red: true)
    try await issue(later, on: "20250714", red: true)
    try await issue(visit.reissued, on: "20250707")
    try await issue(later.reissued, on: "20250714")
    let replaced = [(visit, "460000:C1"), (later, "460000:C2")]
    for (visit, claim) in isLaterFirst ? replaced.reversed() : replaced {
      #expect(try await approve(visit.reissued, as: claim + "R") == [claim])
    }
  }

  @Test("A debt that a recovery is collecting is neither written off nor set off")
  func collecting() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    try await office.bureau.recover(20_000, of: office.claim, from: visit.person, as: "460000:Z1")
    try await office.nation.settle()
    await #expect(throws: Objection.self) {
      try await office.chain["insurance"].writeOff(Visit.benefitFen, of: office.claim, .of("A"))
    }
    try await office.record(visit.reissued)
    try await office.nation.apply(visit.reissued, in: "hainan")
    let remedies = office.nation.desk("hainan/insurance").todos.compactMap(\.failure?.remedy)
    #expect(remedies.count { $0.contains("RECOVERY") && $0.contains("is approved") } == 2)
  }

  @Test("What a suspended person owes is recovered")
  func suspendedDebtor() async throws {
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    let handler = office.chain["insurance"]
    let suspension = AccountChange.set(
      (.suspension, "S1"), region: "460000", from: 20_250_101, until: 0, scope: "",
      institution: "", isChosen: false)
    try await handler.submit(handler.change(accountOf: .person(visit.person), suspension))
    try await office.bureau.recover(20_000, of: office.claim, from: visit.person, as: "460000:Z1")
    try await office.collect("460000:Z1", from: visit)
    #expect(try office.bureau.claim(office.claim)?.recovery.paidFen == 20_000)
  }

  @Test(
    "A month's debt is not asked back by a recovery, before or after a month takes it back",
    arguments: [nil, 202_507, 202_508] as [UInt32?])
  func recoveredMonth(takenBackIn period: UInt32?) async throws {
    let (office, visit) = (try await Office(), Visit(1, isSettled: true))
    try await office.record(visit)
    let month = try await office.bureau.approveMonth(of: visit)
    try await office.pay(month)
    try await office.bureau.step("refund", visit.settlement, as: "insurance")
    try await office.record(Visit(2, isSettled: true), day: "2025-08-07")
    if let period { try await office.bureau.approveMonth(of: visit, period) }
    let name = try await reviewRecovery(of: month, visit, in: office)
    let fault = await #expect(throws: Objection.self) { try await office.bureau.approve(name) }
    #expect(fault?.description.hasPrefix("claim.month_owed") == true)
  }

  @Test(
    "A month that was recovered before its refund is not taken back again unasked",
    arguments: [202_507, 202_508] as [UInt32])
  func refundAfterRecovery(period: UInt32) async throws {
    let (office, visit) = (try await Office(), Visit(1, isSettled: true))
    try await office.record(visit)
    let month = try await office.bureau.approveMonth(of: visit)
    try await office.pay(month)
    let recovery = try await reviewRecovery(of: month, visit, in: office)
    try await office.bureau.approve(recovery)
    try await office.bureau.step("refund", visit.settlement, as: "insurance")
    try await office.record(Visit(2, isSettled: true), day: "2025-08-07")
    try await office.bureau.claimMonth(of: visit, period, as: "460000:M9")
    try await office.bureau.assessAsAsked("460000:M9")
    try await office.bureau.reviewMonth("460000:M9", of: visit)
    let fault = await #expect(throws: Objection.self) {
      try await office.bureau.approve("460000:M9")
    }
    #expect(fault?.description.contains(recovery) == true)

    let whole = try office.bureau.month(Int(period % 100), as: "review-2")
    for insists in [false, true] {
      let report = try await whole.decide(
        .approve, .of("review-2"), despiteDifferences: insists, totalFen: nil)
      let refusals = report.rows.compactMap(\.refusal).map { "\($0)" }.joined()
      #expect(refusals.contains("\(recovery) has already asked") == !insists)
      #expect(try office.bureau.claim("460000:M9")?.isGranted == insists)
    }
    // In August the new settlement's share is set off.
    let dueFen: Int64 = period == 202_507 ? -Visit.shareFen : 0
    #expect(try office.bureau.claim("460000:M9")?.grantedFen == dueFen)
  }

  private func reviewRecovery(of month: String, _ visit: Visit, in office: Office) async throws
    -> String
  {
    // It is booked in the year after its month.
    let name = "460000:Z1"
    let facts: [String: Any] = [
      "business": "RECOVERY", "agency": "bureau", "insurance": "310", "date": 20_251_109,
      "institution": visit.hospital, "period": 202_601, "askedFen": -Visit.shareFen,
      "corrects": month,
    ]
    try await office.bureau.importClaim(["name": name, "facts": facts], updates: false)
    try await office.bureau.assessAsAsked(name)
    try await office.bureau.reviewMonth(name, of: visit)
    return name
  }

  @Test(
    "A refund stops the payment of a claim, on the settlement's chain and on another",
    arguments: [("beijing", 2), ("beijing", 3), ("hainan", 4)] as [(String, UInt64)])
  func refund(province: String, rules: UInt64) async throws {
    let visit = Visit(1, isSettled: true)
    let office = try await Office(approving: visit, in: province, rules: rules)
    try await office.bureau.pick([office.claim])
    try await Bureau(office.nation["hainan"]).step("refund", visit.settlement, as: "insurance")
    try await office.nation.settle()
    try await office.nation.upgrade()
    let refusal = await code { try await office.finishBatches() }
    #expect(refusal == nil && office.bureau.lines.isEmpty)
    #expect(office.todos == ["claim.stopped"])
  }

  @Test(
    "A withdrawn claim that the bank paid after all lets no other claim be paid",
    arguments: [2, 3] as [UInt64], [false, true])
  func paidAfterAll(rules: UInt64, hasRival: Bool) async throws {
    let office = try await Office(approving: visit, rules: rules)
    office.bureau.mistakenAccounts = [visit.account]
    let batch = try await office.pay(office.claim)
    try await office.bureau.withdraw(office.claim)
    let second = try await office.nation.apply(visit, in: "hainan", with: ["number": "again"])
    if hasRival { try await office.bureau.pick([office.approve(second)]) }
    for _ in 1...2 { try await office.bureau.correctToPaid("\(batch)-1", in: batch) }
    try await office.nation.settle()
    try await office.nation.upgrade()
    let refusal = await code {
      if !hasRival { try await office.approve(second) }
      try await office.finishBatches()
    }
    try await office.nation.settle()
    #expect(refusal == (hasRival ? nil : "claim.in_claim"))
    #expect(office.paid(to: visit.account) == Visit.benefitFen)
    #expect(try office.nation.posted(visit).keys.contains { $0.hasPrefix(office.claim) })
    #expect(office.todos == ["claim.paid_twice"])
  }

  @Test("The bank takes no order that repeats a payment", arguments: [2, 3] as [UInt64])
  func replacement(rules: UInt64) async throws {
    let office = try await Office(approving: visit, rules: rules)
    office.bureau.mistakenAccounts = [visit.account]
    let batch = try await office.pay(office.claim)
    try await office.order([office.claim])
    try await office.bureau.correctToPaid("\(batch)-1", in: batch)
    let refusal = await code { try await office.finishBatches() }
    #expect(refusal == (rules == 2 ? "fund.not_approved" : "fund.recalled"))
    #expect(office.paid(to: visit.account) == Visit.benefitFen)
  }

  @Test("A hospital's next month sets off a revoked settlement", arguments: [2, 4] as [UInt64])
  func renumbered(rules: UInt64) async throws {
    let office = try await Office(rules: rules)
    let (first, second) = (Visit(1, isSettled: true), Visit(2, isSettled: true))
    try await office.record(first)
    try await office.pay(office.bureau.approveMonth(of: first))
    try await office.bureau.step("revoke", first.settlement, as: "insurance")
    try await office.record(second, day: "2025-08-01")
    if rules == 2 {
      try await office.nation.upgrade()
    } else {
      #expect(try await office.debts() == [Visit.shareFen])
      #expect(office.nation.causes(of: ":310", at: "hainan/insurance") == ["claim.month_owed"])
    }
    let august = try await office.bureau.approveMonth(of: second, 202_508)
    #expect(try office.bureau.claim(august)?.grantedFen == 0)
    #expect(try await office.debts().isEmpty)
    try await office.bureau.withdraw(august)
    #expect(try await office.debts() == [Visit.shareFen])
  }

  @Test("A refund behind a plain posting is recorded once the caller confirms it")
  func refundAfterPosting() async throws {
    let (office, visit) = (try await Office(), Visit(1, isSettled: true))
    try await office.record(visit)
    let unit = office.chain["insurance"]
    try await unit.submit(
      unit.act(
        .post(fen: 100, posting: "V1"), on: ("46060125", "7000000001"),
        over: Crossing(over: "hainan-finance", to: "finance")))
    try await office.nation.settle()
    let state = try #require(try office.chain.value(SettlementState.self, visit.settlement))
    for version in [nil, state.head.version] {
      let refusal = await code {
        _ = try await Settlements.plan(
          "refund", with: visit.settlement.key, state, Decision(basedOn: version), in: unit)
      }
      #expect(refusal?.contains("settlement.posted") == (version == nil ? true : nil))
    }
    try await office.bureau.step("refund", visit.settlement, as: "insurance")
  }

  @Test("A refund stops or recalls the payment of its month", arguments: [false, true])
  func refundedMonth(isOrdered: Bool) async throws {
    let (office, visit) = (try await Office(), Visit(1, isSettled: true))
    try await office.record(visit)
    let month = try await office.bureau.approveMonth(of: visit)
    let batch = try await isOrdered ? office.order([month]) : office.bureau.pick([month])
    try await office.bureau.step("refund", visit.settlement, as: "insurance")
    #expect(
      await code { try await office.finishBatches() }
        == (isOrdered ? "fund.recalled" : "fund.not_approved"))
    if isOrdered {
      #expect(office.nation.causes(of: ":310", at: "hainan/insurance") == ["claim.recalled"])
    }
    let member = isOrdered ? "bank" : "treasurer"
    try await office.chain[member].stop(["\(batch)-1"], of: batch, .of(member))
    #expect(try office.bureau.claim(month)?.status == .approved && office.bureau.lines.isEmpty)
    #expect(await code { try await office.bureau.pick([month]) } == "fund.not_approved")

    // Another settlement of the month ends the debt.
    try await office.record(Visit(2, isSettled: true))
    try await office.pay(month)
    #expect(office.paid(to: visit.hospitalAccount) == Visit.shareFen)
  }

  @Test(
    "A settlement that ends after its month's approval is a to-do, and is not paid unseen",
    arguments: ["refund", "revoke"])
  func endedAfterApproval(step: String) async throws {
    let (office, first) = (try await Office(), Visit(1, isSettled: true))
    var second = Visit(2, isSettled: true)
    second.hospital = "H46010000099"
    for visit in [first, second] {
      try await office.record(visit)
      try await office.bureau.approveMonth(of: visit)
    }
    try await office.bureau.step(step, first.settlement, as: "insurance")
    try await office.nation.settle()
    let causes = office.nation.desk("hainan/insurance").todos.compactMap(\.failure)
    #expect(causes.filter { $0.code == "claim.month_owed" }.map(\.value) == ["236.89"])

    let terms = BatchTerms(
      bank: "bank", payer: Bureau.fundAccount, person: Bureau.staff("treasurer"))
    let rows = try await office.bureau.month(7, as: "treasurer").pay(batch: "460000:B1", terms).rows
    // Nobody has claimed what the second patient's personal account paid.
    #expect(rows.map(\.fund) == [nil, nil, "account"])
    #expect(rows.map(\.status) == ["approved", "paying", nil])
    let refusals = rows.compactMap(\.refusal).map { "\($0)" }
    #expect(refusals.map { $0.contains("236.89 yuan were revoked") } == [true])

    try await office.bureau.step(step, second.settlement, as: "insurance")
    try await office.nation.settle()
    let shown = Shared<String>("")
    var reviewer = office.chain["review-1"]
    reviewer.notify = { shown.value += "\($0)" }
    _ = try await reviewer.review(batch: "460000:B1", step: "review", .of("review-1"))
    #expect(shown.value.contains("[settlements revoked or held back"))
  }

  @Test("A month and its negative claim leave the bank as their balance")
  func netted() async throws {
    let office = try await Office()
    for number in 1...2 { try await office.record(Visit(number, isSettled: true)) }
    let first = try await office.bureau.approveMonth(of: visit)
    try await office.bureau.step("refund", visit.settlement, as: "insurance")
    try await office.bureau.pick([first, office.bureau.approveMonth(of: visit)])
    try await office.finishBatches()
    #expect(office.bureau.lines.map(\.fen) == [Visit.shareFen])
    #expect(try await office.debts().isEmpty)
  }

  @Test("Other funds that become known after the payment make the excess a debt")
  func lateFunds() async throws {
    let visit = Visit(1, otherFundsFen: 30_000)
    let office = try await Office(approving: visit)
    try await office.pay(office.claim)
    try await office.nation.recordSettlement(of: visit)
    #expect(try await office.debts() == [Visit.benefitFen + 30_000 - Visit.totalFen])
    #expect(office.todos == ["claim.owed"])
    try await office.bureau.step("void", visit.settlement, as: "insurance")
    #expect(try await office.debts().isEmpty)
  }
}
