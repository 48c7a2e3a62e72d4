import Clocks
import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing
import Wording

@testable import ChainWorkflows
@testable import MemoryNation

/// What Hainan makes of its router's reports on the channel to the hub.
@Suite(.judged) struct NetworkMapTests {
  private static let channel = "hainan-national"

  private let time = SharedTime()
  /// Without a report the router does not answer.
  private let served = Shared<RouterReport?>(nil)
  private let genesis: Genesis
  private let facts: [ChannelFacts]
  private let watcher: RouterWatcher
  private let hub: [UInt8]
  private let finance: [UInt8]

  init() async throws {
    let nation = try await Nation()
    let ledger = nation["hainan"].ledger
    genesis = ledger.genesis
    hub = nation["national"].ledger.genesis.lineageID.bytes
    finance = nation["finance"].ledger.genesis.lineageID.bytes
    facts = try await ledger.facts(ofChannels: [Self.channel])
    watcher = RouterWatcher(["router"], of: genesis, clock: time.clock) { [served] url in
      NodeConnection { (_, _, _, _) async throws(ClientFault) in
        guard let report = served.value, let json = try? JSONEncoder().encode(report) else {
          throw .timedOut(url: url)
        }
        return Array(json)
      }
    }
  }

  /// The report of a router whose idle neighbour has just answered.
  private func report(_ change: (inout RouterReport.Channel) -> Void = { _ in }) -> RouterReport {
    var channel = RouterReport.Channel(Self.channel, why: "idle")
    channel.linkedRouters = 1
    channel.news = RouterReport.News(
      RouterReport.Origin(chain: hub.hex, name: "national", ageMs: 4_000), heardAgoMs: 1_000)
    channel.news?.behind = [RouterReport.Origin(chain: finance.hex, name: "finance", ageMs: 9_000)]
    change(&channel)
    var report = RouterReport(of: "hainan-router", chain: "hainan")
    report.chainID = genesis.lineageID.hex
    report.upMs = 3_600_000
    report.channels = [channel]
    return report
  }

  private func map(after ms: UInt64 = 5_000, of report: RouterReport?) async -> NetworkMap {
    time.pass(ms: ms)
    served.value = report
    return await NetworkMap(facts, watcher.ask())
  }

  @Test("An idle channel is good, and each trouble names its cause")
  func causes() async throws {
    let cases: [(ChannelState, String?, (inout RouterReport.Channel) -> Void)] = [
      (.good, nil, { _ in }),
      (.silent, "its nodes may be down", { $0.news?.heardAgoMs = 30_000 }),
      (
        .silent, "the line is cut",
        {
          $0.news?.heardAgoMs = 30_000
          $0.linkedRouters = 0
        }
      ),
      (.stalled, "no node of national is ready", { $0.news?.isHalted = true }),
      (.stalled, "has expired", { $0.stall = "expired" }),
      (.late, "its news is old", { $0.news?.origin.ageMs = 180_000 }),
      (.late, "3 records do not arrive", { $0.failing = 3 }),
    ]
    for (state, words, change) in cases {
      let channel = try #require(await map(of: report(change)).channels.first)
      let trouble = channel.trouble.map { "\($0)" }
      #expect(channel.state == state)
      #expect(words.map { trouble?.contains($0) == true } ?? (trouble == nil), "\(trouble ?? "")")
    }
  }

  @Test("A router that falls silent is down within a minute, and its news grows old")
  func deadRouter() async throws {
    _ = await map(of: report())
    #expect(await map(of: nil).channels.map(\.state) == [.good])
    let later = await map(after: 15_000, of: nil)
    #expect(later.routers.map(\.isDown) == [true])
    #expect(later.channels.map(\.state) == [.routerDown])
    #expect(later.channels.first?.heardAgoMs == 21_000)
    #expect(watcher.known.origin(finance, through: hub).ageMs == 29_000)
    time.pass(ms: NetworkNews.cutOffMs - 29_001)
    #expect(!watcher.known.origin(finance, through: hub).isCutOff)
    time.pass(ms: 1)
    #expect(watcher.known.origin(finance, through: hub).isCutOff)
  }

  @Test("A router that starts anew does not make old news young or unknown")
  func restart() async throws {
    _ = await map(of: report())
    let fresh = report { channel in
      channel.news = RouterReport.News(
        RouterReport.Origin(chain: hub.hex, name: "national", ageMs: nil), heardAgoMs: nil)
    }
    _ = await map(after: 60_000, of: fresh)
    #expect(watcher.known.origin(hub, through: []).ageMs == 64_000)
    #expect(watcher.known.origin(finance, through: hub).ageMs == 69_000)
  }

  @Test("Without a router of this chain and this release, the state is unknown and cut off")
  func unknown() async throws {
    let unnamed = try #require(NetworkMap(facts, NetworkNews()).channels.first)
    #expect(unnamed.state == .unknown)
    #expect(unnamed.trouble.map { "\($0)" }?.contains("'routers' in desk.json") == true)
    #expect(NetworkNews().origin(finance, through: hub).isCutOff)

    var foreign = report()
    foreign.chainID = hub.hex
    #expect(await map(of: foreign).routers.map(\.isDown) == [true])
    #expect(watcher.known.origin(finance, through: hub).isCutOff)

    var earlier = report { $0.news = nil }
    earlier.upMs = nil
    #expect(await map(of: earlier).channels.map(\.state) == [.unknown])
    #expect(watcher.known.origin(finance, through: hub).isCutOff)
  }
}
