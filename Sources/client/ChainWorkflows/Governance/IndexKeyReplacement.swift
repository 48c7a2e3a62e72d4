internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The blind index gets another key. Only members who have it can make that decision ready, and only
// they can tell whether it is right.

extension RemoteLedger {
  /// Another index key, wrapped to all who have the present one once these changes are in force.
  func newIndexKey(
    after changes: [WireChange], by keeper: Identity
  ) async throws -> WireChange {
    let formers = try await blindIndexes(for: keeper).reversed()
    guard formers.count <= BlindIndexKey.generationMax else {
      throw Objection("the chain has had \(formers.count) index keys, and can have no more")
    }
    let newest = BlindIndex(newOfGeneration: UInt8(formers.count), suite: suite)
    var replacement = WireIndexKeyReplacement()
    replacement.generation = UInt32(newest.generation)
    replacement.former = try formers.map { try $0.sealed(with: newest, on: genesis.lineageID).data }

    var keepers = try await indexKey().keepers
    var sealingKeys: [String: [UInt8]] = [:]
    for (member, sealingKey, isKeeper) in changes.compactMap(\.indexKeyHolder) {
      sealingKeys[member] = sealingKey
      if !isKeeper { keepers.removeAll { $0 == member } }
      if isKeeper, !keepers.contains(member) { keepers.append(member) }
    }
    for id in keepers {
      var sealingKey = sealingKeys[id]
      if sealingKey == nil { sealingKey = try await member(id).sealingKey }
      var keeper = WireKeeperKey()
      keeper.member = id
      keeper.wrappedIndexKey = try newest.wrapped(to: sealingKey ?? []).data
      replacement.keepers.append(keeper)
    }
    return WireChange.with { $0.replaceIndexKey = replacement }
  }
}

extension WireChange {
  /// Whose sealing key it sets, and whether with the index key.
  fileprivate var indexKeyHolder: (member: String, sealingKey: [UInt8], isKeeper: Bool)? {
    switch kind {
    case .addMember(let member):
      (member.id, member.sealingKey.octets, !member.wrappedIndexKey.isEmpty)
    case .replaceMemberKeys(let keys) where !keys.sealingKey.isEmpty:
      (keys.member, keys.sealingKey.octets, !keys.wrappedIndexKey.isEmpty)
    default: nil
    }
  }
}
