internal import ArgumentParser
internal import Backup
internal import Cryptography
internal import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Wording
internal import Workflows

extension NodeCommand {
  struct BackUp: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "backup", abstract: "Adds a node's new blocks to an encrypted backup.",
      discussion: """
        The node may be running. Only the public part of the backup key is used, so keep its \
        passphrase on another machine.
        """)

    @Option(help: "The node's home: the folder with its node.json.")
    var home: String

    @Option(help: "The backup's folder; its parent must exist.")
    var to: String

    @Option(help: "A JSON file that names an S3 bucket, if the backup's folder is in one.")
    var bucket: String?

    @Option(help: "The backup key, as 'yilian key create' created it.")
    var key: String

    @Flag(help: "Begin a backup. Without it the folder must hold one.")
    var new = false

    @Flag(help: .json) var json = false

    func run() throws {
      let node = try NodeHome(URL(filePath: home, directoryHint: .isDirectory))
      let recipient = try KeyFile.readPublic(at: key).sealing
      let backup = try BackupFolder(to, bucketFile: bucket)
      if new { try node.begin(backup, key: recipient) }
      let (before, after) = try node.backUp(to: backup, key: recipient, progress: showProgress)
      BackupMark(home: URL(filePath: home)).note(atMs: nowMs())
      Terminal.progress("")
      if json { return try Terminal.json(after) }
      Terminal.print("added \(after.bytes - before.bytes) bytes to \(to)")
      after.show()
    }
  }

  struct Check: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "check",
      abstract: "Proves a backup from the genesis document, by executing all its blocks.")

    @OptionGroup var source: BackupSource

    @Option(help: "Your own copy of the chain's genesis document.")
    var genesis: String

    @Option(help: "A folder with room for a node's data. (default: the temporary folder)")
    var scratch: String?

    @Option(help: "Fail if the backup ends below this height.")
    var atLeast: UInt64 = 0

    func run() throws {
      let index = try source.backup.check(
        genesis: try Genesis(file: URL(filePath: genesis)), key: try source.sealingKey(),
        scratch: scratch.map { URL(filePath: $0) } ?? FileManager.default.temporaryDirectory,
        progress: showProgress)
      Terminal.progress("")
      guard index.height >= atLeast else {
        throw Failure.refused("the backup ends at height \(index.height), below \(atLeast)")
      }
      if source.json { return try Terminal.json(index) }
      Terminal.print("PROVEN", "all \(index.bytes) bytes of \(source.from)")
      index.show()
    }
  }

  struct Restore: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "restore",
      abstract: "Creates a node's data directory from a backup, and proves every block.",
      discussion: """
        The home must have no data. A restored validator does not vote until it cannot \
        contradict a vote that it has forgotten.
        """)

    @Option(help: "The node's home: the folder with its node.json.")
    var home: String

    @OptionGroup var source: BackupSource

    func run() throws {
      let folder = URL(filePath: home, directoryHint: .isDirectory)
      if let pid = HomeProcess(home: folder).any {
        throw Failure.refused(
          "\(home) is running (process \(pid)): stop it first, with 'kill \(pid)'")
      }
      let index = try NodeHome(folder).restore(
        from: source.backup, key: try source.sealingKey(), progress: showProgress)
      Terminal.progress("")
      if source.json { return try Terminal.json(index) }
      index.show()
      Terminal.print("start it with: \(StartHint.command(home: home))")
    }
  }

  struct Resume: ParsableCommand {
    static let configuration = CommandConfiguration(
      commandName: "resume",
      abstract: "Lets a restored validator vote after all nodes have lost their data.",
      discussion: """
        Use it only if no node has a newer block, on a quorum of the validators, as \
        docs/operating/backup.md says. Their new votes may contradict lost ones, and all \
        blocks above this one are given up.
        """)

    @Option(help: "The node's home: the folder with its node.json.")
    var home: String

    @Option(help: "The hash of the newest block in any backup, as 'yilian node check' prints it.")
    var block: String

    func run() throws {
      guard let hash = Digest(hex: block) else {
        throw Failure.usage("--block is '\(block)': use 64 hexadecimal digits")
      }
      let height = try NodeHome(URL(filePath: home, directoryHint: .isDirectory)).resume(at: hash)
      try ResumedMark(home: URL(filePath: home)).write()
      Terminal.print("the node votes from its next start on, above height \(height)")
      Terminal.print(
        "lost blocks may have had payments: unless 'yilian network start' starts the chain, run "
          + "'yilian chain compare --begin' before desks and routers start")
      Terminal.print("start it with: \(StartHint.command(home: home))")
    }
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

  @Option(
    help: "For a damaged backup: use only this many files from its start, and not backup.json.")
  var files: Int?

  @Flag(help: .json) var json = false

  var backup: BackupFolder {
    get throws { try BackupFolder(from, bucketFile: bucket, firstFiles: files) }
  }

  func sealingKey() throws -> PrivateKey {
    try KeyFile.open(key, passphraseFile: passphraseFile).sealing
  }
}

private func showProgress(_ height: UInt64) {
  if height.isMultiple(of: 64) { Terminal.progress("at height \(height)") }
}

extension BackupFolder.Index {
  fileprivate func show() {
    guard files > 0 else { return Terminal.print("the node has no block yet") }
    Terminal.print("blocks \(firstHeight) to \(height) of chain \(chain)")
    Terminal.print("the newest is \(block), of \(isoTime(timeMs))")
    guard firstHeight > 1 else { return }
    Terminal.print("older blocks are not in this backup: it begins with the state after them")
  }
}
