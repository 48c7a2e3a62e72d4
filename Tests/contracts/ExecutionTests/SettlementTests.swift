import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// Settlements: recorded once, compared with their invoices, and ended with them.
struct SettlementTests {
  private static let day = AssetID(
    namespace: "settlement.institution", key: "hospital-1:310:20260105")
  private static let person = Records.list(
    of: "settlement", tag: [UInt8](repeating: 0x11, count: 32), year: 2_026)

  @Test("A settlement is in the lists of its person and of its institution's day, until it ends")
  func lists() throws {
    var chain = try TestChain()
    try chain.given("centre", chain.settle("1"))
    try chain.given("centre", chain.settle("2"))
    let sums: [Int64] = [10_000, 6_000, 3_000, 1_000, 0, 4_000]
    for list in [Self.day, Self.person] {
      #expect(try chain.totals(list).fen == sums.map { 2 * $0 }, "\(list)")
    }

    try chain.given("centre", chain.step("settlement", "revoke", "460100:S1"))

    for list in [Self.day, Self.person] {
      #expect(try chain.totals(list).records == 1)
      #expect(try chain.totals(list).fen == sums)
      #expect(try chain.operations(list) == ["put", "put", "revoke"])
    }
  }

  @Test("An invoice and its settlement that agree name each other")
  func linked() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.settledBlue("1"))
    try chain.given("centre", chain.settle("1"))

    try chain.given("patient", chain.link("1", with: "1"))

    #expect(try chain.settlementState("1").invoice == "46060226:1")
    #expect(try chain.invoice("1").link.settlement == "460100:S1")
    #expect(try chain.invoice("1").link.differing.isEmpty)
    let again = try chain.submit("patient", chain.link("1", with: "1"))
    #expect(again.map(\.refused?.code) == ["record.duplicate"])
  }

  @Test("Each of the seven fields that differs is named, and the settlement stays without invoice")
  func mismatch() throws {
    let changes: [(String, (inout SettlementFacts) -> Void)] = [
      ("date", { $0.date += 1 }), ("institution", { $0.institution = "hospital-2" }),
      ("institutionName", { $0.institutionName = "第二医院" }),
      (
        "totalFen",
        {
          $0.totalFen += 1
          $0.cashFen += 1
        }
      ),
      (
        "pooledFen",
        {
          $0.pooledFen -= 1
          $0.cashFen += 1
        }
      ), ("selfPaidFen", { $0.selfPaidFen += 1 }),
    ]
    for (name, change) in changes {
      var chain = try TestChain()
      try chain.given("hospital", chain.settledBlue("1"))
      try chain.given("centre", chain.settle("1") { change(&$0.facts) })
      // From version 2 on, no settlement reserves another institution's invoice.
      let isLinked = TestRules.version == 1 || name != "institution"
      let code = try chain.refusal("patient", chain.link("1", with: "1"))
      #expect(code == (isLinked ? nil : "settlement.other_invoice"))
      #expect(try chain.invoice("1").link.differing == (isLinked ? [name] : []))
      #expect(try chain.settlementState("1").invoice.isEmpty)
    }
  }

  @Test("What the fund paid is reimbursed by nobody else, whoever says so first")
  func fundPaid() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.settledBlue("1"))
    let stated = try chain.submit("fund", chain.post("1", 4_001))
    #expect(stated.map(\.refused?.value) == ["4001, 4000 remain of 10000"])
    try chain.given("fund", chain.post("1", 4_000))

    // This invoice does not state it, but its settlement names it.
    try chain.given("hospital", chain.blue("2"))
    try chain.given("centre", chain.settle("2") { $0.facts.invoice = "46060226:2" })
    try chain.given("patient", chain.link("2", with: "2"))
    let linked = try chain.submit("fund", chain.post("2", 4_001))
    #expect(linked.map(\.refused?.code) == ["invoice.exceeds_remaining"])
  }

  @Test("A link that comes after more was reimbursed than the fund left says so")
  func late() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("fund", chain.post("1", 5_000))
    try chain.given("centre", chain.settle("1") { $0.facts.invoice = "46060226:1" })

    try chain.given("patient", chain.link("1", with: "1"))

    #expect(try chain.invoice("1").link.differing.contains("postings"))
  }

  @Test("Once its settlement is refunded, an invoice is only good to be reversed")
  func refunded() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.settledBlue("1"))
    try chain.given("centre", chain.settle("1"))
    try chain.given("patient", chain.link("1", with: "1"))

    try chain.given("centre", chain.step("settlement", "refund", "460100:S1", version: 1))

    let posted = try chain.submit("fund", chain.post("1", 100))
    #expect(posted.map(\.refused?.code) == ["invoice.settlement_ended"])
    try chain.given("hospital", chain.red("3", of: "1"))
    #expect(try chain.invoice("1").status == .reversed)
  }

  @Test("A settler of another province changes nothing about an invoice")
  func otherPlace() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("centre", chain.settle("1") { $0.facts.invoice = "46060226:1" })
    try chain.given("patient", chain.link("1", with: "1"))
    try chain.given(
      "rival",
      chain.settle("9") { call in
        call.draft.name = "520100:S9"
        call.draft.contents = []
        call.draft.owner = ""
        call.facts.invoice = "46060226:1"
        (call.facts.pooledFen, call.facts.cashFen) = (0, 7_000)
      })

    let refused = try chain.submit(
      "rival", chain.link("9", with: "1") { $0.record = "520100:S9" })

    #expect(refused.map(\.refused?.code) == ["settlement.other_invoice"])
    #expect(try chain.invoice("1").fundFen == 6_000)
  }

  @Test("An invoice that agrees with its settlement is not given another one")
  func second() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    for number in ["1", "2"] {
      try chain.given("centre", chain.settle(number) { $0.facts.invoice = "46060226:1" })
    }
    // This invoice does not state what its settlement does.
    try chain.given("patient", chain.link("1", with: "1"))
    #expect(try chain.invoice("1").link.differing.isEmpty)

    let refused = try chain.submit("patient", chain.link("2", with: "1"))

    #expect(refused.map(\.refused?.code) == ["settlement.other_invoice"])
  }

  @Test("Once a wrong settlement is annulled, its invoice takes the right one")
  func annulled() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.settledBlue("1"))
    try chain.given("centre", chain.settle("1"))
    try chain.given("patient", chain.link("1", with: "1"))
    try chain.givenDecision("p", WireChange(.annulRecord("settlement/460100:S1")))
    try chain.endEpoch()
    let annul = RecordAnnul.with { $0.record = "460100:S1" }
    try chain.given(
      "g-fund",
      Request(contract: SettlementContract.name, method: "annul", arguments: annul.encoded))

    try chain.given("centre", chain.settle("1"))
    try chain.given("patient", chain.link("1", with: "1"))

    #expect(try chain.settlementState("1").invoice == "46060226:1")
    try chain.given("fund", chain.post("1", 4_000))
  }

  @Test("The institution sees its settlements, and rivals see none")
  func readers() throws {
    // A holder of the index key, such as `employer`, sees every settlement.
    var chain = try TestChain { genesis in
      for index in genesis.members.indices where genesis.members[index].id == "clinic" {
        genesis.members[index].wrappedIndexKey = [UInt8]().data
      }
    }
    try chain.given("centre", chain.settle("1"))
    let asset = TestChain.settlement("1")
    let value = try #require(chain.asset(asset)?.value)
    var standing = Standing()
    standing.registers = chain.genesis.registers
    for (member, sees) in [
      ("hospital", true), ("centre-2", true), ("employer", true), ("clinic", false),
    ] {
      let question = AssetKind.Question(
        asker: try chain.member(member), asset: asset, value: value,
        standing: standing)
      #expect(BuiltinContracts.assets(in: "settlement")?.answers(question) == sees, "\(member)")
    }
  }
}
