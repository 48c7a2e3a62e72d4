import BuiltinContracts
import Cryptography
import Documents
import Foundation
import Glibc
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// What operators do to a node and its files besides starting it.
  @Suite("Operators")
  struct Operators {
    @Test("Commands find a node whose port and certificate were changed in its node.json")
    func changedAddress() async throws {
      try await TestNetwork.with { network in
        var configuration = try NodeConfiguration(home: network.home)
        configuration.apiPort = try freePort()
        configuration.tlsCertificate = "node.pem"
        configuration.tlsKey = "node-tls.key"
        try configuration.write(home: network.home)
        // It names another host than 127.0.0.1, and nobody but this home vouches for it.
        let made = try await Programs.run(
          URL(filePath: "/usr/bin/openssl"),
          [
            "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes",
            "-subj", "/CN=node.example", "-addext", "subjectAltName=DNS:node.example", "-out",
            network.home.appending(path: "node.pem").path, "-keyout",
            network.home.appending(path: "node-tls.key").path,
          ])
        try #require(made.status == 0, "\(made)")
        let started = try await network.yilian("network", "start")
        #expect(started.status == 0, "\(started)\n\(network.logText)")
        #expect(started.output.contains("https://127.0.0.1:\(configuration.apiPort)"))
        let status = try await network.yilian("network", "status", "--json")
        #expect(try status.json()[0]["up"].bool == true, "\(status)")
        let imported = try await network.yilian("invoice", "import", Samples.gbk.path)
        #expect(imported.status == 0, "\(imported)")
      }
    }

    @Test("No archive is put where a node could not start with it; one that was can be corrected")
    func archivePlace() async throws {
      try await TestNetwork.with { network in
        func archive(in folder: URL) async throws -> Outcome {
          try await Programs.yilian(
            "node", "archive", "--home", network.home.path, "--to", folder.path)
        }
        let good = try NodeConfiguration(home: network.home)
        let data = network.home.appending(path: good.data)
        let wrong = [
          network.folder.url.appending(path: "missing/old"), network.folder.genesis, data,
          data.appending(path: "old"),
        ]
        for folder in wrong {
          let refused = try await archive(in: folder)
          #expect(refused.status == 2, "\(refused)")
          #expect(try NodeConfiguration(home: network.home) == good)
          // As somebody may have written it by hand.
          var bad = good
          bad.archive = NodeConfiguration.Archive(folder: folder.path, keepBlocks: 100)
          try bad.write(home: network.home)
          let corrected = try await archive(in: network.folder.url.appending(path: "old"))
          #expect(corrected.status == 0, "\(corrected)")
          try good.write(home: network.home)
        }
        let old = network.folder.url.appending(path: "old")
        #expect(try await archive(in: old).status == 0)
        try await network.start()
        let moved = try await archive(in: network.folder.url.appending(path: "new"))
        #expect(moved.status == 1, "\(moved)")
        #expect(moved.error.contains("has an archive in"), "\(moved)")
      }
    }

    @Test("A running node's log can be emptied or moved away; SIGHUP opens it and ends nobody")
    func rotatedLog() async throws {
      try await TestNetwork.with { network in
        let started = try await network.yilian("network", "start")
        try #require(started.status == 0, "\(started)")
        let pid = try await self.pid(of: network)
        let log = open(network.log.path, O_WRONLY | O_TRUNC)
        close(log)
        try await hangUp(pid, network)
        #expect(!network.logText.contains("\0"), "it goes on where it was before")
        let old = network.home.appending(path: "node.log.1")
        try FileManager.default.moveItem(at: network.log, to: old)
        try await hangUp(pid, network)
        #expect(try await network.connection.status().height > 0)
        #expect(try await self.pid(of: network) == pid)
      }
    }

    /// Sends the signal and waits until the log says so.
    private func hangUp(_ pid: pid_t, _ network: TestNetwork) async throws {
      kill(pid, SIGHUP)
      for _ in 0..<600 where !network.logText.contains("log file reopened") {
        try await Task.sleep(for: .milliseconds(50))
      }
      #expect(network.logText.contains("log file reopened"), "\(network.logText)")
    }

    private func pid(of network: TestNetwork) async throws -> pid_t {
      let text = try String(
        contentsOf: network.home.appending(path: "node.pid"), encoding: .utf8)
      return try #require(pid_t(text.trimmingCharacters(in: .whitespacesAndNewlines)))
    }

    @Test("A log in JSON has one document a line, with what text has")
    func jsonLog() async throws {
      let outcome = try await Programs.run(
        Programs.node, ["run", "--home", "/nonexistent\u{1B}\n", "--log-format", "json"])
      let line = try #require(outcome.error.split(separator: "\n").first)
      let document = JSON(try JSONSerialization.jsonObject(with: Data(line.utf8)))
      #expect(document["level"].text == "critical", "\(outcome)")
      #expect(document["message"].text == "node cannot run", "\(outcome)")
      #expect(document["facts"]["reason"].text?.contains("/nonexistent") == true, "\(outcome)")
    }

    @Test("A start that fails shows the node's own reason")
    func reason() async throws {
      try await TestNetwork.with { network in
        var configuration = try NodeConfiguration(home: network.home)
        configuration.key = "../genesis.json"
        try configuration.write(home: network.home)
        let started = try await network.yilian("network", "start")
        #expect(started.status == 3, "\(started)")
        #expect(
          started.error.contains("restore the file that 'yilian key create' made"), "\(started)")
      }
    }

    @Test("A start names each node that did not start, and what those that are up wait for")
    func severalReasons() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        for node in [1, 2] {
          var configuration = try NodeConfiguration(home: network.folder.home(node))
          configuration.key = "../genesis.json"
          try configuration.write(home: network.folder.home(node))
        }
        let malformed = network.folder.home(3).appending(path: NodeConfiguration.fileName)
        try Files.write(Array("{".utf8), to: malformed)
        let started = try await network.run(["network", "start"])
        let stopped = try await network.run(["network", "stop"])
        #expect(started.status == 2, "\(started)")
        for node in [1, 2] {
          #expect(started.error.contains("yilian: node-\(node) did not start"), "\(started)")
        }
        #expect(started.error.contains("yilian: \(malformed.path) is malformed"), "\(started)")
        // It is up, and a chain of four needs two more.
        #expect(started.output.contains("node-0 is up at \(network.urls[0]): "), "\(started)")
        #expect(started.output.contains("(not linked)"), "\(started)")
        #expect(stopped.output.contains("node-0 stopped"), "\(stopped)")
      }
    }

    @Test("A start of a copied network says that nobody votes, and what people can do")
    func copiedNetwork() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        try await network.yilian("invoice", "import", Samples.gbk.path).expectSuccess()
        await network.stop()
        let copy = network.folder.url.deletingLastPathComponent()
          .appending(path: "yilian-copy-\(UUID().uuidString)", directoryHint: .isDirectory)
        defer { try? FileManager.default.removeItem(at: copy) }
        try FileManager.default.copyItem(at: network.folder.url, to: copy)
        let started = try await Programs.yilian("network", "start", "--dir", copy.path)
        _ = try await Programs.yilian("network", "stop", "--dir", copy.path)
        #expect(started.status == 0, "\(started)")
        #expect(
          started.output.contains(": does not vote, as its data may be older"), "\(started)")
        #expect(started.output.contains("never-voted in the home of node-0"), "\(started)")
      }
    }

    @Test("Members are not asked to wait for a validator that nobody runs, unless they insist")
    func absentValidator() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let key = network.folder.url.appending(path: "second.key").path
        try await Programs.succeed(
          "key", "create", "second", "--suite", "intl", "--out", key, "--passphrase-file",
          network.folder.passphrase.path)
        let add = ["--add-validator", "second", key]
        let governor = ["--as", "finance-governor"]
        let refused = try await network.run(["governance", "propose", "grow"] + add + governor)
        #expect(refused.status == 1, "\(refused)")
        #expect(refused.error.contains("2 of 2 validators must vote"), "\(refused)")
        let forced = try await network.run(
          ["governance", "propose", "grow", "--force"] + add + governor)
        #expect(forced.status == 0, "\(forced)")
        #expect(forced.error.contains("warning: "), "\(forced)")
        let vote = try await network.run(["governance", "vote", "grow", "yes"] + governor)
        #expect(vote.status == 1, "\(vote)")
        let against = try await network.run(["governance", "vote", "grow", "no"] + governor)
        #expect(against.status == 0, "\(against)")
      }
    }

    @Test("A transaction without an answer is kept and submitted again, not a second one")
    func lostAnswer() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        try await network.yilian("invoice", "import", Samples.gbk.path).expectSuccess()
        let invoice = try InvoiceParser().parse(Samples.bytes("0002", in: Samples.gbk))
        // As a command leaves it that was ended while it waited.
        let ledger = network.ledger
        var print = InvoicePrint()
        print.code = invoice.code
        print.number = invoice.number
        let transaction = try ledger.sign(
          [ledger.prepare("print", print).call], validUntil: 10_000,
          by: network.identity("finance"))
        let id = transaction.id.hex
        let file = network.folder.outbox.appending(path: "\(id).transaction")
        try Files.write(transaction.encoded(), to: file)

        let listed = try await network.yilian("transaction", "show")
        #expect(listed.output.contains(id), "\(listed)")
        let unknown = try await network.yilian("transaction", "show", id)
        #expect(unknown.status == 1, "\(unknown)")
        #expect(unknown.error.contains("yilian transaction resume \(id)"), "\(unknown)")
        for _ in 0..<2 {
          try Files.write(transaction.encoded(), to: file)
          let resumed = try await network.yilian("transaction", "resume", id)
          #expect(resumed.status == 0, "\(resumed)")
          #expect(!FileManager.default.fileExists(atPath: file.path))
        }
        let shown = try await network.yilian("transaction", "show", id, "--json")
        #expect(try shown.json()[0]["method"].text == "print", "\(shown)")
        let view = try await network.yilian(
          "invoice", "show", invoice.code, invoice.number, "--json")
        #expect(try view.json()["prints"].number == 1, "\(view)")
      }
    }

    @Test("An observer that is cut off says since when no block comes, and whom it cannot reach")
    func cutOffObserver() async throws {
      try await ValidatorNetwork.with(isolated: false, count: 1, observers: 1) { network in
        try await network.start()
        let home = network.folder.home(of: "observer-0")
        let observer = try ChildProcess(
          Programs.node, ["run", "--home", home.path], log: home.appending(path: "node.log"))
        let connection = try NodeConnection(
          url: NodeConfiguration(home: home).apiURL, timeout: .seconds(5))
        var failure: (any Error)?
        do {
          try await network.eventually("the observer follows") {
            try await connection.status().height > 0
          }
          await network.kill(0)
          try await network.eventually("it says that it is cut off") {
            try await connection.status().why.hasPrefix("no new block for ")
          }
          try await network.eventually("it is not ready, for the same reason") {
            try await connection.obstacle(within: .seconds(5)).contains("no link to node-0")
          }
        } catch {
          failure = error
        }
        observer.send(SIGTERM)
        #expect(await observer.status == 0)
        await connection.close()
        if let failure { throw failure }
      }
    }

    @Test("A command that waits for a quorum says so; logs tell of its loss and return once")
    func lostQuorum() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        let (code, number) = try await network.record("0010")
        await network.kill(2)
        await network.kill(3)
        try await network.eventually("the loss is logged") {
          network.logText(0).contains("no quorum")
        }
        async let printed = network.run(["invoice", "print", code, number, "--as", "finance"])
        try await network.eventually("the transaction waits") {
          try await network.status(0).poolTransactions + network.status(0).batches > 0
        }
        try await Task.sleep(for: .seconds(4))
        try network.launch(2)
        try network.launch(3)
        let outcome = try await printed
        #expect(outcome.status == 0, "\(outcome)")
        #expect(outcome.error.contains(" waits: "), "\(outcome)")
        #expect(outcome.error.contains("node-2"), "\(outcome)")
        try await network.eventually("the return is logged") {
          network.logText(0).contains("quorum regained")
        }
        #expect(network.logText(0).components(separatedBy: "no quorum").count == 2)
      }
    }
  }
}

extension Outcome {
  fileprivate func expectSuccess() throws { try #require(status == 0, "\(self)") }
}
