internal import ArgumentParser
internal import BuiltinContracts
internal import Cryptography
internal import Documents
internal import Foundation
internal import LedgerClient
internal import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording
internal import Workflows

struct ArchiveCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "archive", abstract: "Files, checks, shows and reads archives (电子档案).",
    subcommands: Archives.commands + [CheckArchive.self, TransferArchive.self],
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

/// Gives an archive a new owner (移交).
struct TransferArchive: AsyncParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "transfer", abstract: "Hands an archive over to a member of another organisation.",
    discussion: "That organisation first confirms a HAND_OVER statement that counts the archives.")

  @OptionGroup var name: RecordName<Archives>
  @OptionGroup var connection: ConnectionOptions
  @Option(help: "The member who owns it from now on.")
  var to: String
  @Option(help: "The confirmed statement, as PLACE:NUMBER.")
  var statement: String
  @OptionGroup var decision: StepOptions
  @OptionGroup var options: CallOptions

  func run() async throws {
    try await withLedger(connection) { ledger in
      let identity = try connection.identity(default: Archives.recorder)
      let step = decision.step(name.record, try await ledger.existingRecord(name.asset).record.head)
      // The new owner gets the keys that a reader would.
      let reader = try await ledger.prepareReader(to, of: name.asset, by: identity)
      let keys = try RecordAddReader(strict: reader.call.arguments, limit: Limits.argumentBytes)
        .keys
      let call = ArchiveHandOver.with {
        ($0.record, $0.version, $0.reason) = (step.record, step.version, step.reason)
        ($0.operator, $0.statement, $0.owner, $0.keys) = (step.operator, statement, to, keys)
      }
      try await options.run(
        ledger.prepare(Archives.name, "transfer", call), by: identity, on: ledger,
        done: "\(to) owns \(name.record)")
    }
  }
}
