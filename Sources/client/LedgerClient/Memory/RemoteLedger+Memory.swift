package import Clocks
package import LedgerModel
package import LightVerifier
internal import Wire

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
  /// The full queries that a job sends side by side.
  private static let queriesAtOnce: Int = 4

  /// Whether the client reads for one command or request.
  var isOfOneJob: Bool { memory != nil && memory?.feed == nil }

  /// The same client for a member's followers: it reads each value once. Its answers are as new as
  /// the feed and its own submissions, so it is not for callers who know of a newer state.
  package func readingOnce(in member: MemberFeed) -> RemoteLedger {
    var copy = self
    copy.memory = member.memory
    return copy
  }

  /// The same client for one command or request: it reads each value once. None of its answers is
  /// older than this call.
  package func forOneJob(by clock: ProgramClock) -> RemoteLedger {
    var copy = self
    copy.memory = ValueMemory(.answers(clock))
    return copy
  }

  /// No later answer is older than this call. A check that decides about money begins with it.
  package func lookAgain() { memory?.doubt() }

  /// `nil` unless the client reads for followers, and its feed has a node.
  package var followed: FollowedState? {
    guard let run = memory?.feed?.currentRun else { return nil }
    let seen = seenState
    let epoch = FollowedState.Epoch(run: run, height: registryHeight(in: seen))
    return FollowedState(height: seen.height, timeMs: seen.timeMs, epoch: epoch)
  }

  /// A height that the chain has reached just now, for a transaction's validity. It is not proven.
  package func recentHeight() async throws(LedgerClientFault) -> UInt64 {
    if let height = followed?.height ?? memory?.recentHeight { return height }
    return try await status().height
  }

  /// The first state that has the same registry as another.
  private func registryHeight(in seen: SeenState.Mark) -> UInt64 {
    let epochs = verifier.epochs
    // The last block of an epoch changes the registry, and later headers name its state.
    let starts = (0...epochs.newest).reversed().lazy.compactMap { epochs[$0]?.after }
    return starts.first { $0 <= seen.height } ?? seen.height
  }

  /// Values in the newest proven state.
  func remembered(_ query: AssetQuery) async throws(LedgerClientFault) -> ProvenAnswers {
    func ask() async throws(LedgerClientFault) -> ProvenAnswers { try await items(query).values }
    guard let memory else { return try await ask() }
    var oldest = seenState
    oldest.height = max(oldest.height, query.height)
    func recall() -> ProvenAnswers? { memory.values(of: query.assets, if: oldest.isReached) }
    guard group != nil else {
      return try await memory.sharing(query.assets, recall: recall, ask: ask)
    }
    // A task of a group waits for nothing but that group.
    if let known = recall() { return known }
    return try await ask()
  }

  /// Those of some values that are known in the newest proven state.
  func remembered(among assets: [AssetID]) -> [AssetID: ProvenValue?] {
    memory?.someValues(of: assets, if: seenState.isReached) ?? [:]
  }

  /// The answer to a query for more than a value, in the newest proven state.
  func remembered<Answer: Sendable>(
    _ query: ProvenFacts.Query,
    ask: () async throws(LedgerClientFault) -> (Answer, under: BlockHeader, byteCount: Int)
  ) async throws(LedgerClientFault) -> Answer {
    let oldest = seenState
    let known = memory?.answer(to: query) { header in
      // No later state changes a receipt.
      if case .receipts = query { true } else { oldest.isReached(by: header) }
    }
    if let known = known as? Answer { return known }
    let (answer, header, byteCount) = try await ask()
    memory?.keep(.init(content: answer, header: header), to: query, byteCount: byteCount)
    return answer
  }

  /// Values of the registry. They hold in the newest proven state, whose header may be a later one.
  func registered(_ assets: [AssetID]) async throws(LedgerClientFault) -> ProvenAnswers {
    let known = memory?.values(of: assets) { $0.executed.height >= registryHeight(in: seenState) }
    if let known { return known }
    return try await values(of: assets)
  }

  /// The same without a proof for others, so that the values may come from several answers.
  func registeredValues(of assets: [AssetID]) async throws(LedgerClientFault) -> [ProvenValue?] {
    let first = registryHeight(in: seenState)
    let known = memory?.someValues(of: assets) { $0.executed.height >= first } ?? [:]
    let values = assets.compactMap { known[$0] }
    if values.count == assets.count { return values }
    return try await self.values(of: assets, knowing: [:]) {
      (missing) async throws(LedgerClientFault) in try await self.values(of: missing)
    }
  }

  /// The same for one value, with its proof.
  func registered(_ asset: AssetID) async throws(LedgerClientFault) -> ProvenAnswer<ProvenValue> {
    memory == nil ? try await value(of: asset) : try await registered([asset]).first
  }

  /// Values in any states that have the log's record at a position, for a follower's first look at
  /// its events. A later change has its own event.
  /// - Parameter others: Are asked for too, if anything is: further followers will want them.
  package func values(of assets: [AssetID], after position: UInt64, with others: [AssetID] = [])
    async throws(LedgerClientFault) -> [ProvenValue?]
  {
    guard let memory, group == nil else { return try await allValues(of: assets) }
    func known() -> [AssetID: ProvenValue?] {
      memory.someValues(of: assets) { $0.executed.logSize > position }
    }
    func recall() -> [ProvenValue?]? {
      let known = known()
      let values = assets.compactMap { known[$0] }
      return values.count == assets.count ? values : nil
    }
    return try await memory.sharing(assets, with: others, recall: recall) {
      () async throws(LedgerClientFault) in
      let values = try await values(of: assets + others, knowing: known()) {
        (missing) async throws(LedgerClientFault) in
        try await items(AssetQuery(assets: missing)).values
      }
      return Array(values.prefix(assets.count))
    }
  }

  /// The values of any number of assets, in order. Each that is not known is asked for once.
  func values(
    of assets: [AssetID], knowing known: [AssetID: ProvenValue?],
    ask: @escaping @Sendable ([AssetID]) async throws(LedgerClientFault) -> ProvenAnswers
  ) async throws(LedgerClientFault) -> [ProvenValue?] {
    var values = known
    var named = Set(known.keys)
    var missing = assets.filter { named.insert($0).inserted }[...]
    // Somebody waits for a job. A task of a group has one query at a time.
    let mostAtOnce = (isOfOneJob && group == nil ? Self.queriesAtOnce : 1) * Self.assetsAtOnce
    while !missing.isEmpty {
      let round = Array(missing.prefix(mostAtOnce))
      let queries = stride(from: 0, to: round.count, by: Self.assetsAtOnce).map {
        Array(round[$0...].prefix(Self.assetsAtOnce))
      }
      let answers = try await each(of: queries) { (_, query) async throws(LedgerClientFault) in
        try await ask(query)
      }
      for (query, answer) in zip(queries, answers) {
        for (asset, value) in zip(query, answer.values) { values[asset] = .some(value) }
      }
      // A node ends an answer that would be too long.
      let unanswered = round.filter { values.index(forKey: $0) == nil }
      missing.replaceSubrange(missing.indices.prefix(round.count), with: unanswered)
    }
    return assets.map { values[$0] ?? nil }
  }
}

extension SeenState.Mark {
  fileprivate func isReached(by header: BlockHeader) -> Bool {
    header.timeMs >= timeMs && header.executed.height >= height
  }
}

extension ProvenAnswers {
  /// The answer to a question for one asset.
  var first: ProvenAnswer<ProvenValue> {
    ProvenAnswer(fact: values.first ?? nil, header: header, bundle: bundle)
  }
}

extension WireProofBundle {
  /// An estimate of the memory that it takes, together with its decoded facts.
  var memoryBytes: Int {
    items.reduce(0) { sum, item in
      let events = item.trail.events + item.page.events
      let contents = events.reduce(item.value.value.count) { $0 + $1.count }
      return sum + ProvenFacts.proofBytes + 3 * contents
    }
  }
}
