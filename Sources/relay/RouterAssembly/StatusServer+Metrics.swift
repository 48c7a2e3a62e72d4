internal import LedgerClient
internal import NetworkLayout
internal import RouterCore
internal import Telemetry

extension StatusServer {
  private typealias Sample = Exposition.Sample

  /// Codes of one lane that have a series of their own: systems choose their codes.
  private static let codesMax = 16

  func metrics() async -> String {
    var page = Exposition()
    page.addProcess(version: Router.version)
    page.gauge(
      "yilian_router_info", "The router's name and its chain.",
      [Sample(["router": name, "chain": chain], 1)])
    page.addNodes(
      of: "router", ready: ledger.outage == nil, unusable: ledger.unusableNodes.count,
      clockOffset: ledger.clockOffsetSeconds)
    page.gauge(
      "yilian_router_work_age_seconds", "Age of the oldest record or request that is not done.",
      shared.map { Sample(["channel": $0], watch.undone(on: $0).seconds) })
    addChannels(to: &page)
    Self.add(await gateways(), nowMs: RouterClock.now().wallMs, to: &page)
    return page.text
  }

  private func addChannels(to page: inout Exposition) {
    let (counts, channels, stalled) = (watch.counts, watch.overview, watch.stalled)
    page.counter(
      "yilian_router_calls_total", "Calls executed on the router's own chain.",
      counts.done.samples(by: "method"))
    page.counter(
      "yilian_router_refused_total", "Calls that the own chain refused.",
      counts.refused.samples(by: "code"))
    page.counter("yilian_router_blamed_total", "Wrong answers of other routers.", counts.blamed)
    page.counter("yilian_router_silent_total", "Queries without an answer.", counts.silent)
    page.gauge(
      "yilian_router_unsettled", "Packets of the own chain that wait to be settled.",
      channels.compactMap { each in each.unsettled.map { Sample(["channel": each.channel], $0) } })
    page.gauge(
      "yilian_router_stalled", "1 while a channel is stalled.",
      channels.map { Sample(["channel": $0.channel], stalled.contains($0.channel)) })
    page.counter(
      "yilian_router_shared_total", "Invoices shared on request.",
      counts.shared.samples(by: "channel"))
    page.counter(
      "yilian_router_unshared_total", "Requested invoices that could not be shared.",
      counts.skipped.samples(by: "channel"))
    page.gauge(
      "yilian_router_forwarding_waiting", "Changes that the other chain has not acknowledged.",
      counts.waiting.samples(by: "channel"))
    page.gauge(
      "yilian_router_forwarding_failing", "Waiting changes that failed before.",
      counts.failing.samples(by: "channel"))
  }

  private static func add(
    _ gateways: [RouterReport.Gateway], nowMs: UInt64, to page: inout Exposition
  ) {
    let lanes = gateways.flatMap { gateway in gateway.lanes.map { (gateway.channel, $0) } }
    func samples<Value: MetricValue>(_ value: (RouterReport.Lane) -> Value?) -> [Sample] {
      lanes.compactMap { channel, lane in
        value(lane).map { Sample(["channel": channel, "from": lane.from, "to": lane.to], $0) }
      }
    }
    page.counter(
      "yilian_router_gateway_documents_total", "Documents that came from the source.",
      samples { $0.carried })
    page.gauge("yilian_router_gateway_waiting", "Documents not delivered.", samples { $0.waiting })
    page.gauge("yilian_router_gateway_pending", "Documents not decided.", samples { $0.pending })
    page.gauge("yilian_router_gateway_under_way", "Documents not settled.", samples { $0.underWay })
    page.counter(
      "yilian_router_gateway_failures_total", "Documents that had no effect.",
      samples { $0.failures })
    page.gauge(
      "yilian_router_gateway_stalled_seconds", "Time for which a lane has waited for either end.",
      samples { lane -> UInt64? in (nowMs - min(nowMs, lane.sinceMs ?? nowMs)) / 1_000 })
    page.gauge(
      "yilian_router_gateway_set_aside", "Records and calls that are set aside.",
      samples { $0.setAside })
    page.gauge(
      "yilian_router_gateway_unusable_nodes", "Nodes of a foreign chain that are away or behind.",
      gateways.map { Sample(["channel": $0.channel], $0.unusableNodes?.count ?? 0) })
    page.gauge(
      "yilian_router_gateway_failures_kept", "Failures on record, by their most frequent codes.",
      lanes.flatMap { channel, lane in
        lane.codes.sorted { ($1.value, $0.key) < ($0.value, $1.key) }.prefix(codesMax).map {
          Sample(["channel": channel, "from": lane.from, "to": lane.to, "code": $0.key], $0.value)
        }
      })
  }
}
