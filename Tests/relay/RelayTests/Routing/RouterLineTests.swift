import BuiltinContracts
import SlowLines
import TestSupport
import Testing
import Wire

@testable import RouterCore

/// Routers on lines with a speed (Q16), and before a chain that keeps refusing (Q15).
struct RouterLineTests {
  private static let contentBytes = 400_000

  private func world(seed: UInt64, routersPerChain: Int, megabits: Int) throws -> RouterWorld {
    var faults = RouterWorld.Faults()
    faults.delayMs = 5 + seed * 13 % 45
    let world = try RouterWorld(seed: seed, faults: faults, routersPerChain: routersPerChain)
    world.lines = SlowLines(bytesPerSecond: world.routers.map { _ in megabits * 125_000 })
    world.contentBytes = Self.contentBytes
    world.sendPackets(for: 50, every: 4)
    return world
  }

  @Test("A router gets each content once", arguments: chosenSeeds ?? 1...2)
  func once(seed: UInt64) throws {
    var generator = SeededGenerator(seed: seed)
    let world = try world(
      seed: seed, routersPerChain: .random(in: 1...2, using: &generator),
      megabits: .random(in: 1...2, using: &generator))
    try world.run(for: 200)

    #expect(try world.settle(within: 120_000), "\(world.standing)")
    // Chance may give a chain no packet that it accepts, and the judge wants both directions.
    if try world.chains.contains(where: { try $0.channel().sent == 0 }) {
      world.sendPackets(for: 50, every: 4)
      try world.run(for: 200)
      #expect(try world.settle(within: 120_000), "\(world.standing)")
    }

    try RouterWorldTests().check(world)
    for (id, router) in world.routers.enumerated() {
      let neededBytes = Int(try world.chains[1 - router.index].channel().sent) * Self.contentBytes
      #expect(world.answeredBytes[id, default: 0] * 10 <= neededBytes * 13)
    }
  }

  @Test("The judge notices routers whose deadlines do not follow the bytes")
  func canary() throws {
    let world = try world(seed: 1, routersPerChain: 1, megabits: 1)
    world.reportsProgress = false
    try world.run(for: 200)

    _ = try world.settle(within: 120_000)

    let neededBytes = Int(try world.chains[1].channel().sent) * Self.contentBytes
    #expect(world.answeredBytes[0, default: 0] * 10 > neededBytes * 13)
  }

  @Test("A router that drips its answers holds up no channel", arguments: [1_000, 40_000])
  func dripping(bytesPerSecond: Int) throws {
    let world = try world(seed: 3, routersPerChain: 2, megabits: 100)
    world.lines?.drips = [0: bytesPerSecond, 2: bytesPerSecond]
    try world.run(for: 200)

    #expect(try world.settle(within: bytesPerSecond > 1_000 ? 80_000 : 20_000))
  }

  @Test("Headers from the future are tried seldom, and the channel says why it stands")
  func ahead() throws {
    let world = try RouterWorld(seed: 1, routersPerChain: 1)
    let view = try #require(try world.routers[0].view())
    let other = world.routers[1].keys.id
    let update = CarriedCall(
      kind: .update(height: 9), method: "update", arguments: [], attachment: nil)
    var refusal: RouterCore.CallOutcome.Refused? = .init(
      code: "relay.contradiction", field: "link.last",
      value: "height 9 of \(view.timeMs + 28_800_000)")
    var submissions = 0
    var story = CoreStory()
    func answer(_ effect: RouterCore.Effect, _: UInt64) -> RouterCore.Event? {
      switch effect {
      case .look: return .looked(view)
      case .ask(let ask, _):
        var answer = WireRouterAnswer()
        answer.number = ask.number
        answer.channel = ask.channel
        return .answered(answer, by: other)
      case .judge: return .judged(channel: view.id, Judgement(calls: [update], fault: nil))
      case .submit:
        submissions += 1
        return .submitted(channel: view.id, [.init(update.kind, refusal: refusal)])
      default: return nil
      }
    }
    story.tell(.linked(other))

    story.run(for: 600_000, answer)
    #expect(submissions < 20)
    #expect(story.core.overview[0].why.contains("the time of province is 28800 s ahead"))

    refusal = nil
    story.run(for: 61_000, answer)
    #expect(!story.core.overview[0].why.contains("ahead"))
  }
}
