import Cryptography
import Testing
import Wire

@testable import BuiltinContracts
@testable import LedgerModel

/// Members are rivals: each range of invoices has one organisation that speaks for it.
struct RegisterTests {
  /// An invoice of the range that hospital-2 has, in its region.
  private static let clinicCode = "46070001"

  private func clinicBlue(_ chain: TestChain, code: String = clinicCode) throws -> Request {
    try chain.blue("9") {
      $0.facts.code = code
      $0.facts.region = "460201"
    }
  }

  @Test("An issuer records invoices of its own range, and none of another hospital's")
  func recording() throws {
    var chain = try TestChain()
    try chain.given("clinic", clinicBlue(chain))

    let taken = try chain.submit("clinic", clinicBlue(chain, code: TestChain.code))

    #expect(taken.map(\.refused?.code) == ["contract.other_register"])
    #expect(taken.map(\.refused?.value) == ["46060226:9, of hospital-1"])
  }

  @Test("A rival issuer does not reverse an invoice with a red one of its own numbers")
  func reversing() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))

    let red = try chain.submit(
      "clinic",
      chain.red("2", of: "1") {
        $0.facts.code = Self.clinicCode
        $0.facts.region = "460201"
      })

    #expect(red.map(\.refused?.field) == ["blue"])
    #expect(red.map(\.refused?.value) == ["46060226:1, of hospital-1"])
    #expect(try chain.invoice("1").status != .reversed)
  }

  @Test("Who gets a range by a joint decision succeeds its former holder")
  func succession() throws {
    var chain = try TestChain()
    try chain.given("clinic", clinicBlue(chain))
    try chain.givenDecision("p", .register(.invoices("4607", "hospital-1")))
    try chain.endEpoch()

    let former = try chain.submit("clinic", clinicBlue(chain, code: "46070002"))
    let paper = chain.exchangePaper("9") { $0.code = Self.clinicCode }
    let successor = try chain.submit("clinic", paper)

    #expect(former.map(\.refused?.code) == ["contract.other_register"])
    #expect(successor.map(\.refused?.value) == ["46070001:9, of hospital-1"])
  }

  @Test("Where invoices are recorded stays for good; only unnamed ranges go to another chain")
  func origin() throws {
    var registry = try TestChain().registry()
    let other = [UInt8](repeating: 7, count: 32)
    registry.chains[TrustedChain.asset(other).key] = WireChainRecord()
    func apply(_ record: WireRegister) throws(Refusal) {
      _ = try registry.apply(.register(record), field: "change")
    }

    for prefix in ["4607", "46070001", ""] {
      let refusal = #expect(throws: Refusal.self) {
        try apply(.invoices(prefix, "", chain: other))
      }
      #expect(refusal?.code == .otherOrigin)
    }
    try apply(.invoices("12", "", chain: other))
    let back = #expect(throws: Refusal.self) { try apply(.invoices("12", "hospital-1")) }
    #expect(back?.code == .otherOrigin)
    let unknown = #expect(throws: Refusal.self) {
      try apply(.invoices("13", "", chain: [UInt8](repeating: 8, count: 32)))
    }
    #expect(unknown?.code == .unknownSubject)
    #expect(registry.registers.register(InvoiceContract.name, for: "1299:1")?.chain.octets == other)
    #expect(
      registry.registers.register(InvoiceContract.name, for: "1399:1")?.organisation == "hospital-1"
    )
  }
}

/// What a culprit did can be lifted: without its key, and without waiting for ever.
struct SuspensionTests {
  @Test("A lock of a suspended organisation holds nothing")
  func lock() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("employer", chain.lock("1", until: chain.timeMs + 600_000))
    #expect(try chain.submit("fund", chain.post("1", 1)).map(\.isDone) == [false])

    try chain.givenDecision("p", WireChange(.suspendOrganisation("employer")))
    try chain.endEpoch()

    #expect(try chain.submit("fund", chain.post("1", 1)).map(\.isDone) == [true])
  }

  @Test("The successor of an organisation revokes its postings and releases its locks")
  func successor() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("employer", chain.post("1", 1))
    try chain.given("employer", chain.lock("1", until: chain.timeMs + 600_000))
    let early = try chain.submit("fund", chain.unpost("1"))
    #expect(early.map(\.refused?.code) == ["invoice.posting_not_found"])

    try chain.givenDecision("p", .register(.successor(of: "employer", "fund")))
    try chain.endEpoch()

    try chain.given("fund", chain.unlock("1"))
    try chain.given("fund", chain.unpost("1"))
    try chain.given("hospital", chain.red("2", of: "1"))
  }
}

/// Wrong records are corrected by joint decision, and by nothing less.
struct AnnulmentTests {
  private static let record = "invoice/\(TestChain.code):1"

  private func annul(_ number: String = "1") -> Request {
    var call = RecordAnnul()
    call.record = TestChain.asset(number).key
    return Request(method: "annul", arguments: call.encoded)
  }

  @Test("A decision annuls an invoice once; its name is then free for the right one")
  func life() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    let early = try chain.submit("g-fund", annul())
    #expect(early.map(\.refused?.code) == ["contract.not_decided"])
    try chain.givenDecision("p", WireChange(.annulRecord(Self.record)))
    try chain.endEpoch()

    try chain.given("g-fund", annul())

    let used = try chain.submit("fund", chain.post("1", 1))
    #expect(used.map(\.refused?.code) == ["record.not_found"])
    try chain.given("hospital", chain.blue("1", 777))
    #expect(try chain.invoice("1").facts.amountFen == 777)
    #expect(
      try chain.operations(TestChain.asset("1")) == ["putBlue", "annul", "putBlue"])
    #expect(try chain.operations(TestChain.payer) == ["putBlue", "annul", "putBlue"])
    let again = try chain.submit("g-fund", annul())
    #expect(again.map(\.refused?.code) == ["contract.not_decided"])
  }

  @Test("What others rest on is not annulled: a posting, and a reversal before its red invoice")
  func inUse() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("fund", chain.post("1", 1))
    try chain.givenDecision(
      "p", WireChange(.annulRecord(Self.record)),
      WireChange(.annulRecord("invoice/\(TestChain.code):2")))
    try chain.endEpoch()
    #expect(try chain.submit("g-fund", annul()).map(\.refused?.code) == ["invoice.posted"])
    try chain.given("fund", chain.unpost("1"))
    try chain.given("hospital", chain.red("2", of: "1"))
    #expect(try chain.submit("g-fund", annul()).map(\.refused?.code) == ["invoice.red_flushed"])

    try chain.given("g-fund", annul("2"))

    #expect(try chain.invoice("1").status != .reversed)
    try chain.given("fund", chain.post("1", 10_000))
  }
}
