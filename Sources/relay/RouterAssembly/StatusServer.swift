internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import RouterCore
internal import Telemetry

/// Tells operators how the router stands, over plain HTTP: `/healthz`, `/readyz`, `/v1/status`
/// and `/v1/waiting` (JSON), `/metrics` (Prometheus).
///
/// The status and the obstacles name records, so other machines need a protected line for them.
struct StatusServer: Sendable {
  let host: String
  let port: Int
  let hostNames: [String]
  let proxies: [String]
  let protected: ProtectedHosts
  let name: String
  let chain: String
  let watch: RouterWatch
  let news: NewsBook
  let ledger: RemoteLedger
  /// The channels over which it shares.
  let shared: [String]
  let forwarding: [ForwardingDriver]
  let bridges: [SystemBridge]
  let logger: Logger
  let startedMs: UInt64 = RouterClock.now().steadyMs

  /// Work that is undone for so long counts as stopped.
  private static let patienceSeconds: UInt64 = 60

  /// Why the router does not do its work.
  var obstacles: [String] {
    let stalled = watch.overview.filter { watch.stalled.contains($0.channel) }
    let late = shared.flatMap { channel -> [String] in
      let (seconds, causes) = watch.undone(on: channel)
      let isLate = causes.isEmpty && seconds > Self.patienceSeconds
      return (isLate ? ["records have waited \(seconds) s for the other chain"] : causes)
        .map { "\(channel): \($0)" }
    }
    return [ledger.outage].compactMap(\.self) + stalled.map { "\($0.channel): \($0.why)" } + late
      + bridges.compactMap(\.hang)
  }

  func run() async throws {
    var configuration = APIConfiguration(host: host, port: port, hostNames: hostNames)
    configuration.proxies = proxies
    configuration.limits.connections = Self.connectionsMax
    let isProtected = protected.allowPlainText(at: host)
    let pages = [
      Page("/healthz", contentType: "text/plain; charset=utf-8") { Array("ok\n".utf8) },
      Page(readiness: "/readyz", isLocal: !isProtected) { obstacles },
      Page("/v1/status", contentType: "application/json", isLocal: !isProtected) {
        Self.json(await report())
      },
      Page("/v1/waiting", contentType: "application/json", isLocal: !isProtected) {
        Self.json(await waiting())
      },
      Page("/metrics", contentType: Exposition.contentType) { Array(await metrics().utf8) },
    ]
    try await APIServer(pages: pages, configuration: configuration, logger: logger).run()
  }

  static let connectionsMax = 64

  private static func json(_ value: some Encodable) -> [UInt8] {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    // Texts and whole numbers: nothing that JSON cannot hold.
    return (try? encoder.encode(value)).map { Array($0) } ?? []
  }

  func gateways() async -> [RouterReport.Gateway] {
    var reports: [RouterReport.Gateway] = []
    for bridge in bridges { reports.append(await bridge.report()) }
    return reports
  }

  private func report() async -> RouterReport {
    var report = RouterReport(of: name, chain: chain)
    report.gateways = await gateways()
    let nowMs = RouterClock.now().steadyMs
    let counts = watch.counts
    report.chainID = ledger.genesis.lineageID.hex
    report.upMs = nowMs - startedMs
    report.channels = watch.overview.map { overview in
      var channel = RouterReport.Channel(overview.channel, why: overview.why)
      channel.chain = overview.chain
      channel.sent = overview.sent
      channel.unsettled = overview.unsettled
      channel.received = overview.received
      channel.linkedRouters = overview.linked
      channel.routers = overview.routers
      channel.stall = overview.stall?.rawValue
      channel.waiting = counts.waiting[overview.channel]
      channel.failing = counts.failing[overview.channel]
      channel.news = news.of(overview, atMs: nowMs)
      return channel
    }
    report.unmet = obstacles + ledger.nodeWarnings
    report.heard = heard
    return report
  }
}
