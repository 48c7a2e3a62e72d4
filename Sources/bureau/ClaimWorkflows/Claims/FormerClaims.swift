internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The contracts compare a claim's tag with an account's. Tags of two index keys cannot be compared,
// so clients carry a bar across a replaced key.

extension Session {
  /// Refuses a claim if the patient's account under one of these tags bars it (CL2).
  func checkNotBarred(_ tags: [Digest], inClaim name: String) async throws {
    guard !tags.isEmpty else { return }
    let accounts = try await ledger.read(AccountState.self, tags.map(AccountContract.asset(of:)))
    let bar = accounts.flatMap(\.value.standings)
      .first { $0.bars(in: name.placeOfRecord, on: today.number) }
    guard let bar else { return }
    let entry = bar.kind == .black ? "listed" : "suspended"
    throw LedgerClientFault.foreseen("claim.\(entry)", "person.\(entry)_in_region", bar.place)
  }

  /// Whether the member is a registrar with more than one index key.
  package func mayLinkBars() async throws -> Bool {
    let member = try await member()
    guard member.roles.contains(AccountContract.registrar), member.isKeeper else {
      return false
    }
    return try await ledger.blindIndexes(for: identity).count > 1
  }

  /// Whether an account has a bar that claims under another index key do not meet.
  package func lacksLinks(barred name: String) async throws -> Bool {
    guard
      let account = try await ledger.message(AccountState.self, of: Accounts.asset(name)).message
    else { return false }
    let isBarred = account.standings.contains {
      $0.bars(in: $0.place, on: max($0.fromDate, today.number))
    }
    let keyCount = try await ledger.blindIndexes(for: identity).count
    return isBarred && account.tags.count { $0.kind == .former } < keyCount - 1
  }

  /// Links a barred account to its tags under the other index keys, by the number in its profile.
  package func link(barred name: String) async throws {
    let reason = AuthorisationReason("名单核查", by: identity.member)
    let profile = try await profiles(of: [name], because: reason)[name]
    let owner = profile?.person.map(AccountOwner.person) ?? profile?.unit.map(AccountOwner.unit)
    let plans = if let owner { try await links(of: owner, to: name) } else { [Plan]() }
    guard !plans.isEmpty else {
      throw LedgerClientFault.refused(
        code: "account.other_key", field: "account", value: name,
        remedy: "its bar does not reach claims under another index key: repeat the entry with "
          + "'account set', which links them or names them")
    }
    for plan in plans { try await submit(plan) }
  }
}
