internal import Buckets
internal import Clocks
internal import Cryptography
internal import Foundation
internal import Storage
internal import Synchronization

/// Keeps a second process from writing to a backup in a bucket.
///
/// Stores differ on conditional writes, so this uses none. If two processes take the lease in the
/// same moment, the later one holds it, and the other stops when it next renews.
final class BucketLease: Sendable {
  private struct Note: Codable {
    let holder: String
    let untilMs: UInt64
  }

  /// A killed run keeps others out for this long.
  private static let termMs: UInt64 = 300_000

  private let bucket: Bucket
  private let name: String
  private let holder: String = randomBytes(16).hex
  private let renewedMs: Atomic<UInt64> = Atomic(0)

  init(_ bucket: Bucket, name: String) {
    self.bucket = bucket
    self.name = name
  }

  func take() throws {
    if let note = try read(), note.holder != holder, note.untilMs > bucket.clock.nowMs() {
      throw taken
    }
    try write()
  }

  /// Comes before each write that others can see.
  func renew() throws {
    guard let note = try read() else { throw StorageFault.notKept(at: bucket.location(of: name)) }
    guard note.holder == holder else { throw taken }
    try write()
  }

  func renewIfDue() throws {
    let ageMs = bucket.clock.steadyMs() - renewedMs.load(ordering: .relaxed)
    if ageMs >= Self.termMs / 10 { try renew() }
  }

  /// A lease that cannot be deleted ends by its term.
  func release() {
    if (try? read())?.holder == holder { try? bucket.delete(name) }
  }

  private var taken: BackupStoreFault {
    .refused(
      reason: "another backup holds \(bucket.location(of: name)): wait until it ends, or five "
        + "minutes if it was killed")
  }

  private func read() throws -> Note? {
    try bucket.get(name, most: 0).flatMap { try? JSONDecoder().decode(Note.self, from: Data($0)) }
  }

  private func write() throws {
    let note = Note(holder: holder, untilMs: bucket.clock.nowMs() + Self.termMs)
    try bucket.put(name, Array(try JSONEncoder().encode(note)))
    renewedMs.store(bucket.clock.steadyMs(), ordering: .relaxed)
  }
}
