import Foundation
import LedgerClient
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  @Suite("Backup and restore")
  struct Backups {
    private static let abstains = "does not vote"

    @Test("A validator is backed up under load, restored, and votes again only when it is safe")
    func oneNode() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await network.createBackupKey()
        try await Crowd.with(network) { crowd in
          let work = Task { await crowd.work() }
          defer { work.cancel() }
          let first = try await network.backUp(3)
          try await network.decide("faster", "--set", "heartbeat_ms=1000", begins: 1)
          let second = try await network.backUp(3)
          #expect(second.height > first.height)
          work.cancel()
          await work.value
          try await crowd.finish()
          let checked = try await network.opening(
            3, "check", "--genesis", network.folder.genesis.path, "--json")
          #expect(try checked.json()["block"].text == second.block, "\(checked)")

          let home = network.folder.home(3)
          #expect(try await network.opening(3, "restore", "--home", home.path).status == 1)
          for node in ValidatorNetwork.all { await network.stop(node) }
          let kept = try await network.opening(3, "restore", "--home", home.path)
          #expect(kept.error.contains("is not empty"), "\(kept)")
          try FileManager.default.removeItem(at: network.data(3))
          // As a copy of the home from before its first start would have it.
          try NeverVoted(home: home).write()
          try await network.restore(3)

          try network.launch(3)
          try await network.eventually("alone, it does not vote") {
            try await network.status(3).why.contains(Self.abstains)
          }
          #expect(try await network.status(3).height == UInt64(second.height))
          for node in 0..<3 { try network.launch(node) }
          try await network.eventually("it votes again") {
            try await !network.status(3).why.contains(Self.abstains)
          }
          await network.kill(0)
          try await crowd.print(through: [3])
          try await crowd.check(3)
        }
        #expect(network.dead.isEmpty)
      }
    }

    @Test("After all disks are lost, the chain resumes from the newest of four different backups")
    func allNodes() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await network.createBackupKey()
        var backups: [(height: Int, block: String)] = []
        var saved: [(code: String, number: String)] = []
        // Only the validator that resumes by itself has the newest one.
        for node in ValidatorNetwork.all {
          saved.append(try await network.record("000\(node)"))
          try await network.settle()
          backups.append(try await network.backUp(node))
        }
        #expect(Set(backups.map(\.height)).count == 4)
        let lost = try await network.record("0004")
        for node in ValidatorNetwork.all { await network.kill(node) }
        for node in ValidatorNetwork.all {
          try FileManager.default.removeItem(at: network.data(node))
          try FileManager.default.removeItem(
            at: network.folder.home(node).appending(path: "newest-vote"))
          try await network.restore(node)
        }
        func resume(_ node: Int) async throws -> Outcome {
          try await Programs.yilian(
            "node", "resume", "--home", network.folder.home(node).path, "--block", backups[3].block)
        }
        let early = try await resume(0)
        #expect(early.status == 1 && early.error.contains("let the node catch up"), "\(early)")

        try await network.start()
        try await network.settle()
        #expect(try await network.status(0).height == UInt64(backups[3].height))
        #expect(try await resume(0).error.contains("another process holds it"))
        for node in 0..<3 {
          await network.stop(node)
          let resumed = try await resume(node)
          try #require(resumed.status == 0, "\(resumed)")
          try network.launch(node)
        }

        try await network.eventually("the fourth votes again by itself") {
          try await !network.status(3).why.contains(Self.abstains)
        }
        for (code, number) in saved { try await network.yilian("invoice", "trail", code, number) }
        let gone = try await network.run(["invoice", "show", lost.code, lost.number])
        #expect("\(gone)".contains("its absence is proven"), "\(gone)")
        await network.kill(0)
        try await network.record("0004")
        #expect(network.dead.isEmpty)
      }
    }
  }
}

extension ValidatorNetwork {
  private var backupKey: String { folder.url.appending(path: "backup.key").path }

  func backupFolder(_ node: Int) -> String { folder.url.appending(path: "backup-\(node)").path }

  func createBackupKey() async throws {
    try await Programs.succeed(
      "key", "create", "backup", "--suite", "intl", "--out", backupKey, "--passphrase-file",
      backupKey + ".passphrase")
  }

  /// - Returns: The newest block in the node's backup.
  @discardableResult
  func backUp(_ node: Int) async throws -> (height: Int, block: String) {
    let new = FileManager.default.fileExists(atPath: backupFolder(node)) ? [] : ["--new"]
    let outcome = try await Programs.run(
      Programs.yilian,
      ["node", "backup", "--home", folder.home(node).path, "--to", backupFolder(node)]
        + ["--key", backupKey, "--json"] + new)
    try #require(outcome.status == 0, "\(outcome)")
    let index = try outcome.json()
    return (try #require(index["height"].number), try #require(index["block"].text))
  }

  /// Runs a command that opens the backup of a node.
  func opening(_ node: Int, _ arguments: String...) async throws -> Outcome {
    try await Programs.run(
      Programs.yilian,
      ["node"] + arguments + [
        "--from", backupFolder(node), "--key", backupKey, "--passphrase-file",
        backupKey + ".passphrase",
      ])
  }

  func restore(_ node: Int) async throws {
    let outcome = try await opening(node, "restore", "--home", folder.home(node).path)
    try #require(outcome.status == 0, "\(outcome)")
  }
}
