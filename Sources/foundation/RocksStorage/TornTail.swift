internal import Glibc
internal import Storage

/// The end of a write-ahead log that a power cut left incomplete.
/// - Source: docs/spec/09-storage.md, "After a power cut".
package struct TornTail: Hashable, Sendable {
  /// The message that programs log for each one that was cut off.
  package static let notice: String = "incomplete end of a log cut off, as after a power cut"
  static let copyEnding: String = ".torn"

  package let path: String
  /// Where the first incomplete record begins.
  package let offset: Int

  /// The file that keeps what was cut off, until the store is cut again.
  package var copy: String { path + Self.copyEnding }

  /// Moves the tail to `copy`, durably.
  fileprivate func cutOff() throws(StorageFault) {
    let file = open(path, O_RDWR | O_CLOEXEC)
    guard file >= 0 else { throw Self.fault(path) }
    defer { close(file) }
    let kept = open(copy, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
    guard kept >= 0 else { throw Self.fault(copy) }
    defer { close(kept) }
    var buffer = [UInt8](repeating: 0, count: 64 << 10)
    var place = offset
    while case let count = pread(file, &buffer, buffer.count, off_t(place)), count != 0 {
      guard count > 0 else { throw Self.fault(path) }
      guard write(kept, buffer, count) == count else { throw Self.fault(copy) }
      place += count
    }
    guard fsync(kept) == 0 else { throw Self.fault(copy) }
    guard ftruncate(file, off_t(offset)) == 0, fsync(file) == 0 else { throw Self.fault(path) }
  }

  private static func fault(_ path: String) -> StorageFault {
    .cannotOpen(path: path, reason: String(cString: strerror(errno)))
  }
}

extension StoreDirectory {
  /// Checks the records of the store, and cuts off what a power cut left incomplete. The library
  /// would refuse that as damage.
  func cutTornTails() throws(StorageFault) -> [TornTail] {
    guard try holdsStore(), try !checkRecords().isEmpty else { return [] }
    // The library's own lock. If another process holds it, the library says so next.
    let lock = open(path + "/LOCK", O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
    guard lock >= 0 else { return [] }
    defer { close(lock) }
    guard lockf(lock, F_TLOCK, 0) == 0 else { return [] }
    // Again, because the files may have changed before the lock was taken.
    let tails = try checkRecords()
    for old in files([TornTail.copyEnding]) { unlink("\(path)/\(old.name)") }
    // Newest first: a crash in between leaves no record behind a gap that is hidden.
    for tail in tails.reversed() { try tail.cutOff() }
    return tails
  }
}
