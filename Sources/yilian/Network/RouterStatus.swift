internal import Foundation
internal import LedgerClient
internal import NetworkLayout
internal import Wording
internal import Workflows

/// The status of a router, as it reports itself.
struct RouterStatus: Codable {
  var name: String
  var chain: String
  var url: String
  var up: Bool
  var channels: [RouterReport.Channel]
  var gateways: [RouterReport.Gateway] = []
  /// The conditions that stop its work, and those that soon would.
  var unmet: [String]?
  /// The reports of the other chains' routers on work that waits there.
  var heard: [WaitingWork]?
  /// Why it does not answer.
  var why: String?

  init(of configuration: RouterConfiguration) async throws {
    name = configuration.name
    chain = configuration.chain
    url = configuration.statusURL
    let connection = try NodeConnection(healthAt: url, timeout: .seconds(5))
    do {
      let told = try await RouterReport(from: connection)
      channels = told.channels
      gateways = told.gateways ?? []
      unmet = told.unmet?.isEmpty == false ? told.unmet : nil
      heard = told.heard?.isEmpty == false ? told.heard : nil
      up = true
    } catch {
      channels = []
      up = false
      why = "\(Self.words(error, of: name, at: url))"
    }
    await connection.close()
  }

  /// Why a router does not report its status, and what to do.
  static func words(_ error: any Error, of name: String, at url: String) -> Words {
    switch error as? ClientFault {
    case .unreachable(_, let reason)?:
      "router \(name) does not answer at \(url) (\(Words(finished: reason))): start it with "
        + "'yilian network start --dir DIR' or 'yilian router run --home HOME'"
    case .timedOut?: "router \(name) at \(url) did not answer in time: see its log"
    case .refused(let report)?: "\(LedgerClientFault.node(.refused(report)))"
    case .protocolViolation?, nil:
      "the server at \(url) is not router \(name) of this version: see its router.json"
    }
  }

  /// - Parameter why: Whether to say of each channel what it does or waits for.
  static func show(_ routers: [RouterStatus], why: Bool) {
    let header: [Words] = [
      "ROUTER", "CHAIN", "STATE", "CHANNEL", "TO", "SENT", "UNSETTLED", "RECEIVED", "LINKED",
      "BACKLOG",
    ]
    Terminal.print(table: [header] + routers.flatMap(\.rows))
    showGateways(routers)
    guard why else { return }
    for router in routers {
      if let why = router.why { Terminal.print("\(router.name): \(why)") }
      let lines = router.channels.map { "\($0.channel): \($0.why)" }
      for channel in router.channels {
        Terminal.print("\(router.name): \(channel.channel): \(Words(finished: channel.why))")
      }
      for line in router.unmet ?? [] where !lines.contains(line) {
        Terminal.print("\(router.name): \(Words(finished: line))")
      }
      for news in router.heard ?? [] {
        Terminal.print("\(router.name): \(news.channel): waiting: \(news.count); \(news.words)")
      }
      for gateway in router.gateways {
        for line in gateway.reasons {
          Terminal.print("\(router.name): \(gateway.channel): \(line)")
        }
      }
    }
  }

  private static func showGateways(_ routers: [RouterStatus]) {
    var rows: [[Words]] = [
      [
        "ROUTER", "CHANNEL", "FROM", "TO", "CARRIED", "WAITING", "PENDING", "NO EFFECT",
        "SET ASIDE",
      ]
    ]
    for router in routers {
      for gateway in router.gateways {
        for lane in gateway.lanes {
          rows.append([
            "\(router.name)", "\(gateway.channel)", "\(lane.from)", "\(lane.to)",
            known(lane.carried),
            known(lane.waiting), known(lane.pending), known(lane.failures), known(lane.setAside),
          ])
        }
      }
    }
    guard rows.count > 1 else { return }
    Terminal.print("")
    Terminal.print(table: rows)
  }
}

// Cells of the table.
extension RouterStatus {
  /// One line per channel; the first one names the router.
  var rows: [[Words]] {
    let own: [Words] = ["\(name)", "\(chain)", up ? "up" : "down"]
    guard !channels.isEmpty else { return [own + Array(repeating: "-", count: 7)] }
    return channels.enumerated().map { index, channel in
      (index == 0 ? own : ["", "", ""]) + channel.cells
    }
  }

  fileprivate static func known<Value>(_ value: Value?) -> Words {
    value.map { "\($0)" } ?? "-"
  }
}

extension RouterReport.Channel {
  fileprivate var cells: [Words] {
    let linked: Words? = linkedRouters.flatMap { linked in routers.map { "\(linked) of \($0)" } }
    return [
      "\(channel)", RouterStatus.known(chain), RouterStatus.known(sent),
      RouterStatus.known(unsettled), RouterStatus.known(received), linked ?? "-",
      RouterStatus.known(waiting),
    ]
  }
}

extension RouterReport.Gateway {
  /// What it waits for, and what had no effect, each with its direction.
  var reasons: [Words] {
    let reasons: [Words] = lanes.flatMap { lane in
      let way: Words = lane.to == system ? "to \(system)" : "from \(system)"
      return lane.reasons.map { reason -> Words in "\(way): \(reason)" }
    }
    let nodes: [Words] = (unusableNodes ?? []).map { "node not in use: \(Words(finished: $0))" }
    return (reasons.isEmpty ? ["nothing waits"] : reasons) + nodes
  }
}

extension RouterReport.Lane {
  fileprivate var reasons: [Words] {
    var reasons: [Words] = []
    if let why {
      reasons.append("stalled since \(isoTime(sinceMs ?? 0)): \(Words(finished: why))")
    } else if reached == false {
      reasons.append("\(from) has not been reached yet")
    } else if let pending, pending > 0 {
      reasons.append("\(to) has not decided \(pending) documents yet")
    }
    reasons += (oldestSetAside ?? []).map { "set aside: \(Words(finished: $0))" }
    if let setAside, setAside > 0 {
      reasons.append("\(setAside) set aside: remove the causes, and run 'yilian router retry'")
    }
    return reasons + newestFailures.map { "no effect: \(Words(finished: $0))" }
  }
}
