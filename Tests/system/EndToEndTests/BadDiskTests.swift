import Foundation
import Testing

extension EndToEnd {
  /// Four real nodes on disks that fail.
  @Suite("Bad disks")
  struct BadDisks {
    /// `YILIAN_POWER_CUTS=100` for many.
    private static let cuts =
      ProcessInfo.processInfo.environment["YILIAN_POWER_CUTS"].flatMap { Int($0) } ?? 5

    @Test("The power fails everywhere at once, again and again: nothing acknowledged is lost")
    func powerCuts() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.useFaultyDisks()
        try await network.start()
        try await Crowd.with(network) { crowd in
          let work = Task { await crowd.work() }
          var lost = 0
          for _ in 0..<Self.cuts {
            try await Task.sleep(for: .milliseconds(Int.random(in: 300...2_000)))
            await withTaskGroup { tasks in
              for node in ValidatorNetwork.all { tasks.addTask { await network.kill(node) } }
            }
            for disk in network.disks { lost += try disk.losePower() }
            for node in ValidatorNetwork.all { try network.launch(node) }
            try await crowd.print()
          }
          work.cancel()
          await work.value
          try await crowd.finish()
          try await crowd.check()
          print("\(Self.cuts) power cuts: \(lost) bytes lost that were not synced")
          #expect(lost > 0, "the disks kept everything: nothing was tested")
        }
        #expect(network.dead.isEmpty)
      }
    }

    @Test("One disk takes 100 ms for a sync: clients of the others hardly notice, and it keeps up")
    func slowDisk() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.useFaultyDisks()
        try await network.start()
        try await Crowd.with(network) { crowd in
          try network.disks[2].setSyncMs(100)
          for _ in 0..<40 { try await crowd.print(through: [0, 1, 3], within: .seconds(10)) }
          try await crowd.finish()
          try await crowd.check()
        }
        #expect(network.dead.isEmpty)
      }
    }
  }
}
