internal import Clocks
internal import Foundation
internal import NetworkLayout
internal import Projection
internal import Synchronization

/// Chooses which of the desks that share a database runs flows and webhooks. An overlap does no
/// harm: each step follows from the ledger's state.
/// - Source: docs/spec/32-projections.md, "Readiness and the lease".
final class Lease: Sendable {
  /// How long a renewal keeps other desks out, by the database's clock.
  fileprivate static let termMs: Int64 = 10_000
  /// How long the holder relies on a renewal, by its own clock. It stops before another may begin.
  private static let relianceMs: UInt64 = 8_000
  /// How long a holder may be unready, so that one late answer of a node moves no flows.
  private static let graceMs: UInt64 = 4_000

  private let store: any StateAccess
  private let desk: String
  private let clock: ProgramClock
  private let reliedUntilMs: Atomic<UInt64> = Atomic(0)
  private let graceEndMs: Atomic<UInt64> = Atomic(0)
  private let held: Atomic<Bool> = Atomic(false)

  init(in store: any StateAccess, desk: String, clock: ProgramClock) {
    (self.store, self.desk, self.clock) = (store, desk, clock)
  }

  /// Takes no shared lease yet: a desk that fails at each start would keep it for ever. Blocks.
  convenience init(_ state: DeskState, clock: ProgramClock) throws {
    // The name is the same after a restart, so that a desk does not wait for its own lease.
    let machine = String(
      decoding: (try? Files.read(URL(filePath: "/etc/machine-id"))) ?? [], as: UTF8.self)
    let place = "\(machine) \(ProcessInfo.processInfo.hostName) \(state.home.standardized.path)"
    let desk = String(DeskOperator.digest(of: place).prefix(16))
    self.init(in: state.store, desk: desk, clock: clock)
    held.store(!state.isShared, ordering: .releasing)
    if state.isShared { try store.write { try $0.set(.desks, desk, to: "known") } }
  }

  /// Changes only in `settle`, whose caller restarts the followers.
  var isHeld: Bool { held.load(ordering: .acquiring) }

  /// Brings `isHeld` up to date, also while a renewal waits for the database.
  /// - Returns: Whether it has changed.
  func settle() -> Bool {
    let isHeld = clock.steadyMs() < reliedUntilMs.load(ordering: .acquiring)
    return held.exchange(isHeld, ordering: .acquiringAndReleasing) != isHeld
  }

  /// Keeps the lease, or takes one that has run out. An unready desk leaves it to a ready one; if
  /// there is none, its other posts still get their work done. Blocks.
  func renew(isReady: Bool, hasGrace: Bool = true) throws {
    let beganMs = clock.steadyMs()
    if isReady { graceEndMs.store(beganMs + Self.graceMs, ordering: .relaxed) }
    let isInGrace = hasGrace && beganMs < graceEndMs.load(ordering: .relaxed)
    let isOwn = try store.write { [desk] rows in
      let holder = try rows.desk(in: "lease")
      guard holder ?? desk == desk else {
        if isReady { try rows.enter(desk, in: "standby") }
        return false
      }
      if !isReady, !isInGrace || holder == nil,
        try rows.desk(in: "standby") ?? desk != desk
      {
        try rows.remove(.own, "lease")
        return false
      }
      try rows.enter(desk, in: "lease")
      return true
    }
    reliedUntilMs.store(isOwn ? beganMs + Self.relianceMs : 0, ordering: .releasing)
  }

  /// Lets a standby take over at once. Blocks.
  @Sendable func release() throws {
    reliedUntilMs.store(0, ordering: .releasing)
    try store.write { [desk] rows in
      if try rows.desk(in: "lease") == desk { try rows.remove(.own, "lease") }
    }
  }
}

extension StateRows {
  /// The desk that has lately entered its name in a row. A row from the future does not count.
  fileprivate func desk(in name: String) throws -> String? {
    guard let row = try row(.own, name) else { return nil }
    let words = row.value.split(separator: " ").map(String.init)
    // Earlier releases write only the name.
    let timeMs = words.dropFirst().first.flatMap { Int64($0) } ?? row.timeMs
    let now = try nowMs()
    return timeMs > now - Lease.termMs && timeMs < now + 1_000 ? words.first : nil
  }

  fileprivate func enter(_ desk: String, in name: String) throws {
    // The row's own time never falls, and may be of a server whose clock was ahead.
    try set(.own, name, to: "\(desk) \(nowMs())")
  }
}
