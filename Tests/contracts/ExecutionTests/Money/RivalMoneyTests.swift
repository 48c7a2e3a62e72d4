import BuiltinContracts
import Cryptography
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

/// What takes more than one call, chain or block to try.
struct RivalMoneyTests {
  @Test("No end of a claim's posting is on its way to the origin before the posting is")
  func earlyEnd() throws {
    let history = try MoneyHistory(seed: 1, like: .money())
    let (channel, member) = (history.channels[0].back, history.agencies[0].members[0])
    let end = InvoiceRemoteUnpost.with {
      ($0.code, $0.number, $0.unit, $0.postingID) = (TestChain.code, "2", "fund", "460100:B1")
    }
    #expect(!channel.send("invoice.unpost", end, by: member))

    try history.post("2", 100, id: "460100:B1", on: 1, history.agencies[0])
    try channel.drain()
    let copy = history.chains[1]
    #expect(copy.call(member, copy.chain.unpost("2", id: "460100:B1")) != nil)
    #expect(channel.send("invoice.unpost", end, by: member))
    try channel.drain()
    #expect(try history.chains[0].chain.invoice("2").postings.isEmpty)
  }

  @Test("Calls that the block has no room for do not keep nodes deriving assets for nothing")
  func refusedWork() throws {
    var chain = try TestChain.money()
    try chain.givenApproved("1")
    try chain.given("treasurer", chain.generate("B", count: 1, 100))
    let large = try chain.add(Array(repeating: "1", count: 32), to: "B") {
      $0.claims = Array(repeating: "460100:1", count: 8)
    }
    let small = chain.take("fund", "revoke", "B")
    // Once the share is used, each large call is refused the 289 assets of its arguments.
    let transactions = [
      try chain.transaction("treasurer", Array(repeating: large, count: 80) + [small]),
      try chain.transaction("usurper", [chain.step("fund", "revoke", "520000:B")]),
    ]

    let codes = try chain.commit(transactions).transactions.map { $0.receipts.last?.refused?.code }

    #expect(codes == ["contract.assets_used", "record.not_found"])
    try chain.given("treasurer", small)
  }

  @Test("A batch is shown to its bank and its payer, and to no rival of either")
  func askers() throws {
    var chain = try TestChain.money()
    try chain.givenApproved("1")
    try chain.givenBatch("B", of: ["1"], .accepted)
    let standing = try Standing { chain.asset($0)?.value }
    func askers(_ asset: AssetID) throws -> [String] {
      let kind = try #require(BuiltinContracts.assets(in: asset.namespace))
      return try ["cashier", "bank", "other-bank", "usurper", "hospital"].filter {
        // A holder of the index key sees every record.
        var asker = try chain.member($0).wire
        asker.wrappedIndexKey = [UInt8]().data
        return kind.answers(
          .init(
            asker: try Member(asker), asset: asset, value: chain.asset(asset)?.value,
            standing: standing))
      }
    }
    for asset in [
      TestChain.asset("fund", "B"), TestChain.asset("payment", "B-1"),
      FundContract.payments(of: "460100:B", bank: "bank"),
    ] {
      #expect(try askers(asset) == ["cashier", "bank"], "\(asset)")
    }
    let readers = [String](repeating: "addReader", count: chain.has(.payees) ? 3 : 0)
    let terms = TestRules.version == 1 ? [] : ["setTerms"] + readers
    let trail = ["generate", "add"] + terms + ["accept"]
    #expect(try chain.operations(TestChain.asset("fund", "B")) == trail)
    #expect(try askers(TestChain.asset("claim", "1")) == ["cashier"])
    #expect(try askers(TestChain.asset("budget", "2026-310-special")) == ["cashier"])
  }

  @Test("Money moves only while the ministry's platform agrees, and the platform is told of it")
  func platform() throws {
    var chain = try TestChain.money()
    try chain.given("hospital", chain.blue("1"))
    try chain.givenReviewed(chain.claim("1", .scattered, 100, invoices: ["1"]))
    try chain.given("handler", chain.post("1", 100, id: "460100:1"))
    func answer(_ status: InvoicePlace.Status) throws {
      var invoice = try chain.invoice("1")
      (invoice.postings[0].place.name, invoice.postings[0].place.status) = ("ministry", status)
      chain.state.forge(TestChain.asset("1").indexKey(chain.suite), value: invoice.encoded)
    }

    try answer(.waiting)
    #expect(try chain.refusal("second", chain.approve("1")) == "claim.not_posted")
    try answer(.acknowledged)
    try chain.given("second", chain.approve("1"))
    try chain.givenVouched(for: "1")
    try answer(.disputed)
    try chain.given("treasurer", chain.generate("A", count: 1, 100))
    #expect(try chain.refusal("treasurer", chain.add(["1"], to: "A")) == "fund.not_approved")
    try answer(.acknowledged)
    try chain.givenPaid("1", in: "B")

    let due = try chain.invoice("1").dueReports(to: "ministry")
    #expect(due.map(\.messageType) == ["invoice.feedback"])
    let payment = try #require(due.first).entry.payment
    #expect(payment.transaction == "E1" && payment.amountFen == 100)
  }

  @Test("A recovery frees a claim's invoice only when the last fen is back")
  func recovered() throws {
    var chain = try TestChain.money()
    try chain.givenSettledInvoice("1")
    try chain.givenApproved(chain.claim("1", .scattered, 100, invoices: ["1"], settlements: ["1"]))
    try chain.givenPaid("1", in: "B")
    let unpost = chain.unpost("1", id: "460100:1")
    for (number, fen) in [("R1", 99), ("R2", 1)] as [(String, Int64)] {
      #expect(try chain.refusal("handler", unpost) == "record.in_use")
      try chain.givenApproved(chain.recovery(number, of: "1", fen))
      try chain.givenPaid(number, in: "B\(number)")
    }

    try chain.given("handler", unpost)
    try chain.given("centre", chain.take("settlement", "refund", "S1"))
    let bounce = try chain.correct("R2", in: "BR2", to: .bounced)
    // From version 2 on, the bank's word is recorded even where it cannot take effect.
    #expect(try chain.refusal("bank", bounce) == (TestRules.version == 1 ? "fund.corrected" : nil))
    #expect(try chain.payment("BR2-R2").hasUnapplied == (2...3).contains(TestRules.version))
    let claim = try chain.claimed("1")
    #expect(claim.status == (TestRules.version < 4 ? .recovered : .paid))
    guard TestRules.version >= 4 else { return }
    #expect(try claim.owedFen == 1 && chain.invoice("1").postings.map(\.claim) == ["460100:1"])
  }

  @Test(
    "Shares make the whole and none is negative, whatever the ratios", arguments: UInt64(1)...20)
  func shares(seed: UInt64) {
    var random = SeededGenerator(seed: seed)
    let cuts = ([0, 10_000] + (0..<random.number(0..<200)).map { _ in random.number(0..<10_001) })
      .sorted()
    let ratios = zip(cuts.dropFirst(), cuts).map { UInt32($0 - $1) }
    let fen = Int64(random.number(0..<300))
    let shares = StatementContract.shares(of: fen, by: ratios)
    #expect(shares.reduce(0, +) == fen && shares.allSatisfy { $0 >= 0 })
  }
}
