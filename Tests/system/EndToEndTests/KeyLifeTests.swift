import Documents
import Foundation
import Glibc
import LedgerClient
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  @Suite("The life of keys")
  struct KeyLife {
    @Test("Under load, a member's key is rotated, archived, suspended and destroyed")
    func member() async throws {
      try await ValidatorNetwork.with(isolated: false) { network in
        try await network.start()
        try await Crowd.with(network) { crowd in
          let work = Task { await crowd.work() }
          do { try await life(network) } catch { Issue.record("\(error)") }
          work.cancel()
          await work.value
          try await crowd.finish()
          try await crowd.check(0)
        }
        #expect(network.dead.isEmpty)
      }
    }

    private func life(_ network: ValidatorNetwork) async throws {
      let (folder, member) = (network.folder, "insurance")
      let passphrase = ["--passphrase-file", folder.passphrase.path]
      let (key, old) = (folder.key(of: member), folder.keys.appending(path: "old.key"))
      func retire(_ arguments: String...) async throws -> Outcome {
        try await network.run(["key"] + arguments + passphrase)
      }
      let used = try await retire("archive", key.path)
      #expect(used.error.contains("the chain has this key for insurance"), "\(used)")
      let validator = folder.home(0).appending(path: "node.key").path
      let voting = try await retire("destroy", validator, "--confirm", "node-0")
      #expect(voting.error.contains("the chain has this key for node-0"), "\(voting)")

      // Times are shown in seconds.
      try await Task.sleep(for: .seconds(1))
      try FileManager.default.moveItem(at: key, to: old)
      try await Programs.succeed(
        "key", "create", member, "--suite", "intl", "--out", key.path, passphrase[0], passphrase[1])
      let early = try await retire("destroy", key.path, "--confirm", member)
      #expect(early.error.contains("has never registered"), "\(early)")
      try await network.decide("rotate", "--replace-member-key", member, key.path, begins: 1)
      let listed = try await network.yilian("key", "list", "--json").json().all
      func registered(_ name: String) throws -> String {
        try #require(listed.first { $0["name"].text == name }?["registered"].text)
      }
      #expect(try registered("node-0") == registered("finance"))
      #expect(try registered("finance") < registered(member))
      let due = try await network.run(["key", "list", "--max-age-days", "30"])
      #expect(due.status == 1 && due.output.contains("rotate soon"), "\(due)")

      let before = try await Programs.yilian("key", "show", old.path, "--json").json()
      let twin = old.appendingPathExtension("link")
      try FileManager.default.linkItem(at: old, to: twin)
      #expect(try await retire("archive", old.path).status == 0)
      let after = try await Programs.yilian("key", "show", old.path, "--json").json()
      #expect(after["sealingKey"].text == before["sealingKey"].text)
      #expect(after["signingKey"].text != before["signingKey"].text)
      #expect(Set(try Files.read(twin)) == [0], "the old bytes are overwritten")

      try await network.decide("leave", "--suspend-member", member, begins: 2)
      #expect(try await retire("destroy", key.path, "--confirm", "finance").status == 1)
      #expect(try await retire("destroy", key.path, "--confirm", member).status == 0)
      #expect(!FileManager.default.fileExists(atPath: key.path))
    }

    @Test("Custodians give a node its lost key back, and a wrong share is named")
    func custodians() async throws {
      try await TestNetwork.with(suite: "sm") { network in
        let key = network.home.appending(path: "node.key").path
        let passphrase = network.folder.passphrase.path
        for out in ["first", "second"] {
          try await Programs.succeed(
            "key", "split", key, "--passphrase-file", passphrase, "--shares", "3", "--threshold",
            "2", "--out", "\(network.path)/\(out)")
        }
        try FileManager.default.removeItem(atPath: key)
        func join(_ shares: String...) async throws -> Outcome {
          try await Programs.run(
            Programs.yilian,
            ["key", "join", "--out", key, "--passphrase-file", passphrase]
              + shares.map { "\(network.path)/\($0).share" })
        }
        let mixed = try await join("first/node-0-1", "second/node-0-2")
        #expect(mixed.error.contains("second/node-0-2.share are not of one split"), "\(mixed)")
        #expect(try await join("first/node-0-1", "first/node-0-1").status == 1)

        let typed = URL(filePath: "\(network.path)/first/node-0-3.share")
        try Files.write(Files.read(typed).replacing([0x0a], with: " \r\n".utf8), to: typed)
        #expect(try await join("first/node-0-3", "first/node-0-1").status == 0)

        try await Programs.succeed("key", "check", key, "--passphrase-file", passphrase)
        let same = try await Programs.yilian(
          "node", "key", "--home", network.home.path, "--key", key, "--passphrase-file", passphrase,
          "--never-voted")
        #expect(same.error.contains("already has this key"), "\(same)")
        try await network.start()
      }
    }

    @Test(
      "A new passphrase is not empty, and reaches the file behind a link, which keeps its owner")
    func passphrase() async throws {
      let folder = FileManager.default.temporaryDirectory.appending(path: "yilian-test-\(UUID())")
      defer { try? FileManager.default.removeItem(at: folder) }
      func path(_ name: String) -> String { folder.appending(path: name).path }
      func change(to new: String) async throws -> Outcome {
        try await Programs.yilian(
          "key", "change-passphrase", path("link"), "--passphrase-file", path("old"),
          "--new-passphrase-file", path(new))
      }
      try await Programs.succeed(
        "key", "create", "a", "--out", path("key"), "--passphrase-file", path("old"))
      try FileManager.default.createSymbolicLink(atPath: path("link"), withDestinationPath: "key")
      let owner = geteuid() == 0 ? 65_534 : Int(geteuid())
      try FileManager.default.setAttributes([.ownerAccountID: owner], ofItemAtPath: path("key"))
      try Files.write([0x0a], to: URL(filePath: path("empty")))

      #expect(try await change(to: "empty").error.contains("is empty"))
      #expect(try await change(to: "new").status == 0)

      try await Programs.succeed("key", "check", path("key"), "--passphrase-file", path("new"))
      let facts = try FileManager.default.attributesOfItem(atPath: path("key"))
      #expect((facts[.ownerAccountID] as? NSNumber)?.intValue == owner)
    }

    @Test("A validator and a member whose keys are in SoftHSM make blocks, record and read")
    func device() async throws {
      try await TestNetwork.with(suite: "nist") { network in
        let token = try await SoftHSM(in: network.folder.url)
        let (node, member) = ("\(network.path)/device-node.key", "\(network.path)/finance.key")
        let create = ["key", "create", "--device", SoftHSM.address, "--passphrase-file", token.pin]
        let national = try await token.yilian(create + ["x", "--out", node])
        #expect(national.error.contains("no keys of suite sm"), "\(national)")
        try await token.succeed(create + ["second", "--suite", "nist", "--out", node])
        try await token.succeed(create + ["finance", "--suite", "nist", "--out", member])
        let wrong = try await token.yilian(
          ["key", "check", node, "--passphrase-file", network.folder.passphrase.path])
        #expect(wrong.error.contains("the passphrase does not open"), "\(wrong)")

        // The only validator hands over to a key in the device.
        try await network.start()
        let chain = ["--dir", network.path]
        try await token.succeed(
          ["governance", "propose", "device", "--as", "finance-governor", "--force"] + chain
            + [
              "--replace-validator-key", "node-0", node, "--replace-member-key", "finance", member,
            ])
        for organisation in ["finance", "insurance", "insurer"] {
          let vote = ["governance", "vote", "device", "yes", "--force"] + chain
          _ = try await token.yilian(vote + ["--as", "\(organisation)-governor"])
        }
        for _ in 0..<1_200 where try await network.connection.status().epoch == 0 {
          try await Task.sleep(for: .milliseconds(50))
        }
        await network.stop()
        try await token.succeed([
          "node", "key", "--home", network.home.path, "--key", node, "--passphrase-file", token.pin,
          "--never-voted",
        ])
        let process = try token.launch(["run", "--home", network.home.path], log: network.log)
        defer { process.send(SIGKILL) }
        _ = try await network.ready()

        let asMember = [
          "--node", network.url, "--genesis", network.folder.genesis.path, "--key", member,
          "--passphrase-file", token.pin,
        ]
        let (file, invoice) = ("\(network.path)/invoice.xml", try Samples.invoice("0000"))
        try Files.write(Samples.bytes("0000"), to: URL(filePath: file))
        try await token.succeed(["invoice", "import", file] + asMember)
        let shown = try await token.succeed(
          ["invoice", "show", invoice.code, invoice.number] + asMember)
        #expect(shown.output.contains(invoice.payer.name), "\(shown)")
        process.send(SIGTERM)
        #expect(await process.status == 0, "\(network.logText)")

        let copy = member + ".copy"
        try FileManager.default.copyItem(atPath: member, toPath: copy)
        let former = [member, "--passphrase-file", token.pin, "--unregistered"]
        try await token.succeed(["key", "archive"] + former)
        try await token.succeed(["key", "check", member, "--passphrase-file", token.pin])
        let stale = try await token.yilian(["key", "check", copy, "--passphrase-file", token.pin])
        #expect(stale.error.contains("does not have the key"), "\(stale)")
        try await token.succeed(["key", "destroy", "--confirm", "finance"] + former)
        let gone = try await token.yilian(["key", "check", copy, "--passphrase-file", token.pin])
        #expect(gone.error.contains("does not open: the device"), "\(gone)")
      }
    }
  }
}

