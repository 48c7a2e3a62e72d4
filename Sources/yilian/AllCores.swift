internal import Dispatch
internal import Synchronization

extension Array where Element: Sendable {
  /// Transforms the elements on all cores, off the cooperative pool.
  /// - Throws: What the first element that failed threw.
  func mapOnAllCores<Value: Sendable>(
    _ transform: @escaping @Sendable (Element) throws -> Value
  ) async throws -> [Value] {
    try await onThread {
      let results = Mutex([Result<Value, any Error>?](repeating: nil, count: count))
      DispatchQueue.concurrentPerform(iterations: count) { place in
        let result = Result { try transform(self[place]) }
        results.withLock { $0[place] = result }
      }
      return results.withLock { $0 }
    }.compactMap { try $0?.get() }
  }
}
