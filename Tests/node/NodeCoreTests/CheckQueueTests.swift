import Testing

@testable import NodeCore

@Suite("Batches of peers are checked by turns and within an allowance")
final class CheckQueueTests {
  private let flooder = PeerID(key: [1])
  private let honest = PeerID(key: [2])
  private var queue = CheckQueue(bytes: 1 << 20, runningMax: 1)

  @discardableResult
  private func add(_ peer: PeerID, _ bytes: Int = 100, atMs: UInt64 = 0) -> Bool {
    queue.add(
      [UInt8](repeating: 0, count: bytes), from: peer, peers: 2, nowMs: atMs)
  }

  /// Whose job runs next; it ends at once and costs this.
  private func run(work: Int = 1, atMs: UInt64 = 0) -> PeerID? {
    guard let (author, _) = queue.next(nowMs: atMs, grant: { _ in 100 }) else { return nil }
    queue.finish()
    queue.charge(work, to: author)
    return author
  }

  @Test("One batch does not wait behind a thousand of another peer")
  func turns() {
    for _ in 0..<1_000 { add(flooder) }
    add(honest)
    #expect(run() == flooder)
    #expect(run() == honest)
    #expect(run() == flooder)
  }

  @Test("Who has used up its allowance waits until time has paid for it, and others do not")
  func allowance() {
    for _ in 0..<10 { add(flooder) }
    #expect(run(work: 150) == flooder)
    #expect(run() == nil)
    #expect(queue.isHeldBack)
    add(honest)
    #expect(run() == honest)
    #expect(run(atMs: 500) == nil)
    #expect(run(atMs: 520) == flooder)
  }

  @Test("Whatever a peer sends, its batches cost no more than its allowance and one batch")
  func bounded() {
    var work = 0
    for millisecond in 0..<10_000 as Range<UInt64> {
      add(flooder, atMs: millisecond)
      while run(work: 129, atMs: millisecond) != nil { work += 129 }
    }
    #expect(work <= 100 + 10 * 100 + 129)
    #expect(work >= 900)
  }

  @Test("What this node asked for comes first and needs no allowance")
  func awaited() {
    add(flooder)
    #expect(run(work: 1_000) == flooder)
    add(flooder, 300)
    queue.expect(1, from: flooder, nowMs: 0)
    add(flooder, 200)
    add(flooder, 200)
    guard let (_, content) = queue.next(nowMs: 0, grant: { _ in 100 }) else {
      Issue.record("nothing runs")
      return
    }
    guard case .encoded(let bytes) = content else {
      Issue.record("it was not read yet")
      return
    }
    #expect(bytes.count == 200)
    queue.finish()
    #expect(run() == nil)
  }

  @Test("No more jobs run at once than may")
  func running() {
    queue = CheckQueue(bytes: 1 << 20, runningMax: 2)
    for _ in 0..<3 { add(flooder) }
    for isStarted in [true, true, false] {
      #expect((queue.next(nowMs: 0, grant: { _ in 100 }) != nil) == isStarted)
    }
    queue.finish()
    #expect(queue.next(nowMs: 0, grant: { _ in 100 }) != nil)
  }

  @Test("Floods of many peers fill no more than the common room, and leave an honest one its share")
  func memory() {
    let liars = (10..<40 as Range<UInt8>).map { PeerID(key: [$0]) }
    for _ in 0..<100 {
      for liar in liars {
        _ = queue.add(
          [UInt8](repeating: 0, count: 4_000), from: liar, peers: 31, nowMs: 0)
      }
    }
    #expect(queue.byteCount <= 1 << 20)
    let isTaken = queue.add(
      [UInt8](repeating: 0, count: 4_000), from: honest, peers: 31, nowMs: 0)
    #expect(isTaken)
  }
}
