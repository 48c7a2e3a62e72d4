internal import LedgerModel
internal import NodeCore

/// How a release with other rules comes to the nodes, one after the other.
package enum Upgrade: Hashable, Sendable {
  /// The release has both versions of the rules; a joint decision raises the chain's.
  case decided
  /// The release executes every block under its own rules, as if there were no versions.
  case careless
}

extension Simulation {
  func scheduleUpgrade() {
    guard options.upgrade != nil else { return }
    for node in nodes {
      after(generator.delay(100...options.troubleMs)) { [self] in
        if !node.isUpgraded { try upgrade(node) }
      }
    }
  }

  /// Stops a node and starts it again with the new release.
  func upgrade(_ node: SimulatedNode) throws {
    note(node.number, "is upgraded")
    node.isUpgraded = true
    node.executor = options.upgrade == .careless ? world.careless : world.upgraded
    if node.isRunning {
      try crash(node, .process)
    } else {
      at(nowMs + generator.delay(10...1_000), .start(node: node.number))
    }
  }

  /// Whether a node stopped as it must: before an epoch whose rules its release lacks.
  func lacksRules(_ node: SimulatedNode, _ error: any Error) -> Bool {
    guard case .state(.unknownRules) = error as? NodeCoreFault else { return false }
    return !node.isUpgraded
  }
}
