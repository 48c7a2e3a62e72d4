import Clocks
import LedgerClient
import NetworkLayout
import Workflows

@testable import RouterAssembly

/// A router's lanes. `Way` carries the packets.
final class MemoryRouter: Program {
  let name: String
  let home: MemoryHome
  let line: Line
  private(set) var workers: [Worker] = []
  /// While it is away, it forwards and carries nothing.
  var isAway = false
  private let shares: [ChainsManifest.Shares]
  private let clock: ProgramClock

  init(_ router: ChainsManifest.Router, on chain: MemoryChain, _ time: SharedTime) {
    name = router.name
    home = MemoryHome(time)
    line = Line(to: chain)
    shares = router.shares ?? []
    clock = time.clock
    start()
  }

  func start() {
    let ledger = line.ledger()
    workers = shares.map { share in
      let sharer = SharingDriver.Sharer(
        chain: LocalChain(ledgers: [ledger], identity: line.chain[share.member].identity),
        policy: RouterConfiguration.Shares.standardPolicy,
        hasSubscription: share.subscription ?? false)
      let driver = ForwardingDriver(
        channel: share.channel, sharer: sharer,
        log: LaneLog(line: line, member: share.member, node: NodeLog { ledger }), store: home,
        clock: clock, watch: RouterWatch(), logger: logger)
      return Worker("\(name) \(share.channel)", on: line.chain) { await driver.step() }
    }
  }
}

/// Takes its events from memory, because a chain there has no event stream.
private struct LaneLog: LogSource {
  let line: Line
  let member: String
  let node: NodeLog

  func page(_ request: PageRequest) async throws -> EventPage {
    let end = if let last = request.place.marks.last { last } else { try await mark(covering: 0) }
    let all = try line.log(from: request.place.position, for: member, where: request.concerns)
    return EventPage(all.events.filter { $0.position < end.logSize }, next: end.logSize, mark: end)
  }

  func mark(covering size: UInt64) async throws -> LogMark { try await node.mark(covering: size) }

  func confirm(_ place: LogPlace) async throws -> (place: LogPlace, newest: LogMark, wentBack: Bool)
  {
    try await node.confirm(place)
  }
}
