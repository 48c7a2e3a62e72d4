import BuiltinContracts
import Cryptography
import Execution
import LedgerModel
import LedgerStore
import Storage
import Synchronization
import Testing

@testable import NodeCore

/// A ledger with the kept chain's snapshot, and the second ledger beside it.
private final class Rebuilt: Sendable {
  let source: Ledger
  let ledger: Ledger
  let freeBytes = Mutex<UInt64>(.max)
  let second = Mutex<MemoryStore?>(nil)

  init() throws {
    let copy = MemoryStore()
    let genesis = try FixtureChain.write(.intl, into: copy)
    source = try Self.ledger(copy, genesis)
    ledger = try Self.ledger(MemoryStore(), genesis)
    let snapshot = try Snapshot(try #require(try source.snapshot()), suite: source.suite)
    try ledger.begin(snapshot)
    while let place = try ledger.missingPlaces(1).first {
      _ = try ledger.take(source.snapshotPart(place, of: snapshot.executed.height), of: snapshot)
    }
    try ledger.end(snapshot)
  }

  private static func ledger(_ store: MemoryStore, _ genesis: Genesis) throws -> Ledger {
    try Ledger(store: store, genesis: genesis, genesisState: BlockExecutor.genesisState(genesis))
  }

  /// As after a start of the node.
  func replay() -> HistoryReplay {
    let workspace = HistoryReplay.Workspace(
      open: { [self] in
        let store = second.withLock { second in
          second = second ?? MemoryStore()
          return second
        }
        return try Self.ledger(try #require(store), ledger.genesis)
      }, discard: { [self] in second.withLock { $0 = nil } },
      freeBytes: { [self] in freeBytes.withLock { $0 } })
    return HistoryReplay(ledger, executor: BlockExecutor(for: ledger.genesis), in: workspace)
  }

  /// The fewest blocks that prove the first.
  func answer(from height: UInt64) throws -> [UInt8] {
    CatchUpCheck.encode(try source.blocks(from: height, byteLimit: 0), from: height)
  }
}

@Suite("The history behind a snapshot is executed on a second ledger (N13)")
struct HistoryReplayTests {
  @Test("It goes on after each restart, also if the second ledger is lost", arguments: [0, 5])
  func restarts(lostAt: UInt64) throws {
    let node = try Rebuilt()
    var asked: [UInt64] = []
    while case .needs(let height) = node.replay().step(nil), asked.count < 30 {
      _ = node.replay().step(try node.answer(from: height))
      if height == lostAt, !asked.contains(height) { node.second.withLock { $0 = nil } }
      asked.append(height)
    }

    #expect(asked.count { $0 == 1 } == (lostAt == 0 ? 1 : 2))
    #expect(node.ledger.heldFrom == 1)
    #expect(node.second.withLock { $0 == nil })
    let height = node.ledger.executed.height
    #expect(node.ledger.damage(in: 1...height).isEmpty)
    for height in 1...height {
      #expect(
        try node.ledger.package(at: height)?.batches == node.source.package(at: height)?.batches)
    }
  }

  @Test("An answer with any byte changed adds nothing")
  func altered() throws {
    let node = try Rebuilt()
    let replay = node.replay()
    let answer = try node.answer(from: 1)
    for place in stride(from: 2, to: answer.count, by: 37) {
      var lie = answer
      lie[place] ^= 1
      _ = replay.step(lie)
      #expect(try node.ledger.fetchedHeight() == 0, "byte \(place)")
    }
    #expect(CatchUpCheck.firstHeight(of: try node.answer(from: 300)) == 300)
  }

  @Test("Without room nothing is written, and the node says how much it needs")
  func noRoom() throws {
    let node = try Rebuilt()
    node.freeBytes.withLock { $0 = 4 << 30 }

    let outcome = node.replay().step(try node.answer(from: 1))

    guard case .stopped(let reason) = outcome else { throw CatchUpFault.empty }
    #expect(reason.contains("of free disk, and has 4096 MiB"))
    #expect(node.second.withLock { $0 == nil })
  }
}
