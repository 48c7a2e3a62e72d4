import Testing

@testable import MemoryNation

@Suite(.judged) struct HonestNationTests {
  @Test("An application reaches the bank's answer, and people only decide")
  func wholeWay() async throws {
    let matter = Matter(Visit(1))
    let play = try await Play([matter], in: Nation(needsEnrolments: true))
    try await play.nation.settle()
    try await play.judgeEnd()
    #expect(play.findings.isEmpty, "\(play.story)")
    #expect(play.paidLines(of: matter).map(\.fen) == [35_400])
    #expect(play.paidLines(of: matter).map(\.name) == [Visit.patientName])
    #expect(play.nation.desks.flatMap(\.todos).isEmpty)
  }

  @Test("A settled visit, a failed payment, a consent, a recovery and a double claim all end")
  func secondCases() async throws {
    let (settled, double) = (Matter(Visit(1, isSettled: true)), Matter(Visit(2)))
    (settled.failsOnce, settled.hasConsent) = (true, true)
    (double.provinces, double.isRecovered) = (["beijing", "hainan"], true)
    let play = try await Play([settled, double], in: Nation(needsEnrolments: true))
    try await play.finish()
    #expect(play.findings.isEmpty, "\(play.story)")
    #expect(play.matters.flatMap(play.paidLines).map(\.fen) == [11_711, 35_400])
  }
}
