import BuiltinContracts
import Cryptography
import LedgerModel
import Testing
import Wire

/// Who opens what is sealed in records says so first.
struct UseTests {
  private static let day: UInt64 = 24 * 3_600_000

  /// Whether nodes hand out an invoice's content to a member for the use, so long after it.
  private func opens(
    _ chain: TestChain, _ number: String, by member: String, after ms: UInt64 = 0
  ) throws -> Bool {
    let use = AuthorisationContract.asset(ofUse: TestChain.useName)
    let state = try #require(chain.asset(use))
    let kind = try #require(BuiltinContracts.assets(in: use.namespace))
    let content = try Digest(#require(chain.invoice(number).head.contents.first).attachment.octets)
    return kind.opens(
      state.value,
      AssetKind.Opening(
        member: member, record: TestChain.asset(number), content: try #require(content),
        timeMs: chain.timeMs + ms, isReader: true))
  }

  @Test("An opening is an event of each record, with why and by whom, and names no other record")
  func events() throws {
    var chain = try TestChain()
    let numbers = (1...64).map(String.init)
    for number in numbers { try chain.given("hospital", chain.blue(number)) }
    let before = try chain.invoice("7")

    try chain.given("patient", chain.use(numbers))

    for number in numbers {
      let event = try #require(try chain.trail(TestChain.asset(number)).last)
      #expect(event.operation == "use" && event.actor == "patient")
      let reason = try AuthorisationReason(strict: event.details, limit: 1_000)
      #expect(reason.purpose == "复核" && reason.operator == "17")
    }
    // Nothing of the record changed but the count.
    var after = try chain.invoice("7")
    #expect(after.head.openings.map(\.count) == [1])
    after.head.openings = []
    #expect(after.encoded == before.encoded)
    #expect(try chain.operations(TestChain.payer).count == 64)
    #expect(try chain.operations(AuthorisationContract.asset(ofUse: TestChain.useName)) == ["use"])
  }

  @Test("An invoice is locked, posted and reversed as if nobody had opened it")
  func undisturbed() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    let again = chain.use(["1", "2"]) { $0.name = String(repeating: "b", count: 32) }
    let receipts = try chain.commit([
      chain.transaction("patient", [chain.use(["1"])]),
      chain.transaction("fund", [chain.post("1", 10)]),
      chain.transaction("fund", [chain.unpost("1")]),
      chain.transaction("hospital", [chain.red("2", of: "1")]),
      chain.transaction("patient", [again]),
    ]).transactions.flatMap(\.receipts)
    #expect(receipts.compactMap(\.refused) == [])
    #expect(
      try chain.operations(TestChain.asset("1")) == [
        "putBlue", "use", "post", "unpost", "reverse", "use",
      ])
  }

  @Test("A use opens its records to its member for a day, and nothing to anybody else")
  func judged() throws {
    var chain = try TestChain()
    for number in ["1", "2"] { try chain.given("hospital", chain.blue(number)) }
    try chain.given("patient", chain.use(["1"]))

    #expect(try opens(chain, "1", by: "patient"))
    #expect(try opens(chain, "1", by: "patient", after: Self.day - 10))
    #expect(try !opens(chain, "1", by: "patient", after: Self.day))
    #expect(try !opens(chain, "2", by: "patient"))
    #expect(try !opens(chain, "1", by: "relative"))
  }

  @Test("Who opened an invoice does not open another one that got its name")
  func replaced() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    try chain.given("patient", chain.use(["1"]))
    try chain.givenDecision("p", WireChange(.annulRecord("\(TestChain.asset("1"))")))
    try chain.endEpoch()
    var annul = RecordAnnul()
    annul.record = TestChain.asset("1").key
    try chain.given("g-fund", Request(method: "annul", arguments: annul.encoded))
    let file = Array("of another patient".utf8)
    let sealed = try chain.sealed(file, owner: "patient")
    var right = try chain.blue("1") { $0.content = sealed }
    right.contents = [file]
    try chain.given("hospital", right)

    #expect(try !opens(chain, "1", by: "patient"))
  }

  @Test("An organisation cannot fill a block with records to open, and others still open theirs")
  func budget() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1"))
    let many = (0..<AuthorisationContract.Limit.records).map { "x\($0)" }
    let most = Limits.assetsOfOrganisation / many.count

    let receipts = try chain.commit([
      chain.transaction("fund", [Request](repeating: chain.use(many), count: most)),
      chain.transaction("fund-2", [chain.use(many)]),
      chain.transaction("employer", [chain.use(many)]),
      chain.transaction("patient", [chain.use(["1"])]),
    ]).transactions.flatMap(\.receipts)

    let codes = receipts.map(\.refused?.code)
    #expect(codes.prefix(most).allSatisfy { $0 == "authorisation.cannot_open" })
    #expect(
      codes.dropFirst(most) == ["contract.assets_used", "authorisation.cannot_open", nil])
  }
}
