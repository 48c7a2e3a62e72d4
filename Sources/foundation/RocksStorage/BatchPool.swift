internal import CRocksDB
internal import Synchronization

/// Write batches of the library that serve again. A new one copies its bytes each time it grows.
final class BatchPool: Sendable {
  /// Sendable because one thread at a time has it.
  private final class Batch: @unchecked Sendable {
    let owned: OwnedPointer = OwnedPointer(
      rocksdb_writebatch_create(), destroyedBy: rocksdb_writebatch_destroy)
  }

  /// A node has two threads that write much.
  private static let countMax: Int = 2
  private static let bytesMax: Int = 16 << 20

  private let idle: Mutex<[Batch]> = Mutex([])

  /// Lends an empty batch for about so many bytes.
  func withBatch<Fault: Error>(
    bytes: Int, _ body: (OpaquePointer?) throws(Fault) -> Void
  ) throws(Fault) {
    let batch = idle.withLock { $0.popLast() } ?? Batch()
    try body(batch.owned.pointer)
    rocksdb_writebatch_clear(batch.owned.pointer)
    idle.withLock { if bytes <= Self.bytesMax, $0.count < Self.countMax { $0.append(batch) } }
  }
}
