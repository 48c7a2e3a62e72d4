internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import Importing
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

struct ArchiveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "archive", abstract: "Files, checks, shows and reads archives (电子档案).",
    subcommands: Archives.commands + [CheckArchive.self],
    defaultSubcommand: StepRecord<Archives>.self)
}

/// Records what came of checking an archive (四性检测).
struct CheckArchive: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check",
    abstract: "Records whether an archive is authentic, complete, usable and secure (四性检测).")

  @OptionGroup var name: RecordName<Archives>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "When: filing, transfer or preservation.")
  var stage = "filing"
  @Option(help: "Codes of problems, such as 1-3.")
  var problem: [String] = []
  @Option(help: "What it is not: authentic, complete, usable or secure.")
  var not: [String] = []
  @OptionGroup var options: CallOptions

  func run() async throws {
    let stage = try choice(stage, "--stage", of: ArchiveCheck.Stage.allCases)
    for word in not {
      _ = try choice(word, "--not", of: ["authentic", "complete", "usable", "secure"])
    }
    try await withLedger(connection) { ledger in
      let call = ArchiveCheckCall.with {
        $0.record = name.record
        $0.check.stage = stage
        $0.check.authentic = !not.contains("authentic")
        $0.check.complete = !not.contains("complete")
        $0.check.usable = !not.contains("usable")
        $0.check.secure = !not.contains("secure")
        $0.check.problems = problem
      }
      try await options.run(
        ledger.prepare(Archives.name, "check", call),
        by: connection.identity(default: Archives.recorder), on: ledger,
        done: "checked \(name.record)")
    }
  }
}
