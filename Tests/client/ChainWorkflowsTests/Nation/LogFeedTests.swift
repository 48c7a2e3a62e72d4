import BuiltinContracts
import ChainWorkflows
import Clocks
import LedgerModel
import LedgerStore
import LightVerifier
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire

@testable import Flows
@testable import LedgerClient
@testable import MemoryNation

/// A process with its own feed, beside a nation in which two invoices were recorded at finance.
private struct Rig {
  let nation: Nation
  let chain: MemoryChain
  let line: Line
  let feed: LogFeed
  let visits = [Visit(1), Visit(2)]

  init() async throws {
    // A member of another organisation sees only the invoices that it may read.
    nation = try await Nation { manifest in
      let province = try #require(manifest.chains[0].participants)
      manifest.chains[2].participants?.organisations += province.organisations.suffix(1)
      manifest.chains[2].participants?.members += province.members.filter {
        $0.organisation == "bank"
      }
    }
    for visit in visits { try await nation.record(invoice: visit.invoiceFile()) }
    chain = nation["finance"]
    line = Line(to: chain)
    feed = LogFeed(line.ledger())
  }

  func member(_ id: String) -> (feed: MemberFeed, session: Session) {
    let identity = chain[id].identity
    let asker = Asker(nowMs: chain.clock.nowMs) { identity }
    let member = MemberFeed(of: asker, in: feed, namespaces: ["invoice"])
    let ledger = feed.ledger.asked(by: asker).readingOnce(in: member)
    return (member, Session(ledger, as: identity, clock: chain.clock))
  }

  func requests(of work: () async throws -> Void) async throws -> [String] {
    line.requests.value = []
    try await work()
    return line.requests.value
  }

  func letRead(_ member: String, _ visit: Visit) async throws {
    try await chain["finance"].submit(chain["finance"].addReader(member, to: visit.invoice))
  }
}

extension MemberFeed {
  fileprivate func page(from position: UInt64, for name: String = "a") async throws -> EventPage {
    try await log.page(PageRequest(for: name, from: position) { _ in true })
  }
}

@Suite("The feed of a process", .judged) struct LogFeedTests {
  @Test("Members with different rights share the header, and no page or value")
  func rights() async throws {
    let rig = try await Rig()
    let (owner, other) = (rig.member("finance"), rig.member("bank"))
    let invoices = rig.visits.map(\.invoice)
    let requests = try await rig.requests { () async throws in
      for name in ["a", "b", "c"] {
        #expect(try await owner.feed.page(from: 0, for: name).events.assets == invoices)
        #expect(try await other.feed.page(from: 0, for: name).events.isEmpty)
      }
    }
    #expect(requests.filter { $0 != "/v1/epochs" } == Array(repeating: "/v1/log/pages", count: 3))
    #expect(try await owner.session.visible(invoices).values.count == 2)
    #expect(try await other.session.visible(invoices).values.isEmpty)
  }

  @Test("A reader who is removed between two pages gets no event and no value afterwards")
  func removedReader() async throws {
    let rig = try await Rig()
    let (reader, owner, visit) = (rig.member("bank"), rig.chain["finance"], Visit(1))
    try await rig.letRead("bank", visit)
    let first = try await reader.feed.page(from: 0)
    #expect(first.events.assets == [visit.invoice])
    #expect(try await reader.session.visible([visit.invoice]).values.count == 1)
    try await owner.submit(owner.removeReader("bank", from: visit.invoice))
    try await rig.feed.look(for: reader.feed)
    let second = try await reader.feed.page(from: first.next)
    #expect(second.next > first.next && second.events.isEmpty)
    #expect(try await reader.session.visible([visit.invoice]).values.isEmpty)
  }

  @Test("A suspended member gets no page, and holds up no other")
  func suspended() async throws {
    let rig = try await Rig()
    let chain = rig.chain
    // A chain in memory does not check the standing of its callers.
    let connection = NodeConnection { (path, body, member, known) throws(ClientFault) in
      guard member != "bank" else { throw .refusing("registry.member_suspended", 403) }
      return try chain.node.answer(path, body ?? [], for: member, knowing: known)
    }
    let feed = LogFeed(RemoteLedger(connection: connection, genesis: chain.ledger.genesis))
    let members = ["bank", "finance"].map {
      MemberFeed(of: rig.member($0).feed.asker, in: feed, namespaces: ["invoice"])
    }
    let start = try await feed.look().logSize
    try await rig.nation.record(invoice: Visit(4).invoiceFile())
    try await feed.look(for: members[0])
    await #expect(throws: LedgerClientFault.self) { try await members[0].page(from: start) }
    #expect(try await members[1].page(from: start).events.assets == [Visit(4).invoice])
  }

