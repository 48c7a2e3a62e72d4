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

  private let store: StateStore
  private let desk: String
  private let clock: ProgramClock
  private let reliedUntilMs: Atomic<UInt64> = Atomic(0)
  private let held: Atomic<Bool> = Atomic(false)

  init(in store: StateStore, desk: String, clock: ProgramClock) {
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

  /// Keeps the lease, or takes one that has run out. Blocks.
  func renew() throws {
    let beganMs = clock.steadyMs()
    let isOwn = try store.write { [desk] rows in
      let holder = try rows.leaseHolder()
      guard holder ?? desk == desk else { return false }
      // A row's time never falls, and this one may be of a server whose clock was ahead.
      if holder == nil { try rows.remove(.own, "lease") }
      try rows.set(.own, "lease", to: desk)
      return true
    }
    reliedUntilMs.store(isOwn ? beganMs + Self.relianceMs : 0, ordering: .releasing)
  }

  /// Releases the lease of an unready desk once its grace is over. Blocks.
  func standDown(atOnce: Bool = false) throws {
    let untilMs = reliedUntilMs.load(ordering: .acquiring)
    guard untilMs > 0 else { return }
    if atOnce || clock.steadyMs() >= untilMs - Self.relianceMs + Self.graceMs { try release() }
  }

  /// Lets a standby take over at once. Blocks.
  @Sendable func release() throws {
    reliedUntilMs.store(0, ordering: .releasing)
    try store.write { [desk] rows in
      if try rows.row(.own, "lease")?.value == desk { try rows.remove(.own, "lease") }
    }
  }
}

extension StateRows {
  /// The desk whose lease has not run out. A lease from the future counts as run out.
  func leaseHolder() throws -> String? {
    guard let lease = try row(.own, "lease") else { return nil }
    return (-1_000..<Lease.termMs).contains(try nowMs() - lease.timeMs) ? lease.value : nil
  }
}
