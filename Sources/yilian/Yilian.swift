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
    subcommands: CommandGroups.all.flatMap { $0.commands }.map(\.value) + [ConnectingTopic.self])

  static func main() async {
    let (arguments, language) = commandLine()
    await RefusedAmounts.$areInYuan.withValue(!arguments.contains("--json")) {
      await Language.$current.withValue(language) { await run(arguments) }
    }
    leave(0)
  }

  private static func run(_ arguments: [String]) async {
    // The parser would first build the tree of all commands.
    guard arguments != ["--version"] else { return Terminal.printLines(of: ProgramVersion.text) }
    let path = CommandPath(arguments)
    if let slip = path.slip {
      Terminal.error(usage: "\(slip)", of: arguments)
      leave(2)
    }
    do {
      try await runTraced(try path.root.parseAsRoot(path.arguments))
    } catch {
      switch path.root.exitCode(for: error) {
      case .success:
        let isHelp = fullMessage(for: error).hasPrefix("OVERVIEW: ")
        Terminal.printLines(of: isHelp ? path.help(around: text(for: error)) : text(for: error))
      case .validationFailure:
        Terminal.error(usage: text(for: error), of: arguments)
        leave(2)
      default:
        let failure = Failure(error)
        Terminal.error("yilian: \(failure.reason)")
        warnOfRefusedPIN()
        leave(failure.exitCode)
      }
    }
  }
}
