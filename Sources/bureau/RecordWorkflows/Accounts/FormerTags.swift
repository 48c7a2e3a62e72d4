internal import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

// A bar (a black-list entry or a suspension) must also reach claims under other index keys.
extension Session {
  /// The calls that lead the owner's tags under other keys to an account that gets a bar. A member
  /// who may not make them is warned of the unpaid claims that the bar does not reach.
  package func links(of owner: AccountOwner, to name: String) async throws -> [Plan] {
    let others = try await tags(of: owner).filter { $0.hex != name }
    guard !others.isEmpty,
      let account = try await ledger.message(AccountState.self, of: Accounts.asset(name)).message
    else { return [] }
    let targets = try await ledger.messages(
      AccountTagged.self, of: others.map { AccountContract.tagged($0.hex) })
    let unlinked = zip(others, targets).map { (tag: $0, account: $1?.account ?? "") }
      .filter { $0.account != name }
    let areFree = unlinked.allSatisfy(\.account.isEmpty)
    if areFree, try await mayAdd(unlinked.count, to: account) {
      return unlinked.map { tag, _ in
        AccountMethods.addTag {
          $0.record = name
          $0.tag.kind = .former
          $0.tag.tag = tag.hex
        }
      }
    }
    let year = thisYear
    for value in try await ledger.records(
      of: [Claims.name], in: year - 1...year, concerning: unlinked.map(\.tag))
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

  private func mayAdd(_ tags: Int, to account: AccountState) async throws -> Bool {
    let member = try await member()
    let registers = try await ledger.standing().registers
    guard member.roles.contains(AccountContract.registrar),
      account.tags.count + tags <= AccountContract.Limit.tags,
      let register = registers.register(Accounts.name, for: account.facts.place)
    else { return false }
    return register.chain.isEmpty
      && registers.speaks(member.organisation, for: register.organisation)
  }
}
