internal import Foundation
internal import Logging
internal import NodeAPI
internal import RouterCore

/// Tells operators how the router stands, over plain HTTP on its own machine: `/healthz`,
/// `/v1/status` (JSON), `/metrics` (Prometheus).
struct StatusServer: Sendable {
  let host: String
  let port: Int
  let hostNames: [String]
  let name: String
  let chain: String
  let watch: RouterWatch
  let bridges: [SystemBridge]
  let logger: Logger

  /// What `/v1/status` answers.
  struct Report: Codable {
    /// What is of the chain is absent before the channel was read.
    struct Channel: Codable {
      let channel: String
      let chain: String?
      let sent: UInt64?
      let unsettled: Int?
      let received: UInt64?
      let linkedRouters: Int?
      let routers: Int?
      let why: String
    }

    let name: String
    let chain: String
    let channels: [Channel]
    let gateways: [Gateway]
  }

  func run() async throws {
    var configuration = APIConfiguration(host: host, port: port, hostNames: hostNames)
    configuration.limits.connections = Self.connectionsMax
    let pages = [
      Page("/healthz", contentType: "text/plain; charset=utf-8") { Array("ok\n".utf8) },
      Page("/v1/status", contentType: "application/json") {
        let encoder = JSONEncoder()
        encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
        // Texts and whole numbers: nothing that JSON cannot hold.
        return (try? encoder.encode(await report())).map { Array($0) } ?? []
      },
      Page("/metrics", contentType: "text/plain; version=0.0.4; charset=utf-8") {
        Array(await metrics().utf8)
      },
    ]
    try await APIServer(pages: pages, configuration: configuration, logger: logger).run()
  }

  static let connectionsMax = 64

  private func gateways() async -> [Gateway] {
    var reports: [Gateway] = []
    for bridge in bridges { reports.append(await bridge.report()) }
    return reports
  }

  private func report() async -> Report {
    Report(
      name: name, chain: chain,
      channels: watch.overview.map { channel in
        Report.Channel(
          channel: channel.channel, chain: channel.chain, sent: channel.sent,
          unsettled: channel.unsettled, received: channel.received,
          linkedRouters: channel.linked, routers: channel.routers, why: channel.why)
      }, gateways: await gateways())
  }

  private func metrics() async -> String {
    let (counts, overview, stalled) = (watch.counts, watch.overview, watch.stalled)
    var lines: [String] = []
    lines.append("# TYPE yilian_router_calls_total counter")
    lines += counts.done.sorted { $0.key < $1.key }.map {
      "yilian_router_calls_total{\(Self.label("method", $0.key))} \($0.value)"
    }
    lines.append("# TYPE yilian_router_refused_total counter")
    lines += counts.refused.sorted { $0.key < $1.key }.map {
      "yilian_router_refused_total{\(Self.label("code", $0.key))} \($0.value)"
    }
    lines.append("# TYPE yilian_router_blamed_total counter")
    lines.append("yilian_router_blamed_total \(counts.blamed)")
    lines.append("# TYPE yilian_router_silent_total counter")
    lines.append("yilian_router_silent_total \(counts.silent)")
    lines.append("# TYPE yilian_router_unsettled gauge")
    lines += overview.compactMap { channel in
      channel.unsettled.map {
        "yilian_router_unsettled{\(Self.label("channel", channel.channel))} \($0)"
      }
    }
    lines.append("# TYPE yilian_router_stalled gauge")
    lines += overview.map {
      "yilian_router_stalled{\(Self.label("channel", $0.channel))} "
        + (stalled.contains($0.channel) ? "1" : "0")
    }
    for (name, type, counts) in [
      ("shared_total", "counter", counts.shared), ("unshared_total", "counter", counts.skipped),
      ("forwarding_waiting", "gauge", counts.waiting),
      ("forwarding_failing", "gauge", counts.failing),
    ] {
      lines.append("# TYPE yilian_router_\(name) \(type)")
      lines += counts.sorted { $0.key < $1.key }.map {
        "yilian_router_\(name){\(Self.label("channel", $0.key))} \($0.value)"
      }
    }
    lines += Self.metrics(await gateways(), nowMs: RouterClock.now().wallMs)
    return lines.joined(separator: "\n") + "\n"
  }

  /// A label of a metric: the names of channels and places are not ours, and may have quotes.
  static func label(_ name: String, _ value: String) -> String {
    var escaped = ""
    for scalar in value.unicodeScalars {
      switch scalar {
      case "\\": escaped += #"\\"#
      case "\"": escaped += #"\""#
      case "\n": escaped += #"\n"#
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return "\(name)=\"\(escaped)\""
  }
}
