internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import Telemetry

extension Desk {
  static let metricsRoute: Route = Route(
    method: "GET", path: "/v1/metrics", name: "metrics",
    summary: "Metrics of waiting work, in the text format of Prometheus."
  ) { desk, _ in WebResponse(contentType: Exposition.contentType, Array(desk.metrics.text.utf8)) }

  private var metrics: Exposition {
    let (now, waiting) = (nowMs(), Dictionary(grouping: todos.all, by: \.job.rule))
    let byRule = Dictionary(Self.ruleNames.map { ($0, waiting[$0] ?? []) }) { first, _ in first
    }
    var page = Exposition()
    page.gauge(
      "yilian_desk_todos", "Entries of the to-do list.",
      byRule.mapValues(\.count).samples(by: "rule"))
    page.gauge(
      "yilian_desk_todo_age_seconds", "Age of the oldest entry of the to-do list.",
      byRule.mapValues { (now - min(now, $0.first?.sinceMs ?? now)) / 1_000 }.samples(by: "rule"))
    page.gauge(
      "yilian_desk_follower_stalled", "1 while a rule, flow or webhook does not follow the log.",
      followers.all.mapValues { !$0.follows(ledger.provenLogSize, at: .now) }
        .samples(by: "follower"))
    return page
  }
}
