import Clocks
import LedgerClient
import LedgerModel
import Testing
import Workflows

@testable import Flows
@testable import MemoryNation

@Suite(.judged) struct FollowerTests {
  @Test("Followers keep the names under which releases stored their places")
  func names() async throws {
    let names = Set(try await Nation().desks.flatMap(\.context.followers).map(\.name))
    let stored = """
      application attribute batches compare feedback filings-in filings-out links passing postings \
      queries release results-centre results-finance results-national results-trading sync-grants \
      sync-settlements transfers uses
      """
    #expect(names.isSuperset(of: stored.split(separator: " ").map(String.init)))
  }

  @Test("A page that fails is handled again after growing pauses, and only then passed")
  func steps() async throws {
    let nation = try await Nation()
    try await nation.record(invoice: Visit(1).invoiceFile())
    let (desk, seen) = (nation.desk("finance/finance"), Shared<[AssetID]>([]))
    let context = desk.context
    let (nodes, asker) = (desk.line.ledger(), Asker(nowMs: { 0 }, identity: { context.identity }))
    let feed = LogFeed(nodes.sharingProofs(with: context.ledger))
    let log = SharedLog(
      LogWatch(feed, store: desk.home, logger: desk.logger),
      member: MemberFeed(of: asker, in: feed, namespaces: ["invoice"]).log)
    var follower = context.follower("test", of: ["invoice"]) { events in
      seen.value += events.assets
      if seen.value.count < 3 { throw LedgerClientFault.node(.away) }
    }
    for pauseMs: UInt64 in [1_000, 2_000, 100] {
      #expect(desk.home.place(of: "test").position == 0)
      let result = try await follower.step(on: log, in: context) { _ in }
      #expect(result == .notBefore(ms: nation.time.nowMs + pauseMs))
    }
    #expect(desk.home.place(of: "test").position == context.ledger.provenLogSize)
    #expect(try await follower.step(on: log, in: context) { _ in } == .idle)
    #expect(seen.value == Array(repeating: Visit(1).invoice, count: 3))
  }
}
