internal import Cryptography
package import Foundation
package import LedgerClient
internal import LedgerModel
internal import Wire

// The decision that replaces a member's keys, and with them perhaps the index key.
extension JointDecision {
  /// Proposes a member's new key unless somebody did, and votes for it.
  /// - Parameters:
  ///   - file: The file with the new public keys.
  ///   - keeper: Gives a member who has the index key.
  package func replaceKey(
    of member: String, by file: URL, withIndexKey: Bool, by governors: [Governor],
    keeper: () async throws -> Identity
  ) async throws -> DecisionView {
    let key = try PublicIdentity(file: file).signing.encoded
    var members = MemberChanges()
    members.newKeys = [(member, file)]
    members.replaceIndexKey = withIndexKey
    let changes = try await members.changes(on: ledger, keeper: keeper)
    return try await settle(
      Self.name(of: key, member), changes, because: "a new key", hours: 168, by: governors,
      agrees: { proposed in
        // The index key is wrapped differently each time, so its bytes cannot be compared.
        guard proposed.count == changes.count, let keys = proposed.first?.replaceMemberKeys,
          let wanted = changes.first?.replaceMemberKeys,
          (keys.member, keys.signingKey, keys.sealingKey)
            == (wanted.member, wanted.signingKey, wanted.sealingKey),
          proposed.dropFirst().allSatisfy({ $0.replaceIndexKey.generation > 0 })
        else { return false }
        if withIndexKey { try await ledger.checkIndexKey(of: proposed, for: keeper()) }
        return true
      }, show: { _ in })
  }

  /// Whether ``replaceKey(of:by:withIndexKey:by:keeper:)`` replaced the index key with this key.
  package func replacedIndexKey(with key: [UInt8], of member: String) async throws -> Bool {
    let name = Self.name(of: key, member)
    for number in 1...Self.namesMax {
      let id = number == 1 ? name : "\(name)-\(number)"
      guard let proposal = try await ledger.proposal(id).state else { break }
      let hasIndexKey = proposal.changes.contains { $0.replaceIndexKey.generation > 0 }
      if hasIndexKey, [.approved, .applied].contains(proposal.status) { return true }
    }
    return false
  }

  private static func name(of key: [UInt8], _ member: String) -> String {
    "key-\(member.prefix(40))-\(key.suffix(4).hex)"
  }
}
