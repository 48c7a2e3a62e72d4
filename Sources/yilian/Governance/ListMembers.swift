internal import ArgumentParser
internal import LedgerClient
internal import LedgerModel
internal import Wording

/// Lists who takes part.
struct ListMembers: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "members",
    abstract: "Lists all members with their organisations and roles, proven.")

  @OptionGroup var connection: ConnectionOptions

  @Flag(help: .json) var json = false

  struct View: Encodable {
    var member: String
    var organisation: String
    var roles: [String]
    /// Six digits, or empty for everywhere.
    var region: String
    /// Whether the member can look persons up, and so record invoices.
    var hasIndexKey: Bool
    /// `active`, `suspended`, or `not valid` outside the time for which it is registered.
    var status: Words
  }

  func run(on ledger: RemoteLedger) async throws {
    let (members, roster) = (try await ledger.members(), try await ledger.roster())
    let views = members.map { member in
      View(
        member: member.id, organisation: member.organisation, roles: member.roles,
        region: member.region.code, hasIndexKey: !member.wrappedIndexKey.isEmpty,
        status: member.isSuspended || roster.isSuspended(member.organisation)
          ? "suspended" : member.isValid(atMs: nowMs()) ? "active" : "not valid")
    }
    if json { return try Terminal.json(views) }
    var rows: [[Words]] = [["MEMBER", "ORGANISATION", "ROLES", "REGION", "INDEX KEY", "STATUS"]]
    for view in views {
      rows.append([
        "\(view.member)", "\(view.organisation)",
        view.roles.isEmpty ? "-" : "\(view.roles.joined(separator: ", "))",
        view.region.isEmpty ? "everywhere" : "\(view.region)", view.hasIndexKey ? "yes" : "no",
        view.status,
      ])
    }
    Terminal.print(table: rows)
  }
}
