internal import BuiltinContracts
internal import Clocks
internal import Flows
internal import LedgerClient
internal import NetworkLayout
internal import Synchronization
internal import Workflows

extension Desk {
  /// The namespaces that the projection has rows of.
  static let projected: [String] = Kind.all.map(\.assets.namespace) + Packets.both.map(\.namespace)

  /// The namespaces whose events reach the followers.
  static let followed: Set<String> = Set(projected + FlowContext.businessNamespaces)

  /// The desk as its rules know it when a person decides.
  var flows: FlowContext { flows(in: session) }

  /// The session of followers, which read each value once.
  var followersSession: Session {
    Session(ledger.readingOnce(in: following), as: identity, clock: clock)
  }

  func flows(in session: Session) -> FlowContext {
    var context = FlowContext(
      session, invoices: invoices, places: store, todos: todos, finder: self, logger: logger
    ) { [rules] in rules.current }
    context.furtherRules = [indexRule]
    return context
  }

  /// Runs all followers until the task is cancelled, and again from their places after each run.
  func follow() async {
    while !Task.isCancelled {
      let log = SharedLog(watch, member: following.log)
      await withTaskGroup { tasks in
        tasks.addTask { await self.followRules(on: log) }
        let webhooks = lease.isHeld ? (configuration.webhooks ?? []).map(follower(for:)) : []
        for follower in [projecting, tallying, labelling] + webhooks {
          tasks.addTask { await self.run(follower, on: log) }
        }
        await following.feed.wakeUp.sleep { log.hasEnded }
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
      log.member.forget(name)
      followers.end(name)
    }
    func note(_ report: Follower.Report) { followers.update(name) { $0.note(report) } }
    while !Task.isCancelled,
      let result = try? await follower.step(on: log, in: context, report: note)
    {
      if result == .idle {
        let (position, atMs) = follower.nextWork
        await log.member.wait(
          for: position, atMost: atMs.map { .milliseconds($0 - min($0, clock.steadyMs())) })
      }
      guard case .notBefore(let endMs) = result else { continue }
      repeat {
        try? await clock.sleep(.milliseconds(min(500, endMs - min(endMs, clock.steadyMs()))))
      } while !Task.isCancelled && clock.steadyMs() < endMs && !followers[name].isWanted
    }
  }

  /// Reviews the to-dos that are due, until the task is cancelled. No rule holds up another.
  func reviewTodos() async {
    let flows = flows(in: followersSession)
    await withDiscardingTaskGroup { tasks in
      repeat {
        let due = lease.isHeld ? todos.rulesToReview : []
        for rule in due.isEmpty ? [] : flows.allRules where due.contains(rule.name) {
          guard reviewing.withLock({ $0.insert(rule.name).inserted }) else { continue }
          tasks.addTask {
            await flows.reviewTodos(of: rule)
            _ = self.reviewing.withLock { $0.remove(rule.name) }
          }
        }
      } while (try? await Task.sleep(for: .seconds(1))) != nil
    }
  }

  /// Compares the followers with the feed every second, until the task is cancelled.
  func watchLog() async {
    var hasFailed = false
    repeat {
      let logSize = try? await watch.keepUp()
      followers.note(logSize: logSize ?? 0, at: .now, hurries: hasFailed && logSize != nil)
      hasFailed = logSize == nil
    } while (try? await Task.sleep(for: .seconds(1))) != nil
  }

  /// Returns when a condition holds, or the task is cancelled.
  func wait(until condition: () -> Bool) async {
    while !condition(), (try? await Task.sleep(for: .milliseconds(100))) != nil {}
  }
}
