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

/// A debt follows the bank's latest word, and a word without effect stops its treatment.
@Suite(.judged) struct BankWordTests {
  private static let recovery = "460000:Z1"

  private let visit = Visit(1)

  @Test("A bounced repayment restores the debt and the origin's posting, each time once")
  func restored() async throws {
    let office = try await repaid(rules: 4)
    for status in [.bounced, .bounced, .paid, .bounced] as [FundPaymentState.Status] {
      try await say(status, of: Self.recovery, in: office)
      let owed = status == .paid ? [] : [Visit.benefitFen]
      #expect(try await office.debts() == owed)
      #expect(try Array(office.nation.posted(visit).values) == owed)
      #expect(words(in: office).isEmpty)
    }
    try await office.bureau.withdraw(Self.recovery)
    #expect(try await office.bureau.claim(office.approve(visit.reissued))?.grantedFen == 0)
    #expect(try await office.debts().isEmpty)
  }

  @Test(
    "A reissue that was approved before the bounce is not ordered", arguments: [3, 4] as [UInt64])
  func approvedBefore(rules: UInt64) async throws {
    let office = try await repaid(rules: rules)
    let second = try await office.approve(visit.reissued)
    try await say(.bounced, of: Self.recovery, in: office)
    try await office.nation.upgrade()
    #expect(await code { try await office.pay(second) } == Self.unpaid(rules: rules))
    #expect(office.paid(to: visit.account) == Visit.benefitFen)
  }

  @Test("Without the files, only the days of care clear another invoice", arguments: [false, true])
  func daysOfCare(isOtherDay: Bool) async throws {
    let office = try await Office(rules: 3)
    office.nation.expectedFindings = [.noDebt]
    try await office.nation.publish()
    func approve(_ visit: Visit, on day: Int) async throws -> String {
      try await office.issue(
        visit.invoiceFile().replacing(
          "<BizCode>", with: "<MedicalDate>\(day)</MedicalDate><BizCode>"))
      return try await office.approve(office.nation.apply(visit, in: "hainan"))
    }
    let first = try await approve(visit, on: 20_250_701)
    try await office.pay(first)
    try await office.bureau.recover(
      Visit.benefitFen, of: first, from: visit.person, as: Self.recovery)
    try await office.collect(Self.recovery, from: visit)
    // The red invoice comes after the repayment, so the list of debts never has the claim.
    try await office.issue(visit.redFile())
    var later = Visit(2)
    later.person = visit.person
    let second = try await approve(later, on: isOtherDay ? 20_250_703 : 20_250_701)
    try await say(.bounced, of: Self.recovery, in: office)
    try await office.nation.upgrade()
    let refusal = await code { try await office.pay(second) }
    #expect(refusal == (isOtherDay ? nil : Self.unpaid(rules: 3)))
  }

  @Test("After the reissue was paid, the bounce makes the first payment a debt")
  func paidBefore() async throws {
    let office = try await repaid(rules: 4)
    try await office.pay(office.approve(visit.reissued))
    try await say(.bounced, of: Self.recovery, in: office)
    #expect(try await office.debts() == [Visit.benefitFen] && office.todos == ["claim.owed"])
  }

  @Test("Under version 3 the bounce is a to-do, and stops the reissue until it is evened out")
  func olderRules() async throws {
    let office = try await repaid(rules: 3)
    try await say(.bounced, of: Self.recovery, in: office)
    #expect(words(in: office) == ["-283.20"])
    try await office.nation.upgrade()
    try await office.record(visit.reissued)
    let second = try await office.nation.apply(visit.reissued, in: "hainan")
    #expect(await code { try await office.approve(second) } == "claim.bank_word")
    try await close(office.claim, by: -Visit.benefitFen, in: office)
    try await office.bureau.decide(second)
    try await office.nation.settle()
    try await office.pay(second)

    // The money is back, so the repeated word makes no debt.
    try await say(.bounced, of: Self.recovery, in: office)
    #expect(try await office.debts().isEmpty && words(in: office).isEmpty)
  }

  @Test("A claim of 0 ends the to-do, and the treatment is not paid again")
  func waived() async throws {
    let office = try await repaid(rules: 3)
    try await say(.bounced, of: Self.recovery, in: office)
    let facts: [String: Any] = [
      "business": "MANUAL", "agency": "bureau", "insurance": "310", "date": 20_251_109,
      "basis": "payment/\(try office.bureau.claim(Self.recovery)?.payment ?? "")",
    ]
    let name = "460000:W0"
    try await office.bureau.importClaim(
      ["name": name, "person": visit.person, "facts": facts], updates: false)
    try await office.bureau.assessAsAsked(name)
    try await office.bureau.step("review", Claims.asset(name), as: "review-1")
    try await office.bureau.approve(name)
    try await office.nation.upgrade()

    #expect(await code { _ = try await office.approve(visit.reissued) } == "claim.bank_word")
    #expect(words(in: office).isEmpty)
  }

