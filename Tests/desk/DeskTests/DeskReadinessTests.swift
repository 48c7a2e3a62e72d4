import Clocks
import Foundation
import Projection
import Synchronization
import Testing

@testable import Desk

@Suite final class DeskReadinessTests: Sendable {
  private let folder: URL = .temporaryDirectory.appending(path: "yilian-test-\(UUID())")
  private let timeMs: Atomic<UInt64> = Atomic(0)
  private let store: StateStore

  init() throws {
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    store = try StateStore(.sqlite(path: folder.appending(path: "desk.db").path), owner: "")
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  private var clock: ProgramClock {
    var clock = ProgramClock.system
    clock.steadyMs = { self.timeMs.load(ordering: .relaxed) }
    return clock
  }

  private func pass(seconds: UInt64) { timeMs.add(seconds * 1_000, ordering: .relaxed) }

  private func renewed(_ desk: String) throws -> Lease {
    let lease = Lease(in: store, desk: desk, clock: clock)
    try lease.renew(isReady: true)
    _ = lease.settle()
    return lease
  }

  @Test("A desk that cannot renew stops before its lease runs out")
  func lapse() throws {
    let lease = try renewed("first")
    pass(seconds: 7)
    #expect(!lease.settle() && lease.isHeld)
    pass(seconds: 1)
    #expect(lease.settle() && !lease.isHeld)
  }

  @Test("An unready desk keeps the lease for its grace, hands it over, and does not take it back")
  func handOver() throws {
    let first = try renewed("first")
    #expect(try !renewed("second").isHeld)
    pass(seconds: 3)
    try first.renew(isReady: false)
    #expect(try !renewed("second").isHeld && !first.settle())
    pass(seconds: 1)
    try first.renew(isReady: false)
    #expect(try renewed("second").isHeld && first.settle() && !first.isHeld)
    try first.release()
    #expect(try !renewed("first").isHeld)
  }

  @Test("An unready desk keeps the lease only until another desk is ready")
  func nobodyBetter() throws {
    let (first, second) = (try renewed("first"), Lease(in: store, desk: "second", clock: clock))
    for isReady in [false, true] {
      try second.renew(isReady: isReady)
      for _ in 0..<2 { try first.renew(isReady: false, hasGrace: false) }
      #expect(first.settle() == isReady && first.isHeld != isReady)
    }
  }

  @Test("A lease that is old, or from the future, is taken", arguments: [-10_000, 3_600_000])
  func runOut(offsetMs: Int64) throws {
    try store.write { rows in
      try rows.merge([StateRow(.own, "lease", "first", timeMs: rows.nowMs() + offsetMs)])
    }
    #expect(try renewed("second").isHeld)
    #expect(try !renewed("first").isHeld)
  }

  @Test("The second failure in a row counts and names its post, and one success ends it")
  func failures() throws {
    let probe = Probe(clock: clock)
    let well: Probe.Check = ("insurance", {})
    let ill: Probe.Check = ("treasurer", { throw ProjectionFault.refused("user secret") })
    for checks in [[well, ill], [well], [well, ill]] {
      probe.round(checks)
      #expect(probe.failure == nil)
    }
    probe.round([well, ill])
    #expect(
      Need.database.obstacle(for: try #require(probe.failure))
        == "treasurer cannot write: PostgreSQL refuses the login: see the desk's log")
    probe.round([well])
    #expect(probe.failure == nil)
  }

  @Test("A call that hangs counts before it returns, and also after it has failed")
  func hang() {
    let probe = Probe(clock: clock)
    let hanging: @Sendable () throws -> Void = { [self] in
      pass(seconds: 5)
      #expect(probe.failure == nil)
      pass(seconds: 1)
      #expect(probe.failure.map(Need.key.obstacle)?.contains("device does not answer") == true)
      throw ProjectionFault.silent
    }
    probe.round([("treasurer", hanging)])
    #expect(probe.failure?.member == "treasurer")
  }
}
