import Storage
import Synchronization

/// A watermark in memory; a new one is that of a new home, or of a copy.
final class MemoryWatermark: Watermark {
  private let number = Mutex<UInt64?>(nil)

  var value: UInt64? { number.withLock { $0 } }

  func begin(at number: UInt64) { self.number.withLock { $0 = number } }

  func raise(to number: UInt64) { self.number.withLock { $0 = $0.map { max($0, number) } } }
}
