internal import Cryptography
package import Foundation
package import LedgerClient
internal import LedgerModel
internal import Wire

extension JointDecision {
  /// Proposes a member's new key unless somebody did, and votes for it.
  /// - Parameters:
  ///   - file: Has the new public keys.
  ///   - keeper: Gives a member who has the index key.
  package func replaceKey(
    of member: String, by file: URL, withIndexKey: Bool, by governors: [Governor],
    keeper: () async throws -> Identity
  ) async throws -> DecisionView {
    let key = try PublicIdentity(file: file).signing.encoded
    var members = MemberChanges()
    (members.newKeys, members.replaceIndexKey) = ([(member, file)], withIndexKey)
    let changes = try await members.changes(on: ledger, keeper: keeper)
    return try await settle(
      "key-\(member.prefix(40))-\(key.suffix(4).hex)", changes, because: "a new key", hours: 168,
      by: governors,
      agrees: { proposed in
        // The index key is wrapped anew each time.
        guard proposed.count == changes.count, let keys = proposed.first?.replaceMemberKeys,
          let own = changes.first?.replaceMemberKeys,
          (keys.member, keys.signingKey, keys.sealingKey)
            == (own.member, own.signingKey, own.sealingKey),
          proposed.dropFirst().allSatisfy({ $0.replaceIndexKey.generation > 0 })
        else { return false }
        if withIndexKey { try await ledger.checkIndexKey(of: proposed, for: keeper()) }
        return true
      }, show: { _ in })
  }
}
