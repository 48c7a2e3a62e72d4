internal import Dispatch
internal import Workflows

/// Does what waits for a disk or computes for long off the cooperative pool.
func blocking<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value) async throws -> Value
{
  try await onThread { Result(catching: work) }.get()
}

/// The same for work that reads files between its requests.
func offThePool<Value>(_ work: () async throws -> Value) async throws -> Value {
  try await withTaskExecutorPreference(DispatchThreads.shared, operation: work)
}

private final class DispatchThreads: TaskExecutor {
  static let shared = DispatchThreads()

  func enqueue(_ job: consuming ExecutorJob) {
    let job = UnownedJob(job)
    DispatchQueue.global().async { unsafe job.runSynchronously(on: self.asUnownedTaskExecutor()) }
  }
}
