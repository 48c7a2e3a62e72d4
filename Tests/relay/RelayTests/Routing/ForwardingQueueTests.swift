import RouterCore
import Testing

struct ForwardingQueueTests {
  private func queue(_ positions: ClosedRange<UInt64>) -> ForwardingQueue<UInt64> {
    var queue = ForwardingQueue<UInt64>(from: 0)
    queue.add(positions.map { ($0, $0) }, next: 100)
    return queue
  }

  @Test("A restart begins at the first change that is not acknowledged")
  func resumption() {
    var queue = queue(5...7)
    for (finished, resumption) in [(6, 5), (5, 7), (7, 100)] as [(UInt64, UInt64)] {
      queue.finish(finished)
      #expect(queue.resumption == resumption)
    }
  }

  @Test("The backlog has the changes that were only counted, each of them once")
  func backlog() {
    var queue = queue(5...7)
    queue.note(further: 30, next: 200)
    #expect(queue.backlog == 33 && queue.uncounted == 200)
    queue.finish(5)
    queue.add([(110, 110), (120, 120)], next: 150)
    #expect(queue.backlog == 32 && queue.uncounted == 200)
    // The last counted changes need nothing any more, and the log has grown.
    queue.add([(210, 210)], next: 300)
    #expect(queue.backlog == 5 && queue.uncounted == 300)
  }

  @Test("A failing change keeps its cause, and is due at once when it is woken")
  func woken() {
    var queue = queue(1...2)
    for position in 1...2 as ClosedRange<UInt64> {
      queue.fail(position, atMs: 0, because: "cause \(position)")
    }
    #expect(queue.waiting.map(\.cause) == ["cause 1", "cause 2"])
    queue.wake { $0 == 2 }
    #expect(queue.takeDue(atMs: 1, most: 2) == [2])
  }

  @Test("Changes that wait do not keep later ones from their turn, however slow a round is")
  func turns() {
    var queue = queue(1...6)
    let rounds = (1...4).map { queue.takeDue(atMs: $0 * 60_000, most: 2) }
    #expect(rounds == [[1, 2], [3, 4], [5, 6], [1, 2]])
  }

  @Test("A change that keeps failing is retried less often, but once an hour for ever")
  func rests() {
    var (queue, tries) = (queue(1...1), [UInt64]())
    for second in UInt64(0)..<20_000 where !queue.takeDue(atMs: second * 1_000, most: 1).isEmpty {
      tries.append(second)
      queue.fail(1, atMs: second * 1_000)
    }
    #expect(tries.prefix(5) == [0, 1, 3, 7, 15] && tries.suffix(2) == [14_895, 18_495])
  }

  @Test("Changes that fail take no room, and those beyond their own limit are read again")
  func failures() {
    let count = UInt64(ForwardingQueue<UInt64>.failingMax + 1)
    var queue = ForwardingQueue<UInt64>(from: 0)
    queue.add((1...count).map { ($0, $0) }, next: count + 1)
    #expect(queue.room == 0)
    for position in 1...count { queue.fail(position, atMs: 0) }
    #expect(queue.room == ForwardingQueue<UInt64>.capacity && queue.count == count - 1)
    for position in 1..<count { queue.finish(position) }
    #expect(queue.failing == 0 && queue.unread == count && queue.resumption == count)
  }
}
