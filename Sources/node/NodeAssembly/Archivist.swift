internal import Foundation
internal import LedgerStore
internal import Logging
internal import RocksStorage

/// Moves the content of old blocks to the archive, a little at a time.
struct Archivist: Sendable {
  let ledger: Ledger
  let store: RocksStore
  let keepBlocks: UInt64
  let logger: Logger

  /// Read and written in one go: a fraction of a second on a slow disk.
  private static let stepBytes = 16 << 20
  /// How many times as long as a step took the disk is then left to others.
  private static let rest = 3
  private static let interval = Duration.seconds(60)
  /// Room is given back by rewriting the rest, which is worth it once this much was moved.
  private static let compactedBytes = 256 << 20

  /// Runs until its task is cancelled.
  func run() async {
    var movedBytes = 0
    while !Task.isCancelled {
      let start = ContinuousClock.now
      let moved = await step()
      movedBytes += moved.bytes
      guard moved.blocks == 0 else {
        try? await Task.sleep(for: (ContinuousClock.now - start) * Self.rest)
        continue
      }
      if movedBytes >= Self.compactedBytes {
        logger.notice(
          "moved old blocks to the archive", metadata: ["MiB": "\(movedBytes >> 20)"])
        movedBytes = 0
        await withTaskCancellationHandler {
          await blocking { store.compact() }
        } onCancel: {
          Thread.detachNewThread { store.endCompactions() }
        }
      }
      try? await Task.sleep(for: Self.interval)
    }
  }

  private func step() async -> (blocks: Int, bytes: Int) {
    await blocking {
      do {
        return try ledger.archive(keeping: keepBlocks, most: Self.stepBytes)
      } catch {
        // Nothing is lost: what was not moved stays where it is.
        logger.error("cannot move old blocks to the archive", metadata: ["reason": "\(error)"])
        return (0, 0)
      }
    }
  }

  /// On a thread of its own: Dispatch's global queues share theirs with the cooperative pool.
  private func blocking<Value: Sendable>(_ body: @escaping @Sendable () -> Value) async -> Value {
    await withCheckedContinuation { done in
      Thread.detachNewThread { done.resume(returning: body()) }
    }
  }
}
