internal import ArgumentParser
internal import Wording

/// The commands of the first level, in the groups of `yilian --help`.
enum CommandGroups {
  /// By their names: asking a command for its name would build all its subcommands.
  typealias Commands = KeyValuePairs<String, any ParsableCommand.Type>
  typealias Group = (title: Words, commands: Commands)

  static var all: [Group] {
    [
      group(
        "DAILY",
        of: [
          "invoice": InvoiceCommand.self, "settlement": SettlementCommand.self,
          "application": ApplicationCommand.self, "claim": ClaimCommand.self,
          "fund": FundCommand.self, "month": MonthCommand.self, "verify": VerifyCommand.self,
        ]),
      group(
        "RECORDS",
        of: [
          "account": AccountCommand.self, "authorisation": AuthorisationCommand.self,
          "archive": ArchiveCommand.self,
          "publication": PublicationCommand.self, "statement": StatementCommand.self,
          "payment": PaymentCommand.self, "budget": BudgetCommand.self,
          "read": ReadCommand.self,
        ]),
      group(
        "CHAINS",
        of: [
          "chain": ChainCommand.self, "channel": ChannelCommand.self, "packet": PacketCommand.self,
          "router": RouterCommand.self,
          "identity": IdentityCommand.self, "register": RegisterCommand.self,
        ]),
      group(
        "OPERATE",
        of: [
          "network": NetworkCommand.self, "found": FoundCommand.self, "node": NodeCommand.self,
          "key": KeyCommand.self,
          "keeper": KeeperCommand.self, "governance": GovernanceCommand.self,
          "transaction": TransactionCommand.self,
        ]),
      group(
        "INSPECT",
        of: [
          "audit": AuditCommand.self, "compliance": ComplianceCommand.self,
          "contract": ContractCommand.self, "bench": BenchCommand.self,
        ]),
    ]
  }

  /// The root for a command line with this first word. The parser builds the tree below its root at
  /// each start, so it gets the whole program only where no command is named, as for completion.
  static func root(for word: String?) -> any ParsableCommand.Type {
    all.flatMap { $0.commands }.first { $0.key == word }?.value.branch ?? Yilian.self
  }

  /// The help of the whole program, on one screen.
  static var overview: String {
    let head: Words = "OVERVIEW: Medical e-invoices on a ledger that proves every answer."
    let groups: [[Words]] = all.map { title, commands in
      [title, "\(commands.map { $0.key }.joined(separator: " "))"]
    }
    let start: [[Words]] = [["START", "\(CommandExamples.start)"]]
    let notes: [Words] = [
      "'yilian help COMMAND' explains a command, and has examples of the daily ones.",
      "'yilian --help-hidden' describes each command in a line.",
      "Name the chain with --dir or YILIAN_DIR, or see 'yilian help connecting'.",
      "Name an invoice as CODE:NUMBER, and any other record as REGION:NUMBER.",
      "Exit codes: 0 done and proven, 1 refused, 2 wrong usage, 3 no node answers.",
      "--lang en or --lang zh chooses the language; else YILIAN_LANG or the locale.",
    ]
    let table = Terminal.table((start + groups).map { $0.map(\.description) })
    return (["\(head)", ""] + table + [""] + notes.map(\.description)).joined(separator: "\n")
  }

  private static func group(_ title: Words, of commands: Commands) -> Group {
    (title, commands)
  }
}

/// The program with only one command of the first level.
private struct Branch<Command: ParsableCommand>: AsyncParsableCommand {
  static var configuration: CommandConfiguration {
    var configuration = Yilian.configuration
    configuration.subcommands = [Command.self]
    return configuration
  }
}

extension ParsableCommand {
  fileprivate static var branch: any ParsableCommand.Type { Branch<Self>.self }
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
