internal import Cryptography
package import NetworkLayout
package import Wording

/// How old the news from other chains is. Only routers know that, so it is never proven.
package protocol OriginNews: Sendable {
  /// - Parameter hub: The chain through which its records come; empty if it sends them itself.
  func origin(_ chain: [UInt8], through hub: [UInt8]) -> RouterReport.Origin
}

/// The last reports of a chain's routers, with their ages brought up to now.
package struct NetworkNews: OriginNews {
  /// An origin with news of this age, or of an unknown age, is cut off.
  package static let cutOffMs: UInt64 = 10 * 60_000

  package enum Fault: Error, Sendable { case silent, refused, noRouter, otherChain }

  package struct Router: Sendable {
    /// One lost answer is no fault yet.
    private static let silenceMs: UInt64 = 15_000

    package let url: String
    package private(set) var report: RouterReport?
    package private(set) var heardAgoMs: UInt64?
    /// Why it gave no report when it was last asked.
    package private(set) var fault: Fault?

    init(url: String) { self.url = url }

    package var isDown: Bool { fault != nil && heardAgoMs ?? .max >= Self.silenceMs }

    func aged(by ms: UInt64) -> Router {
      var router = self
      router.heardAgoMs = heardAgoMs.later(by: ms)
      router.report?.changeNews { _, news in news.age(by: ms) }
      return router
    }

    /// A router that has started anew has forgotten what it had heard. Those ages still hold.
    mutating func take(_ answer: Result<RouterReport, Fault>) {
      switch answer {
      case .failure(let cause): fault = cause
      case .success(var newer):
        let earlier = report
        newer.changeNews { channel, news in news.complete(from: earlier?.news(on: channel)) }
        report = newer
        heardAgoMs = 0
        fault = nil
      }
    }
  }

  package let routers: [Router]

  package init(_ routers: [Router] = []) { self.routers = routers }

  /// The most changes that any router reports to wait for a channel; `nil` if none forwards there.
  package func backlog(on channel: String) -> UInt64? {
    routers.compactMap(\.report).flatMap(\.channels).filter { $0.channel == channel }
      .compactMap(\.waiting).max()
  }

  var originsBehindHubs: [RouterReport.Origin] {
    routers.compactMap(\.report).flatMap(\.channels).flatMap { $0.news?.behind ?? [] }
  }

  package func origin(_ chain: [UInt8], through hub: [UInt8]) -> RouterReport.Origin {
    let reports = routers.compactMap(\.report)
    let channels = Set(reports.flatMap(\.channelIDs)).sorted()
    let neighbour = (hub.isEmpty ? chain : hub).hex
    // A channel has the news of its best router.
    let ways = channels.compactMap { channel in
      reports.compactMap { $0.news(on: channel) }.filter { $0.origin.chain == neighbour }
        .map { news in
          let origin = hub.isEmpty ? news.origin : news.behind.first { $0.chain == chain.hex }
          return (isClosed: news.isClosed, origin: origin)
        }.min { $0.origin?.ageMs ?? .max < $1.origin?.ageMs ?? .max }
    }
    // A record may use any open channel to its chain, so the worst one counts.
    let open = ways.filter { !$0.isClosed }
    let worst = (open.isEmpty ? ways : open).max {
      $0.origin?.ageMs ?? .max < $1.origin?.ageMs ?? .max
    }
    return worst?.origin ?? RouterReport.Origin(chain: chain.hex, name: "", ageMs: nil)
  }
}

extension RouterReport.Origin {
  package var isCutOff: Bool { ageMs ?? .max >= NetworkNews.cutOffMs }

  /// Its name, or else the beginning of its id.
  package var called: String { name.isEmpty ? String(chain.prefix(8)) : name }

  /// The sentence that is shown with a copy from there.
  package var words: Words {
    guard let ageMs else {
      return "the age of the news from \(called) is unknown: no router has reported it"
    }
    return "the news from \(called) is up to \(Age(ageMs).words) old, as a router reports"
  }
}

extension RouterReport {
  var channelIDs: [String] { channels.map(\.channel) + (gateways ?? []).map(\.channel) }

  func news(on channel: String) -> News? {
    channels.first { $0.channel == channel }?.news
      ?? gateways?.first { $0.channel == channel }?.news
  }

  fileprivate mutating func changeNews(_ change: (_ channel: String, inout News) -> Void) {
    func changed(_ news: News?, on channel: String) -> News? {
      guard var news else { return nil }
      change(channel, &news)
      return news
    }
    for (place, channel) in channels.enumerated() {
      channels[place].news = changed(channel.news, on: channel.channel)
    }
    for (place, gateway) in (gateways ?? []).enumerated() {
      gateways?[place].news = changed(gateway.news, on: gateway.channel)
    }
  }
}

extension RouterReport.News {
  fileprivate mutating func age(by ms: UInt64) {
    heardAgoMs = heardAgoMs.later(by: ms)
    origin = origin.aged(by: ms)
    behind = behind.map { $0.aged(by: ms) }
  }

  fileprivate mutating func complete(from earlier: Self?) {
    guard let earlier else { return }
    heardAgoMs = heardAgoMs ?? earlier.heardAgoMs
    origin.ageMs = origin.ageMs ?? earlier.origin.ageMs
    let known = Set(behind.filter { $0.ageMs != nil }.map(\.chain))
    let kept = earlier.behind.filter { !known.contains($0.chain) && $0.ageMs != nil }
    behind.removeAll { origin in kept.contains { $0.chain == origin.chain } }
    behind += kept
  }
}
