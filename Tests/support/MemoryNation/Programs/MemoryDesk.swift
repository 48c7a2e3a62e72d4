import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import NetworkLayout
import Synchronization
import Workflows

@testable import Flows

/// A member's flows, run as its desk runs them.
final class MemoryDesk: Program {
  /// All that a start makes.
  private struct Life {
    let context: FlowContext
    /// The same for followers, which read each value once.
    let followers: FlowContext
    let feed: FeedDriver
    let watch: LogWatch
  }

  private static let followed = Set(
    BuiltinContracts.all.compactMap(\.assets.first?.namespace) + FlowContext.businessNamespaces
  ).union(PacketNamespace.both)

  let name: String
  let member: Participants.Member
  let home: MemoryHome
  let line: Line
  let finder: ScanningFinder
  private(set) var workers: [Worker] = []
  /// Replaces each follower, from the next start on.
  var plant: (Follower, MemoryHome) -> Follower = { follower, _ in follower }
  private let clock: ProgramClock
  private let rules: Shared<Rules>
  private let errors = Shared<[String]>([])
  private lazy var life = newLife()
  private var log: SharedLog?

  init(_ name: String, of member: Participants.Member, on chain: MemoryChain, _ time: SharedTime) {
    self.name = name
    self.member = member
    home = MemoryHome(time)
    line = Line(to: chain)
    finder = ScanningFinder(on: chain)
    clock = time.clock
    rules = Shared(
      DeskConfiguration(genesis: "", key: "", passphrase: "", nodes: [], port: 0).rules)
    (rules.value.flows, rules.value.partners) = (member.flows, member.partners)
    follow()
  }

  var context: FlowContext { life.context }
  var todos: [Todo] { context.todos.all }
  /// Whether it has noticed a restore, after which its followers must begin again.
  var hasEndedRun: Bool { log?.hasEnded ?? false }

  /// The failures of followers since this was last asked.
  func takeFailures() -> [String] {
    defer { errors.value = [] }
    return errors.value
  }

  func start() {
    life = newLife()
    follow()
  }

  /// Ends all followers, and lets them resume from their places, as after `POST /v1/rules`.
  func resume(changing change: (inout Rules) -> Void = { _ in }) async {
    change(&rules.value)
    for worker in workers { await worker.end() }
    follow()
  }

  private func newLife() -> Life {
    let identity = line.chain[member.id].identity
    let (nodes, asker) = (line.ledger(), Asker(nowMs: clock.nowMs) { identity })
    let (ledger, feed, todos) = (
      nodes.asked(by: asker), LogFeed(nodes), TodoList(home, clock: clock)
    )
    let following = MemberFeed(of: asker, in: feed, namespaces: Self.followed)
    func context(on ledger: RemoteLedger) -> FlowContext {
      var context = FlowContext(
        Session(ledger, as: identity, clock: clock), invoices: InvoiceParser(), places: home,
        todos: todos, finder: finder, logger: logger
      ) { [rules] in rules.value }
      context.jobsAtOnce = 1
      return context
    }
    return Life(
      context: context(on: ledger), followers: context(on: ledger.readingOnce(in: following)),
      feed: FeedDriver(for: following, on: line.chain, clock: clock),
      watch: LogWatch(feed, store: home, logger: logger))
  }

  private func follow() {
    let (context, feed, watch, chain) = (life.followers, life.feed, life.watch, line.chain)
    let followers = context.followers.map { plant($0, home) }
    precondition(followers.allSatisfy { $0.namespaces.isSubset(of: Self.followed) })
    let log = SharedLog(watch, member: feed.member.log)
    self.log = log
    context.todos.reviewAllSoon()
    workers = followers.map(Shared.init).map { follower in
      Worker("\(name) \(follower.value.name)", on: chain) { [errors] in
        await feed.catchUp()
        let result = try? await follower.value.step(on: log, in: context) { report in
          if case .failed(let error) = report { errors.value.append("\(error)") }
        }
        return result ?? .idle
      }
    }
    workers.append(
      Worker("\(name) to-dos", on: chain) {
        await feed.catchUp()
        _ = try? await watch.keepUp()
        for rule in context.allRules { await context.reviewTodos(of: rule) }
        return .idle
      })
  }
}

/// A value that tasks share. They take turns, so none overwrites another's change.
final class Shared<Value: Sendable>: Sendable {
  private let held: Mutex<Value>

  init(_ value: Value) { held = Mutex(value) }

  var value: Value {
    get { held.withLock { $0 } }
    set { held.withLock { $0 = newValue } }
  }
}
