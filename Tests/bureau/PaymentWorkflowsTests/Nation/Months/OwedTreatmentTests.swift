import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A patient was paid for 7 July, and owes because the invoice was reversed on 21 July.
@Suite(.judged) struct OwedTreatmentTests {
  private let visit = Visit(1)

  @Test("A changed total holds the month on the day of care or near the reversal, until a release")
  func changedTotal() async throws {
    let office = try await owing("hainan")
    let cases: [(isHeld: Bool, change: (inout Bill) -> Void)] = [
      (false, { $0.person = Visit(2).person }), (false, { $0.hospital = "H46010000099" }),
      (false, { $0.day = 20_250_710 }), (false, { $0.day = 20_250_731 }),
      (true, { _ in }), (true, { $0.day = 20_250_722 }),
      (false, { ($0.day, $0.discharged) = (20_250_722, 20_250_715) }),
      (true, { ($0.day, $0.discharged) = (20_250_731, 20_250_707) }),
    ]
    for (index, (isHeld, change)) in cases.enumerated() {
      try await settle(10 + index, in: office, change)
      #expect(try await holds(office.bureau) == isHeld, "case \(index)")
      guard isHeld else { continue }
      #expect(
        await office.nation.decide(.release, Visit(10 + index), invoice: visit.invoice.key) == nil)
      #expect(try await !holds(office.bureau), "case \(index)")
    }
  }

  @Test(
    "A debt to another province holds the hospital's month until it is repaid",
    arguments: [Visit.totalFen, 60_000])
  func otherProvince(totalFen: Int64) async throws {
    let office = try await owing("beijing")
    let care = Bureau(office.nation["hainan"])
    try await settle(10, in: office) { ($0.day, $0.home) = (20_250_710, "110100") }
    for bureau in [care, office.bureau] { #expect(try await !holds(bureau)) }
    try await settle(11, in: office) { ($0.totalFen, $0.home) = (totalFen, "110100") }
    let refusal = await code { _ = try await care.approveMonth(of: visit) }
    #expect(refusal?.contains("paid the patient") == true, "\(refusal ?? "approved")")
    for bureau in [care, office.bureau] { try await bureau.claimBetweenProvinces(7) }
    try await office.nation.settle()
    #expect(try await office.bureau.approveMonth(7, despiteDifferences: true).changedFen == 0)
    #expect(try office.bureau.claim("110000:QF-202507-310-460000-1")?.status == .assessed)

    try await office.bureau.recover(
      Visit.benefitFen, of: office.claim, from: visit.person, as: "110000:Z1")
    try await office.collect("110000:Z1", from: visit)
    try await office.nation.settle()
    #expect(try await !holds(care))
    try await care.approveMonth(7)
    try await office.nation.settle()
    #expect(try await office.bureau.approveMonth(7, despiteDifferences: true).changedFen == 40_000)
  }

  @Test(
    "A new invoice with another total holds the month of a reviewer who cannot open it",
    arguments: ["hainan", "beijing"])
  func newInvoice(creditor: String) async throws {
    let office = try await owing(creditor)
    let (care, bill) = (Bureau(office.nation["hainan"]), bill(10))
    var other = self.bill(11)
    other.day = 20_250_710
    try await office.nation.record(other)
    #expect(try await !holds(care))
    try await office.issue(bill.file.replacing(">V10<", with: ">YW1<"))
    try await office.nation.recordSettlement(of: bill)
    #expect(try await holds(care))
    #expect(try await office.nation["finance"]["finance"].ledger.debtList() == [visit.invoice])
    #expect(await office.nation.decide(.release, Visit(10), invoice: visit.invoice.key) == nil)
    #expect(try await !holds(care))
  }

  private func owing(_ province: String) async throws -> Office {
    let office = try await Office(approving: visit, in: province, rules: 4)
    try await office.pay(office.claim)
    try await office.issue(
      visit.redFile().replacing("<IssueDate>20250707", with: "<IssueDate>20250721"))
    return office
  }

  private func bill(_ number: Int) -> Bill {
    Bill(number, of: visit.person, fen: 60_000) {
      ($0.day, $0.care, $0.hospital) = (20_250_707, "门诊", visit.hospital)
      $0.funds = ["310100": 20_000]
    }
  }

  private func settle(_ number: Int, in office: Office, _ change: (inout Bill) -> Void) async throws
  {
    var bill = bill(number)
    change(&bill)
    try await office.nation.recordSettlement(of: bill)
    guard let day = bill.discharged else { return }
    let settler = office.nation["hainan"]["insurance"]
    let kept = try await settler.ledger.settlements(named: [bill.settlement])
    var stated = try #require(kept.first?.particulars)
    stated.careDate = day
    try await settler.submit(
      SettlementMethods.supply { ($0.record, $0.particulars) = (bill.settlement, stated) })
  }

  private func holds(_ bureau: Bureau) async throws -> Bool {
    try await bureau.month(7, as: "review-2").report().rows.compactMap(\.unreservedShareWait)
      .contains { "\($0)".contains("paid the patient") }
  }
}
