import Testing

/// Ends a test with the judge's verdict on each nation that it has founded.
struct Judged: SuiteTrait, TestTrait, TestScoping {
  /// Only the test's own task uses it.
  final class Founded: @unchecked Sendable {
    var nations: [Nation] = []
  }

  struct Missing: Error, CustomStringConvertible {
    let description: String = "no judge would see this nation: write @Suite(.judged)"
  }

  @TaskLocal static var founded: Founded?

  var isRecursive: Bool { true }

  func provideScope(
    for test: Test, testCase: Test.Case?, performing function: @Sendable () async throws -> Void
  ) async throws {
    let founded = Founded()
    try await Self.$founded.withValue(founded) { try await function() }
    for nation in founded.nations {
      try await nation.judgeEnd()
      let (findings, expected) = (nation.judge.findings, nation.expectedFindings)
      // A ledger that pays too much seldom knows that it is owed.
      let excused = expected.union(expected.contains(.overpaid) ? [.noDebt] : [])
      for finding in findings where !excused.contains(finding.kind) {
        Issue.record("the judge finds \(finding)", sourceLocation: test.sourceLocation)
      }
      for kind in expected.subtracting(findings.map(\.kind)) {
        Issue.record("the judge does not find \(kind)", sourceLocation: test.sourceLocation)
      }
    }
  }
}

extension Trait where Self == Judged {
  static var judged: Judged { Judged() }
}

extension Nation {
  /// Judges the balances. If one is wrong, all that is under way may arrive first.
  func judgeEnd() async throws {
    for chain in chains { chain.isAway = false }
    try judge.seeHandouts()
    guard try await !judge.wrongBalances().isEmpty else { return }
    (absentee, isolated) = (nil, nil)
    for router in routers { router.isAway = false }
    try await settle()
    for finding in try await judge.wrongBalances() { judge.note(finding.kind, finding.words) }
  }
}

extension MemoryChain {
  /// That of its nation.
  var judge: Judge? { Judged.founded?.nations.first { $0.chains.contains { $0 === self } }?.judge }
}
