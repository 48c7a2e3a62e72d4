internal import BuiltinContracts
internal import Clocks
internal import Flows
internal import LedgerClient
internal import NetworkLayout

extension Desk {
  /// The namespaces that the projection has rows of.
  static let projected: [String] = Kind.all.map(\.assets.namespace) + Packets.both.map(\.namespace)

  /// The namespaces whose events reach the followers.
  static let followed: Set<String> = Set(projected + FlowContext.domainNamespaces)

  /// The desk as its rules and followers know it.
  var flows: FlowContext {
    var context = FlowContext(
      session, invoices: invoices, places: store, todos: todos, finder: self, logger: logger
    ) { [rules] in rules.current }
    context.furtherRules = [indexRule]
    return context
  }

  /// Runs all followers until the task is cancelled, and again from their places after each run.
  func follow() async {
    while !Task.isCancelled {
      let log = SharedLog(watch) { [ledger] position in
        try await ledger.events(from: position, in: Self.followed, most: Feed.pageEvents)
      }
      await withTaskGroup { tasks in
        tasks.addTask { await self.followRules(on: log) }
        let webhooks = (configuration.webhooks ?? []).map(follower(for:))
        for follower in [projecting, tallying] + webhooks {
          tasks.addTask { await self.run(follower, on: log) }
        }
        await wait { log.hasEnded }
        tasks.cancelAll()
      }
    }
  }

  /// Steps a follower until the task is cancelled, or the log's run ends.
  func run(_ follower: Follower, on log: SharedLog) async {
    var follower = follower
    let (name, context) = (follower.name, flows)
    followers.begin(name)
    defer {
      log.forget(name)
      followers.end(name)
    }
    func note(_ report: Follower.Report) { followers.update(name) { $0.note(report) } }
    // No step is idle, because this log waits for events.
    while !Task.isCancelled,
      let result = try? await follower.step(on: log, in: context, report: note)
    {
      guard case .notBefore(let endMs) = result else { continue }
      repeat {
        try? await clock.sleep(.milliseconds(min(500, endMs - min(endMs, clock.steadyMs()))))
      } while !Task.isCancelled && clock.steadyMs() < endMs && !followers[name].isWanted
    }
  }

  /// Looks at the chain every second, until the task is cancelled. Followers may all be waiting.
  func watchLog() async {
    var hasFailed = false
    repeat {
      let logSize = try? await watch.look()
      followers.note(logSize: logSize ?? 0, at: .now, hurries: hasFailed && logSize != nil)
      hasFailed = logSize == nil
    } while (try? await Task.sleep(for: .seconds(1))) != nil
  }

  /// Returns when a condition holds, or the task is cancelled.
  func wait(until condition: () -> Bool) async {
    while !condition(), (try? await Task.sleep(for: .milliseconds(100))) != nil {}
  }
}
