internal import NIOPosix
internal import Synchronization

/// Runs the calls to one store on threads that may block, and knows when the store hangs.
public final class DiskCalls: Sendable {
  private let begun: Mutex<[ContinuousClock.Instant]> = Mutex([])

  public init() {}

  /// How long the oldest call has been waiting; zero if none is. It waits for nothing.
  public var longestWait: Duration { begun.withLock(\.first)?.duration(to: .now) ?? .zero }

  public func run<Value: Sendable>(
    _ body: @escaping @Sendable () throws -> Value
  ) async throws -> Value {
    let start: ContinuousClock.Instant = .now
    begun.withLock { $0.append(start) }
    defer {
      begun.withLock { begun in
        if let index = begun.firstIndex(of: start) { begun.remove(at: index) }
      }
    }
    return try await NIOThreadPool.singleton.runIfActive(body)
  }
}
