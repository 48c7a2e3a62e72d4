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

extension Session {
  /// The calls that lead the owner's tags under other keys to an account that gets a bar. A member
  /// who may not make them is told the unpaid claims that the bar does not reach.
  package func links(of owner: AccountOwner, to name: String) async throws -> [Plan] {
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
