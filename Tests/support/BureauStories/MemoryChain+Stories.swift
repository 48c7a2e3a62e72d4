import BuiltinContracts
import ChainWorkflows
import ClaimWorkflows
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import PaymentWorkflows
import RecordWorkflows
import TestSupport
import Testing

@testable import MemoryNation

// The states from which tests begin.
extension MemoryChain {
  /// The fund paid 161.09 of its 292.90 yuan, so 131.81 can be posted.
  static let invoice = (code: "46060225", number: "7766385917")
  static let invoiceAsset = InvoiceContract.asset(code: invoice.code, number: invoice.number)
  static let patient = "460107202101105065"

  func recordInvoice() async throws {
    let finance = self["finance"]
    let recorder = try await InvoiceRecorder(
      ledger, as: finance.identity, owner: "insurance", person: "", parser: InvoiceParser(),
      signers: ledger.invoiceSigners(), nowMs: clock.nowMs)
    let file = Checkout.fixtures.appending(path: "invoices/0011-blue-46060225-7766385917.xml")
    var outcomes: [String] = []
    try await recorder.record(FileList([file.path]).files) {
      outcomes += $0.map(\.outcome.rawValue)
    }
    try #require(outcomes == ["recorded"])
  }

  func invoiceState() async throws -> InvoiceState {
    try await ledger.existing(InvoiceState.self, Self.invoiceAsset)
  }

  /// Imports lines of JSON.
  func record<Kind: RecordDomain>(_ kind: Kind.Type, _ lines: [String]) async throws {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).jsonl")
    defer { try? FileManager.default.removeItem(at: file) }
    try Data(lines.joined(separator: "\n").utf8).write(to: file)
    try await record(kind, in: file, count: lines.count)
  }

  func record<Kind: RecordDomain>(_ kind: Kind.Type, in file: URL, count: Int) async throws {
    var records = RecordImport(
      try await RecordSubmitter<Kind>(
        ledger, as: self[Kind.recorder].identity, owner: nil, person: Bureau.staff(Kind.recorder),
        updates: false))
    let outcome = try await records.run(FileList([file.path]), reading: Kind.Reading())
    try #require(outcome.recorded == count, "\(outcome.refused)")
  }

  /// Approved allowances `C1` to `Cn`. Claim n grants 100 + n yuan to payee `Yn`.
  /// - Parameter vouches: Two members enter the account of `Nn`, and a second handler confirms the
  ///   basis.
  func approveAllowances(_ count: Int, vouches: Bool = true) async throws {
    try await record(
      Claims.self,
      (1...count).map { n in
        """
        {"name": "460000:C\(n)", "person": "X\(n)", "payee": "Y\(n)", "facts": {"business": \
        "ALLOWANCE", "agency": "insurance-bureau", "insurance": "310", "date": 20251009, \
        "askedFen": \(100 + n)00, "basis": "filing/460000:F\(n)"}}
        """
      })
    let names = (1...count).map { "460000:C\($0)" }
    let needsStaff = try await ledger.settings().safeguards.contains(.staff)
    func take(_ step: String, as member: String) async throws {
      _ = try await self[member].step(
        step, withClaims: names, needsStaff ? .of(member) : Decision()
      ) {
        Issue.record("\($0): \($1.sentence)")
      }
    }
    for step in ["accept", "assess"] { try await take(step, as: "insurance") }
    if vouches, try await ledger.settings().has(.payeeChecks) {
      let payees = try zip(1..., names).map {
        try PayeeEntry(claim: $1, name: "N\($0)", account: Self.account($0))
      }
      for member in ["insurance", "review-1"] {
        try await self[member].namePayees(payees, .of(member))
      }
      try await self["review-1"].confirmBasis(ofClaims: names, .of("review-1"))
    }
    try await take("review", as: "review-1")
    let reviewer = self["review-2"]
    for name in names {
      try await attempt(
        { try await reviewer.submit(reviewer.approve(claim: name, .of("review-2"))) },
        orCall: "approve", on: Claims.asset(name), as: "review-2")
    }
  }
}

/// The code with which the work is refused; `nil` if it is done.
func refusal(of work: () async throws -> Void) async throws -> String? {
  do { try await work() } catch LedgerClientFault.refused(let code, _, _, _) { return code }
  return nil
}
