import Documents
import Foundation
import LedgerClient
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  @Suite("An archive for old blocks")
  struct Archive {
    @Test("Old content moves to another folder, and is served from there as long as that is there")
    func moves() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let (code, number) = try await network.record("0000")
        let document = network.folder.url.appending(path: "policy.txt")
        try Files.write(Array("the policy".utf8), to: document)
        try await network.yilian(
          "publication", "publish", "460000:P1", "--sort", "policy", "--title", "P", "--from",
          "20260101", "--file", document.path)
        // The newest 256 records stay, and the newest 100 blocks.
        try await network.yilian("bench", "--singles", "400", "--clients", "1", "--batched", "0")
        let home = network.folder.home(3)
        await network.stop(3)
        try await Programs.succeed(
          "node", "archive", "--home", home.path, "--to",
          network.folder.url.appending(path: "old").path, "--keep-blocks", "100")

        try network.launch(3)

        try await network.eventually("it has moved old blocks") {
          try await network.status(3).archivedTo > 0
        }
        let url = try network.folder.firstNodes().nodes[3].url
        let trail = [
          "invoice", "trail", code, number, "--node", url, "--genesis", network.folder.genesis.path,
          "--key", network.folder.key(of: "auditor").path,
          "--passphrase-file", network.folder.passphrase.path,
        ]
        let served = try await Programs.run(Programs.yilian, trail)
        #expect(served.status == 0, "\(served)")
        try await network.createBackupKey()
        try await network.backUp(3)
        let checked = try await network.opening(
          3, "check", "--genesis", network.folder.genesis.path)
        #expect(checked.output.contains("blocks 1 to "), "the backup has the archive: \(checked)")

        await network.stop(3)
        try await isMissed(network.folder.url.appending(path: "old"), by: home)
        var configuration = try NodeConfiguration(home: home)
        configuration.archive = nil
        try configuration.write(home: home)
        try network.launch(3)

        try await network.eventually("it says from where on it holds the ledger") {
          try await network.status(3).heldFrom > 1
        }
        let missed = try await Programs.run(Programs.yilian, trail)
        #expect(missed.error.contains("holds the ledger from height"), "\(missed)")
        // The values are here; what they name is with other nodes.
        let files = network.folder.url.appending(path: "files").path
        for contents in [
          ["invoice", "show", code, number, "--key", network.folder.key(of: "finance").path],
          [
            "publication", "show", "460000:P1", "--files", files, "--key",
            network.folder.key(of: "insurance").path,
          ],
        ] {
          let asked =
            contents + [
              "--genesis", network.folder.genesis.path, "--passphrase-file",
              network.folder.passphrase.path, "--node", url,
            ]
          let alone = try await Programs.run(Programs.yilian, asked)
          #expect(alone.error.contains("ledger.not_held: "), "\(alone)")
          let together = try await Programs.run(
            Programs.yilian, asked + ["--node", network.urls[0]])
          #expect(together.status == 0, "\(together)")
        }
      }
    }

    /// Where the archive's disk is not mounted, its folder is there and empty, or is not there.
    private func isMissed(_ archive: URL, by home: URL) async throws {
      let away = archive.appendingPathExtension("away")
      try FileManager.default.moveItem(at: archive, to: away)
      for isMountPoint in [false, true] {
        if isMountPoint {
          try FileManager.default.createDirectory(at: archive, withIntermediateDirectories: false)
        }
        let refused = try await Programs.run(Programs.node, ["run", "--home", home.path])
        #expect(refused.status == 1, "\(refused)")
        #expect(refused.error.contains("mount its disk, or take 'archive' out of"), "\(refused)")
        #expect(!refused.error.contains("data directory"), "\(refused)")
        let left = try? FileManager.default.contentsOfDirectory(atPath: archive.path)
        #expect(left == (isMountPoint ? [] : nil), "an archive began where none should be")
      }
      try FileManager.default.removeItem(at: archive)
      try FileManager.default.moveItem(at: away, to: archive)
    }
  }

  /// Nodes that begin without blocks.
  @Suite("Rebuilding a node")
  struct Snapshot {
    @Test("Nodes that get new disks in turn keep every file and trail")
    func rebuiltInTurn() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let (code, number) = try await network.record("0000")
        try await network.yilian("bench", "--singles", "1300", "--clients", "1", "--batched", "0")
        #expect(try await network.status(0).height > 1_000)
        // A stored file may still ask for a snapshot.
        let file = network.folder.home(0).appending(path: NodeConfiguration.fileName)
        try Files.write(
          Array(#"{"snapshotDistance": 2,"#.utf8) + Files.read(file).dropFirst(), to: file)

        for node in ValidatorNetwork.all {
          await network.stop(node)
          try FileManager.default.removeItem(at: network.data(node))
          try network.launch(node)
          try await network.eventually("node \(node) votes again", within: .seconds(150)) {
            let status = try await network.status(node)
            return status.height > 1_000 && status.why.wholeMatch(of: #/idle: [^;]*/#) != nil
          }
          #expect(try await network.status(node).heldFrom == 1)
        }

        let original = network.folder.url.appending(path: "original.xml")
        try await network.yilian(
          "invoice", "show", code, number, "--as", "finance", "--original", original.path)
        #expect(try Files.read(original) == Samples.bytes("0000"))
        let trail = try await network.yilian("invoice", "trail", code, number, "--events")
        #expect(trail.output.contains("putBlue"), "\(trail)")
      }
    }

    /// Moves the oldest blocks of these nodes to archives, and starts the nodes without those.
    private func loseHistory(of nodes: [Int], in network: ValidatorNetwork) async throws {
      // The newest 256 records stay, and the newest 100 blocks.
      try await network.yilian("bench", "--singles", "400", "--clients", "1", "--batched", "0")
      for node in nodes {
        let home = network.folder.home(node)
        var configuration = try NodeConfiguration(home: home)
        for archive in [NodeConfiguration.Archive(folder: "old", keepBlocks: 100), nil] {
          await network.stop(node)
          configuration.archive = archive
          try configuration.write(home: home)
          try network.launch(node)
          try await network.eventually("node \(node) has moved or lost old blocks") {
            let status = try await network.status(node)
            return archive == nil ? status.heldFrom > 1 : status.archivedTo > 0
          }
        }
      }
    }

    @Test("A chain whose oldest blocks no node has is upgraded, and guesses no publication")
    func upgrades() async throws {
      try await ValidatorNetwork.with(isolated: false, options: ["--rules-version", "2"]) {
        network in
        try await network.start()
        try await loseHistory(of: [0, 1, 2, 3], in: network)
        #expect(try await network.yilian("network", "status").output.contains("chain upgrade"))
        try await network.yilian("chain", "upgrade")
        #expect(try await !network.yilian("network", "status").output.contains("chain upgrade"))

        // Nothing lists the publications from before the loss, so the clerk must name them.
        let (code, number) = try await network.record("0011")
        let person = try #require(try Samples.invoice("0011").payer.identifier)
        let table = network.folder.url.appending(path: "claim.csv")
        let row = "460000:C1,\(person),零星报销,310,2025-10-09,292.90,100,\(code):\(number)"
        try Files.write(Array("受理单号,身份证号,业务类别,险种,申请日期,费用总额,申请金额,票据\n\(row)\n".utf8), to: table)
        try await network.yilian(
          "invoice", "authorise", code, number, "--grantee", "insurance", "--as", "finance")
        try await network.yilian("claim", "import", table.path)
        try await network.yilian("claim", "accept", "460000:C1")
        let assessed = try await network.run(["claim", "assess", "460000:C1"])
        #expect(assessed.error.contains("claim.lost_publications"), "\(assessed)")
      }
    }

    @Test("A month's claim and a new desk never take a part of the log for the whole")
    func partOfTheLog() async throws {
      try await ValidatorNetwork.with(isolated: false, options: ["--desks", "insurance"]) {
        network in
        try await network.start()
        let settlements = network.folder.url.appending(path: "settlements.jsonl")
        for number in 1...2 {
          let line = """
            {"name": "460100:S\(number)", "facts": {"carePlace": "460100", "date": 20250910, \
            "enrolmentPlace": "460100", "institution": "H1", "institutionName": "示例医院", \
            "insurance": "310", "totalFen": 10000, "pooledFen": 6000, "cashFen": 4000}}
            """
          try Files.write(Array(line.utf8), to: settlements)
          try await network.yilian("settlement", "import", settlements.path)
          if number == 1 { try await loseHistory(of: [3], in: network) }
        }
        let claim = [
          "month", "claim", "202509", "--place", "460000", "--json", "--node", network.urls[3],
          "--genesis", network.folder.genesis.path, "--key",
          network.folder.key(of: "insurance").path, "--passphrase-file",
          network.folder.passphrase.path,
        ]

        let alone = try await Programs.run(Programs.yilian, claim)
        #expect(alone.status != 0 && alone.error.contains("ledger.not_held"), "\(alone)")

        let part = try await newDesk(on: [3], in: network, until: "desk.projection_stopped")
        #expect(!part.contains("460100:S2"), "\(part)")
        let whole = try await newDesk(on: [3, 0], in: network, until: "460100:S2")
        #expect(whole.contains("460100:S1"), "\(whole)")
      }
    }

    /// Runs the desk on these nodes, and asks it for all settlements until it says something.
    private func newDesk(
      on nodes: [Int], in network: ValidatorNetwork, until words: String
    ) async throws -> String {
      let home = network.folder.url.appending(path: "desk-insurance")
      let file = home.appending(path: "desk.json")
      var settings = try #require(
        try JSONSerialization.jsonObject(with: Data(contentsOf: file)) as? [String: Any])
      settings["nodes"] = nodes.map { network.urls[$0] }
      try JSONSerialization.data(withJSONObject: settings).write(to: file)
      let port = try #require(settings["port"] as? Int)
      let token = try String(contentsOf: home.appending(path: "first-token"), encoding: .utf8)
      let question = [
        "-s", "--oauth2-bearer", token.trimmingCharacters(in: .newlines),
        "http://127.0.0.1:\(port)/v1/settlement",
      ]
      let desk = try ChildProcess(
        Programs.desk, ["run", "--home", home.path], log: home.appending(path: "desk.log"))
      defer { desk.send(SIGKILL) }
      var answer = ""
      try await network.eventually("the desk says \(words)") {
        answer = try await Programs.run(URL(filePath: "/usr/bin/curl"), question).output
        return answer.contains(words)
      }
      desk.send(SIGTERM)
      _ = await desk.status
      return answer
    }

    @Test("Where no peer has the oldest blocks, a validator takes a snapshot, votes, and says so")
    func joins() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await loseHistory(of: [0, 1, 2], in: network)
        let (code, number) = try await network.record("0000")
        for sample in ["0001", "0002", "0003"] { try await network.record(sample) }
        await network.stop(3)
        try FileManager.default.removeItem(at: network.data(3))

        try network.launch(3)

        try await network.eventually("it has taken over a state") {
          network.logText(3).contains("joined: this node holds the ledger from")
        }
        let heldFrom = try await network.status(3).heldFrom
        #expect(heldFrom > 2)
        let lack = "lacks the history before block \(heldFrom)"
        try await network.eventually("it has found that no peer has the history") {
          try await network.yilian("network", "status", "--why").output
            .contains(#/node-3: .*lacks the history before block \d+: restore a backup/#)
        }
        #expect(try await network.status(3).why.contains(lack))
        let status = try await network.yilian("network", "status")
        #expect(status.output.contains("node node-3 \(lack)"), "\(status)")
        let check = try await network.run(["network", "check"])
        #expect(check.output.contains("UNMET  node node-3 \(lack)"), "\(check)")
        try await network.eventually("it votes again") {
          try await !network.status(3).why.contains("does not vote")
        }
        // Without its vote there is no quorum now.
        await network.stop(2)
        try await network.record("0004")
        // The value is proven by this node, the history by another one.
        let url = try network.folder.firstNodes().nodes[3].url
        let asked = [
          code, number, "--node", url, "--genesis", network.folder.genesis.path,
          "--key", network.folder.key(of: "finance").path,
          "--passphrase-file", network.folder.passphrase.path,
        ]
        let shown = try await Programs.run(Programs.yilian, ["invoice", "show", "--facts"] + asked)
        #expect(shown.status == 0, "\(shown)")
        let trail = try await Programs.run(Programs.yilian, ["invoice", "trail"] + asked)
        #expect(trail.error.contains("holds the ledger from height"), "\(trail)")
        try await network.yilian("invoice", "trail", code, number)
        #expect(network.dead.isEmpty)
      }
    }
  }
}
