import BuiltinContracts
import LedgerModel
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import MemoryNation

@Suite(.enabled(if: TestRules.isNewest)) struct BulkCostTests {
  private func costs(
    size: Int, rounds: Int, after past: (MemoryChain) async throws -> Void = { _ in }
  )
    async throws -> [String: WatchedClient.Cost]
  {
    let chain = try MemoryChain(
      "bulk", of: MemoryChain.fund(),
      time: SharedTime())
    try await past(chain)
    let day = BulkDay(on: chain, size: size)
    try await day.run(rounds: rounds)
    return day.costs
  }

  @Test("No bulk command makes a request for a further person or institution")
  func twoSizes() async throws {
    let (few, more) = try await (costs(size: 2, rounds: 2), costs(size: 5, rounds: 2))
    #expect(few.count == 65)
    for (name, cost) in more {
      #expect(cost.requests == few[name]?.requests, "\(name): \(cost.paths)")
    }
    // A thousand claims go in four such parts.
    let assessing = try #require(more["claim each assess of 460000:C1-1, insurance, round 1"])
    #expect(assessing.paths.count { $0.hasPrefix("/v1/assets") || $0 == "/v1/trails" } <= 7)
  }

  @Test("Decisions, index keys and unrelated records cost a running client little")
  func aged() async throws {
    let new = try await costs(size: 2, rounds: 1)
    let aged = try await costs(size: 2, rounds: 1) { chain in
      try chain.age(by: 12)
      let keeper = chain["insurance"]
      for _ in 1...3 {
        try await chain.decide([keeper.ledger.newIndexKey(after: [], by: keeper.identity)])
      }
      try await chain.recordInvoice()
    }
    for (name, cost) in aged {
      let first = try #require(new[name])
      #expect(cost.requests * 10 <= first.requests * 13, "\(name): \(cost.paths)")
      // An import looks for each person under each former index key.
      #expect(cost.bytes * 10 <= first.bytes * (name.contains("import") ? 20 : 13), "\(name)")
    }
  }
}
