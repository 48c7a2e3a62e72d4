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
    let feed = LogFeed(ledger)
    var members: [String: MemberFeed] = [:]
    var first: FeedDriver?
    workers = shares.map { share in
      let identity = line.chain[share.member].identity
      let member =
        members[share.member]
        ?? MemberFeed(
          of: Asker(nowMs: clock.nowMs) { identity }, in: feed, namespaces: Forwarder.namespaces)
      members[share.member] = member
      let waiting = first ?? FeedDriver(for: member, on: line.chain, clock: clock)
      first = waiting
      let sharer = SharingDriver.Sharer(
        chain: LocalChain(ledger: ledger, identity: identity, following: member),
        policy: RouterConfiguration.Shares.standardPolicy,
        hasSubscription: share.subscription ?? false)
      let driver = ForwardingDriver(
        channel: share.channel, sharer: sharer, store: home, clock: clock, watch: RouterWatch(),
        logger: logger)
      return Worker("\(name) \(share.channel)", on: line.chain) {
        await waiting.catchUp()
        return await driver.step()
      }
    }
  }
}