  @Test(
    "Nor is it paid to the hospital while the patient has the money", arguments: [3, 4] as [UInt64])
  func settledAfterwards(rules: UInt64) async throws {
    let office = try await repaid(rules: rules)
    try await say(.bounced, of: Self.recovery, in: office)
    try await office.nation.upgrade()
    let settled = Visit(1, isSettled: true).reissued
    try await office.record(settled)
    let refusal = await code { _ = try await office.bureau.approveMonth(of: settled) }
    #expect(refusal?.contains("paid the patient") == true, "\(refusal ?? "approved")")
  }

  @Test("A repayment that bounces after the rest was written off is owed alone")
  func afterWriteOff() async throws {
    let office = try await repaid(10_000, rules: 4)
    try await writeOff(Visit.benefitFen - 10_000, in: office)
    try await say(.bounced, of: Self.recovery, in: office)
    #expect(try await office.debts() == [10_000] && words(in: office).isEmpty)
  }

  @Test(
    "A word that the bank takes back is not evened out, or is asked back", arguments: [false, true])
  func takenBack(isPaid: Bool) async throws {
    let office = try await owing(rules: 4)
    try await office.pay(office.approve(visit.reissued))
    try await say(.bounced, of: office.claim, in: office)
    let name = try await approveCorrection(of: office.claim, by: Visit.benefitFen, in: office)
    if isPaid { try await office.pay(name) }
    try await say(.paid, of: office.claim, in: office)
    #expect(words(in: office) == (isPaid ? ["-283.20"] : []))
    if isPaid {
      try await close(office.claim, by: -Visit.benefitFen, in: office)
    } else {
      #expect(await code { try await office.pay(name) } == "fund.not_approved")
    }
  }

  @Test("A word that version 3 stored takes effect when the bank repeats it after the move")
  func moved() async throws {
    let office = try await repaid(rules: 3)
    try await say(.bounced, of: Self.recovery, in: office)
    try office.nation.move("hainan", toRules: 4)
    #expect(try await office.debts().isEmpty && words(in: office) == ["-283.20"])
    try await say(.bounced, of: Self.recovery, in: office)
    #expect(try await office.debts() == [Visit.benefitFen] && words(in: office).isEmpty)
  }

  @Test("A payment that bounces after its set-off is owed to the patient")
  func afterSetOff() async throws {
    let office = try await owing(rules: 4)
    try await office.pay(office.approve(visit.reissued))
    try await say(.bounced, of: office.claim, in: office)
    #expect(words(in: office) == ["283.20"])
    try await close(office.claim, by: Visit.benefitFen, in: office)
  }

  @Test("A repayment that arrives after its RECOVERY has ended counts against the debt")
  func repaidAfterAll() async throws {
    let office = try await repaid(10_000, rules: 4)
    try await say(.bounced, of: Self.recovery, in: office)
    try await office.bureau.withdraw(Self.recovery)
    try await say(.paid, of: Self.recovery, in: office)
    #expect(words(in: office) == ["100.00"])
    let refusal = await code {
      _ = try await office.chain["insurance"].correct(
        claim: office.claim, AssessClaim(""), invoice: nil)
    }
    #expect(refusal == "claim.debt_first")
    let rest = Visit.benefitFen - 10_000
    try await office.bureau.recover(rest, of: office.claim, from: visit.person, as: "460000:Z2")
    try await office.collect("460000:Z2", from: visit)
    try await writeOff(10_000, in: office)
    #expect(try await office.debts().isEmpty && words(in: office).isEmpty)

    // A reissue sets off what was written off, so the fund owes that money again.
    _ = try await office.approve(visit.reissued)
    #expect(words(in: office) == ["100.00"])
  }

