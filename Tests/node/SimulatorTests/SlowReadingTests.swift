import Cryptography
import LedgerModel
import Simulator
import Storage
import TestLedger
import Testing

@testable import NodeCore

/// From whom a node reads little at a time, because it sends what is of no use.
@Suite("Reading slowly")
final class SlowReadingTests {
  /// What an observer can send again and again.
  enum Habit: CaseIterable {
    /// Executed transactions in ever new batches.
    case oldTransactions
    /// One new transaction among many old ones.
    case littleNew
    case sameBatch
    case brokenBatches
    case unaskedAnswers
    case nonsense
    /// Requests and the like, which the allowance does not count.
    case urgentMessages
    /// What its clients submit.
    case newTransactions
    /// Answers that this node asked for and no longer waits for.
    case lateAnswers
  }

  private let world: SimulatedWorld
  private var core: NodeCore
  private let moment: Moment
  private var count: UInt64 = 0

  /// The node is one of three validators; the fourth node is an observer.
  init() throws {
    world = try SimulatedWorld(validators: 3, nodes: 4)
    core = try BlockLimitTests.core(0, world, world.ledger(MemoryStore()))
    moment = Moment(wallMs: world.genesis.timeMs + 10, steadyMs: 10)
    try core.handle(.start, at: moment)
    for peer in 1...3 { try core.handle(.linkUp(id(peer)), at: moment) }
    _ = try core.flush()
  }

  private func id(_ node: Int) -> PeerID { PeerID(key: world.key(node).publicKey.encoded) }

  private func batch() throws -> Batch {
    count += 1
    let note = try world.note(
      "note", "text", by: 0, idempotencyKey: count.bigEndianBytes, validUntil: 1_000)
    return Batch([note], suite: world.suite)
  }

  private func send(_ habit: Habit, from peer: PeerID) throws {
    func handle(_ event: NodeCore.Event) throws { try core.handle(event, at: moment) }
    /// Has a batch read and checked as the driver does, which takes ten checks of signatures.
    func judge(_ batch: Batch, _ fault: BatchFault?, isNews: Bool) throws {
      try handle(.message(.batch([]), from: peer))
      try handle(.batchRead(.success(batch), byteCount: 100, from: peer))
      let result = fault.map { .failure($0) } ?? Result.success(CheckedBatch(batch, epoch: 0))
      try handle(.batchChecked(BatchVerdict(batch, result, work: 9, isNews: isNews)))
    }
    switch habit {
    case .oldTransactions: try judge(batch(), .settled, isNews: false)
    case .littleNew: try judge(batch(), nil, isNews: false)
    case .newTransactions: try judge(batch(), nil, isNews: true)
    case .sameBatch:
      let batch = Batch(
        [try world.note("a", "b", by: 0, idempotencyKey: [1], validUntil: 1_000)],
        suite: world.suite)
      if count == 0 { try judge(batch, nil, isNews: true) }
      count += 1
      try handle(.message(.batch([]), from: peer))
      try handle(.batchRead(.success(batch), byteCount: 1 << 20, from: peer))
    case .brokenBatches:
      try handle(.message(.batch([]), from: peer))
      try handle(.batchRead(.failure(.count(0)), byteCount: 1 << 20, from: peer))
    case .unaskedAnswers:
      try handle(.message(.catchUp([UInt8](repeating: 0, count: 1 << 20)), from: peer))
    case .lateAnswers:
      core.send(.catchUpRequest(from: 1), to: [peer])
      try handle(.message(.catchUp([UInt8](repeating: 0, count: 1 << 20)), from: peer))
    case .nonsense: try handle(.nonsense(byteCount: 1 << 20, from: peer))
    case .urgentMessages:
      for _ in 0..<64 { try handle(.message(.clockRequest(askedMs: 0), from: peer)) }
    }
  }

  /// After how many times a peer is read from slowly; `nil` if not after a hundred.
  private func patience(with peer: Int, _ habit: Habit) throws -> Int? {
    for times in 1...100 {
      try send(habit, from: id(peer))
      for case .readSlowly(let slow) in try core.flush() {
        #expect(slow == id(peer), "nobody else is read from slowly")
        return times
      }
    }
    return nil
  }

  @Test("An observer is read from slowly after much that has no use", arguments: Habit.allCases)
  func observer(habit: Habit) throws {
    let isHonest = habit == .newTransactions || habit == .lateAnswers
    let times = try patience(with: 3, habit)
    #expect((times == nil) == isHonest)
    #expect(times ?? 10 >= 10, "a little of it happens to anyone")
  }

  @Test("A validator may send much more before its votes wait", arguments: Habit.allCases)
  func validator(habit: Habit) throws { #expect(try patience(with: 1, habit) == nil) }
}
