import Foundation
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// What operators do to a chain that has run for long.
  @Suite("Later years")
  struct Years {
    private func newKey(_ name: String, in network: ValidatorNetwork) async throws -> String {
      let key = network.folder.url.appending(path: "\(name).new.key").path
      try await Programs.succeed(
        "key", "create", name, "--suite", "intl", "--out", key, "--passphrase-file",
        network.folder.passphrase.path)
      return key
    }

    private func wipe(_ node: Int, in network: ValidatorNetwork) async throws {
      await network.stop(node)
      try FileManager.default.removeItem(at: network.data(node))
      try network.launch(node)
    }

    private func isIdle(_ node: Int, in network: ValidatorNetwork) async throws -> Bool {
      try await network.status(node).why.wholeMatch(of: #/idle: [^;]*/#) != nil
    }

    @Test("A decision that counts on a dead validator is refused, when proposed and when voted on")
    func deadValidator() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let add = ["--add-validator", "node-4", try await newKey("node-4", in: network)]
        let governor = ["--as", "finance-governor"]
        let early = try await network.run(["governance", "propose", "early"] + add + governor)
        #expect(early.status == 0 && early.error.contains("tolerates fewer faults"), "\(early)")

        await network.kill(3)
        try await network.eventually("it is missed") { try await network.status(0).reachable == 3 }

        let removal = ["governance", "propose", "other", "--remove-validator", "node-1"]
        let vote = ["governance", "vote", "early", "yes"]
        for command in [["governance", "propose", "late"] + add, vote] {
          let refused = try await network.run(command + governor)
          #expect(refused.status == 1, "\(refused)")
          #expect(
            refused.error.contains("first start node-3 again, repair the line, or"), "\(refused)")
        }
        let two = try await network.run(removal + ["--remove-validator", "node-2"] + governor)
        #expect(two.status == 1 && two.error.contains("gets no votes from node-3"), "\(two)")
        let forced = try await network.run(vote + ["--force"] + governor)
        #expect(forced.status == 0, "\(forced)")
        try await network.decide("gone", "--remove-validator", "node-3", begins: 1, at: [0, 1, 2])
      }
    }

    @Test("Two decisions that would stop the chain together do not both get votes")
    func rivals() async throws {
      try await ValidatorNetwork.with(isolated: false, count: 7) { network in
        try await network.start()
        await network.kill(6)
        try await network.eventually("it is missed") { try await network.status(0).reachable == 6 }
        let governor = ["--as", "finance-governor"]
        for node in ["node-4", "node-5"] {
          let change = ["--replace-validator-key", node, try await newKey(node, in: network)]
          let proposed = try await network.run(["governance", "propose", node] + change + governor)
          #expect(proposed.status == 0, "\(proposed)")
        }

        let first = try await network.run(["governance", "vote", "node-4", "yes"] + governor)
        let second = try await network.run(["governance", "vote", "node-5", "yes"] + governor)

        #expect(first.status == 0, "\(first)")
        #expect(second.status == 1 && second.error.contains("open proposal node-4"), "\(second)")
      }
    }

    @Test("An empty node joins after all its peers have replaced their keys")
    func newKeys() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        for node in 0..<3 {
          let key = try await newKey("node-\(node)", in: network)
          let others = ValidatorNetwork.all.filter { $0 != node }
          try await network.yilian(
            "governance", "propose", "key-\(node)", "--replace-validator-key", "node-\(node)", key,
            "--as", "finance-governor")
          for organisation in ["finance", "insurance", "insurer"] {
            try await network.yilian(
              "governance", "vote", "key-\(node)", "yes", "--as", "\(organisation)-governor")
          }
          try await network.eventually("the key is in force") {
            try await network.status(others[0]).epoch == node + 1
          }
          await network.stop(node)
          try await Programs.succeed(
            "node", "key", "--home", network.folder.home(node).path, "--key", key,
            "--passphrase-file", network.folder.passphrase.path, "--never-voted")
          try network.launch(node)
          try await network.settle()
          try await network.record("000\(node)")
        }

        try await wipe(3, in: network)

        try await network.eventually("it votes again") {
          try await network.status(3).epoch == 3 ? isIdle(3, in: network) : false
        }
        await network.stop(0)
        try await network.record("0004")
      }
    }

    @Test("A node of a long chain votes after a snapshot, and then has every trail and block")
    func history() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let (code, number) = try await network.record("0000")
        try await network.yilian("bench", "--singles", "1", "--clients", "1", "--batched", "34000")
        try await network.settle()

        try await wipe(3, in: network)

        // It gets its vote back after some new blocks.
        try await network.eventually("it votes again", within: .seconds(180)) {
          try await network.yilian("bench", "--singles", "1", "--clients", "1", "--batched", "0")
          return network.logText(3).contains("this node takes part again")
        }
        try await network.eventually("it has a part of the history", within: .seconds(180)) {
          try await network.status(3).why.contains(#/it is fetching it, and has [1-9]/#)
        }
        // An audit needs the log from its beginning, so the first node that is named cannot help.
        _ = try await Programs.yilian(
          "audit", "export", "--member", "auditor", "--from", "2020-01-01", "--purpose", "-",
          "--node", network.urls[3], "--node", network.urls[0], "--genesis",
          network.folder.genesis.path, "--key", network.folder.key(of: "auditor").path,
          "--passphrase-file", network.folder.passphrase.path, "--out",
          network.folder.url.appending(path: "own.audit").path)
        await network.kill(3)
        try network.launch(3)
        try await network.eventually("it has all", within: .seconds(180)) {
          try await isIdle(3, in: network)
        }
        #expect(try await network.status(3).heldFrom == 1)
        let trail = try await Programs.yilian(
          "invoice", "trail", code, number, "--events", "--node", network.urls[3], "--genesis",
          network.folder.genesis.path, "--key", network.folder.key(of: "finance").path,
          "--passphrase-file", network.folder.passphrase.path)
        #expect(trail.output.contains("putBlue"), "\(trail)")
        try await network.createBackupKey()
        try await network.backUp(3)
        let checked = try await network.opening(
          3, "check", "--genesis", network.folder.genesis.path)
        #expect(checked.output.contains("blocks 1 to "), "\(checked)")
        let second = network.data(3).appending(path: "history").path
        #expect(!FileManager.default.fileExists(atPath: second))
      }
    }
  }
}
