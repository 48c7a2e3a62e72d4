internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// The contracts compare a claim's tag with an account's. Tags of two index keys cannot be compared,
// so clients carry a bar across a replaced key.

extension Session {
  /// Refuses a claim if the patient's account under one of these tags bars it, as CL2 does.
  func checkNotBarred(_ tags: [Digest], inClaim name: String) async throws {
    guard !tags.isEmpty else { return }
    let accounts = try await ledger.read(AccountState.self, tags.map(AccountContract.asset(of:)))
    let bar = accounts.flatMap(\.value.standings)
      .first { $0.bars(in: name.placeOfRecord, on: today.number) }
    guard let bar else { return }
    let entry = bar.kind == .black ? "listed" : "suspended"
    throw LedgerClientFault.foreseen("claim.\(entry)", "person.\(entry)_in_region", bar.place)
  }

  /// The calls that lead the owner's tags under other keys to an account that gets a bar. A member
  /// who may not make them is told the unpaid claims that the bar does not reach.
  func links(of owner: AccountOwner, to name: String) async throws -> [Plan] {
    let others = try await tags(of: owner).filter { $0.hex != name }
    guard !others.isEmpty,
      let account = try await ledger.message(AccountState.self, of: Accounts.asset(name)).message
    else { return [] }
    let led = try await ledger.messages(
      AccountTagged.self, of: others.map { AccountContract.tagged($0.hex) })
    let open = zip(others, led).filter { $1?.account != name }
    if open.allSatisfy({ $1?.account ?? "" == "" }), try await mayAdd(open.count, to: account) {
      return open.map { tag, _ in
        AccountMethods.addTag { ($0.record, $0.tag.kind, $0.tag.tag) = (name, .former, tag.hex) }
      }
    }
    let year = today.number / 10_000
    for value in try await ledger.records(
      of: [Claims.name], in: year - 1...year, concerning: open.map(\.0))
    {
      guard let status = ClaimState(own: value.value)?.status,
        [.submitted, .accepted, .assessed, .reviewed, .approved, .paying].contains(status)
      else { continue }
      notify(
        "warning: \(value.asset.key) is under another index key, so this entry does not stop it: "
          + "end that claim, or have its payment stopped")
    }
    return []
  }

  /// Whether the member is a registrar with more than one index key.
  package func mayLinkBars() async throws -> Bool {
    let member = try await member()
    guard member.roles.contains(AccountContract.registrar), !member.wrappedIndexKey.isEmpty else {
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
    let keys = try await ledger.blindIndexes(for: identity).count
    return isBarred && account.tags.count { $0.kind == .former } < keys - 1
  }

  /// Makes those links, by the number in the account's profile.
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

  private func mayAdd(_ tags: Int, to account: AccountState) async throws -> Bool {
    let (member, registers) = (try await member(), try await ledger.standing().registers)
    guard member.roles.contains(AccountContract.registrar),
      account.tags.count + tags <= AccountContract.Limit.tags,
      let register = registers.register(Accounts.name, for: account.facts.place)
    else { return false }
    return register.chain.isEmpty
      && registers.speaks(member.organisation, for: register.organisation)
  }
}
