import BuiltinContracts
import LedgerModel
import LightVerifier
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import LedgerClient
@testable import MemoryNation
@testable import RecordWorkflows

@Suite(.enabled(if: TestRules.isNewest)) struct QueryGroupTests {
  private let chain: MemoryChain
  private let client: WatchedClient
  /// Members, and in the middle a name that nobody has.
  private let assets = ["bank", "auditor", "nobody", "finance", "bank"].map { Member.asset($0) }

  init() throws {
    chain = try MemoryChain()
    client = WatchedClient(of: chain)
  }

  private func expectOwnAnswers(at client: WatchedClient) async throws -> [String] {
    var found: [[WireProofBundle]] = []
    let cost = try await client.cost {
      found = try await client.ledger.each(of: assets) {
        try await [$0.value(of: $1).bundle, $0.trail(of: $1).bundle]
      }
    }
    for (asset, bundles) in zip(assets, found) {
      let ledger = chain.ledger
      let alone = try await [ledger.value(of: asset).bundle, ledger.trail(of: asset).bundle]
      #expect(bundles == alone)
    }
    return cost.paths
  }

  @Test("Each task gets the proof that it would get alone, from one request for each step")
  func together() async throws {
    #expect(try await expectOwnAnswers(at: client) == ["/v1/assets", "/v1/trails"])
  }

  @Test("An answer that ends early is continued, and cuts no task's few values in two")
  func shortAnswers() async throws {
    client.lie.value = { $0.items = Array($0.items.prefix(16)) }
    let queries = (0..<12).map { task in (0..<3).map { Member.asset("m\(task)-\($0)") } }
    let cost = try await client.cost {
      let counts = try await client.ledger.each(of: queries) {
        try await $0.values(of: $1).values.count
      }
      #expect(counts == queries.map(\.count))
    }
    #expect(cost.requests == 3)
  }

  @Test("A node cannot make the registers seem absent by answering for the settings alone")
  func withheld() async throws {
    client.lie.value = { $0.items = Array($0.items.prefix(1)) }
    await #expect(throws: LedgerClientFault.self) { try await client.ledger.standing() }
    await #expect(throws: LedgerClientFault.self) {
      _ = try await Rehearsal(on: client.ledger, as: "insurance", timeMs: 0)
    }
  }

  @Test("Groups within a group share its requests, and many items go in parts")
  func nested() async throws {
    let cost = try await client.cost {
      let found = try await client.ledger.each(of: Array(0...QueryGroup.tasksMax)) { ledger, _ in
        try await ledger.each(of: assets) { try await $0.value(of: $1).fact != nil }
      }
      #expect(Set(found) == [[true, true, false, true, true]])
    }
    #expect(cost.requests == 2)
  }

  @Test("Only the task that asks for a hidden record is refused")
  func hidden() async throws {
    try await chain.approveAllowances(1)
    let mixed = assets + [Claims.asset("460000:C1")] + assets
    let refused = try await client["bank"].each(of: mixed) { session, asset in
      do throws(LedgerClientFault) { _ = try await session.ledger.trail(of: asset) } catch {
        return error.isNotPermitted
      }
      return false
    }
    #expect(refused == mixed.map { $0.namespace == Claims.name })
  }

  @Test(
    "Swapped items, and a node that is away, fail all tasks after one request",
    arguments: [true, false])
  func failing(isAway: Bool) async throws {
    client.lie.value = { $0.items.swapAt(0, 1) }
    chain.isAway = isAway
    let cost = try await client.cost {
      let failed = await client.ledger.each(of: assets) { (try? await $0.trail(of: $1)) == nil }
      #expect(failed == assets.map { _ in true })
    }
    #expect(cost.requests == 1)
  }
}
