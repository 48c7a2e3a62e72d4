internal import NIOCore
internal import Pacing
internal import Synchronization

/// The deadline of one request, which moves while its body leaves and its answer comes.
final class Transfer: Sendable {
  /// The bytes of a body, in slices that count as progress once the connection has taken them.
  struct Slices: AsyncSequence, AsyncIteratorProtocol, Sendable {
    fileprivate var rest: ByteBuffer
    fileprivate let transfer: Transfer

    func makeAsyncIterator() -> Slices { self }

    mutating func next() async -> ByteBuffer? {
      let byteCount = Swift.min(Transfer.sliceBytes, rest.readableBytes)
      guard byteCount > 0 else { return nil }
      transfer.credit(byteCount)
      return rest.readSlice(length: byteCount)
    }
  }

  /// A body up to this size is sent at once.
  static let sliceBytes: Int = 64 << 10
  /// The speed that a node asks of its clients, too.
  private static let bytesPerSecond: Int = 8 << 10

  private let timeoutMs: UInt64
  private let deadline: Mutex<MovingDeadline>

  /// - Parameter timeout: The time without progress that ends the request.
  init(timeout: Duration) {
    timeoutMs = UInt64(clamping: TimeAmount(timeout).nanoseconds / 1_000_000)
    deadline = Mutex(MovingDeadline(dueMs: Self.nowMs + timeoutMs))
  }

  var due: NIODeadline { .uptimeNanoseconds(deadline.withLock { $0.dueMs } * 1_000_000) }

  func credit(_ byteCount: Int) {
    deadline.withLock {
      $0.credit(
        byteCount, bytesPerSecond: Self.bytesPerSecond, silenceMs: timeoutMs, nowMs: Self.nowMs)
    }
  }

  func slices(of body: [UInt8]) -> Slices { Slices(rest: ByteBuffer(bytes: body), transfer: self) }

  /// Runs `work` until the deadline has passed.
  /// - Returns: `nil` if that came first.
  func run<Value: Sendable>(
    _ work: @escaping @Sendable () async throws -> Value
  ) async throws -> Value? {
    try await withThrowingTaskGroup(of: Value?.self) { tasks in
      tasks.addTask { try await work() }
      tasks.addTask { [self] in
        while NIODeadline.now() < due { try await Task.sleep(for: Duration(due - .now())) }
        return nil
      }
      defer { tasks.cancelAll() }
      return try await tasks.next() ?? nil
    }
  }

  private static var nowMs: UInt64 { NIODeadline.now().uptimeNanoseconds / 1_000_000 }
}
