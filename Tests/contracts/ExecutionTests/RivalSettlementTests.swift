import LedgerModel
import TestSupport
import Testing

@testable import BuiltinContracts

/// Settlements that differ from their invoices, and members who make use of that.
struct RivalSettlementTests {
  /// An invoice of 100 yuan that states no settlement, of which the fund paid 60.
  private func differing() throws -> TestChain {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1") { $0.facts.institutionName = "第一医院" })
    try chain.given(
      "centre",
      chain.settle("1") {
        ($0.facts.invoice, $0.facts.institutionName) = (TestChain.asset("1").key, "H")
      })
    try chain.given("centre", chain.link("1", with: "1"))
    try #require(try chain.invoice("1").link.differing == ["institutionName"])
    return chain
  }

  @Test("A second settlement does not hide what the fund paid by the first")
  func second() throws {
    var chain = try differing()
    try chain.given(
      "centre",
      chain.settle("2") {
        $0.facts.invoice = TestChain.asset("1").key
        ($0.facts.pooledFen, $0.facts.cashFen) = (0, 7_000)
      })
    let refused = try chain.submit("employer", chain.link("2", with: "1")).first?.refused
    #expect(refused?.code == "settlement.other_invoice")
    #expect(try chain.invoice("1").remainingFen == 4_000)
  }

  @Test("A settlement that differed holds nothing of the invoice after its end")
  func ended() throws {
    var chain = try differing()
    try chain.given("centre", chain.step("settlement", "void", TestChain.settlement("1").key))
    // From version 2 on, the settlement's end frees the invoice by itself.
    if TestRules.version == 1 { try chain.given("employer", chain.link("1", with: "1")) }
    #expect(try chain.invoice("1").remainingFen == 10_000)
  }

  @Test("A county's settlement needs the city to take its invoice only in version 1")
  func county() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.settledBlue("1") { $0.region = "460100" })
    try chain.given("centre", chain.settle("1") { $0.draft.name = "460105:S1" })
    let link = chain.link("1", with: "1") { $0.record = "460105:S1" }
    // From version 2 on, records of one institution pair by themselves, whatever their regions.
    if TestRules.version == 1 {
      #expect(try chain.refusal("employer", link) == "settlement.other_invoice")
      try chain.given("centre", link)
    }
    #expect(try chain.invoice("1").link.settlement == "460105:S1")
  }
}
