// The compiler takes `timespec` from the first C module that it loads.
internal import CDispatch
internal import Glibc
internal import Synchronization

/// Sums the CPU time of one stage. Reading a thread's clock is a system call, so of small pieces of
/// work a sample is timed.
final class StageTimer: Sendable {
  /// Work on fewer bytes is small.
  private static let smallBytes: Int = 32 << 10
  /// A prime, so that the sample does not keep step with the pieces of a block.
  private static let period: UInt64 = 61

  private let sum: Atomic<UInt64> = Atomic(0)
  private let smallPieces: Atomic<UInt64> = Atomic(0)

  var nanoseconds: UInt64 { sum.load(ordering: .relaxed) }

  /// Runs `body` and adds the CPU time that it took on this thread.
  /// - Parameter bytes: About how many it works on.
  func time<Value, Fault: Error>(
    bytes: Int = 0, _ body: () throws(Fault) -> Value
  ) throws(Fault) -> Value {
    let number = bytes < Self.smallBytes ? smallPieces.add(1, ordering: .relaxed).newValue : 0
    let weight = number <= Self.period ? 1 : Self.period
    guard number.isMultiple(of: weight) else { return try body() }
    let start = Self.threadNanoseconds()
    defer { sum.add(weight * (Self.threadNanoseconds() - start), ordering: .relaxed) }
    return try body()
  }

  private static func threadNanoseconds() -> UInt64 {
    var time = timespec()
    unsafe clock_gettime(CLOCK_THREAD_CPUTIME_ID, &time)
    return UInt64(time.tv_sec) * 1_000_000_000 + UInt64(time.tv_nsec)
  }
}
