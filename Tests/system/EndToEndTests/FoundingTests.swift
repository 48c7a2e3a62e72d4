import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  /// Organisations that trust nobody with their keys.
  @Suite("Founding")
  struct Founding {
    private static let founders = ["finance", "insurance", "insurer", "audit"]

    @Test("Four organisations found a chain, each with its own keys, and record an invoice on it")
    func found() async throws {
      let folder = FileManager.default.temporaryDirectory
        .appending(path: "yilian-found-\(UUID().uuidString)", directoryHint: .isDirectory)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(at: folder) }
      func path(_ name: String) -> String { folder.appending(path: name).path }
      let port = try ValidatorNetwork.basePort()
      for (index, founder) in Self.founders.enumerated() {
        try Files.write(Array(participants(founder).utf8), to: URL(filePath: path("\(founder).in")))
        try await Programs.succeed(
          "found", "part", "--dir", path(founder), "--participants", path("\(founder).in"),
          "--out", path("\(founder).json"), "--host", "127.0.0.1", "--suite", "intl",
          "--base-port", "\(port + index)")
      }

      var ids: Set<String> = []
      for (index, founder) in Self.founders.enumerated() {
        // In whatever order the files came.
        let parts = (Self.founders[index...] + Self.founders[..<index]).map { path("\($0).json") }
        let merged = try await Programs.run(
          Programs.yilian,
          ["found", "merge"] + parts + ["--name", "joint", "--dir", path(founder)])
        try #require(merged.status == 0, "\(merged)")
        let line = merged.output.split(separator: "\n").first { $0.hasPrefix("chain id ") }
        ids.insert(String(try #require(line)))
      }
      #expect(ids.count == 1)

      var failure: (any Error)?
      do {
        try await withThrowingTaskGroup(of: Void.self) { group in
          for founder in Self.founders {
            group.addTask { try await Programs.succeed("network", "start", "--dir", path(founder)) }
          }
          try await group.waitForAll()
        }
        try await decideIndexKey(path)
        try await Programs.succeed(
          "invoice", "import", Samples.invoices.path, "--dir", path("finance"))
      } catch {
        failure = error
      }
      for founder in Self.founders {
        _ = try await Programs.yilian("network", "stop", "--dir", path(founder))
      }
      if let failure { throw failure }
    }

    /// The chain begins without an index key: the organisations decide who gets it.
    private func decideIndexKey(_ path: (String) -> String) async throws {
      try await Programs.succeed(
        "governance", "propose", "keeper", "--new-index-key", "--give-index-key", "finance",
        "--dir", path("finance"), "--as", "finance-governor")
      for founder in Self.founders.prefix(3) {
        try await Programs.succeed(
          "governance", "vote", "keeper", "yes", "--dir", path(founder), "--as",
          "\(founder)-governor")
      }
      for _ in 0..<200 {
        let shown = try await Programs.yilian(
          "governance", "show", "keeper", "--dir", path("finance"))
        if shown.output.contains("applied") { return }
        try await Task.sleep(for: .milliseconds(100))
      }
      Issue.record("the decision did not take effect")
    }

    private func participants(_ founder: String) -> String {
      let role = founder == "finance" ? "issuer" : "reimburser"
      return """
        {"organisations": [{"id": "\(founder)-office", "name": "\(founder)", "region": ""}],
         "members": [
           {"id": "\(founder)", "organisation": "\(founder)-office", "roles": ["\(role)"],
            "region": "", "indexKey": true},
           {"id": "\(founder)-governor", "organisation": "\(founder)-office",
            "roles": ["governor"], "region": "", "indexKey": false}]}
        """
    }

    @Test("A part that somebody altered is refused, and so is a chain on which nobody can vote")
    func altered() async throws {
      let folder = FileManager.default.temporaryDirectory
        .appending(path: "yilian-part-\(UUID().uuidString)", directoryHint: .isDirectory)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(at: folder) }
      let (home, part) = (folder.appending(path: "a").path, folder.appending(path: "a.json"))
      let participants = folder.appending(path: "a.in")
      try Files.write(Array(self.participants("finance").utf8), to: participants)
      try await Programs.succeed(
        "found", "part", "--dir", home, "--participants", participants.path, "--out", part.path,
        "--host", "127.0.0.1", "--suite", "intl")
      let text = String(decoding: try Files.read(part), as: UTF8.self)
      let other = text.replacingOccurrences(of: "\"governor\"", with: "\"issuer\"")
      try #require(other != text)
      try Files.write(Array(other.utf8), to: part)

      let merged = try await Programs.yilian(
        "found", "merge", part.path, "--name", "joint", "--dir", home)

      #expect(merged.status == 1)
      #expect(merged.error.contains("differs from what its founder signed"), "\(merged)")

      let misspelt = self.participants("finance").replacing("\"governor\"", with: "\"governer\"")
      try Files.write(Array(misspelt.utf8), to: participants)
      try await Programs.succeed(
        "found", "part", "--dir", home + "2", "--participants", participants.path, "--out",
        part.path + "2", "--host", "127.0.0.1", "--suite", "intl")
      let mute = try await Programs.yilian(
        "found", "merge", part.path + "2", "--name", "joint", "--dir", home + "2")
      #expect(mute.error.contains("only 0 of 1 organisations"), "\(mute)")
    }

    @Test("Founding overwrites neither another founder's part nor a chain that is there")
    func overwriting() async throws {
      let folder = FileManager.default.temporaryDirectory
        .appending(path: "yilian-again-\(UUID().uuidString)", directoryHint: .isDirectory)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(at: folder) }
      func path(_ name: String) -> String { folder.appending(path: name).path }
      try Files.write(Array(participants("finance").utf8), to: URL(filePath: path("in")))
      func part(_ home: String) async throws -> Outcome {
        try await Programs.yilian(
          "found", "part", "--dir", path(home), "--participants", path("in"), "--out",
          path("part"), "--host", "127.0.0.1", "--suite", "intl", "--base-port",
          "\(try ValidatorNetwork.basePort())")
      }
      func merge(_ name: String) async throws -> Outcome {
        try await Programs.yilian(
          "found", "merge", path("part"), "--name", name, "--dir", path("a"))
      }
      let first = try await part("a")
      try #require(first.status == 0, "\(first)")
      let bytes = try Files.read(URL(filePath: path("part")))
      let second = try await part("b")
      #expect(second.status == 2, "\(second)")
      #expect(try Files.read(URL(filePath: path("part"))) == bytes)

      #expect(try await merge("joint").status == 0)
      #expect(try await merge("joint").status == 0, "the same again does no harm")
      let renamed = try await merge("other")
      #expect(renamed.status == 1, "\(renamed)")
      #expect(renamed.error.contains("is of another chain"), "\(renamed)")

      let started = try await Programs.yilian("network", "start", "--dir", path("a"))
      _ = try await Programs.yilian("network", "stop", "--dir", path("a"))
      #expect(started.status == 0, "\(started)")
      try FileManager.default.removeItem(atPath: path("a/genesis.json"))
      let running = try await merge("other")
      #expect(running.status == 1, "\(running)")
      #expect(running.error.contains("has run already"), "\(running)")
      #expect(!FileManager.default.fileExists(atPath: path("a/genesis.json")))
    }

    @Test("No founder brings a governor or a range of invoices for another one's organisation")
    func foreign() async throws {
      let folder = FileManager.default.temporaryDirectory
        .appending(path: "yilian-part-\(UUID().uuidString)", directoryHint: .isDirectory)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(at: folder) }
      func path(_ name: String) -> String { folder.appending(path: name).path }
      let rival = participants("insurer")
      let ofFinance = #""organisation": "finance-office""#
      let governor = rival.replacingOccurrences(
        of: #""insurer-governor", "organisation": "insurer-office""#,
        with: #""insurer-governor", \#(ofFinance)"#)
      let range = rival.replacingOccurrences(
        of: #""members""#, with: #""registers": [{"prefix": "9", \#(ofFinance)}], "members""#)
      let texts = ["honest": participants("finance"), "governor": governor, "range": range]
      for (name, text) in texts {
        try #require(name == "honest" || text != rival)
        try Files.write(Array(text.utf8), to: URL(filePath: path("\(name).in")))
        try await Programs.succeed(
          "found", "part", "--dir", path(name), "--participants", path("\(name).in"), "--out",
          path("\(name).json"), "--host", "127.0.0.1", "--suite", "intl")
      }
      for name in ["governor", "range"] {
        let merged = try await Programs.yilian(
          "found", "merge", path("honest.json"), path("\(name).json"), "--name", "joint", "--dir",
          path("honest"))
        #expect(merged.status == 1, "\(merged)")
        #expect(merged.error.contains("names finance-office, which is not its own"), "\(merged)")
      }
    }
  }

  /// Who comes later, or with another key, works as the others do.
  @Suite("New members and keys")
  struct NewMembers {
    @Test("An issuer that joined later, and then one with new keys, records and reads invoices")
    func keys() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let dir = network.folder.url
        let passphrase = network.folder.passphrase.path
        func path(_ name: String) -> String { dir.appending(path: name).path }
        for name in ["clinic", "new"] {
          try await Programs.succeed(
            "key", "create", name == "new" ? "finance" : name, "--suite", "intl", "--out",
            path("\(name).key"), "--passphrase-file", passphrase)
        }
        let clinic = """
          {"organisation": "finance-bureau", "roles": ["issuer"], "key": "clinic.key",
           "indexKey": true}
          """
        try Files.write(Array(clinic.utf8), to: dir.appending(path: "clinic.json"))
        let file = path("one.xml")
        try Files.write(Samples.blue(number: 1).file, to: URL(filePath: file))
        try await Programs.succeed("invoice", "import", file, "--dir", dir.path)

        try await decide(
          "join",
          ["--add-member", path("clinic.json"), "--replace-member-key", "finance"]
            + [path("new.key")], network)
        let keys = network.folder.keys
        try FileManager.default.moveItem(
          at: network.folder.key(of: "finance"),
          to: keys.appending(path: "finance.former-1.key"))
        try FileManager.default.moveItem(
          at: URL(filePath: path("new.key")), to: network.folder.key(of: "finance"))

        let second = path("two.xml")
        try Files.write(Samples.blue(number: 2).file, to: URL(filePath: second))
        let url = try #require(try network.folder.firstNodes().nodes.first).url
        try await Programs.succeed(
          "invoice", "import", second, "--node", url, "--genesis", network.folder.genesis.path,
          "--key", path("clinic.key"), "--passphrase-file", passphrase)
        // Its key was replaced after the invoice was sealed to it.
        let shown = try await Programs.yilian(
          "invoice", "show", Samples.code, Samples.number(1), "--dir", dir.path, "--as", "finance")
        #expect(shown.status == 0, "\(shown)")
        try Files.write(Samples.blue(number: 3).file, to: URL(filePath: second))
        try await Programs.succeed("invoice", "import", second, "--dir", dir.path)
      }
    }

    @Test("A wrong invoice is annulled by joint decision, and its number recorded anew")
    func annulment() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let dir = network.folder.url.path
        let file = network.folder.url.appending(path: "one.xml")
        try Files.write(Samples.blue(number: 1).file, to: file)
        try await Programs.succeed("invoice", "import", file.path, "--dir", dir)

        try await Programs.succeed(
          "invoice", "annul", Samples.code, Samples.number(1), "--dir", dir)

        let gone = try await Programs.yilian(
          "invoice", "post", Samples.code, Samples.number(1), "--dir", dir, "--as", "insurance",
          "--amount", "0.01", "--posting", "V1")
        #expect(gone.status == 1)
        #expect(gone.error.contains("record.not_found"), "\(gone)")
        try await Programs.succeed("invoice", "import", file.path, "--dir", dir)
        let registers = try await Programs.yilian("register", "list", "--dir", dir)
        #expect(registers.output.contains("finance-bureau"), "\(registers)")
      }
    }

    /// Proposes and votes as every governor whose key is in the folder.
    private func decide(
      _ id: String, _ changes: [String], _ network: borrowing TestNetwork
    ) async throws {
      let dir = ["--dir", network.folder.url.path]
      let proposed = try await Programs.run(
        Programs.yilian,
        ["governance", "propose", id] + changes + dir + ["--as", "finance-governor"])
      try #require(proposed.status == 0, "\(proposed)")
      for governor in ["finance", "insurance", "insurer"] {
        let vote = try await Programs.run(
          Programs.yilian,
          ["governance", "vote", id, "yes"] + dir + ["--as", "\(governor)-governor"])
        try #require(vote.status == 0, "\(vote)")
      }
      for _ in 0..<200 {
        let shown = try await Programs.run(
          Programs.yilian, ["governance", "show", id] + dir)
        if shown.output.contains("applied") { return }
        try await Task.sleep(for: .milliseconds(100))
      }
      Issue.record("\(id) did not take effect")
    }
  }
}
