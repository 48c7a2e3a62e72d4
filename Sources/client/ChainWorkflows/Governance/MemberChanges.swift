internal import Cryptography
package import Foundation
package import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import SwiftProtobuf
package import Wire
internal import Wording

/// Members that a proposal adds or gives keys. A member who is to look persons up gets the chain's
/// index key, wrapped by one who has it; a new index key is wrapped to all who then have it.
package struct MemberChanges {
  package var parts: [ChainPart] = []
  /// Organisations of these parts that an earlier proposal has admitted.
  package var admitted: Set<String> = []
  package var added: [NewMember] = []
  /// Members, each with the file of its new public keys.
  package var newKeys: [(member: String, file: URL)] = []
  package var giveIndexKey: [String] = []
  package var takeIndexKey: [String] = []
  package var replaceIndexKey = false
  /// Creates the index key, for a chain on which nobody has one yet.
  package var newIndexKey = false

  package init() {}

  /// - Parameter keeper: Gives a member who has the index key; called only if one is needed.
  package func changes(
    on ledger: RemoteLedger, keeper: () async throws -> Identity
  ) async throws -> [WireChange] {
    let suite = ledger.suite
    var keys: [WireMemberKeys] = []
    // The members in `keys` who get the index key.
    var keepers: Set<String> = []
    for (id, file) in newKeys {
      let member = try await ledger.member(id)
      let new = try PublicIdentity(file: file)
      guard new.suite == suite.id else {
        throw Objection.usage("\(file.path) is of suite \(new.suite.name), not \(suite.id.name)")
      }
      if member.isKeeper { keepers.insert(member.id) }
      keys.append(
        WireMemberKeys.with {
          $0.member = member.id
          $0.signingKey = new.signing.encoded.data
          $0.sealingKey = new.sealing.encoded.data
        })
    }
    for id in giveIndexKey + takeIndexKey {
      let member = try await ledger.member(id)
      if giveIndexKey.contains(id) { keepers.insert(id) }
      keys.append(
        WireMemberKeys.with {
          $0.member = id
          $0.sealingKey = member.sealingKey.data
        })
    }
    let needsIndexKey =
      !keepers.isEmpty || added.contains(where: \.hasIndexKey)
      || parts.flatMap(\.participants.members).contains(where: \.indexKey)
    let index = needsIndexKey ? try await index(ledger, keeper) : nil
    for position in keys.indices where keepers.contains(keys[position].member) {
      guard let index else { continue }
      keys[position].wrappedIndexKey = try index.wrapped(to: keys[position].sealingKey.octets).data
      keys[position].indexGeneration = UInt32(index.generation)
    }
    var changes: [WireChange] = []
    for part in parts {
      let registers =
        try await ledger.registers().registers.records.filter {
          !admitted.contains($0.organisation)
        } + changes.map(\.setRegister)
      changes += try part.admission(beside: registers, index: index)
    }
    changes +=
      try added.map { member in
        var record = try member.record(suite)
        if member.hasIndexKey, let index { try record.receive(index) }
        return WireChange(.addMember(record))
      } + keys.map { WireChange(.replaceMemberKeys($0)) }
    guard replaceIndexKey else { return changes }
    return changes + [
      try await ledger.newIndexKey(after: changes, by: keeper())
    ]
  }

  /// The blind index under the key that others are given.
  private func index(
    _ ledger: RemoteLedger, _ keeper: () async throws -> Identity
  ) async throws -> BlindIndex {
    if newIndexKey {
      let record = try await ledger.indexKey()
      guard record.keepers.isEmpty else {
        throw Objection(
          "\(record.keepers.count) members have the index key: use --replace-index-key")
      }
      return BlindIndex(
        newOfGeneration: UInt8(truncatingIfNeeded: record.generation), suite: ledger.suite)
    }
    return try await ledger.blindIndex(for: keeper())
  }
}

extension WireMemberRecord {
  /// Gives the member the index key, wrapped to its sealing key.
  package mutating func receive(_ index: BlindIndex) throws {
    wrappedIndexKey = try index.wrapped(to: sealingKey.octets).data
    indexGeneration = UInt32(index.generation)
  }
}
