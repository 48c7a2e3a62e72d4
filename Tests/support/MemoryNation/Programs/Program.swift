import Clocks
import LedgerClient
import LedgerModel
import LedgerStore
import Logging
import Synchronization

/// A desk or a router. It keeps its home when it crashes, and nothing else.
protocol Program: AnyObject {
  var name: String { get }
  var home: MemoryHome { get }
  var line: Line { get }
  var workers: [Worker] { get }

  /// Makes new workers from what the home holds.
  func start()
}

extension Program {
  func restart() async {
    for worker in workers { await worker.end() }
    line.mend()
    home.isWritable = true
    start()
  }

  var logger: Logger { Logger(label: name) { _ in SwiftLogNoOpLogHandler() } }
}

/// A program's connection to its node, which can break just after a submission.
final class Line: Sendable {
  private struct State {
    var breach: (requests: Int, then: @Sendable () -> Void)?
    /// Requests that are still to fail.
    var failing = 0
  }

  let chain: MemoryChain
  /// The path of each request, without its query.
  let requests = Shared<[String]>([])
  private let state = Mutex(State())

  init(to chain: MemoryChain) { self.chain = chain }

  /// The next transaction is executed. Its answer is lost, and so many requests in all fail.
  func breakAtSubmission(for requests: Int, then: @escaping @Sendable () -> Void = {}) {
    state.withLock { $0.breach = (requests, then) }
  }

  func mend() { state.withLock { $0 = State() } }

  /// A client that has seen nothing of the chain yet.
  func ledger() -> RemoteLedger {
    let connection = NodeConnection { [self] (path, body, member, known) throws(ClientFault) in
      try check()
      requests.value.append(String(path.prefix { $0 != "?" }))
      let answer = try chain.node.answer(path, body ?? [], for: member, knowing: known)
      if path == "/v1/transactions", let breach = state.withLock({ $0.breach.take() }) {
        state.withLock { $0.failing = breach.requests - 1 }
        breach.then()
        throw .away
      }
      return answer
    }
    return RemoteLedger(connection: connection, genesis: chain.ledger.genesis)
  }

  private func check() throws(ClientFault) {
    let fails = state.withLock { state in
      defer { state.failing = max(0, state.failing - 1) }
      return state.failing > 0
    }
    if fails || chain.isAway { throw .away }
  }
}

/// Stands for a feed's wait at its node, which would end as soon as the chain has changed.
final class FeedDriver: Sendable {
  let member: MemberFeed
  private let chain: MemoryChain
  private let clock: ProgramClock
  private let seen = Shared<[UInt64]>([])

  init(for member: MemberFeed, on chain: MemoryChain, clock: ProgramClock) {
    (self.member, self.chain, self.clock) = (member, chain, clock)
  }

  /// Runs before each step of a program's workers.
  func catchUp() async {
    // A restored chain can have the same height again. An idle one has a heartbeat each minute.
    let tip = chain.stored.tip?.header
    let now = [tip?.height ?? 0, tip?.timeMs ?? 0, clock.nowMs() / 60_000]
    guard now != seen.value || chain.isAway else { return }
    seen.value = (try? await member.feed.look(for: member)) == nil ? [] : now
  }
}