  @Test("A value is read once for each state, and the registry once for each epoch")
  func readOnce() async throws {
    let rig = try await Rig()
    let (session, invoice) = (rig.member("finance").session, Visit(1).invoice)
    func read() async throws -> Int {
      try await rig.feed.look()
      return try await rig.requests { () async throws in
        for _ in 0..<3 {
          let state = try await session.ledger.message(InvoiceState.self, of: invoice).message
          #expect(state == (try rig.chain.value(InvoiceState.self, invoice)))
          let member = try await session.ledger.member("bank")
          #expect(member == (try await rig.chain.ledger.member("bank")))
        }
      }.count
    }
    #expect(try await [read(), read()] == [2, 0])
    try await rig.letRead("bank", Visit(1))
    #expect(try await [read(), read()] == [1, 0])
    try rig.chain.decide([.with { $0.suspendMember = "bank" }])
    #expect(try await [read(), read()] == [2, 0])

    rig.chain.isAway = true
    _ = try? await rig.feed.look()
    await #expect(throws: LedgerClientFault.self) { try await session.ledger.member("bank") }
  }

  @Test("A member reads anew after its own submission, also if no answer came")
  func lostAnswer() async throws {
    let rig = try await Rig()
    let (session, invoice) = (rig.member("finance").session, Visit(1).invoice)
    try await rig.feed.look()
    let plan = try await session.addReader("bank", to: invoice)
    rig.line.breakAtSubmission(for: 3)
    await #expect(throws: LedgerClientFault.self) { try await session.submit(plan) }
    let state = try await session.ledger.message(InvoiceState.self, of: invoice).message
    #expect(state?.head.readers.map(\.member) == ["bank"])
  }

  @Test("A restore ends the run with its pages and values", arguments: [0, 1, 3])
  func restored(newInvoices: Int) async throws {
    let rig = try await Rig()
    let member = rig.member("finance")
    rig.chain.backUp()
    let kept = try await rig.feed.look().logSize
    try await rig.nation.record(invoice: Visit(3).invoiceFile())
    try await rig.feed.look()
    let log = member.feed.log
    #expect(try await member.feed.page(from: kept).events.assets == [Visit(3).invoice])
    #expect(try await member.session.visible([Visit(3).invoice]).values.count == 1)

    try await rig.chain.restore()
    let new = (0..<newInvoices).map { Visit(4 + $0) }
    for visit in new { try await rig.nation.record(invoice: visit.invoiceFile()) }
    try await rig.feed.look(for: member.feed)
    await #expect(throws: RunEnded.self) { try await log.mark(covering: 0) }
    #expect(try await member.feed.page(from: kept).events.assets == new.map(\.invoice))
    #expect(try await member.session.visible([Visit(3).invoice]).values.isEmpty)
  }

  @Test("A restore that loses only heartbeats ends the run too")
  func lostHeartbeats() async throws {
    let rig = try await Rig()
    let member = rig.member("finance")
    rig.chain.backUp()
    for _ in 0..<20 { try await rig.chain.clock.sleep(.seconds(1)) }
    let kept = try await rig.feed.look().logSize
    try await rig.chain.restore()
    #expect(try await rig.feed.look().run == 1)
    #expect(member.session.ledger.seenState.height < rig.chain.height)
    try await rig.nation.record(invoice: Visit(3).invoiceFile())
    try await rig.feed.look(for: member.feed)
    #expect(try await member.feed.page(from: kept).events.assets == [Visit(3).invoice])
  }

  @Test("A node that lags ends no run, and the next one is asked")
  func lagging() async throws {
    let rig = try await Rig()
    let behind = Line(to: try rig.chain.copy(rules: BuiltinContracts.rules))
    try await rig.nation.record(invoice: Visit(3).invoiceFile())
    let nodes = [rig.line, behind].map { $0.ledger().connection }
    let feed = LogFeed(RemoteLedger(nodes: nodes, genesis: rig.feed.ledger.genesis))
    let member = MemberFeed(of: rig.member("finance").feed.asker, in: feed, namespaces: ["invoice"])
    let size = try await feed.look().logSize
    feed.ledger.leave(nodes[0])
    #expect(try await feed.look().logSize == size)
    feed.ledger.leave(nodes[0])
    #expect(try await member.page(from: 0).events.assets.count == 3)
    #expect(behind.requests.value.count(where: { $0 == "/v1/log/pages" }) == 2)

    rig.chain.isAway = true
    await #expect(throws: LedgerClientFault.self) { try await feed.look() }
    #expect(feed.run == 0)
  }

