import BuiltinContracts
import Flows
import LedgerClient
import LedgerModel
import NetworkLayout
import TestSupport

/// People pursue their matters in a nation. Its judge also hears whether their work ends.
final class Play {
  /// The policy pays all above its deductible, so that benefit and pooled share exceed the bill.
  static let benefitFen: Int64 = 35_400

  let nation: Nation
  let matters: [Matter]
  let bureaus: [Bureau]
  /// The cause that a person was shown at the last try of a task, and the time of the next.
  var refusals: [String: (cause: String, timeMs: UInt64)] = [:]
  /// The state to which a province will go back.
  var olderState: MemoryChain.State?
  /// How often all work has come to rest.
  var rests = 0

  /// - Parameter hasEarlierRelease: Older chains pay before they move.
  init(_ matters: [Matter], in nation: Nation, hasEarlierRelease: Bool = false) async throws {
    self.nation = nation
    self.matters = matters
    let provinces = Set(matters.flatMap(\.payers))
    bureaus = Visit.regions.keys.sorted().map {
      Bureau(nation[$0], hasEarlierRelease: hasEarlierRelease)
    }
    try await nation.publish(in: provinces.sorted(), percent: 100)
    for matter in matters { try await nation.enrol(matter.visit.person, in: matter.payers) }
    for chain in nation.chains { chain.backUp() }
    for bureau in bureaus {
      bureau.closedAccounts = Set(matters.filter(\.failsOnce).map(\.visit.account))
    }
    for matter in matters where matter.hasPatient {
      for province in matter.provinces where !matter.meets(.paperFirst, .printout) {
        matter.addRequest(in: province)
      }
      if matter.isMisreported { bureau(matter.home).mistakenAccounts.insert(matter.visit.account) }
    }
    nation.people = people()
    nation.judge.hasGround = { [unowned self] in hasGround($0, on: $1) }
    for matter in matters {
      nation.judge.papers.benefits[matter.visit.person] = 0...matter.mostFen
      if matter.cheat == .twoKeys {
        nation.judge.papers.unfounded.insert(matter.visit.settlement.key)
      }
    }
  }

  deinit { (nation.people, nation.judge.hasGround) = ([], nil) }

  /// From then on, no event waits for its moment.
  var hasRested: Bool { rests > 0 }
  var findings: [Finding] { nation.judge.findings }

  /// Plays the plot that a seed draws, to its end.
  static func played(seed: UInt64) async throws -> Play {
    var random = SeededGenerator(seed: seed)
    return try await played(Plot(drawnBy: &random), seed: random.next())
  }

  /// - Parameter seed: Chooses the order of turns, and when faults strike.
  static func played(
    _ plot: Plot, seed: UInt64 = 1, without change: RuleChange? = nil, planting plant: Plant? = nil
  ) async throws -> Play {
    let nation = try await Nation(
      seed: seed, rules: plot.older, without: change, needsEnrolments: true,
      reportsVouchers: plot.reportsVouchers
    ) { manifest in
      // This suite is the fastest. Every fourth history has those of the manifest.
      for index in manifest.chains.indices where seed % 4 != 0 {
        manifest.chains[index].suite = "intl"
      }
      guard plot.faults.contains(.fullWindow) else { return }
      for index in manifest.channels.indices { manifest.channels[index].window = 2 }
    }
    let play = try await Play(plot.matters, in: nation)
    nation.history = plot.words
    nation.absentee = plot.absentee
    do {
      var weather = Weather(plot.faults, planting: plant, over: nation)
      try await weather.last(
        rounds: plot.faults.isEmpty && plot.moving.isEmpty ? 0 : 90, moving: plot.moving)
      try await play.finish(repeatingLog: plot.repeatsLog)
    } catch {
      play.note(.unexpected, "\(error)")
    }
    return play
  }

  func bureau(_ province: String) -> Bureau {
    bureaus[bureaus.firstIndex { $0.chain.name == province } ?? 0]
  }

  /// Lets all work come to rest, and judges the end.
  func finish(repeatingLog: Bool = true) async throws {
    do {
      try await nation.settle()
    } catch is Nation.Restless where nation.absentee == "national/insurance" {
      // A desk repeats a paper's reservation until the hub's desk passes it on.
    }
    if let absentee = nation.absentee.take() { nation.history.append("\(absentee) is back") }
    try await rest()
    for _ in 0..<6 {
      guard try await endHeldWork() else { break }
      try await rest()
    }
    try await judgeEnd()
    if repeatingLog { try await judgeRepetition() }
  }

  /// The history, the banks' lines and the verdict.
  var story: String {
    let verdict = findings.isEmpty ? ["no finding"] : findings.map(\.description)
    let todos = nation.desks.flatMap { desk in
      desk.todos.map {
        "to-do of \(desk.name): \($0.job.rule) \($0.job.records) \($0.failure?.code ?? "")"
      }
    }
    return (nation.history + todos + bureaus.flatMap(\.lines).map { "\($0)" } + verdict)
      .joined(separator: "\n")
  }

  /// After many failures a lane rests for an hour, and the work that follows may meet another.
  private func rest() async throws {
    for _ in 0..<4 {
      let before = nation.revision
      nation.pass(seconds: 3_600)
      try await nation.settle()
      if nation.revision == before { return }
    }
  }
}
