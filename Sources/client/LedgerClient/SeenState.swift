internal import LedgerModel
internal import Synchronization

/// The newest state of a chain that its clients were shown: no answer goes back behind it,
/// whichever node gives it. Clients of one chain may share it.
public final class SeenState: Sendable {
  /// A state by height, and by the records that led to it: blocks without records change nothing,
  /// so that of two heights with as many records neither is older.
  struct Mark {
    var height: UInt64 = 0
    var logSize: UInt64 = 0
    /// The time of the latest header that showed a state.
    var timeMs: UInt64 = 0
  }

  private let newest = Mutex(Mark())

  public init() {}

  var mark: Mark { newest.withLock { $0 } }

  func raise(to header: BlockHeader) {
    newest.withLock { newest in
      newest.height = max(newest.height, header.executed.height)
      newest.logSize = max(newest.logSize, header.executed.logSize)
      newest.timeMs = max(newest.timeMs, header.timeMs)
    }
  }

  /// Takes the state of a proven header that is later than all before, even if it is lower. Within
  /// one history it never is, so validators have then certified that the chain was restored.
  func follow(_ header: BlockHeader) {
    let state = header.executed
    newest.withLock { newest in
      guard header.timeMs > newest.timeMs else { return }
      newest = Mark(height: state.height, logSize: state.logSize, timeMs: header.timeMs)
    }
  }
}
