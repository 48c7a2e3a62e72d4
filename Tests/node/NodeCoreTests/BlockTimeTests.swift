import Cryptography
import Execution
import LedgerModel
import LedgerStore
import NodeCore
import Simulator
import Storage
import Testing

/// A chain's only validator on a machine whose clock can be wrong.
private struct Machine {
  private let world: SimulatedWorld
  private let ledger: Ledger
  private var core: NodeCore?
  private var boot: UInt8 = 0
  private var uptimeMs: UInt64 = 3_600_000
  private(set) var trueMs: UInt64
  var errorMs: Int64 = 0

  init() throws {
    world = try SimulatedWorld(validators: 1, nodes: 1)
    ledger = try world.ledger(MemoryStore())
    trueMs = world.genesis.timeMs + 1_000
    try start()
    try run(seconds: 30)
  }

  /// By how much the newest block's time is ahead of the true time.
  var aheadMs: Int64 { Int64(ledger.tip?.header.timeMs ?? 0) - Int64(trueMs) }
  /// Whether the newest block has the true time of the last heartbeat.
  var isOnTime: Bool { (-11_000...0).contains(aheadMs) }
  var heldBackMs: UInt64? { core?.overview.heldBackMs }

  mutating func start() throws {
    var settings = NodeCore.Settings()
    settings.boot = [boot]
    let key = world.key(0)
    let suite = world.suite
    core = try NodeCore(
      ledger: ledger, executor: world.executor,
      identity: NodeCore.Identity(id: PeerID(key: key.publicKey.encoded)) {
        (bytes) throws(CryptographyFault) in try suite.sign(bytes.span, with: key)
      },
      intake: NodeCore.Intake(take: { _, _, _ in ([], 0) }, isEmpty: { true }, isQuiet: { true }),
      settings: settings)
    try handle(.start)
  }

  /// Stops the node for a while. After a boot, it starts when the machine has been up for 20 s.
  mutating func stop(seconds: UInt64, boots: Bool) {
    trueMs += 1_000 * seconds
    uptimeMs = boots ? 20_000 : uptimeMs + 1_000 * seconds
    if boots { boot += 1 }
  }

  mutating func run(seconds: Int) throws {
    for _ in 0..<seconds {
      trueMs += 1_000
      uptimeMs += 1_000
      try handle(.tick)
    }
  }

  private mutating func handle(_ event: NodeCore.Event) throws {
    let now = Moment(wallMs: UInt64(Int64(trueMs) + errorMs), steadyMs: uptimeMs)
    try core?.handle(event, at: now)
    for case .execute(let block) in try core?.flush() ?? [] {
      try world.commit(block, to: ledger)
      try handle(.executed(ledger.executed))
    }
  }
}

@Suite("A short slip of a clock does not move the chain's time (N14)")
struct BlockTimeTests {
  private static let hoursMs: Int64 = 8 * 3_600_000

  @Test("Blocks keep the true time during a slip ahead, and after a slip back")
  func slips() throws {
    var machine = try Machine()
    machine.errorMs = Self.hoursMs
    try machine.run(seconds: 120)
    #expect(machine.isOnTime)
    #expect(machine.heldBackMs == UInt64(Self.hoursMs))

    machine.errorMs = -Self.hoursMs
    try machine.run(seconds: 120)
    machine.errorMs = 0
    try machine.run(seconds: 11)

    #expect(machine.isOnTime)
    #expect(machine.heldBackMs == 0)
  }

  @Test("A node that starts with a wrong clock does not follow it", arguments: [false, true])
  func atStart(boots: Bool) throws {
    var machine = try Machine()
    machine.stop(seconds: 60, boots: boots)
    machine.errorMs = Self.hoursMs
    try machine.start()
    try machine.run(seconds: 100)
    #expect((-60_000...0).contains(machine.aheadMs))

    machine.errorMs = 0
    try machine.run(seconds: 80)

    #expect(machine.isOnTime)
  }

  @Test("A jump that lasts is followed within five minutes, however often the node restarts")
  func lasting() throws {
    var machine = try Machine()
    machine.errorMs = Self.hoursMs
    for _ in 0..<10 {
      try machine.run(seconds: 30)
      try machine.start()
    }
    #expect(machine.aheadMs > Self.hoursMs - 11_000)
  }

  @Test("A slip does not pass under the wait of an earlier jump", arguments: [1, 173])
  func secondJump(afterSeconds: Int) throws {
    var machine = try Machine()
    machine.errorMs = 20_000
    try machine.run(seconds: afterSeconds)
    machine.errorMs = Self.hoursMs
    try machine.start()
    try machine.run(seconds: 170)
    #expect(machine.aheadMs <= 20_000)

    try machine.run(seconds: 22)

    #expect(machine.aheadMs > Self.hoursMs - 11_000)
  }

  @Test("A chain that stood for years is back in the present", arguments: [false, true])
  func years(boots: Bool) throws {
    var machine = try Machine()
    machine.stop(seconds: 3 * 365 * 86_400, boots: boots)
    try machine.start()

    // Within one boot, the steady clock shows that the time has really passed.
    try machine.run(seconds: boots ? 180 : 1)

    #expect(machine.isOnTime)
  }
}
