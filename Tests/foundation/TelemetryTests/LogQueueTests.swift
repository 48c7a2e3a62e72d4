import Telemetry
import Testing

@Suite("The queue of log lines") struct LogQueueTests {
  @Test("Without a reader, ordinary lines are dropped and counted, and audit lines are kept")
  func blocked() {
    let queue = LogQueue(roomBytes: 10)
    for line in ["first", "again", "lost", "lost"] { queue.add(line, isAudit: false) }
    #expect(queue.droppedCount == 2)
    #expect(queue.hasRoomForAudit)

    for line in ["reads", "opens", "let in before"] { queue.add(line, isAudit: true) }
    #expect(!queue.hasRoomForAudit)
    queue.drain(withinMs: 1)

    queue.writeNext { portion in
      #expect(portion.lines == ["first", "again", "reads", "opens", "let in before"])
      #expect(portion.droppedCount == 2)
    }
    #expect(queue.hasRoomForAudit)
    #expect(queue.droppedCount == 2)
  }

  @Test("While the log refuses a line, no audit line is let in, and that line counts as unwritten")
  func failing() {
    let queue = LogQueue()
    queue.add("reads", isAudit: true)

    queue.writeNext { _ in
      queue.note(isFailing: true)
      #expect(!queue.hasRoomForAudit && queue.holdsAudit)
      queue.note(isFailing: false)
    }

    #expect(queue.hasRoomForAudit && !queue.holdsAudit)
  }
}
