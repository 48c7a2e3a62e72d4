import Testing

@testable import NodeCore

@Suite("Refused messages are logged once a minute for each peer and reason")
struct RefusalLogTests {
  private let peer = PeerID(key: [1])

  @Test("The next line says how many were left out")
  func counts() {
    var log = RefusalLog()
    #expect(log.admit(peer, reason: "batch: count(0)", nowMs: 0) == 0)
    for number in 1...2_610 {
      #expect(log.admit(peer, reason: "batch: count(\(number))", nowMs: 59_999) == nil)
    }
    #expect(log.admit(peer, reason: "batch: malformed(…)", nowMs: 59_999) == 0)
    #expect(log.admit(PeerID(key: [2]), reason: "batch: count(0)", nowMs: 59_999) == 0)
    #expect(log.admit(peer, reason: "batch: count(0)", nowMs: 60_000) == 2_610)
  }

  @Test("Ever new reasons do not fill the memory, and are told again later")
  func bounded() {
    var log = RefusalLog()
    let told = (0..<5_000).count { log.admit(peer, reason: "reason \($0)", nowMs: 0) != nil }
    #expect(told == RefusalLog.namesMax)
    #expect(log.admit(peer, reason: "another", nowMs: 60_000) == 0)
  }
}
