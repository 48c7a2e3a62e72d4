internal import ArgumentParser
internal import Clocks
internal import Console
internal import Cryptography
internal import Desk
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

struct BackUp: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "backup",
    abstract: "Adds a desk's home and state, with all positions, to an encrypted backup.",
    discussion: """
      The desk may be running. Only the public part of the backup key is used, so keep its \
      passphrase on another machine.
      """)

  @OptionGroup var home: Home
  @Option(help: "The backup's folder; its parent must exist.")
  var to: String
  @Option(help: "A JSON file that names an S3 bucket, if the backup's folder is in one.")
  var bucket: String?
  @Option(help: "The backup key, as 'yilian key create' created it.")
  var key: String
  @Flag(help: "Begin a backup. Without it the folder must hold one.")
  var new: Bool = false
  @Flag(help: "Print the result as JSON.") var json: Bool = false

  func run() throws {
    let recipient = try PublicIdentity(file: URL(filePath: key)).sealing
    let backup = try DeskBackup(to, bucketFile: bucket)
    try HomeOwner(ofForeign: home.url)?.become()
    let (index, leftOut) = try backup.add(
      home: home.url, to: recipient, isNew: new, nowMs: ProgramClock.system.nowMs)
    for path in leftOut {
      tell("not in the backup, so keep your own copy: \(path)", on: .standardError)
    }
    if json { return try show(index) }
    tell("added file \(index.files) to \(to): the desk of \(index.member)")
  }
}

struct CheckBackup: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "check", abstract: "Checks that a desk's backup opens and is whole.")

  @OptionGroup var source: BackupSource

  func run() throws {
    let summary = try source.read { try $0.check(key: $1, number: source.files) }
    if source.json { return try show(summary) }
    tell(summary.words)
    for kept in summary.kept where kept.file != summary.index.files {
      tell("also kept: --files \(kept.file), of \(kept.timeMs.map(isoTime) ?? "?")")
    }
  }
}

struct RestoreBackup: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "restore", abstract: "Creates a desk's home from a backup.",
    discussion: """
      The logins stay locked until two managers have confirmed the staff list. Each ordered batch \
      that its bank has not answered becomes a to-do.
      """)

  @OptionGroup var home: Home
  @OptionGroup var source: BackupSource

  func run() throws {
    let summary = try source.read { backup, key in
      try HomeOwner(ofForeign: home.url)?.become()
      return try backup.restore(home: home.url, key: key, number: source.files)
    }
    if source.json { return try show(summary) }
    tell(summary.words)
    tell(
      "start the desk. Its logins are locked unless its standby runs: managers dismiss each person "
        + "who has left since, and two of them confirm the staff list, or you run "
        + "'yilian-desk operator confirm'. Before that, remove each program whose token was "
        + "withdrawn")
  }
}

/// A backup, and the key that opens it.
struct BackupSource: ParsableArguments {
  @Option(help: "The backup's folder.")
  var from: String
  @Option(help: "A JSON file that names an S3 bucket, if the backup's folder is in one.")
  var bucket: String?
  @Option(help: "The backup key, as 'yilian key create' created it.")
  var key: String
  @Option(help: "File that holds the key file's passphrase.")
  var passphraseFile: String
  @Option(help: "Use the earlier file of this number. 'check' and backup.json list them.")
  var files: Int?
  @Flag(help: "Print the result as JSON.") var json: Bool = false

  func read<Value>(_ work: (DeskBackup, PrivateKey) throws -> Value) throws -> Value {
    let keys = try KeyFile(opening: URL(filePath: key), passphrase: URL(filePath: passphraseFile))
    return try work(DeskBackup(from, bucketFile: bucket), keys.sealing)
  }
}

extension DeskBackup.Summary {
  fileprivate var words: Words {
    "file \(index.files) is whole: the desk of \(index.member) at \(isoTime(index.timeMs)), with "
      + "\(homeFiles) files and \(rows) rows"
  }
}

private func tell(_ words: Words, on output: FileHandle = .standardOutput) {
  try? output.write(contentsOf: Data("\("\(words)".plain)\n".utf8))
}

private func show(_ value: some Encodable) throws {
  let encoder = JSONEncoder()
  encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
  try FileHandle.standardOutput.write(contentsOf: try encoder.encode(value) + [0x0a])
}
