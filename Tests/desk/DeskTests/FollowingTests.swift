import Foundation
import LedgerClient
import NetworkLayout
import Testing

@testable import Desk
@testable import Flows

@Suite("Following the log") struct FollowingTests {
  private func hook(secret: String) throws -> DeskConfiguration.Webhook {
    let json = #"{"url": "http://127.0.0.1/", "secret": "\#(secret)"}"#
    return try JSONDecoder().decode(DeskConfiguration.Webhook.self, from: Data(json.utf8))
  }

  @Test("A webhook's signature is that of the published example of Standard Webhooks")
  func signature() throws {
    let keys = try #require(try hook(secret: "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw").keys)
    let signature = Webhook.signature(
      of: Array(#"{"test": 2432232314}"#.utf8), id: "msg_p5jXN8AQM9LWM0D4loKWxJek",
      seconds: 1_614_265_330, keys: keys)
    #expect(signature == "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=")
  }

  @Test(
    "A malformed secret is refused",
    arguments: [
      "", "whsec_c2hvcnQ=", "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
      "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw whsec_!",
    ])
  func malformed(_ secret: String) throws {
    let hook = try hook(secret: secret)
    #expect(throws: LayoutFault.self) { try hook.check(home: URL(filePath: "/desk")) }
  }

  @Test("Batches that shrank grow again")
  func growth() {
    var size = Webhook.BatchSize()
    size.halve(after: 1)
    #expect(size.notices == 1)
    for _ in 0..<1_000 { size.noteAccepted(size.notices) }
    #expect(size.notices == EventPage.eventsMax)
  }

  @Test("An id from before a restore resumes before the loss, and a later one right after itself")
  func eventIDs() {
    let all = [Restore(kept: 40, formerSize: 60), Restore(kept: 70, formerSize: 90)]
    let (none, first) = ([Restore](), Array(all.prefix(1)))
    #expect([none, first, all].map { $0.eventID(at: 50) } == ["50", "50.1", "50.2"])
    #expect([none, first, all].map { $0.eventID(at: 80) } == ["80", "80", "80.2"])
    let ids = ["30", "50", "50.1", "80", "80.2", "95", "5.99999999999999999999", "", "1.2.3", "x"]
    #expect(ids.map(all.position(after:)) == [31, 40, 51, 70, 81, 96, nil, nil, nil, nil])
  }

  @Test("A kept answer is in doubt only after a later restore to before it")
  func answers() {
    let restores = [Restore(kept: 40, formerSize: 60)]
    let bases: [Attempts.Basis] = [
      .init(logSize: 40, restores: 0), .init(logSize: 41, restores: 0),
      .init(logSize: 41, restores: 1),
    ]
    #expect(bases.map { $0.mayBeLost(in: restores) } == [false, true, false])
  }

  @Test("A follower has stopped if it is behind, and has failed or made no step for long")
  func stopped() {
    let (states, now) = (FollowerStates(), ContinuousClock.now)
    states.begin("a")
    #expect(!states["a"].follows(0, at: now))
    states.update("a") { $0 = .init(position: 5, isConfirmed: true) }
    states.note(logSize: 9, at: now, hurries: false)
    #expect(states["a"].follows(9, at: now + .seconds(29)))
    #expect(!states["a"].follows(9, at: now + .seconds(31)))
    states.update("a") { $0.failures = 1 }
    #expect(!states["a"].follows(9, at: now) && states["a"].follows(5, at: now))
  }
}
