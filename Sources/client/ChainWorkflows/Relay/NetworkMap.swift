internal import BuiltinContracts
internal import Cryptography
internal import LedgerModel
package import NetworkLayout
internal import Wire
package import Wording

/// A chain's channels as the ledger proves them, with the state that its routers report.
package struct NetworkMap: Encodable, Sendable {
  package struct Router: Encodable, Sendable {
    package var url: String?
    package let name: String?
    package let isDown: Bool
    package let heardAgoMs: UInt64?
    /// The cause and its remedy, if it is down.
    package let trouble: Words?
  }

  package struct Channel: Encodable, Sendable {
    package enum End: String, Encodable, Sendable { case chain, foreignChain, system }

    package let id: String
    package let end: End
    /// The id of the other end.
    package let chain: String
    package let name: String
    package let sent: UInt64
    package let unsettled: UInt32
    package let received: UInt64
    /// The routers of the other chain, as the terms name them.
    package let remoteRouters: [String]
    // The fields below are only reported.
    package let state: ChannelState
    /// The cause and its remedy, unless the channel is good or closed.
    package let trouble: Words?
    /// The router's own words on that.
    package var detail: String?
    /// The routers of this chain that serve it.
    package let routers: [String]
    package let linkedRouters: Int?
    package let heardAgoMs: UInt64?
    package let newsAgeMs: UInt64?
    package let behind: [RouterReport.Origin]
  }

  package var routers: [Router]
  package var channels: [Channel]

  package init(_ channels: [ChannelFacts], _ news: NetworkNews) {
    routers = news.routers.map(Router.init)
    self.channels = channels.map { Channel($0, news) }
  }

  /// The same without addresses and the routers' own words, which may name records.
  package var withoutDetails: NetworkMap {
    var map = self
    for place in routers.indices { map.routers[place].url = nil }
    for place in channels.indices { map.channels[place].detail = nil }
    return map
  }
}

extension NetworkMap.Router {
  fileprivate init(_ router: NetworkNews.Router) {
    url = router.url
    name = router.report?.name
    isDown = router.isDown
    heardAgoMs = router.heardAgoMs
    trouble =
      switch router.isDown ? router.fault : nil {
      case nil: nil
      case .silent: "the router does not answer: start it, or check its machine and its address"
      case .refused:
        "the router refuses to report: ask it on its own machine, or over a protected line"
      case .noRouter: "no router answers at this address: correct the address"
      case .otherChain: "this router serves another chain: correct the address"
      }
  }
}

extension NetworkMap.Channel {
  fileprivate init(_ facts: ChannelFacts, _ news: NetworkNews) {
    let terms = facts.terms
    let serving = news.routers.filter { $0.report?.channelIDs.contains(terms.id) == true }
    let findings = serving.filter { !$0.isDown }.compactMap(\.report).map {
      ChannelFinding(of: terms.id, to: facts.name, in: $0)
    }
    let best = findings.first { $0.state == .good } ?? findings.first
    let finding = terms.closed ? ChannelFinding(.closed) : best ?? ChannelFinding(unreported: news)
    let reports = serving.compactMap(\.report)
    let heard = reports.compactMap { $0.news(on: terms.id) }
    id = terms.id
    end = !terms.leadsToPlace ? .chain : terms.trustRoot.isEmpty ? .system : .foreignChain
    chain = terms.remoteChain.octets.hex
    name = facts.name
    sent = facts.state.sent
    unsettled = facts.state.unsettled
    received = facts.state.received
    remoteRouters = terms.remoteRouters.map(\.name)
    state = finding.state
    trouble = finding.trouble
    detail = finding.detail
    routers = reports.map(\.name)
    linkedRouters = finding.linkedRouters
    heardAgoMs = heard.compactMap(\.heardAgoMs).min()
    newsAgeMs = heard.compactMap(\.origin.ageMs).min()
    behind = facts.behind.map { news.origin($0, through: terms.remoteChain.octets) }
      .sorted { ($0.called, $0.chain) < ($1.called, $1.chain) }
  }
}
