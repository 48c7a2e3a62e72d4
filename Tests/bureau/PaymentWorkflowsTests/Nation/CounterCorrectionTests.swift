import BuiltinContracts
import Documents
import LedgerClient
import LedgerModel
import Testing

@testable import BureauStories
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A returned claim is corrected under its number, and a claim that no catalogue divides is typed.
@Suite(.judged) struct CounterCorrectionTests {
  private static let name = "460000:C1"

  private let first = Visit(1)
  private let second = Visit(2)

  @Test("An invoice is taken out, and the payee stays", arguments: [2, 3] as [UInt64])
  func takenOut(rules: UInt64) async throws {
    let nation = try await nation(rules: rules)
    let both = try first.application(
      in: "hainan", with: ["invoices": [first.invoice.key, second.invoice.key]])
    let counter = nation.counter(Self.name, in: "hainan", as: "insurance")
    try await counter.submit(both, granting: (calculated(both, counter), nil))
    let before = try nation.claim(Self.name, on: "hainan")
    let version = try await giveBack(Self.name, nation)
    #expect(try await counter.inspect().applicant?.identityNumber == first.person)

    let stranger = ["name": "王五", "account": "9900000000000666"]
    let one = try first.application(in: "hainan", with: ["payee": stranger])
    for _ in 0..<2 {
      try await counter.correct(
        by: one, keepsPayee: true, granting: (Visit.benefitFen, nil), basedOn: version)
    }
    let after = try nation.claim(Self.name, on: "hainan")
    #expect(after.status == .assessed && after.facts.invoices == [first.invoice.key])
    #expect(after.grantedFen == Visit.benefitFen && after.head.contents.count == 1)
    #expect(after.payee.commitment == before.payee.commitment && after.payee.confirmedBy.isEmpty)

    // A colleague's page from before changes nothing.
    let stale = await code {
      try await counter.correct(
        by: one, keepsPayee: false, granting: (Visit.benefitFen, nil), basedOn: version)
    }
    #expect(stale == "record.newer_version")
  }

  @Test("Another account needs the reviewer's own entry again", arguments: [2, 3] as [UInt64])
  func otherAccount(rules: UInt64) async throws {
    let nation = try await nation(rules: rules)
    let name = try await nation.apply(first, in: "hainan")
    let version = try await giveBack(name, nation)
    let other = ["name": Visit.patientName, "account": "9900000000000666"]
    try await nation.counter(name, in: "hainan", as: "insurance").correct(
      by: first.application(in: "hainan", with: ["payee": other]), keepsPayee: false,
      granting: (Visit.benefitFen, nil), basedOn: version)
    try await nation.settle()
    let claim = try nation.claim(name, on: "hainan")
    #expect(claim.status == .assessed && claim.facts.business == .remote)
    #expect(claim.head.contents.count == 1 && claim.payee.confirmedBy.isEmpty)
    #expect(try await nation.counter(name, in: "hainan", as: "review-1").inspect().payee == nil)
  }

  @Test("A correction keeps its patient, and is only for a returned claim")
  func refused() async throws {
    let nation = try await nation(rules: 3)
    let counter = nation.counter(Self.name, in: "hainan", as: "insurance")
    let own = try first.application(in: "hainan")
    try await counter.submit(own, granting: (Visit.benefitFen, nil))
    let version = try nation.claim(Self.name, on: "hainan").head.version
    func correct(_ application: Application) async throws -> String? {
      await code {
        try await counter.correct(
          by: application, keepsPayee: true, granting: (Visit.benefitFen, nil), basedOn: version)
      }
    }
    #expect(try await correct(own) == "record.wrong_status")
    #expect(try await correct(Visit(3).application(in: "hainan")) == "application.other_payer")
  }

  @Test("Without catalogue and policy, only an amount with a reason goes on, within the invoice")
  func byHand() async throws {
    let nation = try await Nation()
    try await nation.record(invoice: first.invoiceFile())
    try await nation.settle()
    let counter = nation.counter(Self.name, in: "hainan", as: "insurance")
    let application = try first.application(in: "hainan")
    let total = try await counter.calculate(application).facts.totalFen
    #expect(
      await code { try await counter.submit(application, granting: (100, nil)) }
        == "application.no_catalogue")
    #expect(
      await code { try await counter.submit(application, granting: (total + 1, "清单")) }
        == "claim.sums_differ")
    #expect(try Bureau(nation["hainan"]).claim(Self.name) == nil)
    try await counter.submit(application, granting: (100, "清单"))
    let claim = try nation.claim(Self.name, on: "hainan")
    #expect(claim.status == .assessed && claim.grantedFen == 100)
    #expect(try await nation.counter(Self.name, in: "hainan", as: "review-1").inspect().isTyped)
  }

  private func nation(rules: UInt64) async throws -> Nation {
    let nation = try await Nation(rules: Nation.everywhere(rules))
    try await nation.publish()
    var second = second
    second.person = first.person
    for visit in [first, second] { try await nation.record(invoice: visit.invoiceFile()) }
    try await nation.settle()
    return nation
  }

  private func calculated(_ application: Application, _ counter: Counter) async throws -> Int64 {
    try #require(await counter.calculate(application).calculation).assessment.grantedFen
  }

  /// - Returns: The claim's version afterwards.
  private func giveBack(_ name: String, _ nation: Nation) async throws -> UInt32 {
    try await Bureau(nation["hainan"]).step("return", Claims.asset(name), as: "review-1")
    return try nation.claim(name, on: "hainan").head.version
  }
}
