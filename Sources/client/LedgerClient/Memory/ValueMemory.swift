internal import Clocks
internal import LedgerModel
internal import LightVerifier
internal import Synchronization
internal import Wire

/// The answers that one member has had proven, so that it asks for none twice.
///
/// An answer is given again only while it is of the newest state that the client has seen, or for
/// the registry, of the newest epoch. And something must show that the chain has no newer state.
/// - Source: docs/spec/14-api.md, "Reading once".
final class ValueMemory: Sendable {
  /// The way in which a memory learns of new states.
  enum Witness {
    /// It hears of each new header.
    case feed(LogFeed)
    /// Each of a job's own answers shows the newest state of that moment.
    case answers(ProgramClock)
  }

  /// The memory as it was when a query began.
  struct Ticket {
    fileprivate let run: Int
    fileprivate let doubts: Int
  }

  private struct State {
    var run: Int = 0
    var facts: ProvenFacts = ProvenFacts()
    /// How often a caller has asked for a new look at the chain, and how many of those have had it.
    var doubts: Int = 0
    var settledDoubts: Int = 0
    /// When the last answer came, by the steady clock.
    var answeredMs: UInt64?
    /// The queries for values that a node is answering.
    var asked: [Set<AssetID>] = []
  }

  /// A job that has heard nothing for so long asks again, so one that pauses sees what has changed.
  private static let silenceMs: UInt64 = 100
  /// A height is good for a transaction's validity much longer.
  private static let heightMs: UInt64 = 5_000

  let witness: Witness
  private let state: Mutex<State> = Mutex(State())
  private let answered: WakeUp = WakeUp()

  init(_ witness: Witness) { self.witness = witness }

  var feed: LogFeed? { if case .feed(let feed) = witness { feed } else { nil } }

  // MARK: Learning

  var ticket: Ticket {
    let run = feed?.run ?? 0
    return Ticket(run: run, doubts: state.withLock { $0.doubts })
  }

  /// Gives no answer again until a node has shown its newest state.
  func doubt() { state.withLock { $0.doubts += 1 } }

  /// Takes note of an answer's state.
  /// - Parameter keepsValues: Whether a node would also give its values to a query for them.
  func note(
    _ verified: VerifiedBundle, in bundle: WireProofBundle, keepsValues: Bool, _ ticket: Ticket
  ) {
    let proven = ProvenFacts.State(verified.header, in: bundle)
    change(with: ticket) { state in
      state.facts.note(proven)
      state.settledDoubts = max(state.settledDoubts, ticket.doubts)
      if case .answers(let clock) = witness { state.answeredMs = clock.steadyMs() }
      guard keepsValues, verified.facts.count == bundle.items.count else { return }
      for (fact, item) in zip(verified.facts, bundle.items) {
        switch fact {
        case .value(let value):
          state.facts.keep(.init(proven: value, item: item, state: proven), of: value.asset)
        case .absence(let asset):
          state.facts.keep(.init(proven: nil, item: item, state: proven), of: asset)
        case .trail(let trail):
          var own = WireProofItem()
          own.value = item.trail.current
          state.facts.keep(
            .init(proven: trail.current, item: own, state: proven), of: trail.current.asset)
        case .event, .receipt, .consistency: break
        }
      }
    }
  }

  /// Only a job keeps such answers: a follower asks for each once anyway.
  func keep(_ answer: ProvenFacts.Answer, to query: ProvenFacts.Query, byteCount: Int) {
    guard feed == nil else { return }
    state.withLock { $0.facts.keep(answer, to: query, byteCount: byteCount) }
  }

  /// Nothing is kept from one run of the feed to the next, or was asked in another run than this.
  private func change(with ticket: Ticket, _ change: (inout State) -> Void) {
    guard feed?.run ?? 0 == ticket.run else { return }
    state.withLock { state in
      if state.run != ticket.run {
        state.run = ticket.run
        state.facts = ProvenFacts()
      }
      change(&state)
    }
  }

  // MARK: Recalling

  /// Values under one header, which must pass a test.
  func values(of assets: [AssetID], if isNewEnough: (BlockHeader) -> Bool) -> ProvenAnswers? {
    guard let known = recall({ $0.joined(assets) }), isNewEnough(known.header) else { return nil }
    return known
  }

  /// Those of the values whose headers pass a test.
  func someValues(of assets: [AssetID], if isNewEnough: (BlockHeader) -> Bool)
    -> [AssetID: ProvenValue?]
  {
    recall { facts in
      var known: [AssetID: ProvenValue?] = [:]
      for asset in assets {
        guard let value = facts.values[asset], isNewEnough(facts.latest(like: value.state.header))
        else { continue }
        known[asset] = .some(value.proven)
      }
      return known
    } ?? [:]
  }

  func answer(to query: ProvenFacts.Query, if isNewEnough: (BlockHeader) -> Bool) -> (any Sendable)?
  {
    recall { facts in
      facts.answers[query].flatMap { isNewEnough($0.header) ? $0.content : nil }
    }
  }

  /// A height that a job has been shown lately.
  var recentHeight: UInt64? {
    guard case .answers(let clock) = witness else { return nil }
    return state.withLock { state in
      guard let answeredMs = state.answeredMs, clock.steadyMs() < answeredMs + Self.heightMs else {
        return nil
      }
      return state.facts.newest?.header.executed.height
    }
  }

  /// Reads the facts, unless the chain may have changed without the witness's knowledge.
  private func recall<Value>(_ read: (ProvenFacts) -> Value?) -> Value? {
    let run = if let feed { feed.currentRun } else { 0 as Int? }
    return state.withLock { state in
      guard state.run == run, state.settledDoubts == state.doubts else { return nil }
      if case .answers(let clock) = witness {
        guard let answeredMs = state.answeredMs, clock.steadyMs() < answeredMs + Self.silenceMs
        else { return nil }
      }
      return read(state.facts)
    }
  }

  /// Asks for values, unless another task's query brings them. Followers wake together.
  /// - Parameter recall: Looks for them in this memory.
  func sharing<Value>(
    _ assets: [AssetID], with others: [AssetID] = [], recall: () -> Value?,
    ask: () async throws(LedgerClientFault) -> Value
  ) async throws(LedgerClientFault) -> Value {
    if let known = recall() { return known }
    while !Task.isCancelled,
      let other = state.withLock({ $0.asked.first { assets.allSatisfy($0.contains) } })
    {
      await answered.sleep { state.withLock { !$0.asked.contains(other) } }
      if let known = recall() { return known }
    }
    let own = Set(assets + others)
    state.withLock { $0.asked.append(own) }
    defer {
      state.withLock { $0.asked.removeAll { $0 == own } }
      answered.wake()
    }
    return try await ask()
  }
}
