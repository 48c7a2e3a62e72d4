import BuiltinContracts
import LedgerModel
import TestSupport
import Testing

/// What version 2 of the rules refuses of invoices, and version 1 does not.
struct InvoiceGuardTests {
  private static let versions = TestRules.all

  @Test("A unit's postings leave room for other units", arguments: versions)
  func postings(rules: UInt64) throws {
    var chain = try TestChain.pairs(rules: rules)
    try chain.given("hospital", chain.blue("1"))
    let fen = (0..<256).map { chain.post("1", 1, id: "x\($0)") }
    _ = try chain.commit([chain.transaction("employer", fen)])

    #expect(try chain.invoice("1").postedFen == 256)
    let refusal = try chain.refusal("fund", chain.post("1", 5_000))
    #expect(refusal == (rules == 1 ? "contract.too_large" : nil))
  }

  @Test("Leading zeros make no other invoice", arguments: versions)
  func spellings(rules: UInt64) throws {
    let spellings = ["0719279514", "719279514", "00719279514"]
    for first in spellings {
      var chain = try TestChain.pairs(rules: rules)
      try chain.given("hospital", chain.blue(first))
      try chain.given("hospital", chain.blue("5"))
      let others = spellings.filter { $0 != first }
      for put in [try chain.blue(others[0]), try chain.red(others[1], of: "5")] {
        #expect(try chain.refusal("hospital", put) == (rules == 1 ? nil : "record.conflict"))
      }
      #expect(try chain.refusal("hospital", chain.blue(first)) == "record.duplicate")
    }
  }

  @Test("An annulled invoice frees all spellings of its name")
  func annulled() throws {
    var chain = try TestChain.pairs()
    try chain.given("hospital", chain.blue("01"))
    try chain.givenAnnulment(of: TestChain.asset("01"))
    try chain.given("g-fund", chain.annul(TestChain.asset("01")))
    try chain.given("hospital", chain.blue("001"))
    #expect(try chain.refusal("hospital", chain.blue("01")) == "record.conflict")
  }

  @Test("A member without the index key names no subjects", arguments: versions)
  func subjects(rules: UInt64) throws {
    var chain = try TestChain.pairs(rules: rules)
    chain.timeMs += 2 * TestChain.hour
    try chain.given("newcomer", chain.blue("1") { $0.clearSubjects() })
    for put in [try chain.blue("2"), try chain.red("3", of: "1")] {
      #expect(try chain.refusal("newcomer", put) == (rules == 1 ? nil : "record.not_keeper"))
    }
  }

  @Test("A national invoice that states no settlement costs one more asset, which is only read")
  func lean() throws {
    let chain = try TestChain.pairs()
    let put = try chain.blue("0719279514")
    let calls = try BuiltinContracts.rules.methods("putBlue", of: "invoice").map {
      try $0.prepare(put.arguments)
    }
    #expect(calls[1].touches.count == calls[0].touches.count + 1)
    #expect(calls[1].derived { _ in nil }.isEmpty)
    let result = try chain.execute([chain.transaction("hospital", [put])])
    #expect(result.updates.count == 2)
  }
}
