internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import LedgerClient
package import LedgerModel
internal import Wire
internal import Wording

// Checks that the acting member may take a step, before a workflow begins it.
extension Session {
  /// The acting member, who must have a role: one refusal says more than one for each claim.
  @discardableResult
  package func member(as role: String) async throws -> Member {
    let member = try await member()
    guard member.roles.contains(role) else {
      throw Objection("\(member.id) lacks the role \(role): act as a member who has it")
    }
    return member
  }

  /// The acting member, who must see all lists: a scan leaves out what a member may not see.
  @discardableResult
  package func requireKeeper() async throws -> Member {
    let member = try await member()
    guard member.isKeeper else {
      throw Objection(
        "\(member.id) lacks the chain's index key, and sees only some lists: act as a member who "
          + "has it")
    }
    return member
  }
}
