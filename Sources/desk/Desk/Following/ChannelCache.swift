internal import Clocks
internal import LedgerClient
internal import Synchronization
internal import Workflows

/// The chain's channels as they were last proven. Every open page asks for them every few seconds,
/// so one reading serves all, and nobody waits long for a node that is silent.
final class ChannelCache: Sendable {
  private static let lifeMs: UInt64 = 4_000
  private static let patienceMs: UInt64 = 1_500

  private struct State {
    var facts: [ChannelFacts]?
    /// Only a new epoch brings a new channel.
    var known: (ids: [String], epoch: FollowedState.Epoch)?
    /// When the last reading began, by the steady clock.
    var begunMs: UInt64?
    var isReading: Bool = false
  }

  private let state: Mutex<State> = Mutex(State())

  /// `nil` until a node has proven them once.
  func facts(in session: Session) async -> [ChannelFacts]? {
    let nowMs = session.clock.steadyMs()
    let (isDue, begunMs) = state.withLock { state in
      let isDue = !state.isReading && state.begunMs.map { nowMs >= $0 + Self.lifeMs } ?? true
      if isDue {
        state.isReading = true
        state.begunMs = nowMs
      }
      return (isDue, state.begunMs ?? nowMs)
    }
    if isDue { Task { await read(on: session.ledger) } }
    while state.withLock(\.isReading), session.clock.steadyMs() < begunMs + Self.patienceMs,
      (try? await Task.sleep(for: .milliseconds(20))) != nil
    {}
    return state.withLock(\.facts)
  }

  private func read(on ledger: RemoteLedger) async {
    defer { state.withLock { $0.isReading = false } }
    let epoch = ledger.followed?.epoch
    let known = state.withLock(\.known).flatMap { $0.epoch == epoch ? $0.ids : nil }
    let ids = if let known { known } else { try? await ledger.channelIDs() }
    guard let ids, let facts = try? await ledger.facts(ofChannels: ids) else { return }
    state.withLock { state in
      state.facts = facts
      state.known = epoch.map { (ids, $0) }
    }
  }
}
