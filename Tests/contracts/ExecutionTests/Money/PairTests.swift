import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import Testing

/// Reservations, pairs that differ, and the decisions about them.
struct PairTests {
  private var chain: TestChain

  init() throws { chain = try .pairs() }

  /// The invoice states a share of 70 yuan, and the settlement one of 60.
  private mutating func givenDiffering() throws {
    try chain.given("hospital", chain.settledBlue("1") { $0.settled.pooledFen = 7_000 })
    try chain.given("centre", chain.settle("1"))
  }

  @Test("A differing pair counts in no month and no claim, and its larger share limits postings")
  mutating func differing() throws {
    try givenDiffering()
    #expect(try chain.settlementState("1").pair.differing == ["pooledFen"])
    #expect(try chain.invoice("1").remainingFen == 3_000)
    #expect(try chain.refusal("handler", chain.claim("M", .month, 6_000)) == "claim.ledger_differs")
    try chain.givenReviewed(chain.claim("C", .scattered, 100, invoices: ["1"], settlements: ["1"]))
    try chain.given("handler", chain.post("1", 100, id: "460100:C"))
    #expect(try chain.refusal("second", chain.approve("C")) == "claim.invoice_differs")

    try chain.givenDecided(.accept, "1", "1")

    #expect(try chain.invoice("1").link.accepted == ["pooledFen"])
    #expect(try chain.invoice("1").remainingFen == 2_900)
    try chain.given("second", chain.approve("C"))
    try chain.givenApproved(chain.claim("M", .month, 6_000))
  }

  @Test("A month is not approved after one of its settlements has come to differ")
  mutating func lateDifference() throws {
    try chain.given("centre", chain.settle("1"))
    try chain.givenReviewed(chain.claim("M", .month, 6_000))
    try chain.given("hospital", chain.settledBlue("1") { $0.settled.pooledFen = 0 })
    #expect(try chain.refusal("second", chain.approve("M")) == "claim.ledger_differs")
    #expect(try chain.invoice("1").remainingFen == 4_000)
  }

  @Test("Nobody decides alone, nor confirms for a record of their own or of another organisation")
  mutating func fourEyes() throws {
    try chain.given("platform", chain.settledBlue("8") { $0.settled.pooledFen = 7_000 })
    try chain.given("centre", chain.settle("8"))
    let confirm = chain.decision("confirmDecision", .accept, "8", "8")
    try chain.given("centre-2", chain.decision("decide", .accept, "8", "8"))

    #expect(try chain.refusal("centre", confirm) == "record.same_member")
    #expect(try chain.refusal("platform", confirm) == "record.same_member")
    #expect(try chain.refusal("stray", confirm) == "contract.other_register")
    let other = chain.decision("confirmDecision", .release, "8", "8")
    #expect(try chain.refusal("first", other) == "settlement.not_proposed")
    #expect(try chain.claimableFen() == 0)
    try chain.given("first", confirm)
    #expect(try chain.claimableFen() == 6_000)
  }

  @Test("A second settlement of one invoice is held back until it is released or the first ends")
  mutating func second() throws {
    for number in ["1", "2", "3"] { try chain.given("centre", chain.settle(number, naming: "1")) }
    #expect(try chain.claimableFen() == 6_000)
    try chain.given("hospital", chain.blue("1"))
    #expect(try chain.settlementState("2").pair.differing == ["otherSettlement"])
    let accept = chain.decision("decide", .accept, "2", "1")
    #expect(try chain.refusal("centre", accept) == "settlement.other_invoice")

    try chain.givenDecided(.release, "2", "1")
    #expect(try chain.claimableFen() == 12_000)
    try chain.givenDecided(.release, "1", "1")
    try chain.given("patient", chain.reserve("3"))

    #expect(try chain.invoice("1").link.settlement == "460100:S3")
    #expect(try chain.claimableFen() == 18_000)
    #expect(try chain.refusal("patient", chain.reserve("1", invoice: "1")) == "record.duplicate")
  }

