import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Wire

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

// Money that moves after the first payment: corrections, bounces and clearings.
extension Bureau {
  /// `claim correct`.
  /// - Returns: The MAKE_UP or RECOVERY, if there is a difference.
  func makeCorrection(of claim: String, invoice: String? = nil) async throws -> String? {
    var correction = try await ClaimCorrection(of: claim, in: chain["insurance"])
    (correction.assessing.decision, correction.invoice) = (.of("insurance"), invoice)
    return try await correction.make().correction
  }

  /// The bank takes back its word that a claim's money has moved (退票).
  func bouncePayment(of claim: String) async throws {
    let (bank, name) = (chain["bank"], try self.claim(claim)?.payment ?? "")
    let batch = try chain.value(FundPaymentState.self, Payments.asset(name))?.facts.batch ?? ""
    try await bank.submit(bank.correct((name, .bounced, "E-1", ""), in: batch, .of("bank")))
    chain.backUp()
  }

  /// Takes the RECOVERY of a payment that the bank made besides a claim's grant into a batch.
  func collectSecondPayment(of claim: ClaimState, from visit: Visit) async throws {
    let name = chain.recordName("Z\(chain.names(in: Claims.name).count)")
    let facts: [String: Any] = [
      "business": "RECOVERY", "agency": "bureau", "insurance": "310",
      "date": chain["insurance"].today.number, "askedFen": -claim.paidTwiceFen,
      "basis": "payment/\(claim.overpaid.first ?? "")",
    ]
    try await importClaim(["name": name, "person": visit.person, "facts": facts], updates: false)
    try await assessAsAsked(name)
    try await namePayee(of: name, account: visit.account)
    try await step("review", Claims.asset(name), as: "review-1")
    try await approve(name)
    try await pick([name])
  }

  func claimsBetweenProvinces() throws -> [(name: String, state: ClaimState)] {
    try chain.records(ClaimState.self, Claims.name)
      .filter { $1.facts.business == .between && !$1.head.hasOrigin }
  }

  /// Claims the pooled fund's month with other provinces (跨省清算).
  @discardableResult
  func claimBetweenProvinces(_ number: Int) async throws -> MonthReport {
    var month = try month(number, as: "insurance")
    month.fund = .pooled
    return try await month.claimBetweenProvinces(
      in: String(chain.recordName("").prefix(6)), .of("insurance"))
  }

  /// States what a hospital is due for 2025. The hospital disputes a first sum, and lets the time
  /// for the second pass.
  /// - Returns: The basis of a CLEARING.
  func stateYear(of hospital: String, dueFen: Int64, in nation: Nation) async throws -> String {
    let (handler, asset) = (chain["insurance"], Statements.asset(chain.recordName("G")))
    try chain.decide([
      .with { ($0.setRegister.kind, $0.setRegister.organisation) = ("institution", "bank") }
    ])
    var call = StatementIssue()
    (call.draft.name, call.facts.sort) = (asset.key, .grouping)
    (call.facts.recipient, call.facts.insurance) = (hospital, "310")
    (call.facts.date, call.facts.period) = (handler.today.number, 202_512)
    call.facts.dueMs = handler.clock.nowMs() + 4 * 86_400_000
    call.facts.lines = [StatementLine("DRG", fen: dueFen - 1)]
    let issue = MethodHandle<StatementIssue>(StatementContract.contract, "issue")
    try await handler.submit(issue { $0 = call })
    try await step("dispute", asset, as: "bank")
    call.facts.lines = [StatementLine("DRG", fen: dueFen)]
    call.draft.version = try chain.value(StatementState.self, asset)?.head.version ?? 0
    let update = MethodHandle<StatementIssue>(StatementContract.contract, "update")
    try await handler.submit(update { $0 = call })
    nation.pass(seconds: 4 * 86_400)
    try await nation.settle()
    try await step("uphold", asset, as: "review-1")
    return "\(asset)"
  }

  /// Takes the CLEARING of a hospital's year to its approval.
  /// - Returns: Its name.
  func approveYear(of visit: Visit, on basis: String, askedFen: Int64) async throws -> String {
    let name = chain.recordName("QS")
    let facts: [String: Any] = [
      "business": "CLEARING", "agency": "bureau", "insurance": "310", "period": 202_512,
      "institution": visit.hospital, "date": chain["insurance"].today.number, "askedFen": askedFen,
      "basis": basis,
    ]
    try await importClaim(["name": name, "facts": facts], updates: false)
    try await assessAsAsked(name)
    try await reviewMonth(name, of: visit)
    try await approve(name)
    return name
  }
}
