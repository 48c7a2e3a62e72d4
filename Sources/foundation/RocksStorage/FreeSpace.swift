internal import Storage
internal import Synchronization

/// Keeps writes out of a device's reserve, without a system call for each write.
final class FreeSpace: Sendable {
  /// More than other programs can write while one answer of the system is trusted.
  private static let marginBytes: Int = 8 << 30
  private static let lifetime: Duration = .seconds(1)

  private let directory: StoreDirectory
  private let reservedBytes: Int
  /// Until when the device counts as far from full.
  private let roomyUntil: Mutex<ContinuousClock.Instant> = Mutex(.now)

  init(of directory: StoreDirectory, reserving bytes: Int) {
    (self.directory, reservedBytes) = (directory, bytes)
  }

  /// Throws `full` unless the reserve stays free after `bytes` more.
  func require(_ bytes: Int) throws(StorageFault) {
    let now = ContinuousClock.now
    guard roomyUntil.withLock({ $0 <= now }) else { return }
    let (sum, overflow) = reservedBytes.addingReportingOverflow(bytes)
    let needed = overflow ? Int.max : sum
    if try directory.requireRoom(for: needed) - needed > Self.marginBytes {
      roomyUntil.withLock { $0 = now + Self.lifetime }
    }
  }
}
