internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Synchronization
internal import Telemetry
internal import Workflows

extension Desk {
  /// Its thread never waits for the database.
  private static let metricsLane: ThreadLane = ThreadLane("metrics", threads: 1)

  static let metricsRoute: Route = Route(
    method: "GET", path: "/v1/metrics", name: "metrics",
    summary: "Metrics of all posts, in the text format of Prometheus.",
    types: [Exposition.contentType]
  ) { desk, _ in
    let page = try await blocking(on: metricsLane) { desk.metrics }
    return WebResponse(contentType: Exposition.contentType, Array(page.text.utf8))
  }.ofBureau

  /// Blocks.
  private var metrics: Exposition {
    var page = Exposition()
    addWork(to: &page)
    addDeadlines(to: &page)
    page.addNodes(
      of: "desk", ready: obstacles(to: .node).isEmpty, unusable: ledger.unusableNodes.count,
      clockOffset: ledger.clockOffsetSeconds)
    addReadiness(to: &page)
    page.addDroppedLogLines()
    page.gauge("yilian_desk_logins_locked", "1 while a restore locks logins.", logins.hold != nil)
    page.gauge(
      "yilian_desk_unmet_conditions", "Keys, roles and partners that do not fit the chain.",
      samples { $0.findings.withLock(\.unmet.count) })
    return page
  }

  private func addReadiness(to page: inout Exposition) {
    let isReady = obstacles.isEmpty
    page.gauge(
      "yilian_desk_info", "The desk's chain and member, which its standby has too.",
      [Exposition.Sample(["chain": ledger.genesis.name, "member": identity.member], 1)])
    page.gauge("yilian_desk_ready", "1 while /readyz answers 200.", isReady)
    page.gauge(
      "yilian_desk_lacks", "1 while the desk cannot use a node, its database, its disk or a key.",
      Need.allCases.map { Exposition.Sample(["need": $0.rawValue], !obstacles(to: $0).isEmpty) })
    page.gauge(
      "yilian_desk_runs_flows", "1 while the desk is ready and runs the flows; 0 at a standby.",
      isReady && lease.isHeld)
  }

  private func addWork(to page: inout Exposition) {
    page.gauge(
      "yilian_desk_todos", "Entries of the to-do list.",
      samples(by: "rule") { $0.todosByRule.mapValues(\.count) })
    page.gauge(
      "yilian_desk_todo_age_seconds", "Age of the oldest entry of the to-do list.",
      samples(by: "rule") { $0.todosByRule.mapValues { age(since: $0.first?.sinceMs) } })
    page.gauge(
      "yilian_desk_failing_todo_age_seconds", "Age of the oldest entry that has failed.",
      samples { age(since: $0.todos.all.first(where: \.isFailing)?.sinceMs) })
    page.gauge(
      "yilian_desk_follower_stalled", "1 while a rule, flow or webhook does not follow the log.",
      samples(by: "follower") { post in
        post.followers.all.mapValues { !$0.follows(post.ledger.provenLogSize, at: .now) }
      })
  }

  private func addDeadlines(to page: inout Exposition) {
    page.gauge(
      "yilian_desk_order_age_seconds", "Age of the oldest order that its bank has not answered.",
      samples { post in age(since: post.findings.withLock { $0.orderedMs.values.min() }) })
    page.gauge(
      "yilian_desk_member_expiry_timestamp_seconds", "When the member's validity ends.",
      samples { $0.findings.withLock(\.validUntilMs).map { $0 / 1_000 } })
    let expiries: [String: Int?] = [
      "desk": listener.withLock { $0?.certificateExpiry },
      "patients": findings.withLock(\.pageExpiry),
    ]
    page.gauge(
      "yilian_certificate_expiry_timestamp_seconds", "When a listener's certificate expires.",
      expiries.compactMapValues(\.self).samples(by: "listener"))
    page.addBackup(seconds: BackupMark(home: home).seconds)
  }

  private var todosByRule: [String: [Todo]] {
    let waiting = Dictionary(grouping: todos.all, by: \.job.rule)
    return Dictionary(Self.ruleNames.map { ($0, waiting[$0] ?? []) }) { first, _ in first }
  }

  private func age(since timeMs: UInt64?) -> UInt64 {
    let now = nowMs()
    return (now - min(now, timeMs ?? now)) / 1_000
  }

  /// The samples of all posts. Those of the desk's own member have no label `post`.
  private func samples<Value: MetricValue>(_ value: (Desk) -> Value?) -> [Exposition.Sample] {
    allPosts.compactMap { post in
      value(post).map {
        Exposition.Sample(post === self ? [:] : ["post": post.identity.member], $0)
      }
    }
  }

  private func samples<Value: MetricValue>(by label: String, _ values: (Desk) -> [String: Value])
    -> [Exposition.Sample]
  {
    values(self).samples(by: label)
      + posts.flatMap { post in
        values(post).sorted { $0.key < $1.key }.map {
          Exposition.Sample(["post": post.identity.member, label: $0.key], $0.value)
        }
      }
  }
}
