import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Synchronization
import Testing
import Wording

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

// Batches of the allowances that `approveAllowances` makes.
extension MemoryChain {
  static let payer = "9900000000000009"

  static func row(_ claim: Int, payment: String = "P", name: String? = nil, account: String? = nil)
    -> String
  {
    "\(payment)\(claim),C\(claim),\(name ?? "N\(claim)"),\(account ?? Self.account(claim)),\(100 + claim).00"
  }

  static func account(_ claim: Int) -> String { "990000000000010\(claim)" }

  /// The same row with the payee's bank, which a profile needs.
  static func routedRow(_ claim: Int) -> String { row(claim) + ",招商银行" }

  static func table(_ rows: [String]) -> [UInt8] {
    let bank = rows.first?.hasSuffix(",招商银行") == true ? ",开户行" : ""
    return Array(
      (["payment,claims,name,account,amount\(bank)"] + rows).joined(separator: "\n").utf8)
  }

  func generate(_ batch: String, _ rows: [String], payer: String? = payer) async throws {
    // Version 1 of the rules keeps no paying account.
    let payer = try await ledger.settings().has(.payeeChecks) ? payer : nil
    try await self["treasurer"].generate(
      batch: "460000:\(batch)", from: Self.table(rows),
      BatchTerms(bank: "bank", payer: payer, person: Bureau.staff("treasurer")))
  }

  func review(_ batch: String, _ step: String, as member: String, by person: String? = nil)
    async throws
  {
    let session = self[member]
    try await session.submit(
      session.review(
        batch: "460000:\(batch)", step: step, Decision(by: person ?? Bureau.staff(member))))
  }

  /// On a chain that needs the upgrade, an earlier release takes the last review.
  func approve(batch: String) async throws {
    let asset = Funds.asset("460000:\(batch)")
    try await step("accept", asset, as: "treasurer")
    try await review(batch, "review", as: "review-1")
    try await review(batch, "recheck", as: "review-2")
    try await attempt(
      { try await review(batch, "approve", as: "review-3") }, orCall: "approve", on: asset,
      as: "review-3")
  }

  /// Orders a batch as an earlier release did, if the chain needs the upgrade.
  func orderBeforeUpgrade(_ batch: String) async throws {
    let treasurer = self["treasurer"]
    let asset = Funds.asset("460000:\(batch)")
    let settings = try await ledger.settings()
    guard settings.needsUpgrade else { return }
    if !settings.has(.payeeChecks) {
      try await treasurer.submit(treasurer.addReader("bank", to: asset))
    }
    try await step("order", asset, as: "treasurer")
  }

  @discardableResult
  func order(
    _ batch: String, as member: String = "treasurer", format: BankOrder.Format = .text,
    profile: BankProfile? = nil, from account: String = payer, checksPayees: Bool = true
  ) async throws -> [UInt8] {
    var written: [UInt8] = []
    try await self[member].order(
      batch: "460000:\(batch)", as: format, profile: profile, from: account, over: nil, .of(member),
      checksPayees: checksPayees
    ) { file, _ in written = file }
    return written
  }

  /// Orders a batch in a format, with a profile where the format needs one.
  func order(_ batch: String, in format: BankOrder.Format) async throws -> [UInt8] {
    let cmb = """
      {"format": "cmb", "BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYTF", "BBKNBR": "75"}
      """
    let profile = format == .cmb ? try BankProfile(Array(cmb.utf8)) : nil
    return try await order(batch, format: format, profile: profile)
  }

  func batch(_ number: String) async throws -> FundState {
    try await ledger.existing(FundState.self, Funds.asset("460000:\(number)"))
  }

  func payment(_ number: String) async throws -> FundPaymentState {
    try await ledger.existing(FundPaymentState.self, Payments.asset("460000:\(number)"))
  }

  func claim(_ number: String) async throws -> ClaimState {
    try await ledger.existing(ClaimState.self, Claims.asset("460000:\(number)"))
  }
}

/// The reason with which a workflow objects.
func objection(of work: () async throws -> Void) async throws -> String {
  do { try await work() } catch let objection as Objection { return objection.description }
  return "none"
}