  @Test("One number in two regions counts once, unless two members accept both")
  mutating func numberTwice() throws {
    try chain.given("centre", chain.settle("1"))
    try chain.given("centre", chain.settle("1") { $0.draft.name = "460000:S1" })
    #expect(try chain.claimableFen() == 6_000)
    try chain.givenDecided(.accept, "460000:S1", "")
    #expect(try chain.claimableFen() == 12_000)
  }

  @Test("A revoked settlement keeps its number from another region, until two members decide")
  mutating func numberOfRevoked() throws {
    try chain.given("centre", chain.settle("1"))
    try chain.given("centre", chain.step("settlement", "revoke", TestChain.settlement("1").key))
    try chain.given("centre", chain.settle("1") { $0.draft.name = "460000:S1" })
    #expect(try chain.claimableFen() == 0)
    try chain.givenDecided(.accept, "460000:S1", "")
    #expect(try chain.claimableFen() == 6_000)
  }

  @Test("A second invoice of an agreeing settlement differs, and leaves the pair in its month")
  mutating func secondInvoice() throws {
    try chain.given("centre", chain.settle("1"))
    try chain.given("hospital", chain.settledBlue("1"))
    try chain.given(
      "hospital", chain.settledBlue("2") { ($0.settled.id, $0.settled.pooledFen) = ("S1", 0) })

    #expect(try chain.claimableFen() == 6_000)
    #expect(try chain.invoice("2").link.differing == ["otherInvoice"])
    #expect(try chain.invoice("2").remainingFen == 4_000)
    try chain.givenDecided(.release, "1", "2")
    #expect(try chain.invoice("2").remainingFen == 10_000)
    #expect(try chain.settlementState("1").invoice == "46060226:1")
  }

  @Test("An invoice that is issued again takes over the settlement of the reversed one")
  mutating func reissued() throws {
    try chain.given("centre", chain.settle("1", naming: "1"))
    try chain.given("hospital", chain.settledBlue("1"))
    try chain.given("hospital", chain.red("2", of: "1"))
    #expect(try chain.refusal("patient", chain.reserve("1")) == "record.duplicate")
    try chain.given("hospital", chain.settledBlue("3") { $0.settled.id = "S1" })
    #expect(try chain.settlementState("1").invoice == "46060226:3")
    #expect(try chain.claimableFen() == 6_000)
  }

  @Test("A settlement that comes after its invoice's reversal counts as one that came before")
  mutating func reversedFirst() throws {
    try chain.given("hospital", chain.blue("1"))
    try chain.given("hospital", chain.red("2", of: "1"))
    try chain.given("centre", chain.settle("1", naming: "1"))
    #expect(try chain.settlementState("1").invoice == "46060226:1")
    #expect(try chain.claimableFen() == 6_000)
  }

  @Test("The right invoice inherits the reservation of an annulled one")
  mutating func annulled() throws {
    try chain.given("hospital", chain.blue("1"))
    try chain.given("centre", chain.settle("1", naming: "1"))
    try chain.givenAnnulment(of: TestChain.asset("1"))
    try chain.given("g-fund", chain.annul(TestChain.asset("1")))
    try chain.given("hospital", chain.blue("1", 9_000))
    #expect(try chain.invoice("1").remainingFen == 3_000)
    #expect(try chain.claimableFen() == 0)
  }

  @Test("A settlement of another institution reserves nothing, and counts in no month")
  mutating func otherInstitution() throws {
    try chain.given("centre", chain.settle("9", naming: "1") { $0.facts.institution = "H9" })
    try chain.given("centre", chain.settle("1", naming: "1"))
    try chain.given("hospital", chain.blue("1"))
    #expect(try chain.settlementState("1").invoice == "46060226:1")
    #expect(try chain.settlementState("9").pair.differing == ["institution"])
  }

