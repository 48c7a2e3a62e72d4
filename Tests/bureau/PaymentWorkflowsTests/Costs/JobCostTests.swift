import BuiltinContracts
import Clocks
import LedgerModel
import LightVerifier
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import Flows
@testable import LedgerClient
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A job has at most as many round trips as requests.
@Suite(.judged, .enabled(if: TestRules.isNewest)) struct JobCostTests {
  private let steadyMs = Shared<UInt64>(0)

  /// The session of one command or request. Its clock stands still unless a test moves it.
  private func job(of member: String, at client: WatchedClient) -> Session {
    var clock = client.chain.clock
    clock.steadyMs = { [steadyMs] in steadyMs.value }
    var session = client[member]
    session.ledger = session.ledger.forOneJob(by: clock)
    return session
  }

  /// Hainan has so many invoices of the first visit's patient.
  private func nation(invoices count: Int) async throws -> Nation {
    let nation = try await Nation()
    try await nation.publish()
    for number in 1...count {
      var visit = Visit(number)
      visit.person = Visit(1).person
      try await nation.record(invoice: visit.invoiceFile())
    }
    try await nation.settle()
    return nation
  }

  @Test("A clerk makes a claim in few requests")
  func claim() async throws {
    let nation = try await nation(invoices: 1)
    let client = WatchedClient(of: nation["hainan"])
    let intake = nation.desk("hainan/insurance").context
      .intake(at: 0, in: job(of: "insurance", at: client))
    let counter = Counter(intake, claim: "460000:C1", by: Bureau.staff("insurance"))
    let cost = try await client.cost {
      try await counter.submit(
        Visit(1).application(in: "hainan"), granting: (Visit.benefitFen, nil))
    }
    #expect(try nation.claim("460000:C1", on: "hainan").status == .assessed)
    #expect(cost.requests <= 51, "\(cost.paths)")
  }

  @Test("A person's accesses take no request for a further record")
  func accesses() async throws {
    var requests: Set<Int> = []
    for count in [3, 12] {
      let client = try await WatchedClient(of: nation(invoices: count)["hainan"])
      let cost = try await client.cost {
        let accesses = try await job(of: "insurance", at: client)
          .accesses(of: .person(Visit(1).person), in: 2025)
        #expect(accesses.count >= count)
      }
      requests.insert(cost.requests)
    }
    #expect(requests.count == 1 && requests.allSatisfy { $0 <= 20 }, "\(requests)")
  }

  @Test("A router forwards a dozen settlements in the requests of one")
  func forwarding() async throws {
    let nation = try await nation(invoices: 1)
    let router = nation.router(of: "hainan")
    // Nothing is carried, so no answer changes a settlement meanwhile.
    nation.isolated = "hainan"
    router.isAway = true
    for number in 2...13 {
      let visit = Visit(number, isSettled: true)
      try await nation.record(settlement: visit.settlementFile(insuredIn: "beijing"))
    }
    try await nation.settle()
    let sentBefore = nation["hainan"].names(in: "relay.sent").count
    router.isAway = false
    router.line.requests.value = []
    try await nation.settle()
    let dozens = (nation["hainan"].names(in: "relay.sent").count - sentBefore) / 12
    // Later requests only look for the acknowledgements.
    let paths = router.line.requests.value
    #expect(try #require(paths.lastIndex(of: "/v1/transactions")) < 15 * dozens, "\(paths)")
    #expect(!paths.contains("/v1/sealed"))
    nation.isolated = nil
  }

  @Test(
    "A job gets thousands of values in order, and asks for each once", arguments: [false, true])
  func manyValues(areCutShort: Bool) async throws {
    let client = try await WatchedClient(of: nation(invoices: 2)["hainan"])
    if areCutShort { client.lie.value = { $0.items = Array($0.items.prefix(500)) } }
    var assets = (1...5_000).map { Claims.asset("460000:C\($0)") }
    assets[1_023] = Visit(1).invoice
    assets[4_999] = Visit(2).invoice
    let cost = try await client.cost {
      let values = try await job(of: "insurance", at: client).ledger.allValues(of: assets)
      #expect(values.indices.filter { values[$0] != nil } == [1_023, 4_999])
      #expect(values[4_999]?.asset == Visit(2).invoice)
    }
    #expect(areCutShort ? 10...12 ~= cost.requests : cost.requests == 5, "\(cost.paths)")
  }

  enum Sign: CaseIterable { case lookAgain, pause, otherAnswer, ownWrite }

  @Test(
    "A job reads a value once, and no sign of a newer state leaves it the old one",
    arguments: Sign.allCases)
  func change(after sign: Sign) async throws {
    let chain = try await nation(invoices: 2)["hainan"]
    let client = WatchedClient(of: chain)
    let session = job(of: "insurance", at: client)
    let invoice = Visit(1).invoice
    func seen() async throws -> [UInt8]? { try await session.ledger.value(of: invoice).fact?.value }
    let before = try await seen()
    let again = try await client.cost { () async throws in #expect(try await seen() == before) }
    #expect(again.paths.isEmpty)

    try await chain["insurance"].submit(chain["insurance"].addReader("bank", to: invoice))
    switch sign {
    case .lookAgain: session.ledger.lookAgain()
    case .pause: steadyMs.value += 100
    case .otherAnswer: _ = try await session.ledger.value(of: Visit(2).invoice)
    case .ownWrite:
      try await session.submit(chain["insurance"].addReader("bank", to: Visit(2).invoice))
    }
    let now = try await chain["insurance"].ledger.value(of: invoice).fact?.value
    #expect(now != before)
    #expect(try await seen() == now)
  }
}
