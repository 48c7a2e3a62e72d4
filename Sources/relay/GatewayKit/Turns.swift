/// Lets asynchronous work run one piece at a time, in the order of arrival.
package actor Turns {
  private var isTaken: Bool = false
  private var waiting: [CheckedContinuation<Void, Never>] = []

  package init() {}

  package nonisolated func take<Value>(_ work: () async throws -> Value) async rethrows -> Value {
    await enter()
    do {
      let value = try await work()
      await leave()
      return value
    } catch {
      await leave()
      throw error
    }
  }

  private func enter() async {
    if isTaken { await withCheckedContinuation { waiting.append($0) } }
    isTaken = true
  }

  private func leave() {
    if waiting.isEmpty { isTaken = false } else { waiting.removeFirst().resume() }
  }
}
