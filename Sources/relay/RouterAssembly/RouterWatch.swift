internal import RouterCore
internal import Synchronization

/// How the router stands and what it counted, for whoever asks.
final class RouterWatch: Sendable {
  struct Counts: Sendable {
    /// Calls that were carried out, by method.
    var done: [String: UInt64] = [:]
    /// Refused calls, by code.
    var refused: [String: UInt64] = [:]
    var blamed: UInt64 = 0
    var silent: UInt64 = 0
    /// Invoices that were shared because they were asked for, and those that could not be, by
    /// channel.
    var shared: [String: UInt64] = [:]
    var skipped: [String: UInt64] = [:]
    /// Changes of records that the other chain has not acknowledged, by channel.
    var waiting: [String: UInt64] = [:]
    /// Those of them that failed before.
    var failing: [String: UInt64] = [:]
  }

  /// Work that a router does as the sharing member of a channel.
  enum Work: String, Sendable { case forwarding, sharing }

  /// Since when something is undone, by the steady clock.
  private struct Delay {
    let sinceMs: UInt64
    var reason: String?
  }

  private struct State {
    /// By channel.
    var stalls: [Work: [String: Delay]] = [:]
    /// The oldest change that is not acknowledged, with its block's time.
    var oldest: [String: (timeMs: UInt64, delay: Delay)] = [:]
    /// The block's time of the oldest change that is on its way; `nil` if none is.
    var underWayMs: [String: UInt64?] = [:]
    var overview: [ChannelOverview] = []
    var counts = Counts()
    var stalled: Set<String> = []
  }

  private let state = Mutex(State())
  let neighbours: NeighbourNews = NeighbourNews()

  var overview: [ChannelOverview] { state.withLock { $0.overview } }
  var counts: Counts { state.withLock { $0.counts } }
  /// Channels that stand.
  var stalled: Set<String> { state.withLock { $0.stalled } }

  func update(_ overview: [ChannelOverview]) { state.withLock { $0.overview = overview } }

  func count(_ note: RouterCore.Note) {
    state.withLock { state in
      switch note {
      case .blamed: state.counts.blamed += 1
      case .silent: state.counts.silent += 1
      case .refused: break
      case .stalled(let channel, nil): state.stalled.remove(channel)
      case .stalled(let channel, _?): state.stalled.insert(channel)
      case .carried(_, let outcome):
        // Codes are the chain's own, so they are few.
        if let refusal = outcome.refusal {
          state.counts.refused[refusal.code, default: 0] += 1
        } else {
          state.counts.done[outcome.kind.method, default: 0] += 1
        }
      }
    }
  }
}

extension RouterWatch {
  func setForwarding(
    _ channel: String, waiting: Int, failing: Int, oldestMs: UInt64?, underWayMs: UInt64?,
    reason: String?
  ) {
    state.withLock { state in
      state.underWayMs.updateValue(underWayMs, forKey: channel)
      state.counts.waiting[channel] = UInt64(waiting)
      state.counts.failing[channel] = UInt64(failing)
      let before = state.oldest[channel]
      state.oldest[channel] = oldestMs.map { timeMs in
        // The clocks of chain and router may differ, so only differences of one clock count.
        let now = RouterClock.now().steadyMs
        let sinceMs = before.map { $0.delay.sinceMs + timeMs - min(timeMs, $0.timeMs) } ?? now
        return (timeMs, Delay(sinceMs: min(now, sinceMs), reason: reason))
      }
    }
  }

  /// - Parameter reason: `nil` if the work goes on.
  func note(_ work: Work, of channel: String, stalledBy reason: String?) {
    state.withLock { state in
      let sinceMs = state.stalls[work]?[channel]?.sinceMs ?? RouterClock.now().steadyMs
      state.stalls[work, default: [:]][channel] = reason.map { Delay(sinceMs: sinceMs, reason: $0) }
    }
  }

  /// How far forwarding is behind; `nil` if this router forwards nothing over the channel. A record
  /// that the other chain refuses holds up no other, and does not count.
  func forwardingLagMs(on channel: String, at now: RouterMoment) -> UInt64? {
    state.withLock { state in
      let stalledMs = state.stalls[.forwarding]?[channel].map {
        now.steadyMs - min(now.steadyMs, $0.sinceMs)
      }
      let waitedMs = state.underWayMs[channel].map { now.wallMs - min(now.wallMs, $0 ?? .max) }
      return [stalledMs, waitedMs].compactMap(\.self).max()
    }
  }

  /// The age of a channel's oldest undone work, and the causes that are known.
  func undone(on channel: String) -> (seconds: UInt64, causes: [String]) {
    let delays: [(String, Delay?)] = state.withLock { state in
      [
        ("forwarding is stalled", state.stalls[.forwarding]?[channel]),
        ("requests are not answered", state.stalls[.sharing]?[channel]),
        ("a record does not arrive", state.oldest[channel]?.delay),
      ]
    }
    let now = RouterClock.now().steadyMs
    let sinceMs = delays.compactMap(\.1?.sinceMs).reduce(now, min)
    return (
      (now - sinceMs) / 1_000,
      delays.compactMap { what, delay in delay?.reason.map { "\(what): \($0)" } }
    )
  }

  func count(_ note: SharingCore.Note) {
    if case .stalled(let channel, let reason) = note {
      self.note(.sharing, of: channel, stalledBy: reason)
    }
    state.withLock { state in
      switch note {
      case .shared(let channel): state.counts.shared[channel, default: 0] += 1
      case .skipped(let channel, _, _): state.counts.skipped[channel, default: 0] += 1
      case .begun, .ended, .stalled: break
      }
    }
  }
}

extension CarriedCall.Kind {
  var method: String {
    switch self {
    case .update: "update"
    case .receive: "receive"
    case .skip: "skip"
    case .acknowledge: "acknowledge"
    case .timeOut: "timeOut"
    case .lapse: "lapse"
    case .blame: "blame"
    }
  }
}
