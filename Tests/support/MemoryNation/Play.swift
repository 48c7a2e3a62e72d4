import BuiltinContracts
import LedgerClient
import NetworkLayout
import TestSupport

/// People pursue their matters in a nation, and a judge looks on after each turn.
final class Play {
  let nation: Nation
  let matters: [Matter]
  let bureaus: [Bureau]
  var findings: [Finding] = []
  /// The lines of the banks that the judge has seen.
  var judgedLines = 0

  init(_ matters: [Matter], in nation: Nation) async throws {
    self.nation = nation
    self.matters = matters
    bureaus = Visit.regions.keys.sorted().map { Bureau(nation[$0]) }
    try await nation.publish()
    for chain in nation.chains { chain.backUp() }
    for bureau in bureaus {
      bureau.closedAccounts = Set(matters.filter(\.failsOnce).map(\.visit.account))
    }
    nation.people = people()
    nation.judge = { [unowned self] in try judgeTurn() }
  }

  /// Plays the matters and faults that a seed draws, to their end.
  static func played(seed: UInt64, faults chosen: [Fault]? = nil, planting plant: Plant? = nil)
    async throws -> Play
  {
    var random = SeededGenerator(seed: seed)
    let matters = (1...2).map { Matter($0, drawnBy: &random) }
    // A fault that is always there would hide what needs its absence.
    let faults = chosen ?? Fault.allCases.filter { _ in random.chance(50) }
    let nation = try await Nation(seed: random.next()) { manifest in
      guard faults.contains(.fullWindow) else { return }
      for index in manifest.channels.indices { manifest.channels[index].window = 2 }
    }
    let play = try await Play(matters, in: nation)
    var weather = Weather(faults, planting: plant, over: nation)
    try await weather.last(rounds: 120)
    try await play.finish()
    return play
  }

  /// Lets all work come to rest, and judges the end.
  func finish() async throws {
    try await nation.settle()
    // After many failures a lane rests for an hour, and the work that follows may meet another.
    for _ in 0..<3 {
      nation.pass(seconds: 3_600)
      try await nation.settle()
    }
    try await judgeEnd()
    try await judgeRepetition()
  }

  /// The history, the banks' lines and the verdict.
  var story: String {
    let verdict = findings.isEmpty ? ["no finding"] : findings.map(\.description)
    return (nation.history + bureaus.flatMap(\.lines).map { "\($0)" } + verdict)
      .joined(separator: "\n")
  }
}
