internal import HTTPServer
internal import NetworkLayout
internal import NodeCore
internal import Synchronization

/// How the node stands, kept for whoever asks: the ordering thread writes, others read.
final class NodeWatch: Sendable {
  /// What happened since the start.
  struct Counts: Sendable {
    var evidence: UInt64 = 0
    var invalidBlocks: UInt64 = 0
    var epochs: UInt64 = 0
    var catchUps: UInt64 = 0
    var damaged: UInt64 = 0
    var repaired: UInt64 = 0
    /// Refused messages of peers, by reason.
    var refused: [String: UInt64] = [:]
  }

  /// What came of reading `node.json`, at the start or at the newest reload.
  struct Configuration: Sendable {
    var isValid = true
    var needsRestart = false
    /// When the served certificate expires, in seconds since 1970.
    var certificateExpiry: Int?
    var backup: BackupMark?
  }

  /// Reasons counted apart; the rest is counted together.
  private static let reasonsKept = 32

  private struct State {
    var overview: Overview?
    /// When the overview was made, on the steady clock.
    var overviewMs: UInt64 = 0
    /// Since when final blocks wait and none is executed, on the steady clock.
    var unexecutedSinceMs: UInt64?
    var configuration = Configuration()
    /// Since when too few validators are linked, on the steady clock.
    var cutOffSinceMs: UInt64?
    var counts = Counts()
  }

  private let state = Mutex(State())
  let requests = RequestMetrics()

  var overview: Overview? { state.withLock { $0.overview } }
  var counts: Counts { state.withLock { $0.counts } }
  var configuration: Configuration {
    get { state.withLock { $0.configuration } }
    set { state.withLock { $0.configuration = newValue } }
  }

  /// Time since the newest block. It grows also if the ordering thread hangs.
  func blockAgeMs(nowMs: UInt64) -> UInt64 {
    state.withLock { state in
      state.overview.map { $0.blockAgeMs + nowMs - min(nowMs, state.overviewMs) } ?? 0
    }
  }

  /// How long the thread that orders, or the one that executes, has not come back from its work.
  func hangMs(nowMs: UInt64) -> UInt64 {
    state.withLock { state in
      guard state.overview != nil else { return 0 }
      return nowMs - min(nowMs, state.unexecutedSinceMs ?? state.overviewMs)
    }
  }

  func update(_ overview: Overview, nowMs: UInt64) {
    state.withLock { state in
      let isWaiting =
        overview.height > overview.executedHeight
        && overview.executedHeight == state.overview?.executedHeight
      state.unexecutedSinceMs = isWaiting ? state.unexecutedSinceMs ?? nowMs : nil
      state.overview = overview
      state.overviewMs = nowMs
      state.cutOffSinceMs = overview.isCutOff ? state.cutOffSinceMs ?? nowMs : nil
    }
  }

  /// How long too few validators have been linked.
  func cutOffMs(nowMs: UInt64) -> UInt64 {
    state.withLock { $0.cutOffSinceMs }.map { nowMs - min(nowMs, $0) } ?? 0
  }

  func count(_ note: NodeCore.Note) {
    state.withLock { state in
      switch note {
      case .evidence: state.counts.evidence += 1
      case .invalidBlock: state.counts.invalidBlocks += 1
      case .epochBegan: state.counts.epochs += 1
      case .catchingUp: state.counts.catchUps += 1
      case .damaged: state.counts.damaged += 1
      case .repaired: state.counts.repaired += 1
      case .beyondRepair, .inspected, .forgotten, .votesAgain, .joining, .joined: break
      case .deviceFailed, .deviceWorks, .fetchingHistory, .historyFetched, .historyStopped: break
      case .refused(_, let reason):
        let word = String(reason.prefix { $0 != "(" && $0 != ":" })
        let isKept =
          state.counts.refused[word] != nil || state.counts.refused.count < Self.reasonsKept
        state.counts.refused[isKept ? word : "other", default: 0] += 1
      }
    }
  }
}
