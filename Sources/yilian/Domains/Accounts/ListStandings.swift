internal import ArgumentParser
internal import BuiltinContracts
internal import Clocks
internal import Documents
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// Shows the black or the white list of a region.
struct ListStandings: LedgerCommand {
  static let configuration = CommandConfiguration(
    commandName: "listed",
    abstract: "Shows the entries of a region's black or white list, proven to be complete.",
    discussion: "A province's list includes those of its cities and counties.")

  @Argument(help: "The list: black or white.")
  var list: String
  @Argument(help: "The region code: six digits.")
  var place: String
  @OptionGroup var connection: ConnectionOptions
  @Flag(help: "Decrypt the names and numbers. Each account's history records that.")
  var names: Bool = false
  @Option(help: "Only the persons and units whose name contains this. It opens all names.")
  var name: String?
  @OptionGroup var opening: OpeningOptions
  @Flag(help: .json) var json: Bool = false

  struct Answer: Encodable {
    var accounts: [String]
    var entries: [Entry]
    var proven: ProvenState?
  }

  struct Entry: Encodable {
    var account: String
    var profile: AccountProfile?
    var standing: Outline
    var change: Outline?
  }

  func run(on ledger: RemoteLedger) async throws {
    var (entries, header) = try await ledger.entries(of: AccountList(list, region: place))
    let opens = names || name != nil
    if opens {
      let session = Session(
        ledger, as: try connection.identity(default: Accounts.recorder), clock: .system)
      entries = try await session.named(
        entries, containing: name, because: opening.reason("account listed", by: session.identity))
    }
    let answer = Answer(
      accounts: Set(entries.map(\.account)).sorted(),
      entries: try entries.map { entry in
        Entry(
          account: entry.account, profile: entry.profile,
          standing: try Outline(entry.standing, .json),
          change: try entry.change.map { try Outline($0, .json) })
      }, proven: header.map { ProvenState($0) })
    if json { return try Terminal.json(answer) }
    if !entries.isEmpty {
      Terminal.print(
        table: [["ENTRY", "REGION", "FROM", "UNTIL", opens ? "OWNER" : "ACCOUNT", ""]]
          + entries.map(row))
    }
    let proven = answer.proven?.words ?? ""
    Terminal.print("accounts on the list: \(answer.accounts.count), complete, \(proven)")
    if !opens, !entries.isEmpty { Terminal.error("--names shows their names") }
    let unnamed = entries.count { $0.profile?.name == nil }
    guard opens, unnamed > 0 else { return }
    Terminal.error("\(unnamed) have no name that this member can open: see 'account name'")
  }

  private func row(_ entry: AccountList.Entry) -> [Words] {
    let (standing, profile) = (entry.standing, entry.profile)
    let owner = [profile?.name, profile?.person, profile?.unit].compactMap(\.self)
    return [
      "\(standing.number)", "\(standing.place)", "\(standing.fromDate)",
      standing.untilDate == 0 ? "-" : "\(standing.untilDate)",
      "\(owner.isEmpty ? entry.account : owner.joined(separator: " "))",
      entry.change == nil ? "" : "a change waits for its confirmation",
    ]
  }
}
