internal import Synchronization

/// The health of a process's nodes, by their addresses. All its clients share it.
final class NodeHealth: Sendable {
  private struct State {
    /// Why a node is of no use. It is absent for the others.
    var obstacles: [String: String] = [:]
    /// Those of these nodes that are not asked, because another one is of use.
    var left: Set<String> = []
    var clocksAheadMs: [String: Int64] = [:]
    var heard: (url: String, at: ContinuousClock.Instant)?
    var hasChoice: Bool = false
  }

  private let state: Mutex<State> = Mutex(State())
  private let changed: WakeUp = WakeUp()

  /// Whether a probe may leave a node for another.
  var hasChoice: Bool {
    get { state.withLock { $0.hasChoice } }
    set { state.withLock { $0.hasChoice = newValue } }
  }

  func isLeft(_ url: String) -> Bool { state.withLock { $0.left.contains(url) } }

  func obstacle(of url: String) -> String? { state.withLock { $0.obstacles[url] } }

  /// Takes a probe's findings.
  func set(_ obstacles: [String: String], among urls: [String]) {
    let left = urls.allSatisfy { obstacles[$0] != nil } ? [] : Set(obstacles.keys)
    let isNews = state.withLock { state in
      defer { (state.obstacles, state.left) = (obstacles, left) }
      return state.left != left
    }
    if isNews { changed.wake() }
  }

  /// Returns when a node is left, or the task is cancelled.
  func waitUntilLeft(_ url: String) async { await changed.sleep { isLeft(url) } }

  /// Notes that a node has proven a new header.
  func hear(from url: String) { state.withLock { $0.heard = (url, .now) } }

  func hasHeard(from url: String, within time: Duration) -> Bool {
    state.withLock { $0.heard.map { $0.url == url && .now < $0.at + time } ?? false }
  }

  /// By how much a node's clock is ahead of this machine's; 0 until it has refused a time.
  func clockAheadMs(of url: String) -> Int64 { state.withLock { $0.clocksAheadMs[url] ?? 0 } }

  func setClock(of url: String, aheadMs: Int64) {
    state.withLock { $0.clocksAheadMs[url] = aheadMs }
  }
}
