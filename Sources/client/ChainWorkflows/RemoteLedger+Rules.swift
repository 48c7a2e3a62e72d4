package import BuiltinContracts
internal import LedgerClient
package import LedgerModel

// Checks of a chain's protocol version, before a step that needs a later one.
extension RemoteLedger {
  /// Refuses a step that the chain's protocol version lacks.
  /// - Returns: The settings and registers in force.
  @discardableResult
  package func require(_ change: RuleChange) async throws -> Standing {
    try await require(rules: change.since)
  }

  /// Refuses a step below a protocol version, for a new method that has no named change.
  @discardableResult
  package func require(rules version: UInt64) async throws -> Standing {
    let standing = try await standing()
    guard standing.settings.rulesVersion < version else { return standing }
    throw LedgerClientFault.refused(
      code: LedgerClientFault.upgradeCode, field: "rules_version",
      value: "\(standing.settings.rulesVersion)",
      remedy: "this step needs a later protocol version: the chain's governors run "
        + "'yilian chain upgrade'")
  }
}
