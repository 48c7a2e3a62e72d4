import BuiltinContracts
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Testing
import Wire

@testable import BureauStories
@testable import MemoryNation
@testable import RecordWorkflows

/// Hainan's policy gets a limit for each visit, which a chain on version 3 cannot hold.
@Suite(.judged) struct NewerPolicyTests {
  /// The item of the insurance 310, which pays 60 % up to this limit.
  static func table(capFen: Int) -> String {
    let row = #"{"benefit": {"tiers": [{"ratioBp": 6000}]}, "periodCapFen": \#(capFen)}"#
    return #"{"code": "310", "term": {"fromDate": 20240101, "scheme": {"rows": [\#(row)]}}}"#
  }

  @Test(
    "The table waits whole as a to-do at both ends, others pass it, and it follows the move",
    arguments: [("national", "beijing", []), ("hainan", "national", [.authors])]
      as [(String, String, [Safeguard])])
  func olderChain(sender: String, older: String, lifting: [Safeguard]) async throws {
    let story = try await PolicyStory(rules: [older: 3], lifting: lifting)
    let nation = story.nation
    try await nation.settle()
    try await change([Self.table(capFen: 2_000)], in: nation)
    try await change(
      [Self.table(capFen: 1_000), Nation.policy(for: "390", percent: 50)], in: nation)
    try await nation.publishPolicy("QT", for: "390", in: "hainan")
    try await nation.settle()
    #expect(try await story.dueFen(on: sender) == 1_000)
    #expect(try await story.dueFen(on: "beijing") == 6_000)
    for name in [PolicyStory.policy, "460000:QT"] {
      #expect(try await nation["beijing"].ledger.codes(["390"], of: name).approved != [nil])
    }
    #expect(causes(nation) == [sender: ["publication.not_taken"], older: ["publication.outdated"]])

    for _ in 1...8 { try await wait(3_600, nation) }
    let sent = nation[sender].names(in: "relay.sent").count
    for _ in 1...4 { try await wait(900, nation) }
    #expect(nation[sender].names(in: "relay.sent").count - sent == 2, "each change, once an hour")

    try nation[older].decide([.with { $0.setSettings.rulesVersion = 4 }])
    for _ in 1...2 { try await wait(3_600, nation) }
    #expect(try await story.dueFen(on: "beijing") == 1_000)
    #expect(causes(nation) == [:])
  }

  @Test("A plain table or a withdrawal ends the to-dos", arguments: [false, true])
  func withoutMove(withdraws: Bool) async throws {
    let story = try await PolicyStory(rules: ["national": 3], lifting: [.authors])
    try await change([Self.table(capFen: 1_000)], in: story.nation)
    #expect(causes(story.nation).count == 2)
    if withdraws {
      try await story.bureau.step(
        "withdraw", Publications.asset(PolicyStory.policy), as: "insurance")
    } else {
      try await story.set(percent: 70)
    }
    for _ in 1...2 { try await wait(3_600, story.nation) }
    #expect(causes(story.nation) == [:])
  }

  private func change(_ items: [String], in nation: Nation) async throws {
    for item in items { try await nation.importItems(item, into: "DY", in: "hainan") }
    try await nation.approveChanges(of: "DY", in: "hainan")
    try await nation.settle()
  }

  private func wait(_ seconds: UInt64, _ nation: Nation) async throws {
    nation.pass(seconds: seconds)
    try await nation.settle()
  }

  private func causes(_ nation: Nation) -> [String: [String]] {
    let all = ["hainan", "national", "beijing"].map {
      ($0, nation.causes(of: PolicyStory.policy, at: "\($0)/insurance"))
    }
    return Dictionary(uniqueKeysWithValues: all).filter { !$1.isEmpty }
  }
}
