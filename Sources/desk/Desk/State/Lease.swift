internal import Foundation
internal import NetworkLayout
internal import Projection
internal import Synchronization

/// Chooses which of the desks that share a database runs flows and webhooks. An overlap does no
/// harm: each step follows from the ledger's state.
final class Lease: Sendable {
  /// By the database's clock.
  private static let termMs: Int64 = 10_000
  private static let renewalMs: Int64 = 2_000

  private let state: DeskState
  /// The same after a restart, so that a desk does not wait for its own lease.
  private let desk: String
  private let held: Atomic<Bool>

  /// Blocks.
  init(_ state: DeskState) throws {
    let machine = String(
      decoding: (try? Files.read(URL(filePath: "/etc/machine-id"))) ?? [], as: UTF8.self)
    let place = "\(machine) \(ProcessInfo.processInfo.hostName) \(state.home.standardized.path)"
    self.state = state
    desk = String(DeskOperator.digest(of: place).prefix(16))
    held = Atomic(!state.isShared)
    guard state.isShared else { return }
    try state.store.write { [desk] in try $0.set(.desks, desk, to: "known") }
    try renew()
  }

  var isHeld: Bool { held.load(ordering: .acquiring) }

  /// Keeps the lease, or takes one that has run out. Blocks.
  func renew() throws {
    let isOwn = try state.store.write { [desk] rows in
      let lease = try rows.row(.own, "lease")
      let ageMs = try rows.nowMs() - (lease?.timeMs ?? 0)
      guard lease?.value == desk || ageMs >= Self.termMs else { return false }
      if ageMs >= Self.renewalMs { try rows.set(.own, "lease", to: desk) }
      return true
    }
    held.store(isOwn, ordering: .releasing)
  }

  /// Lets a standby take over at once. Blocks.
  @Sendable func release() throws {
    guard state.isShared else { return }
    try state.store.write { [desk] rows in
      if try rows.row(.own, "lease")?.value == desk { try rows.remove(.own, "lease") }
    }
  }
}
