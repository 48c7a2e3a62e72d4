internal import NetworkLayout
package import Wording

/// How a channel stands. Only `closed` is proven.
package enum ChannelState: String, Encodable, Sendable, CaseIterable {
  case good, closed, unknown
  /// No router of this chain that serves it answers.
  case routerDown
  /// The other end does not answer.
  case silent
  /// Both ends answer, and yet nothing moves.
  case stalled
  /// It moves, but what arrives is old, or some records do not arrive.
  case late

  package var words: Words {
    switch self {
    case .good: "good"
    case .closed: "closed"
    case .unknown: "unknown"
    case .routerDown: "router down"
    case .silent: "silent"
    case .stalled: "stalled"
    case .late: "late"
    }
  }
}

/// The state of one channel, by one router's report.
struct ChannelFinding {
  /// An idle neighbour answers every two seconds.
  private static let silenceMs: UInt64 = 30_000
  /// More than the slowest heartbeat that a chain may have.
  private static let lateMs: UInt64 = 180_000

  let state: ChannelState
  let trouble: Words?
  var detail: String?
  var linkedRouters: Int?

  init(_ state: ChannelState, trouble: Words? = nil, detail: String? = nil) {
    self.state = state
    self.trouble = trouble
    self.detail = detail
  }

  /// The finding for a channel on which no living router reports.
  init(unreported news: NetworkNews) {
    if news.routers.isEmpty {
      self.init(
        .unknown,
        trouble: "no router is named: give their status addresses as 'routers' in desk.json, "
          + "or as --router")
    } else if news.routers.contains(where: \.isDown) {
      self.init(
        .routerDown, trouble: "nothing is sent or received while this chain's router is down")
    } else if news.routers.contains(where: { $0.report == nil }) {
      self.init(.unknown, trouble: "the router has not been asked yet")
    } else {
      self.init(.unknown, trouble: "no named router serves this channel: add it to a router.json")
    }
  }

  init(of id: String, to name: String, in report: RouterReport) {
    let channel = report.channels.first { $0.channel == id }
    let gateway = report.gateways?.first { $0.channel == id }
    let told = (report.heard ?? []).filter { $0.channel == id }
    let fault = gateway?.lanes.compactMap(\.why).first
    defer { linkedRouters = channel?.linkedRouters }
    if let stall = channel?.stall {
      self.init(.stalled, trouble: Self.words(ofStall: stall, name), detail: channel?.why)
    } else if let news = report.news(on: id) {
      let hasWaited = report.upMs ?? 0 >= Self.silenceMs
      let isSilent = news.heardAgoMs.map { $0 >= Self.silenceMs } ?? hasWaited
      if news.isHalted {
        self.init(
          .stalled, trouble: "no node of \(name) is ready, as its router says: call its operators")
      } else if isSilent {
        self.init(.silent, trouble: Self.silence(of: name, channel), detail: fault)
      } else if news.heardAgoMs == nil {
        self.init(.unknown, trouble: "the router has just started, and has not heard \(name) yet")
      } else if told.contains(where: { $0.kind == .closedThere }) {
        self.init(.stalled, trouble: "\(name) has closed the channel: ask its governors")
      } else if let fault {
        self.init(
          .stalled, trouble: "the gateway to \(name) cannot deliver documents", detail: fault)
      } else {
        let heldThere = told.filter { $0.kind == .heldThere }.map(\.count).max() ?? 0
        let setAside = gateway?.lanes.compactMap(\.setAside).max() ?? 0
        let held = max(UInt64(clamping: max(heldThere, setAside)), channel?.failing ?? 0)
        self.init(moving: news, to: name, held: held)
      }
    } else if report.upMs == nil {
      self.init(
        .unknown, trouble: "the router is of an earlier release, and reports no news: upgrade it")
    } else {
      self.init(.unknown, trouble: "the router has not read this channel yet", detail: fault)
    }
  }

  private init(moving news: RouterReport.News, to name: String, held: UInt64) {
    if news.origin.ageMs ?? .max >= Self.lateMs {
      self.init(
        .late,
        trouble: "\(name) answers, but its news is old: it makes no blocks, or its records queue up"
      )
    } else if held > 0 {
      self.init(.late, trouble: "\(held) records do not arrive: see 'yilian router waiting'")
    } else {
      self.init(.good)
    }
  }

  private static func silence(of name: String, _ channel: RouterReport.Channel?) -> Words {
    guard let channel else {
      return "the system \(name) does not answer its gateway: call its operators"
    }
    return channel.linkedRouters ?? 0 == 0
      ? "no router of \(name) is linked: it is down, or the line is cut. Call its operators"
      : "the router of \(name) is linked, but gives no good answer: its nodes may be down. "
        + "Call its operators"
  }

  private static func words(ofStall stall: String, _ name: String) -> Words {
    switch stall {
    case "frozen":
      "\(name) contradicted itself, and is no longer trusted: find out why, then renew the trust "
        + "with 'yilian chain link --again'"
    case "expired":
      "the trust in \(name) has expired: renew it with 'yilian chain link --again'"
    case "device": "the router's key device fails: check the device"
    case "refused": "this chain does not accept what comes from \(name): see the router's log"
    case "overdue":
      "packets have timed out, and \(name) has made no block since: call its operators"
    default: "the router cannot read this chain: check the validators, and its router.json"
    }
  }
}
