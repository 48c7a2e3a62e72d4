internal import ArgumentParser
internal import Console
internal import Foundation
internal import LedgerModel
internal import Wording
internal import Workflows

/// The command line of operators and query clients.
///
/// Exit codes: 0 done and proven, 1 refused or not proven, 2 wrong usage, 3 no node reachable.
@main
struct Yilian: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "yilian",
    abstract: "Medical e-invoices on a ledger that proves every answer.",
    discussion: """
      --lang en or --lang zh, anywhere on the command line, chooses the language. Without it, \
      YILIAN_LANG or the system's locale does.
      """,
    version: ProgramVersion.text,
    subcommands: [
      NetworkCommand.self, FoundCommand.self, InvoiceCommand.self,
      SettlementCommand.self, AccountCommand.self,
      ArchiveCommand.self, AuthorisationCommand.self, PublicationCommand.self, ReadCommand.self,
      ApplicationCommand.self,
      ClaimCommand.self, FundCommand.self, PaymentCommand.self, BudgetCommand.self,
      MonthCommand.self, StatementCommand.self,
      ContractCommand.self, GovernanceCommand.self, KeeperCommand.self,
      TransactionCommand.self, KeyCommand.self, NodeCommand.self, ChainCommand.self,
      ChannelCommand.self, PacketCommand.self, IdentityCommand.self, RouterCommand.self,
      RegisterCommand.self, AuditCommand.self, ComplianceCommand.self, VerifyCommand.self,
      BenchCommand.self,
    ])

  static func main() async {
    let (arguments, language) = commandLine()
    await Language.$current.withValue(language) { await run(arguments) }
  }

  private static func run(_ arguments: [String]) async {
    do {
      try await runTraced(try parseAsRoot(arguments))
    } catch {
      switch exitCode(for: error) {
      case .success: Terminal.printLines(of: text(for: error))
      case .validationFailure:
        Terminal.error(usage: text(for: error), of: arguments)
        Foundation.exit(2)
      default:
        let failure = Failure(error)
        Terminal.error("yilian: \(failure.reason)")
        Foundation.exit(failure.exitCode)
      }
    }
  }
}
