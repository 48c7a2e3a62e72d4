import TestSupport
import Testing

@testable import MemoryNation

/// `YILIAN_SEEDS=1-200` chooses the seeds of `faults`. A single one, or one that fails,
/// prints its history.
@Suite(.serialized, .judged) struct FaultyNationTests {
  @Test(
    "Under faults nothing is paid wrongly, and afterwards all work ends",
    arguments: chosenSeeds ?? 1...2)
  func faults(seed: UInt64) async throws {
    let play = try await Play.played(seed: seed)
    if chosenSeeds?.count == 1 || !play.findings.isEmpty { print("seed \(seed): \(play.story)") }
    #expect(play.findings == [], "\(play.nation.history.prefix(play.matters.count + 1))")
  }

  @Test("Plots that have found a fault end well", arguments: [false, true])
  func kept(isRefunded: Bool) async throws {
    let matter = Matter(Visit(1, isSettled: isRefunded))
    var plot = Plot(matters: [matter], faults: [.crash, .timeout])
    if isRefunded {
      matter.correction = (.refund, .decided)
      plot.faults += [.routerAway, .restore, .laggingFinder]
    } else {
      (matter.provinces, matter.cheat, plot.absentee) = (["hainan"], .payeeAtCounter, "payers")
      plot.faults += [.lostAnswer]
    }
    plot.repeatsLog = true
    let play = try await Play.played(plot)
    #expect(play.findings == [], "\(play.story)")
  }

  @Test("Three hundred seeds draw every event, and every version with a move")
  func drawn() {
    var (events, moves) = (Set<Event>(), Set<UInt64?>())
    for seed: UInt64 in 1...300 {
      var random = SeededGenerator(seed: seed)
      let plot = Plot(drawnBy: &random)
      moves.formUnion(plot.moving.map { plot.older[$0] })
      for matter in plot.matters {
        #expect(2...3 ~= matter.events.count)
        events.formUnion(matter.events)
      }
    }
    #expect(events == Set(Event.all) && moves == [2, 3, 4])
  }

  @Test("A seed repeats its history")
  func repeated() async throws {
    let marks = ["has crashed", "notices the restore", "relay.timeOut done", "relay.window_full"]
    for seed: UInt64 in 1...20 {
      let first = try await Play.played(Self.plot(Fault.allCases), seed: seed).nation.history
      guard marks.allSatisfy({ mark in first.contains { $0.hasSuffix(mark) } }) else { continue }
      let second = try await Play.played(Self.plot(Fault.allCases), seed: seed).nation.history
      let parting = zip(first, second).first { $0 != $1 }.map { "\($0), but then \($1)" }
      #expect(parting == nil && first.count == second.count)
      return
    }
    Issue.record("no history has all of \(marks)")
  }

  /// A change of the flows gives each seed another history. The search then takes longer, and
  /// prints the seed to begin with.
  @Test(
    "Each planted defect is found",
    arguments: [
      (.placeBeforeWork, .crash, 3), (.timeoutNotResent, .timeout, 4), (.droppedTodo, .crash, 2),
    ] as [(Plant, Fault, UInt64)])
  func planted(_ plant: Plant, under fault: Fault, from first: UInt64) async throws {
    for seed in first..<first + 20 {
      let play = try await Play.played(Self.plot([fault]), seed: seed, planting: plant)
      play.nation.expectedFindings = Set(play.findings.map(\.kind))
      guard play.findings.contains(where: { [.lost, .untold].contains($0.kind) }) else { continue }
      if seed != first { print("seed \(seed) finds \(plant)") }
      #expect(try await Play.played(Self.plot([fault]), seed: seed).findings == [])
      return
    }
    Issue.record("no history from seed \(first) on finds \(plant)")
  }

  /// One application is paid, and one stays a to-do.
  private static func plot(_ faults: [Fault]) -> Plot {
    let matters = [Matter(Visit(1)), Matter(Visit(2))]
    matters[1].lacksInvoice = true
    return Plot(matters: matters, faults: faults)
  }
}
