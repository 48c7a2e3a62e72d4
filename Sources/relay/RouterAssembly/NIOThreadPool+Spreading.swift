internal import LedgerClient
internal import NIOPosix

extension NIOThreadPool {
  /// Fewer items are not worth waking a further thread.
  private static let partMin: Int = 8

  /// Transforms items on all threads, and keeps their order.
  func map<Item: Sendable, Value: Sendable>(
    _ items: [Item], _ transform: @escaping @Sendable (Item) throws -> Value
  ) async throws -> [Value] {
    let partSize = max(Self.partMin, (items.count + numberOfThreads - 1) / numberOfThreads)
    let parts = stride(from: 0, to: items.count, by: partSize).map { items[$0...].prefix(partSize) }
    let values = try await parts.mapTogether { part in
      try await self.runIfActive { try part.map(transform) }
    }
    return Array(values.joined())
  }
}
