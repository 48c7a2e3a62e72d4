internal import LedgerModel
internal import LightVerifier
internal import Synchronization
internal import Wire

/// The values that one member has had proven, for as long as they hold: the registry's for an
/// epoch, and all others until the next header. No timer and no event ends them.
///
/// It answers only while the feed hears of each new header.
final class ValueMemory: Sendable {
  private struct State {
    var run: Int?
    /// By their question.
    var registry: [[AssetID]: ProvenAnswers] = [:]
    /// The header of all `values`, with a bundle that has no items.
    var newest: (header: BlockHeader, bundle: WireProofBundle)?
    var values: [AssetID: (value: ProvenValue?, item: WireProofItem)] = [:]
    var bytes: Int = 0
    /// The questions that a node is answering.
    var asked: [[AssetID]] = []
  }

  private static let bytesMax: Int = 8 << 20
  /// An estimate for a value's proof.
  private static let proofBytes: Int = 2_048
  private static let registryMax: Int = 1_024
  /// Followers that wake together ask for the same few values. A larger question is of a busy
  /// chain, whose next header would end its values before anybody asks again.
  private static let sharedMax: Int = 64

  /// For callers to whom any state after some record will do.
  let earlier: EarlierValues
  private let feed: LogFeed
  private let state: Mutex<State> = Mutex(State())
  private let answered: WakeUp = WakeUp()

  init(_ feed: LogFeed) { (self.feed, earlier) = (feed, EarlierValues(feed)) }

  /// The newest proven state; `nil` if the process may not have heard of a newer one.
  var followed: FollowedState? {
    guard let run = feed.currentRun else { return nil }
    let (seen, epochs) = (feed.ledger.seenState, feed.ledger.verifier.epochs)
    // The last block of an epoch changes the registry, and later headers name its state.
    let starts = (0...epochs.newest).reversed().lazy.compactMap { epochs[$0]?.after }
    return FollowedState(
      height: seen.height, timeMs: seen.timeMs,
      epoch: .init(run: run, height: starts.first { $0 <= seen.height } ?? seen.height))
  }

  /// Values in the newest proven state.
  func values(
    of assets: [AssetID], atLeast height: UInt64,
    ask: () async throws(LedgerClientFault) -> ProvenAnswers
  ) async throws(LedgerClientFault) -> ProvenAnswers {
    guard assets.count <= Self.sharedMax, let run = feed.currentRun else { return try await ask() }
    var oldest = feed.ledger.seenState
    oldest.height = max(oldest.height, height)
    while !Task.isCancelled {
      if let known = recall(assets, since: oldest) { return known }
      let other = state.withLock { state in
        let other = state.asked.first { assets.allSatisfy($0.contains) }
        if other == nil { state.asked.append(assets) }
        return other
      }
      guard let other else { break }
      await answered.sleep { state.withLock { !$0.asked.contains(other) } }
    }
    defer {
      state.withLock { $0.asked.removeAll { $0 == assets } }
      answered.wake()
    }
    let answer = try await ask()
    keep(answer, of: assets, in: run)
    return answer
  }

  /// Values of the registry in the epoch of the newest proven state. Their header may be older.
  func registry(
    _ assets: [AssetID], ask: () async throws(LedgerClientFault) -> ProvenAnswers
  ) async throws(LedgerClientFault) -> ProvenAnswers {
    guard let epoch = followed?.epoch else { return try await ask() }
    let known = state.withLock { $0.run == epoch.run ? $0.registry[assets] : nil }
    if let known, known.header.executed.height >= epoch.height { return known }
    let answer = try await ask()
    change(in: epoch.run) { state in
      if state.registry.count >= Self.registryMax { state.registry = [:] }
      state.registry[assets] = answer
    }
    return answer
  }

  /// A submission may have had effect although no receipt came.
  func forgetState() { state.withLock { ($0.newest, $0.values, $0.bytes) = (nil, [:], 0) } }

  /// - Parameter seen: The newest state when the caller began to ask.
  private func recall(_ assets: [AssetID], since seen: SeenState.Mark) -> ProvenAnswers? {
    guard let run = feed.currentRun, !assets.isEmpty else { return nil }
    return state.withLock { state in
      guard state.run == run, var bundle = state.newest?.bundle, let header = state.newest?.header,
        header.timeMs >= seen.timeMs, header.executed.height >= seen.height,
        assets.allSatisfy({ state.values[$0] != nil })
      else { return nil }
      let found = assets.compactMap { state.values[$0] }
      bundle.items = found.map(\.item)
      return ProvenAnswers(values: found.map(\.value), header: header, bundle: bundle)
    }
  }

  private func keep(_ answer: ProvenAnswers, of assets: [AssetID], in run: Int) {
    change(in: run) { state in
      guard answer.header.timeMs >= state.newest?.header.timeMs ?? 0 else { return }
      if state.newest?.header.hash != answer.header.hash {
        var bundle = answer.bundle
        bundle.items = []
        (state.newest, state.values, state.bytes) = ((answer.header, bundle), [:], 0)
      }
      for (asset, (value, item)) in zip(assets, zip(answer.values, answer.bundle.items)) {
        state.bytes += Self.proofBytes + 2 * (value?.value.count ?? 0)
        guard state.bytes <= Self.bytesMax else { return }
        state.values[asset] = (value, item)
      }
    }
  }

  /// Nothing is kept from one run to the next, or was asked in another run than this one.
  private func change(in run: Int, _ change: (inout State) -> Void) {
    guard feed.run == run else { return }
    state.withLock { state in
      if state.run != run { state = State(run: run, asked: state.asked) }
      change(&state)
    }
  }
}

/// The newest state of a chain whose feed hears of each header.
package struct FollowedState: Sendable {
  /// The registry is the same in all states that have the same one.
  package struct Epoch: Hashable, Sendable {
    fileprivate let run: Int
    /// The first state that has its registry.
    fileprivate let height: UInt64
  }

  package let height: UInt64
  package let timeMs: UInt64
  package let epoch: Epoch
}

extension RemoteLedger {
  /// The same client for a member's followers: it reads each value once. Its answers are as new as
  /// the feed and its own submissions, so it is not for callers who know of a newer state.
  package func readingOnce(in member: MemberFeed) -> RemoteLedger {
    var copy = self
    copy.memory = member.memory
    return copy
  }

  /// `nil` unless the client reads once, and its feed has a node.
  package var followed: FollowedState? { memory?.followed }

  /// A height that the chain has reached just now, for a transaction's validity. It is not proven.
  package func recentHeight() async throws(LedgerClientFault) -> UInt64 {
    if let height = followed?.height { height } else { try await status().height }
  }

  /// Values of the registry. They hold in the newest proven state, whose header may be a later one.
  func registered(_ assets: [AssetID]) async throws(LedgerClientFault) -> ProvenAnswers {
    guard let memory else { return try await values(of: assets) }
    return try await memory.registry(assets) { () async throws(LedgerClientFault) in
      try await values(of: assets)
    }
  }

  /// The same for one value.
  func registered(_ asset: AssetID) async throws(LedgerClientFault) -> ProvenAnswer<ProvenValue> {
    memory == nil ? try await value(of: asset) : try await registered([asset]).first
  }
}

extension ProvenAnswers {
  /// The answer to a question for one asset.
  var first: ProvenAnswer<ProvenValue> {
    ProvenAnswer(fact: values.first ?? nil, header: header, bundle: bundle)
  }
}
