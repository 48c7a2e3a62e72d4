internal import ArgumentParser
internal import Wording

/// The commands of the first level, in the groups of `yilian --help`.
enum CommandGroups {
  typealias Group = (title: Words, commands: [any ParsableCommand.Type])

  static var all: [Group] {
    [
      group(
        "DAILY",
        of: [
          InvoiceCommand.self, SettlementCommand.self, ApplicationCommand.self, ClaimCommand.self,
          FundCommand.self, MonthCommand.self, VerifyCommand.self,
        ]),
      group(
        "RECORDS",
        of: [
          AccountCommand.self, AuthorisationCommand.self, ArchiveCommand.self,
          PublicationCommand.self, StatementCommand.self, PaymentCommand.self, BudgetCommand.self,
          ReadCommand.self,
        ]),
      group(
        "CHAINS",
        of: [
          ChainCommand.self, ChannelCommand.self, PacketCommand.self, RouterCommand.self,
          IdentityCommand.self, RegisterCommand.self,
        ]),
      group(
        "OPERATE",
        of: [
          NetworkCommand.self, FoundCommand.self, NodeCommand.self, KeyCommand.self,
          KeeperCommand.self, GovernanceCommand.self, TransactionCommand.self,
        ]),
      group(
        "INSPECT",
        of: [
          AuditCommand.self, ComplianceCommand.self, ContractCommand.self, BenchCommand.self,
        ]),
    ]
  }

  /// The help of the whole program, on one screen.
  static var overview: String {
    let head: Words = "OVERVIEW: Medical e-invoices on a ledger that proves every answer."
    let groups: [[Words]] = all.map { title, commands in
      [title, "\(commands.map { $0._commandName }.joined(separator: " "))"]
    }
    let start: [[Words]] = [["START", "\(CommandExamples.start)"]]
    let notes: [Words] = [
      "'yilian help COMMAND' explains a command, and has examples of the daily ones.",
      "'yilian --help-hidden' describes each command in a line.",
      "Name the chain with --dir or YILIAN_DIR, or see 'yilian help connecting'.",
      "Name an invoice as CODE:NUMBER, and any other record as PLACE:NUMBER.",
      "Exit codes: 0 done and proven, 1 refused, 2 wrong usage, 3 no node answers.",
      "--lang en or --lang zh chooses the language; else YILIAN_LANG or the locale.",
    ]
    let table = Terminal.table((start + groups).map { $0.map(\.description) })
    return (["\(head)", ""] + table + [""] + notes.map(\.description)).joined(separator: "\n")
  }

  private static func group(_ title: Words, of commands: [any ParsableCommand.Type]) -> Group {
    (title, commands)
  }
}

/// `yilian help connecting`: the options that the help of each command leaves out.
struct ConnectingTopic: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "connecting", abstract: "Explains the options that name a chain and a member.",
    discussion: """
      With a network's folder, give --dir and --as. Elsewhere give --node, --genesis, --key and \
      --passphrase-file. Every command that needs a chain takes the options below.
      """, shouldDisplay: false)

  @OptionGroup var connection: ConnectionOptions

  func run() throws { throw CleanExit.helpRequest(self) }
}
