/// Lets concurrent tasks share what they read. Failures are not kept.
package actor Memo<Key: Hashable & Sendable, Value: Sendable> {
  private let capacity: Int
  private var tasks: [Key: Task<Value, any Error>] = [:]

  package init(capacity: Int) { self.capacity = capacity }

  package func value(for key: Key, _ read: @escaping @Sendable () async throws -> Value)
    async throws -> Value
  {
    if let known = tasks[key] { return try await known.value }
    if tasks.count >= capacity { tasks = [:] }
    let task = Task { try await read() }
    tasks[key] = task
    do { return try await task.value } catch {
      tasks[key] = nil
      throw error
    }
  }
}