  @Test("The settlers of an invoice's region free it from another region's settlement")
  mutating func otherRegion() throws {
    try chain.given("hospital", chain.blue("1"))
    try chain.given(
      "rival",
      chain.settle("9", naming: "1") { call in
        (call.draft.name, call.draft.contents, call.draft.owner) = ("520100:S9", [], "")
      })
    #expect(try chain.invoice("1").remainingFen == 4_000)
    try chain.givenDecided(.release, "520100:S9", "1")
    #expect(try chain.invoice("1").remainingFen == 10_000)
  }

  @Test(
    "A differing settlement that ends frees its invoice", arguments: ["void", "revoke", "refund"])
  mutating func ended(step: String) throws {
    try chain.given("hospital", chain.blue("1", 9_000))
    try chain.given("centre", chain.settle("1", naming: "1"))
    try chain.given("centre", chain.step("settlement", step, "460100:S1"))
    #expect(try chain.invoice("1").remainingFen == 9_000)
    #expect(try chain.claimableFen() == 0)
  }

  @Test("A pair agrees again once the posting that left no room is revoked")
  mutating func unposted() throws {
    try chain.given("hospital", chain.blue("1"))
    try chain.given("employer", chain.post("1", 5_000))
    try chain.given("centre", chain.settle("1", naming: "1"))
    #expect(try chain.claimableFen() == 0)
    try chain.given("employer", chain.unpost("1"))
    try chain.given("patient", chain.reserve("1"))
    #expect(try chain.claimableFen() == 6_000)
  }

  @Test("The first link after an import succeeds, and a voucher's reserves an absent invoice")
  mutating func link() throws {
    try chain.givenSettledInvoice("1")
    #expect(try chain.refusal("patient", chain.link("1", with: "1")) == "record.duplicate")
    #expect(try chain.operations(TestChain.settlement("1")) == ["put", "link"])

    try chain.given("centre", chain.settle("2"))
    #expect(try chain.refusal("patient", chain.link("2", with: "2")) == "record.not_found")
    try chain.given("centre", chain.link("2", with: "2"))
    try chain.given("hospital", chain.blue("2"))
    #expect(try chain.invoice("2").remainingFen == 4_000)
  }

  @Test("Only what the hospital bears may be negative")
  mutating func shares() throws {
    let absurd = try chain.settle("1") {
      ($0.facts.pooledFen, $0.facts.cashFen) = (96_000, -89_000)
    }
    #expect(try chain.refusal("centre", absurd) == "settlement.share_outside")
    let cash = try chain.settle("1") { ($0.facts.cashFen, $0.facts.otherFen) = (-1, 1_001) }
    #expect(try chain.refusal("centre", cash) == "settlement.share_outside")
    try chain.given(
      "centre", chain.settle("1") { ($0.facts.cashFen, $0.facts.otherFen) = (1_500, -500) })

    var old = try TestChain.pairs(rules: 1)
    try old.given(
      "centre", old.settle("1") { ($0.facts.pooledFen, $0.facts.cashFen) = (96_000, -89_000) })
    try old.givenRules()
    #expect(try old.claimableFen() == 96_000)
    try old.given("patient", old.reserve("1"))
    #expect(try old.claimableFen() == 0)
  }

  @Test("Calls that name nothing, or nonsense, are refused")
  mutating func nonsense() throws {
    try givenDiffering()
    let names = ["", ":", "460100:S1", "46060226:1", String(repeating: "9", count: 300)]
    for (record, invoice) in names.flatMap({ name in names.map { (name, $0) } })
    where record != "460100:S1" && invoice != "46060226:1" || record == invoice {
      let link = SettlementLink.with { ($0.record, $0.invoice) = (record, invoice) }
      let decide = SettlementDecide.with {
        ($0.record, $0.invoice, $0.verdict) = (record, invoice, .release)
      }
      for request in [
        chain.call("settlement", "link", link), chain.call("settlement", "reserve", link),
        chain.call("settlement", "decide", decide),
      ] {
        #expect(try chain.refusal("centre", request) != nil, "\(record) \(invoice)")
      }
    }
  }
}
