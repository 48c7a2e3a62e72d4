import BuiltinContracts
import Cryptography
import LedgerModel
import Testing
import Wire

/// Whom records concern: said by few, and seen by few.
struct RecordTests {
  private static func subjects(_ person: UInt8) -> RecordSubjects {
    var subject = RecordSubject()
    subject.tag = [UInt8](repeating: person, count: 32).data
    var subjects = RecordSubjects()
    subjects.subjects = [subject]
    return subjects
  }

  private static func list(_ person: UInt8) -> AssetID {
    Records.list(of: "invoice", tag: [UInt8](repeating: person, count: 32), year: 2_026)
  }

  private func attribute(_ number: String, to person: UInt8) -> Request {
    var call = RecordAttribute()
    call.record = TestChain.asset(number).key
    call.subjects = Self.subjects(person)
    return Request(method: "attribute", arguments: call.encoded)
  }

  /// An invoice of 100 yuan whose recorder could not say whom it concerns.
  private func givenUnattributed() throws -> TestChain {
    var chain = try TestChain()
    try chain.given(
      "hospital", chain.blue("1", owner: "relative") { $0.subjects = RecordSubjects() })
    return chain
  }

  @Test("Nothing is reimbursed before it is known for whom, and then the person's list has it")
  func attributed() throws {
    var chain = try givenUnattributed()
    let early = try chain.submit("fund", chain.post("1", 10))
    #expect(early.map(\.refused?.code) == ["record.no_subject"])

    try chain.given("relative", attribute("1", to: 7))

    #expect(try chain.totals(Self.list(7)).fen == [10_000])
    try chain.given("fund", chain.post("1", 10))
    #expect(try chain.operations(TestChain.asset("1")) == ["putBlue", "attribute", "post"])
  }

  @Test(
    "A wrong person is corrected by another member of who speaks for the invoice, not by rivals")
  func corrected() throws {
    var chain = try givenUnattributed()
    try chain.given("relative", attribute("1", to: 7))
    try chain.given("relative", chain.authorise("1", "employer"))
    try chain.given("relative", chain.authorise("1", "former"))
    let same = try chain.submit("relative", attribute("1", to: 8))
    #expect(same.map(\.refused?.code) == ["record.same_member"])
    let rival = try chain.submit("employer", attribute("1", to: 8))
    #expect(rival.map(\.refused?.code) == ["contract.other_register"])

    try chain.given("former", attribute("1", to: 8))

    #expect(try chain.totals(Self.list(7)).records == 0)
    #expect(try chain.totals(Self.list(8)).fen == [10_000])
  }

  @Test("Who has no index key, or may not read the record, says of nobody that it concerns them")
  func strangers() throws {
    var chain = try givenUnattributed()
    for member in ["hospital", "employer", "patient"] {
      let receipts = try chain.submit(member, attribute("1", to: 7))
      #expect(receipts.map(\.refused?.code) == ["record.not_keeper"], "\(member)")
    }
  }

  @Test("Thousands of persons in one call are refused before anybody looks for their lists")
  func many() throws {
    var chain = try givenUnattributed()
    var call = RecordAttribute()
    call.record = TestChain.asset("1").key
    call.subjects.subjects = (0..<8_000).map { number in
      var subject = RecordSubject()
      subject.tag = UInt32(number).bigEndianBytes.data
      return subject
    }
    let request = Request(method: "attribute", arguments: call.encoded)
    let method = try #require(InvoiceContract.contract.method("attribute"))
    let state = chain.asset(TestChain.asset("1"))
    #expect(
      try method.prepare(request.arguments).derived { _ in state.map(AssetValue.init) }.isEmpty)
    let receipts = try chain.submit("patient", request)
    #expect(receipts.map(\.refused?.code) == ["record.malformed"])
  }

  @Test("A red invoice of a later year, or another person's since, is annulled as any other")
  func annulled() throws {
    var chain = try TestChain()
    try chain.given("hospital", chain.blue("1") { $0.facts.issueDate = 20_251_231 })
    try chain.given("hospital", chain.red("2", of: "1"))
    let list = Records.list(of: "invoice", tag: [UInt8](repeating: 0x11, count: 32), year: 2_025)
    #expect(try chain.totals(list).records == 0)
    let record = "\(TestChain.asset("2"))"
    try chain.givenDecision("p", WireChange(.annulRecord(record)))
    try chain.endEpoch()
    var call = RecordAnnul()
    call.record = TestChain.asset("2").key

    try chain.given("g-fund", Request(method: "annul", arguments: call.encoded))

    #expect(try chain.totals(list).fen == [10_000])
  }

  @Test("What everybody may ask for lies in the first half of the index, and nothing else does")
  func halves() {
    let suite = SuiteID.intl.suite
    for kind in BuiltinContracts.all.flatMap(\.assets) {
      let asset = AssetID(namespace: kind.namespace, key: "k")
      #expect(kind.isPublic == asset.isPublic, "\(kind.namespace)")
      #expect((asset.indexKey(suite).bytes[0] < 0x80) == kind.isPublic)
    }
    #expect(Member.asset("m").indexKey(suite).bytes[0] < 0x80)
    #expect(Submission(member: "m", idempotencyKey: [1], suite: suite).indexKey.bytes[0] >= 0x80)
  }

  @Test("Neither values nor details of events have a person's tag")
  func closed() throws {
    var chain = try givenUnattributed()
    try chain.given("relative", attribute("1", to: 7))
    try chain.given("hospital", chain.blue("2") { $0.subjects = Self.subjects(7) })
    let tag = [UInt8](repeating: 7, count: 32)
    for number in ["1", "2"] {
      let asset = TestChain.asset(number)
      let state = try #require(chain.asset(asset))
      #expect(!state.value.contains(tag) && state.closed.contains(tag))
      for event in try chain.trail(asset) { #expect(!event.encoded.contains(tag)) }
    }
  }

  @Test("Equal closed parts of two assets have different digests")
  func unlinked() throws {
    let suite = SuiteID.intl.suite
    let keys = ["1", "2"].map { TestChain.asset($0).indexKey(suite) }
    #expect(suite.closedDigest([7], of: keys[0]) != suite.closedDigest([7], of: keys[1]))
    #expect(suite.closedDigest([], of: keys[0]) == .zero)
  }
}
