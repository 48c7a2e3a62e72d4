import BuiltinContracts
import LedgerModel
import LedgerStore
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import LedgerClient
@testable import MemoryNation
@testable import NodeAssembly

@Suite(.enabled(if: TestRules.isNewest)) struct LogSearchTests {
  @Test("A search finds what the stream shows each member, whoever has searched before")
  func sameEvents() async throws {
    let chain = try MemoryChain()
    try await chain.approveAllowances(3)
    try await chain.recordInvoice()
    let end = chain.stored.executed.logSize
    for member in ["bank", "insurance", "auditor"] {
      for terms: Set<String> in [["claim/:C2"], ["claim", "invoice"], ["claim.agency"], ["clai"]] {
        let filter = EventFilter(terms)
        var (found, position): (LogEvents, UInt64) = ([], 0)
        while position < end {
          let page = try await chain[member].ledger.events(
            in: position..<end, matching: terms, most: 4)
          #expect(page.events.count <= 4)
          (found, position) = (found + page.events, page.next)
        }
        let due = try chain.log(from: 0, for: member) { filter.takes($0.asset) }.events
        #expect(found.map(\.position) == due.map(\.position), "\(member): \(terms)")
        if member != "insurance" {
          #expect(found.isEmpty == (member == "bank" || terms == ["clai"]))
        }
        for (position, event) in found {
          #expect(try chain.stored.record(at: position)?.bytes == event.encoded)
        }
      }
    }
  }

  @Test("A stretch without a namespace is skipped later, and its newer events are not")
  func gaps() async throws {
    let chain = try MemoryChain()
    func count() async throws -> Int {
      var count = 0
      try await chain["auditor"].ledger.scan(
        ["invoice"], sinceMs: 0, progress: { _, _ in }, each: { _ in count += 1 })
      return count
    }
    #expect(try await count() == 0)
    let (gaps, end) = (chain.node.state.withLock(\.gaps), chain.stored.executed.logSize)
    #expect(gaps.skip(1..<end + 9, for: ["invoice"]) == end)
    #expect(gaps.skip(1..<end + 9, for: ["invoice", "claim"]) == 1)
    try await chain.recordInvoice()
    #expect(try await [count(), count()] == [1, 1])
  }

  @Test(
    "A caller cannot make a node remember names of its own",
    arguments: ["registry.x", "governance.x", "public.x", "relay.x", "x"])
  func inventedNames(name: String) {
    let gaps = LogGaps()
    gaps.note(0..<9, without: [name, "claim", "relay.identity"])
    #expect(gaps.skip(0..<9, for: [name]) == 0)
    #expect(gaps.skip(0..<9, for: ["claim", "relay.identity"]) == 9)
  }

  @Test("A search reads nothing for namespaces that its caller can never see")
  func hiddenNames() async throws {
    let chain = try MemoryChain()
    try await chain.recordInvoice()
    let (ledger, gaps) = (chain.stored, LogGaps())
    let end = ledger.executed.logSize
    var search = try LogSearch(
      .with { ($0.namespaces, $0.limit) = (["claim", "invoice", "x"], 1) }, before: end,
      in: ledger, at: ledger.existingAnchor())
    try search.step(in: ledger, for: Reader(stranger: ledger), gaps)
    #expect(search.page.events.isEmpty && search.page.next == end)
    // Reading would have shown that the log has no claim.
    #expect(gaps.skip(0..<end, for: ["claim"]) == 0)
  }
}
