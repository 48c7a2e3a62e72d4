internal import ChainWorkflows
internal import Foundation
internal import Synchronization

extension Array where Element: Sendable {
  /// Transforms the elements on all cores, off the cooperative pool.
  /// - Throws: What the first element that failed threw.
  package func mapOnAllCores<Value: Sendable>(
    _ transform: @escaping @Sendable (Element) throws -> Value
  ) async throws -> [Value] {
    let results = Mutex([Result<Value, any Error>?](repeating: nil, count: count))
    let taken = Atomic(0)
    let work: @Sendable () -> Void = {
      while case let place = taken.add(1, ordering: .relaxed).oldValue, place < count {
        let result = Result { try transform(self[place]) }
        results.withLock { $0[place] = result }
      }
    }
    await withTaskGroup { tasks in
      for _ in 0..<Swift.min(count, ThreadLane.cores) {
        tasks.addTask { await ThreadLane.imports.run(work) }
      }
    }
    return try results.withLock { $0 }.compactMap { try $0?.get() }
  }

  /// The elements in their order, in one share for each core.
  var shares: [[Element]] {
    let cores = ProcessInfo.processInfo.activeProcessorCount
    let size = Swift.max(1, (count + cores - 1) / cores)
    return stride(from: 0, to: count, by: size).map { Array(self[$0...].prefix(size)) }
  }
}

/// Does work that takes long on a thread for it: the cooperative ones answer everybody else.
package func onThread<Value: Sendable>(_ work: @escaping @Sendable () -> Value) async -> Value {
  await ThreadLane.general.run(work)
}
