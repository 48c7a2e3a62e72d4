import BuiltinContracts
import RouterCore
import Testing
import Wire

struct RouterHearingTests {
  private enum Neighbour { case idle, behind, dead, lying }

  private static let minuteMs: UInt64 = 60_000

  /// What a router has heard two minutes after its neighbour changed from idle to this.
  private func hearing(of later: Neighbour) throws -> (heardAgoMs: UInt64, ageMs: UInt64) {
    let world = try RouterWorld(seed: 1)
    let view = try #require(try world.routers[0].view())
    var story = CoreStory()
    story.tell(.linked(world.routers[2].keys.id))
    story.run(for: 3 * Self.minuteMs) { effect, nowMs in
      let neighbour = nowMs < Self.minuteMs ? .idle : later
      switch effect {
      case .look: return .looked(view)
      case .ask(let ask, let router) where neighbour != .dead:
        var answer = WireRouterAnswer()
        answer.number = ask.number
        answer.channel = ask.channel
        return .answered(answer, by: router)
      case .judge:
        let fault = neighbour == .lying ? RouterFault.malformed(field: "header", value: "") : nil
        var judgement = Judgement(calls: [], fault: fault)
        judgement.completeMs = view.timeMs - (neighbour == .behind ? 5 * Self.minuteMs : 0)
        return .judged(channel: view.id, judgement)
      default: return nil
      }
    }
    let hearing = try #require(story.core.overview.first?.hearing)
    let now = 3 * Self.minuteMs
    return try (#require(hearing.heardAgoMs(atMs: now)), #require(hearing.ageMs(atMs: now)))
  }

  @Test("An idle neighbour is heard, and one that is dead or gives bad answers is not")
  func heard() throws {
    let idle = try hearing(of: .idle)
    #expect(idle.heardAgoMs < 5_000)
    #expect(idle.ageMs < 5_000)
    for neighbour in [Neighbour.dead, .lying] {
      #expect(try hearing(of: neighbour).heardAgoMs >= 2 * Self.minuteMs)
    }
  }

  @Test("A prompt answer with old contents is old news")
  func behind() throws {
    let behind = try hearing(of: .behind)
    #expect(behind.heardAgoMs < 5_000)
    #expect(behind.ageMs >= 5 * Self.minuteMs)
  }
}
