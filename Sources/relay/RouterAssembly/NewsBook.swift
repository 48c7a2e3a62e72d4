internal import Cryptography
internal import Foundation
internal import NetworkLayout
internal import RouterCore
internal import Synchronization
internal import Wire

/// The age of the news from each other chain: what this router hears itself, and what the
/// neighbours' routers tell it of their side. All times are of the steady clock.
///
/// - Source: docs/spec/21-routers.md, "News".
final class NewsBook: Sendable {
  /// One router's report to another.
  private struct Bulletin: Codable {
    /// How far its forwarding over the channel is behind; absent if it forwards nothing there.
    var lagMs: UInt64?
    var isHalted: Bool
    /// Only a hub names the chains behind it.
    var origins: [RouterReport.Origin]

    var knownChains: [String] { origins.filter { $0.ageMs != nil }.map(\.chain) }
  }

  private struct Line: Hashable {
    let channel: String
    let router: RouterID
  }

  private struct Entry {
    let bulletin: Bulletin
    let atMs: UInt64
  }

  private struct State {
    var heard: [Line: Entry] = [:]
    var told: [Line: Entry] = [:]
  }

  /// The code of a refusal that answers no question.
  private static let code: String = "router.news"
  private static let intervalMs: UInt64 = 10_000
  /// A router that has told nothing for so long is gone.
  private static let lifeMs: UInt64 = 30_000
  /// So many fit into a message, also with the longest names.
  private static let originsMax: Int = 80

  private let watch: RouterWatch
  private let bridges: [SystemBridge]
  private let state: Mutex<State> = Mutex(State())

  init(_ watch: RouterWatch, bridges: [SystemBridge]) {
    self.watch = watch
    self.bridges = bridges
  }

  /// `nil` before the channel was read.
  func of(_ channel: ChannelOverview, atMs now: UInt64) -> RouterReport.News? {
    guard let view = channel.view else { return nil }
    let entries = state.withLock { state in
      view.routers.compactMap { state.heard[Line(channel: view.id, router: $0)] }
    }
    func age(_ entry: Entry) -> UInt64 { now - min(now, entry.atMs) }
    let isClosedThere = watch.neighbours.heard(on: view.id, atMs: now).contains {
      $0.kind == .closedThere
    }
    // If several routers forward, the smallest lag counts.
    let lagMs = entries.compactMap { $0.bulletin.lagMs.later(by: age($0)) }.min() ?? 0
    let ownMs = view.terms.closed || isClosedThere ? nil : channel.hearing.ageMs(atMs: now)
    // Each is the age of one stretch of the way, and both grow while the line is down.
    let ageMs = ownMs.map { max($0, lagMs) }
    let origin = RouterReport.Origin(
      chain: view.chain.chainID.octets.hex, name: view.chain.name, ageMs: ageMs)
    var news = RouterReport.News(origin, heardAgoMs: channel.hearing.heardAgoMs(atMs: now))
    let living = entries.filter { age($0) < Self.lifeMs }
    news.isClosed = view.terms.closed
    news.isHalted = !living.isEmpty && living.allSatisfy(\.bulletin.isHalted)
    let behind = entries.flatMap { entry in
      entry.bulletin.origins.map { $0.aged(by: ageMs.map { max($0, age(entry)) }) }
    }
    news.behind = Self.newest(behind)
    return news
  }

  func hear(_ message: WireRouterRefusal, from router: RouterID, atMs now: UInt64) {
    guard message.code == Self.code,
      var bulletin = try? JSONDecoder().decode(Bulletin.self, from: Data(message.value.utf8))
    else { return }
    bulletin.origins = bulletin.origins.prefix(Self.originsMax).map {
      RouterReport.Origin(chain: $0.chain.printable, name: $0.name.printable, ageMs: $0.ageMs)
    }
    let line = Line(channel: message.channel, router: router)
    state.withLock { $0.heard[line] = Entry(bulletin: bulletin, atMs: now) }
  }

  /// The message for a router that has asked; `nil` if it has been told lately.
  func message(
    to router: RouterID, on channel: String, isHub: Bool, isHalted: Bool, at now: RouterMoment
  ) -> WireRouterRefusal? {
    let line = Line(channel: channel, router: router)
    let last = state.withLock { $0.told[line] }
    let isDue = last.map { now.steadyMs >= $0.atMs + Self.intervalMs } ?? true
    // A hub that has just started tells of each chain as soon as it has heard it.
    let mayKnowMore = last?.bulletin.origins.contains { $0.ageMs == nil } ?? false
    guard isDue || mayKnowMore else { return nil }
    let bulletin = Bulletin(
      lagMs: watch.forwardingLagMs(on: channel, at: now), isHalted: isHalted,
      origins: isHub ? origins(except: channel, atMs: now.steadyMs) : [])
    guard isDue || bulletin.knownChains != last?.bulletin.knownChains,
      let json = try? JSONEncoder().encode(bulletin)
    else { return nil }
    state.withLock { $0.told[line] = Entry(bulletin: bulletin, atMs: now.steadyMs) }
    var message = WireRouterRefusal()
    message.channel = channel
    message.code = Self.code
    message.value = String(decoding: json, as: UTF8.self)
    return message
  }

  /// A router that links again may have started anew, and is told at once.
  func forgetTold(to router: RouterID) {
    state.withLock { state in state.told = state.told.filter { $0.key.router != router } }
  }

  private func origins(except channel: String, atMs now: UInt64) -> [RouterReport.Origin] {
    let chains = watch.overview.filter { $0.channel != channel }.compactMap { of($0, atMs: now) }
    let systems = bridges.compactMap { $0.news(atMs: now) }
    let open = (chains + systems).filter { !$0.isClosed }
    return Array(open.map(\.origin).prefix(Self.originsMax))
  }

  /// Each chain once, with its youngest news.
  private static func newest(_ origins: [RouterReport.Origin]) -> [RouterReport.Origin] {
    Dictionary(grouping: origins, by: \.chain).values
      .compactMap { $0.min { $0.ageMs ?? .max < $1.ageMs ?? .max } }
      .sorted { ($0.name, $0.chain) < ($1.name, $1.chain) }
  }
}
