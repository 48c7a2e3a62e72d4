import Testing

@testable import Desk

@Suite("Refusals in the log") struct RefusalCountsTests {
  @Test("A flood gets ten lines and a count, and hides no other operator's refusal")
  func flood() {
    var counts = RefusalCounts()
    let stranger = RefusalCounts.Source(name: nil, code: "desk.not_logged_in")
    let logged = (0..<1_000).map { _ in counts.count(stranger) }
    #expect(logged.count { $0 } == 10)
    let isOtherLogged = counts.count(RefusalCounts.Source(name: "A7", code: stranger.code))
    #expect(isOtherLogged)
    #expect(counts.takeOmitted() == [stranger: 990])
    let isLoggedAgain = counts.count(stranger)
    #expect(isLoggedAgain && counts.takeOmitted().isEmpty)
  }
}
