package import LedgerModel

extension ChainSettings {
  /// The oldest protocol version under which no wrong payment is known.
  package static let safeRulesVersion: UInt64 = 4

  /// In the order of their declaration.
  package var safeguardsOff: [Safeguard] { Safeguard.allCases.filter { !safeguards.contains($0) } }

  /// Whether the chain allows a wrong payment or reading that is known. These programs then pay
  /// nothing new, and release no keys under a consent.
  package var needsUpgrade: Bool { rulesVersion < Self.safeRulesVersion || !safeguardsOff.isEmpty }

  /// The refusal of a step that waits for the upgrade; `nil` if the chain needs none.
  package var upgradeRefusal: LedgerClientFault? {
    guard needsUpgrade else { return nil }
    let isOlder = rulesVersion < Self.safeRulesVersion
    return .refused(
      code: LedgerClientFault.upgradeCode, field: isOlder ? "rules_version" : "safeguards_off",
      value: isOlder ? "\(rulesVersion)" : safeguardsOff.map(\.rawValue).joined(separator: " "),
      remedy: "this chain could pay twice or disclose records, so payments and readings under a "
        + "consent wait: its governors run 'yilian chain upgrade'")
  }
}

extension LedgerClientFault {
  package static let upgradeCode: String = "chain.upgrade_needed"
}

extension RemoteLedger {
  /// Refuses a step that pays or discloses, on a chain that needs the upgrade.
  package func requireUpgraded() async throws(LedgerClientFault) {
    if let refusal = try await standing().settings.upgradeRefusal { throw refusal }
  }
}