  @Test("A place that has only passed other events is stored later, and work at once")
  func storedLate() async throws {
    let rig = try await Rig()
    let (member, desk) = (rig.member("finance").feed, rig.nation.desk("finance/finance"))
    var idle = desk.context.follower("idle", of: ["claim"]) { _ in }
    var busy = desk.context.follower("busy", of: ["invoice"]) { _ in }
    func places() async throws -> [UInt64] {
      for _ in 0..<2 {
        _ = try await idle.step(on: member.log, in: desk.context) { _ in }
        _ = try await busy.step(on: member.log, in: desk.context) { _ in }
      }
      return ["idle", "busy"].map { desk.home.place(of: $0).position }
    }
    let size = try await rig.feed.look().logSize
    #expect(try await places() == [0, size])
    rig.nation.time.pass(ms: LogPlace.lagMs)
    #expect(try await places() == [size, size])
  }

  @Test("A page ends between two calls, and after a bounded scan")
  func bounds() async throws {
    let rig = try await Rig()
    let finance = rig.chain["finance"]
    func page(from position: UInt64, of namespace: String) async throws -> WireLogPage {
      let request = WireLogPageRequest.with {
        ($0.from, $0.namespaces, $0.limit) = (position, [namespace], 1)
      }
      return try await finance.ledger.connection.ask(
        WireLogPage.self, "/v1/log/pages", post: request.encoded, isPublic: false)
    }
    #expect(try await page(from: 0, of: "invoice").events.count == 1)
    let start = rig.chain.stored.executed.logSize
    _ = try await finance.ledger.open(
      rig.visits.map(\.invoice), because: AuthorisationReason("test", by: "1"),
      by: finance.identity)
    #expect(try await page(from: start, of: "invoice").events.count == 2)

    // Each refused call leaves a receipt.
    let call = finance.removeReader("bank", from: Visit(1).invoice).calls[0]
    for _ in 0..<17 { try rig.chain.execute(Array(repeating: call, count: 1_000), by: "finance") }
    #expect(try await page(from: start, of: "claim").next == start + 16_384)
  }

  @Test("Contents come in one request, and each is refused by itself")
  func contents() async throws {
    let rig = try await Rig()
    let visits = (1...4).map { Visit($0) }
    for visit in visits.dropFirst(2) { try await rig.nation.record(invoice: visit.invoiceFile()) }
    for visit in visits { try await rig.letRead("bank", visit) }
    let (reader, owner) = (rig.member("bank").session, rig.chain["finance"])
    let invoices = visits.map(\.invoice)
    let use = try await reader.ledger.open(
      Array(invoices.prefix(3)), because: AuthorisationReason("test", by: "1"), by: reader.identity)
    try await owner.submit(owner.removeReader("bank", from: invoices[1]))
    _ = rig.chain.takeHandouts()
    _ = try await reader.ledger.fetching(
      invoices, under: use, by: reader.identity, timeMs: reader.clock.nowMs())
    #expect(rig.chain.takeHandouts().map(\.asset) == [invoices[0], invoices[2]])

    var files: [Result<MainFile, LedgerClientFault>] = []
    let requests = try await rig.requests { () async throws in
      try await reader.ledger.mainFiles(
        of: Array(invoices.prefix(3)), by: reader.identity, nowMs: reader.clock.nowMs,
        opening: { _ in use },
        take: { files += $0 })
    }
    let expected = try visits.map { Array(try $0.invoiceFile().utf8) }
    #expect(files.map { try? $0.get().original } == [expected[0], nil, expected[2]])
    #expect(requests.count(where: { $0 == "/v1/contents" }) == 1)
  }
}

extension ClientFault {
  fileprivate static func refusing(_ code: String, _ status: Int) -> ClientFault {
    .refused(
      ProblemReport(code: code, status: status, field: "", value: "", remedy: "", retryAfter: nil))
  }
}
