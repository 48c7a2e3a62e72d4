import Cryptography
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestLedger
import Testing
import Wire

@testable import Audit

@Suite("Audit exports") struct ExportTests {
  private static let wholeStory = [
    "1 put a", "1 put x", "1 put n", "2 use a", "2 use x", "3 refused", "4 put b", "4 use b",
    "4 use n", "6 use a",
  ]

  @Test("A person's export has all reads of their records, in order", arguments: SuiteID.allCases)
  func person(_ suite: SuiteID) async throws {
    let story = try AuditedChain.story(suite)
    let findings = try story.verify(await story.export(AuditedChain.person(1)))
    #expect(findings.lines == ["1 put a", "2 use a", "4 put b", "4 use b", "6 use a"])
    #expect(findings.signer.id == TestWorld.member && findings.header.executed.height == 6)
    #expect(try story.verify(await story.export(AuditedChain.person(9))).entries.isEmpty)
  }

  @Test("A record's export proves absence too, and names nobody")
  func records() async throws {
    let story = try AuditedChain.story()
    let file = try await story.export(.with { $0.records = ["invoice/b", "invoice/missing"] })
    let findings = try story.verify(file)
    #expect(findings.lines == ["4 put b", "4 use b"])
    #expect(findings.absent.map(\.key) == ["missing"])
    #expect(!file.contains(AuditedChain.tag(1)))
    #expect(try await !story.export(AuditedChain.person(1)).contains(AuditedChain.tag(3)))
  }

  @Test("Every period has exactly its events and refusals")
  func periods() async throws {
    let story = try AuditedChain.story()
    for first in UInt64(1)...8 {
      for end in first + 1...9 {
        let expected = Self.wholeStory.filter { first..<end ~= UInt64($0.prefix(1)) ?? 0 }
        let findings = try story.verify(await story.export(story.period(first..<end)))
        #expect(findings.lines == expected, "\(first)..<\(end)")
      }
    }
    let all = try story.verify(await story.export(AuditScope()))
    #expect(all.entries.first?.position == 0 && all.lines.suffix(10) == Self.wholeStory[...])
  }

  @Test("A period among a thousand records is found in few round trips")
  func search() async throws {
    let story = try AuditedChain()
    for block in 1...40 { try story.run((1...10).map { story.put("\(block)-\($0)", of: 1) }) }
    try story.settle()
    let findings = try story.verify(await story.export(story.period(7..<9)))
    #expect(findings.header.executed.logSize > 1_000)
    #expect(findings.lines.count { $0.contains(" put ") } == 20)
    #expect(story.logRequests <= 16)
  }

  @Test("A node without the oldest records exports a later period whole, and no earlier one")
  func withoutHistory() async throws {
    let story = try AuditedChain.story()
    for first in UInt64(2)...6 {
      story.heldFrom = 0
      let whole = try story.verify(await story.export(story.period(first..<8))).entries
      let position = try #require(whole.first?.position)

      story.heldFrom = position - 1
      #expect(try story.verify(await story.export(story.period(first..<8))).entries == whole)
      story.heldFrom = position + 1
      await #expect(throws: LedgerClientFault.self) {
        try await story.export(story.period(first..<8))
      }
    }
  }

  @Test("Member and period narrow any export")
  func filters() async throws {
    let story = try AuditedChain.story()
    var scope = AuditedChain.person(1)
    (scope.fromMs, scope.untilMs) = (story.time(of: 2), story.time(of: 6))
    #expect(try story.verify(await story.export(scope)).lines == ["2 use a", "4 put b", "4 use b"])
    let own = try story.verify(await story.export(.with { $0.member = TestWorld.member }))
    #expect(own.lines == ["0 genesis \(TestWorld.member)"] + Self.wholeStory)
    let decisions = try story.verify(await story.export(.with { $0.member = Governance.actor }))
    #expect(decisions.entries.allSatisfy { $0.member == Governance.actor })
    await #expect(throws: AuditFault.missing(Member.asset("other"))) {
      try await story.export(.with { $0.member = "other" })
    }
  }

  @Test("An incident file counts the persons whose records are in its time line")
  func incident() async throws {
    let story = try AuditedChain.story()
    let file = try await story.export(story.period(3..<7), incident: .with { $0.summary = "theft" })
    let findings = try story.verify(file)
    #expect(findings.incident?.summary == "theft")
    // Person 1 of a and b, person 3 of b; n concerns nobody, and x was read before.
    #expect(findings.affected?.persons == 2 && findings.affected?.unattributed == 1)
  }

  @Test("An export is of one state, although the chain advances while it is made")
  func advancing() async throws {
    for scope in [AuditedChain.person(1), .with { $0.fromMs = 1_700_000_002_000 }] {
      let story = try AuditedChain.story()
      let expected = try story.verify(await story.export(scope)).entries
      var answers = 0
      story.meanwhile = { story in
        answers += 1
        guard answers > 1 else { return }
        try story.run([story.read(["a"]), story.put("new\(answers)", of: 1)])
        if answers == 3 { try story.chain.endEpoch(electing: [3]) }
        try story.settle()
      }
      #expect(try story.verify(await story.export(scope)).entries == expected)
      #expect(answers > 3)
    }
  }
}
