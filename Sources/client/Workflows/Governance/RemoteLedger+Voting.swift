internal import Cryptography
package import LedgerClient
internal import LedgerModel
package import Wire
package import Wording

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
  func skippedVersions(before changes: [WireChange]) async throws -> [WireChange] {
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

  /// Says which of the validators after a change of them would not vote; `nil` if all would.
  /// - Returns: Also whether the others are too few for a quorum.
  package func absentValidators(
    after changes: [WireChange]
  ) async throws -> (reason: Words, stopsChain: Bool)? {
    let (record, _) = try await nodes()
    let known = Set(record.validators.validators.map { $0.publicKey.encoded })
    var next: [(name: String, key: [UInt8])] = record.validators.validators.map {
      ($0.name, $0.publicKey.encoded)
    }
    for change in changes {
      switch change.kind {
      case .addValidator(let node): next.append((node.name, node.signingKey.octets))
      case .removeValidator(let name): next.removeAll { $0.name == name }
      case .replaceValidatorKey(let node):
        next = next.map { $0.name == node.name ? (node.name, node.signingKey.octets) : $0 }
      default: break
      }
    }
    guard Set(next.map(\.key)) != known, let committee = Committee(count: next.count) else {
      return nil
    }
    let voting = VotingNodes(try await connection.status(), among: record)
    let absent = next.filter { !voting.contains($0.key) }
    guard !absent.isEmpty else { return nil }
    let dead = absent.filter { known.contains($0.key) }.map(\.name).joined(separator: ", ")
    let new = absent.filter { !known.contains($0.key) }.map(\.name).joined(separator: ", ")
    let cause: Words =
      if dead.isEmpty {
        "no node with the new key of \(new) is linked and caught up"
      } else if new.isEmpty {
        "\(dead) does not vote"
      } else {
        "\(dead) does not vote, and no node with the new key of \(new) is linked and caught up"
      }
    let count = next.count - absent.count
    guard count < committee.quorum else {
      return ("warning: \(cause): until that changes, the chain tolerates fewer faults", false)
    }
    let reason: Words =
      "\(cause), so the chain stops when the decision takes effect: \(committee.quorum) of "
      + "\(next.count) validators must vote, and \(count) would"
    let remedy: Words =
      dead.isEmpty
      ? "add the node as an observer first (--add-observer)"
      : "start \(dead) again, or remove it first (--remove-validator)"
    return ("\(reason); \(remedy)", true)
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
