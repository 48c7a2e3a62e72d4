import ChainWorkflows
import Dispatch
import RecordWorkflows
import Synchronization
import Testing

private final class Gate: Sendable {
  let entered = Atomic(0)
  private let semaphore = DispatchSemaphore(value: 0)

  func pass() {
    entered.add(1, ordering: .relaxed)
    semaphore.wait()
    semaphore.signal()
  }

  func open() { semaphore.signal() }

  func waitUntilEntered(by count: Int) async throws {
    while entered.load(ordering: .relaxed) < count { try await Task.sleep(for: .milliseconds(5)) }
  }
}

@Suite("Lanes of threads", .timeLimit(.minutes(5))) struct ThreadLaneTests {
  @Test("A stuck lane takes no more threads than it has, and holds up no other")
  func stuck() async throws {
    let (lane, gate) = (ThreadLane("stuck", threads: 40), Gate())
    try await withThrowingTaskGroup { tasks in
      defer { gate.open() }
      for _ in 0..<100 { tasks.addTask { await lane.run(gate.pass) } }
      try await gate.waitUntilEntered(by: 40)
      #expect(await onThread { 7 } == 7)
      #expect(try await Array(0..<500).mapOnAllCores { 2 * $0 } == (0..<500).map { 2 * $0 })
      #expect(gate.entered.load(ordering: .relaxed) == 40)
    }
    #expect(gate.entered.load(ordering: .relaxed) == 100)
  }

  @Test("Work that is overdue or cancelled before its turn never begins")
  func overdue() async throws {
    let (lane, gate) = (ThreadLane("overdue", threads: 1), Gate())
    let first = Task { try await lane.run(within: .seconds(3_600), gate.pass) }
    try await gate.waitUntilEntered(by: 1)
    await #expect(throws: ThreadLane.Overdue.self) {
      try await lane.run(within: .milliseconds(20), gate.pass)
    }
    first.cancel()
    await #expect(throws: CancellationError.self) { try await first.value }
    gate.open()
    #expect(await lane.run { gate.entered.load(ordering: .relaxed) } == 1)
  }
}
