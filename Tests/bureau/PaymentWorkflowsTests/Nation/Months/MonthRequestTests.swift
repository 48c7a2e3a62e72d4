import Clocks
import LedgerClient
import Synchronization
import Testing

@testable import ChainWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows

@Suite(.judged) struct MonthRequestTests {
  @Test("A month's reviews make no request for a further institution")
  func requests() async throws {
    let counts = [try await requests(institutions: 1), try await requests(institutions: 3)]
    #expect(counts[0] == counts[1])
    #expect(counts[0][0] <= 25 && counts[0][1] <= 24, "\(counts)")
  }

  private func requests(institutions: Int) async throws -> [Int] {
    let nation = try await Nation()
    let (bureau, chain) = (Bureau(nation["hainan"]), nation["hainan"])
    for number in 1...institutions {
      try await nation.record(
        Bill(number, of: Visit(number).person, fen: 100_000) {
          ($0.hospital, $0.funds) = ("H4601000001\(number)", ["310100": 50_000])
        })
    }
    let made = try bureau.month(as: "insurance")
    _ = try await made.claim(in: "460000", .of("insurance"))
    var counts: [Int] = []
    for (step, member) in [(WholeMonth.Step.review, "review-1"), (.approve, "review-2")] {
      let count = Mutex(0)
      let connection = NodeConnection { (path, body, member, known) throws(ClientFault) in
        count.withLock { $0 += 1 }
        return try chain.node.answer(path, body ?? [], for: member, knowing: known)
      }
      var session = chain[member]
      session.ledger = RemoteLedger(connection: connection, genesis: chain.ledger.genesis)
        .asked(by: Asker(nowMs: chain.clock.nowMs) { chain[member].identity })
      var month = WholeMonth(made.first, in: session)
      month.log = made.log
      let report = try await month.decide(
        step, .of(member), despiteDifferences: false, totalFen: nil)
      #expect(report.changed == institutions)
      counts.append(count.withLock { $0 })
    }
    return counts
  }
}