/// A token of SoftHSM in a folder, and the programs with an environment that finds it.
private struct SoftHSM {
  static let address = "pkcs11:token=yilian"
  private static let env = URL(filePath: "/usr/bin/env")

  /// The file with the PIN.
  let pin: String
  private let setting: String

  init(in folder: URL) async throws {
    let (tokens, configuration) = (folder.appending(path: "tokens"), folder.appending(path: "conf"))
    pin = folder.appending(path: "pin").path
    setting = "SOFTHSM2_CONF=\(configuration.path)"
    try FileManager.default.createDirectory(at: tokens, withIntermediateDirectories: true)
    try Files.write(Array("directories.tokendir = \(tokens.path)\n".utf8), to: configuration)
    try Files.write(Array("12345678\n".utf8), to: URL(filePath: pin))
    let made = try await Programs.run(
      Self.env,
      [setting, "softhsm2-util", "--init-token", "--free", "--label", "yilian"]
        + ["--so-pin", "87654321", "--pin", "12345678"])
    try #require(made.status == 0, "\(made)")
  }

  func yilian(_ arguments: [String]) async throws -> Outcome {
    try await Programs.run(Self.env, [setting, Programs.yilian.path] + arguments)
  }

  @discardableResult
  func succeed(_ arguments: [String]) async throws -> Outcome {
    let outcome = try await yilian(arguments)
    try #require(outcome.status == 0, "yilian \(arguments.joined(separator: " ")): \(outcome)")
    return outcome
  }

  func launch(_ arguments: [String], log: URL) throws -> ChildProcess {
    try ChildProcess(Self.env, [setting, Programs.node.path] + arguments, log: log)
  }
}