  @Test("A hospital's bounced repayment stops its month", arguments: [3, 4] as [UInt64])
  func hospital(rules: UInt64) async throws {
    let (office, visit) = (try await Office(rules: rules), Visit(1, isSettled: true))
    try await office.record(visit)
    let month = try await office.bureau.approveMonth(of: visit)
    try await office.pay(month)
    let facts: [String: Any] = [
      "business": "RECOVERY", "agency": "bureau", "insurance": "310", "date": 20_251_109,
      "institution": visit.hospital, "period": 202_507, "askedFen": -Visit.shareFen,
      "corrects": month,
    ]
    try await office.bureau.importClaim(["name": Self.recovery, "facts": facts], updates: false)
    try await office.bureau.assessAsAsked(Self.recovery)
    try await office.bureau.reviewMonth(Self.recovery, of: visit)
    try await office.bureau.approve(Self.recovery)
    try await office.bureau.pay([Self.recovery], in: office.nation)
    try await office.record(Visit(2, isSettled: true))
    let further = try await office.bureau.approveMonth(of: visit)
    try await say(.bounced, of: Self.recovery, in: office)
    #expect(try await office.debts() == (rules == 4 ? [Visit.shareFen] : []))
    #expect(words(in: office) == (rules == 4 ? [] : ["-236.89"]))
    try await office.nation.upgrade()
    // The RECOVERY is open again, so the hospital's account already stops the batch's review.
    let stop = await code { try await office.pay(further) }
    #expect(stop == Self.unpaid(rules: rules, otherwise: "fund.unadjusted"))
    try await office.record(Visit(3, isSettled: true))
    let refusal = await code { try await office.bureau.approveMonth(of: visit) }
    #expect(refusal == (rules == 4 ? nil : "claim.bank_word"))
    if rules == 3 { try await close(month, by: -Visit.shareFen, in: office) }
  }

  /// An approval from before the upgrade is checked again, so its batch stops before the order.
  private static func unpaid(rules: UInt64, otherwise code: String = "fund.not_approved")
    -> String
  {
    rules == 4 ? code : "fund.earlier_approval"
  }

  /// The first claim is paid, and its invoice reversed.
  private func owing(rules: UInt64) async throws -> Office {
    let office = try await Office(approving: visit, rules: rules)
    try await office.pay(office.claim)
    try await office.issue(visit.redFile())
    return office
  }

  private func repaid(_ fen: Int64 = Visit.benefitFen, rules: UInt64) async throws -> Office {
    let office = try await owing(rules: rules)
    try await office.bureau.recover(fen, of: office.claim, from: visit.person, as: Self.recovery)
    try await office.collect(Self.recovery, from: visit)
    try await office.nation.settle()
    return office
  }

  private func writeOff(_ fen: Int64, in office: Office) async throws {
    for member in ["insurance", "review-2"] {
      let session = office.chain[member]
      try await session.submit(session.writeOff(fen, of: office.claim, .of(member)))
    }
  }

  /// The bank corrects the result of a claim's newest payment.
  private func say(_ status: FundPaymentState.Status, of claim: String, in office: Office)
    async throws
  {
    let (bank, name) = (office.chain["bank"], try office.bureau.claim(claim)?.payment ?? "")
    let payment = try #require(try office.chain.value(FundPaymentState.self, Payments.asset(name)))
    try await bank.submit(
      bank.correct((name, status, "E-1", ""), in: payment.facts.batch, .of("bank")))
    try await office.nation.settle()
  }

  /// The handler makes the claim that evens a word out, twice, and two reviewers approve it.
  private func approveCorrection(of claim: String, by fen: Int64, in office: Office) async throws
    -> String
  {
    var (work, name) = (AssessClaim(""), "")
    work.decision = .of("insurance")
    for _ in 1...2 {
      let made = try await office.chain["insurance"].correct(claim: claim, work, invoice: nil)
      #expect(made.differenceFen == fen && ["", made.correction].contains(name))
      name = try #require(made.correction)
    }
    let payee = try PayeeEntry(claim: name, name: Visit.patientName, account: visit.account)
    for member in ["insurance", "review-1"] {
      try await office.chain[member].namePayees([payee], .of(member))
    }
    if fen > 0 {
      try await office.chain["review-1"].confirmBasis(ofClaims: [name], .of("review-1"))
    }
    try await office.bureau.step("review", Claims.asset(name), as: "review-1")
    try await office.bureau.approve(name)
    return name
  }

  /// The to-do stays until the money has moved.
  private func close(_ claim: String, by fen: Int64, in office: Office) async throws {
    let name = try await approveCorrection(of: claim, by: fen, in: office)
    try await office.nation.settle()
    #expect(words(in: office).count == 1)
    try await office.bureau.pay([name], in: office.nation)
    #expect(words(in: office).isEmpty)
  }

  /// The amounts that the to-dos about the bank's words name.
  private func words(in office: Office) -> [String] {
    office.nation.desk("hainan/insurance").todos.compactMap(\.failure)
      .filter { $0.code == "claim.bank_word" }.map(\.value)
  }
}
