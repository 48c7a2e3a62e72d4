internal import Cryptography
package import LedgerClient
internal import LedgerModel
package import Wire
internal import Wording

// What a governor checks before a yes: the chain cannot know these things.
extension RemoteLedger {
  /// Refuses to agree to rules that the node asked lacks: it would stop when they are in force.
  package func checkRules(of changes: [WireChange]) async throws {
    let version = changes.map(\.setSettings.rulesVersion).max() ?? 0
    guard version > 0 else { return }
    let status = try await connection.status()
    guard version <= status.rulesKnown else {
      throw Objection(
        "\(status.node) knows protocol versions up to \(status.rulesKnown), not version "
          + "\(version): first install a newer release on every node ('yilian network status' "
          + "shows what each has)")
    }
  }

  /// One change raises the rules by one version, so a proposal also needs the versions in between.
  package func skippedVersions(before changes: [WireChange]) async throws -> [WireChange] {
    guard let first = changes.map(\.setSettings.rulesVersion).first(where: { $0 > 0 }) else {
      return []
    }
    let next = try await standing().settings.rulesVersion + 1
    return stride(from: next, to: first, by: 1).map { version in
      var change = WireChange()
      change.setSettings.rulesVersion = version
      return change
    }
  }

  /// Explains what a chain of version 1 would only call malformed, and finds misspelt custodians.
  func checkSafeguards(of changes: [WireChange]) async throws {
    guard changes.contains(where: \.setSettings.namesSafeguards) else { return }
    let standing = try await standing()
    try standing.settings.check(changes.flatMap(\.setSettings.providers))
    guard standing.settings.rulesVersion > 1 else {
      throw Objection(
        "the chain has protocol version 1, which has no safeguards and no custodians: first "
          + "run 'yilian chain upgrade', and then propose the custodians")
    }
    let rules = standing.settings.rulesVersion
    for change in changes.map(\.setSettings) {
      let named = (change.safeguards + change.lifted).compactMap(Safeguard.init)
      let needed = named.map(\.since).reduce(change.rulesNeeded, max)
      guard needed <= rules else {
        throw Objection(
          "this setting needs protocol version \(needed), and the chain has version \(rules): "
            + "first propose --rules-version \(rules + 1) alone")
      }
    }
    let added = changes.map(\.addOrganisation.id).filter { !$0.isEmpty }
    try changes.flatMap(\.setSettings.custodians)
      .checkOrganisations(among: standing.roster.active + standing.roster.suspended + added)
  }

  /// Whether a keeper's key at hand can open the index key that these changes give it.
  package func canCheckIndexKey(of changes: [WireChange], as keeper: Identity) -> Bool {
    let held = keeper.sealingKeys.map(\.publicKey.encoded)
    return changes.map(\.replaceMemberKeys).allSatisfy {
      $0.member != keeper.member || $0.sealingKey.isEmpty || held.contains($0.sealingKey.octets)
    }
  }

  /// Refuses to agree to an index key that a keeper could not use, or with which it would no longer
  /// find what was recorded before.
  package func checkIndexKey(of changes: [WireChange], for keeper: Identity) async throws {
    for key in changes.map(\.replaceIndexKey) where key.generation > 0 {
      guard let own = key.keepers.first(where: { $0.member == keeper.member }) else { continue }
      let known = try await blindIndexes(for: keeper).reversed()
      let brought = try await unlessRefused {
        try formers(
          key.former.map(\.octets),
          under: index(under: own.wrappedIndexKey.octets, generation: key.generation, for: keeper))
      }
      guard let brought, brought.count == known.count,
        zip(brought, known).allSatisfy({ $0.isSame(as: $1) })
      else {
        throw Objection(
          "with the index key that is proposed, \(keeper.member) would not find earlier "
            + "records: vote no, and ask the proposer")
      }
    }
  }
}
