import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import TestSupport
import Testing

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// Hainan in a nation with all safeguards, and one patient who is enrolled there.
struct Province {
  let nation: Nation
  let bureau: Bureau
  let person = Visit(1).person
  /// In place of the policy DY.
  var policies: [String]?

  /// - Parameter rows: Those of the policy's table.
  init(
    _ rows: [String] = ["统筹,310,,,,,每次,0,,,80%"], enrolledIn insurance: String? = "310"
  )
    async throws
  {
    nation = try await Nation(
      needsEnrolments: true)
    bureau = Bureau(nation["hainan"])
    try await nation.publish(rows: rows)
    if let insurance { try await bureau.enter(.enrolment, insurance, for: .person(person)) }
  }

  var handler: Session { nation["hainan"]["insurance"] }

  /// Records a bill of the patient.
  @discardableResult
  func bill(_ fen: Int64, change: (inout Bill) -> Void = { _ in }) async throws -> Bill {
    let bill = Bill(
      nation["finance"].names(in: InvoiceContract.name).count + 1, of: person, fen: fen,
      change: change)
    try await nation.record(bill)
    return bill
  }

  /// Takes an assessed claim to its approval.
  func approve(_ name: String) async throws {
    try await bureau.pass(name)
    try await bureau.decide(name)
    try await nation.settle()
    try #require(try state(name).isGranted, "\(nation.desks.flatMap(\.todos))")
  }

  /// Claims a bill by the policy, up to the approval.
  @discardableResult
  func grant(_ bill: Bill) async throws -> (name: String, fen: Int64) {
    let name = try await bureau.submit(bill)
    try await bureau.assess(name) { $0.policies = policies ?? $0.policies }
    try await approve(name)
    return (name, try state(name).grantedFen)
  }

  /// The same up to the bank's answer.
  func pay(_ bill: Bill) async throws -> String {
    let name = try await grant(bill).name
    try await bureau.pay([name], in: nation)
    return name
  }

  func correct(_ name: String, invoice: String? = nil) async throws -> ClaimCorrection.Outcome {
    var correction = try await ClaimCorrection(of: name, in: handler)
    (correction.assessing.decision, correction.invoice) = (.of("insurance"), invoice)
    return try await correction.make()
  }

  /// Makes, approves and pays a correction.
  @discardableResult
  func settleDifference(of name: String, invoice: String? = nil) async throws -> Int64 {
    let outcome = try await correct(name, invoice: invoice)
    guard let made = outcome.correction else { return 0 }
    try await approve(made)
    if try state(made).status == .approved { try await bureau.pay([made], in: nation) }
    return outcome.differenceFen
  }

  func state(_ name: String) throws -> ClaimState { try nation.claim(name, on: "hainan") }

  func year(_ year: Int = 2_025) async throws -> YearReport {
    try await handler.year(year, of: AccountOwner.person(person), policies: ["460000:DY"])
  }

  /// The balance of the bank's payments.
  var paidFen: Int64 { bureau.lines.filter(\.isPaid).map(\.fen).sum }

  func postedFen(_ bill: Bill) throws -> Int64? {
    try nation["finance"].value(InvoiceState.self, Invoices.asset(bill.key))?.postedFen
  }
}
