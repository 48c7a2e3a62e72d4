import BuiltinContracts
import Cryptography
import ForeignChains
import ForeignNodes
import Foundation
import GatewayKit
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import TestSupport
import Testing
import Wire

extension EndToEnd {
  /// A real node and router, joined by commands with Fabric and FISCO BCOS in memory.
  @Suite("Foreign chains")
  struct ForeignChainStories {
    private static let blue = ["46060225", "9581498847"]
    private static let other = ["46060125", "0719279514"]

    @Test("Records come with evidence, postings go back once, and a lying gateway is found out")
    func story() async throws {
      try await ForeignWorld.with { world in
        try await collected(world)
        try await posted(world)
        try await saved(world)
        try await sealed(world)
        try await atDesk(world)
        try await forwarded(world)
        try await adoptedWhileRead(world)
        try await disputed(world)
        try await setAside(world)
      }
    }

    @Test("Under version 2, the programs keep a reversal and count other units' postings")
    func olderRules() async throws {
      try await ForeignWorld.with(rules: 2) { world in
        for name in [
          "0000-blue-46060225-9581498847", "0002-blue-46060225-5827368515",
          "0009-red-46060225-8460211552",
        ] {
          let file = try ForeignWorld.fixture("invoices/\(name).xml")
          try world.fabric.record(name, ForeignValue.fields(["file": .bytes(file)]).json)
        }
        let reversed = ["46060225", "5827368515"]
        for (number, yuan) in [(reversed[1], "0.00"), (Self.blue[1], "948.00")] {
          let status =
            #"{"code": "46060225", "number": "\#(number)", "prints": 1, "posted": "\#(yuan)"}"#
          try world.fabric.record(number, Array(status.utf8), event: "Changed")
        }
        _ = try await world.invoice(Self.blue) { $0.prints == 1 }
        #expect(try await world.invoice(reversed) { _ in true }.status == .reversed)
        let options = "--amount 1.00 --posting P1 --channel fabric --to x --as insurance"
        let post = try await world.run(
          ["invoice", "post"] + Self.blue + options.components(separatedBy: " "))
        #expect(post.status == 1 && post.error.contains("invoice.exceeds_remaining"), "\(post)")
        let unlock = try await world.run(
          ["invoice", "unlock"] + Self.blue + options.components(separatedBy: " ").dropFirst(4))
        #expect(unlock.status == 1 && unlock.error.contains("invoice.not_locked"), "\(unlock)")
      }
    }

    /// A blue invoice cannot be read at first. Its red one comes, and must not be lost.
    private func setAside(_ world: ForeignWorld) async throws {
      func router(_ words: String...) async throws -> Outcome {
        let folder = world.network.url.deletingLastPathComponent().path
        return try await Programs.run(Programs.yilian, ["router"] + words + ["--dir", folder])
      }
      let blue = try ForeignWorld.fixture("invoices/0002-blue-46060225-5827368515.xml")
      let red = try ForeignWorld.fixture("invoices/0009-red-46060225-8460211552.xml")
      for (key, file) in [("blue", Array(blue.prefix(600))), ("red", red)] {
        try world.fabric.record(key, ForeignValue.fields(["file": .bytes(file)]).json)
      }
      let shown = try await world.waiting {
        let status = try await router("status", "--why").output
        return status.contains("2 set aside") ? status : nil
      }
      #expect(shown.contains("the file is not an invoice") && shown.contains("blue_not_found"))
      try world.fabric.record("blue", ForeignValue.fields(["file": .bytes(blue)]).json, event: "No")
      let retried = try await router("retry")
      #expect(retried.status == 0 && retried.output.contains("set aside: 2"), "\(retried)")
      _ = try await world.invoice(["46060225", "5827368515"]) { $0.status == .reversed }
      _ = try await world.waiting {
        try await router("status", "--why").output.contains("set aside") ? nil : true
      }
    }

    private func collected(_ world: ForeignWorld) async throws {
      let file = try ForeignWorld.fixture("invoices/0000-blue-46060225-9581498847.xml")
      try world.fabric.record("I1", ForeignValue.fields(["file": .bytes(file)]).json)
      let status = #"{"code": "46060225", "number": "9581498847", "prints": 2, "posted": "1.50"}"#
      try world.fabric.record("S1", Array(status.utf8), event: "Changed")
      try world.fisco.emit(
        "Issued(bytes file)",
        [.bytes(ForeignWorld.fixture("invoices/0003-blue-46060125-0719279514.xml"))])
      let invoice = try await world.invoice(Self.blue) { $0.prints == 2 }
      #expect(invoice.use.postedFen == 150 && invoice.facts.amountFen == 94_860)
      _ = try await world.invoice(Self.other) { $0.hasEvidence }
    }

    /// No posting before the organisation has opened the invoice.
    private func posted(_ world: ForeignWorld) async throws {
      for (invoice, channel, signer) in [
        (Self.blue, "fabric", "peer0.b (B)"), (Self.other, "fisco", "several nodes agree"),
      ] {
        let post =
          ["invoice", "post"] + invoice + [
            "--amount", "1.00", "--posting", "P1", "--channel", channel, "--to", "x", "--as",
            "insurance",
          ]
        let early = try await world.run(post)
        #expect(early.status == 1 && early.error.contains("invoice.not_verified"), "\(early)")
        let shown = try await world.run(["invoice", "show"] + invoice + ["--as", "insurance"])
        #expect(shown.status == 0 && shown.output.contains(signer), "\(shown)")
        let late = try await world.run(post)
        #expect(late.status == 0, "\(late)")
        _ = try await world.invoice(invoice) { $0.postings.map(\.hasPassage) == [false] }
      }
      #expect(
        world.fabric.with { $0.calls } == [["Post", "9581498847", "100"].map { Array($0.utf8) }])
      #expect(world.fisco.with { $0.calls.count } == 1)
    }

    private func saved(_ world: ForeignWorld) async throws {
      let file = world.folder.appending(path: "evidence")
      let commands = [
        ["invoice", "show"] + Self.blue,
        ["packet", "open", "fabric:2", "--out", world.folder.appending(path: "status").path],
      ]
      for command in commands {
        let opened = try await world.run(command + ["--as", "insurance", "--evidence", file.path])
        try #require(opened.status == 0, "\(opened)")
        let verify = [
          "packet", "verify", file.path, "--destination", world.network.genesis.path, "--json",
        ]
        let verified = try await Programs.run(Programs.yilian, verify)
        #expect(
          try verified.json()["provenBy"]["signers"].all.map(\.text) == [
            "peer0.a (A)", "peer0.b (B)",
          ], "\(verified)")
        let general = ["verify", file.path, "--genesis", world.network.genesis.path, "--json"]
        #expect(try await Programs.run(Programs.yilian, general).output == verified.output)
        var bytes = try Files.read(file)
        bytes[bytes.count - 9] ^= 1
        try Files.write(bytes, to: file)
        #expect(try await Programs.run(Programs.yilian, general).status == 1)
        #expect(try await Programs.run(Programs.yilian, verify).status == 1)
      }
    }

    /// Evidence has the invoice and its endorsers. The node's log has only the public number.
    private func sealed(_ world: ForeignWorld) async throws {
      let files = try FileManager.default.contentsOfDirectory(
        at: world.network.home(0).appending(path: "data"), includingPropertiesForKeys: nil)
      let log = try files.filter { $0.pathExtension == "log" }.reduce(Data()) {
        try $0 + Data(contentsOf: $1)
      }
      let saved = try ForeignSavedProof(serializedBytes: await world.evidence(of: Self.blue))
      let file = try ForeignWorld.fixture("invoices/0000-blue-46060225-9581498847.xml")
      let piece = Data(file.prefix(300))
      #expect(Data(saved.evidence.octets).range(of: piece.base64EncodedData()) != nil)
      #expect(log.range(of: Data(Self.blue[1].utf8)) != nil)
      #expect(log.range(of: piece) == nil && log.range(of: piece.base64EncodedData()) == nil)
    }

    private func atDesk(_ world: ForeignWorld) async throws {
      let program = Programs.yilian.deletingLastPathComponent().appending(path: "yilian-desk")
      let (network, port) = (world.network, try freePort())
      let home = ["--home", world.folder.appending(path: "desk").path]
      let create = [
        "create", "--port", "\(port)", "--node", world.ledger.connection.url, "--genesis",
        network.genesis.path, "--key", network.key(of: "insurance").path, "--passphrase-file",
        network.passphrase.path,
      ]
      let created = try await Programs.run(program, create + home)
      try #require(created.status == 0, "\(created)")
      let add = ["operator", "add", "system", "--program", "--roles", "opener"]
      let token = try await Programs.run(program, add + home).output.filter(\.isHexDigit)
      let desk = try ChildProcess(program, ["run"] + home, log: world.folder.appending(path: "log"))
      defer { desk.send(SIGKILL) }
      let open = [
        "-sS", "--noproxy", "*", "--retry", "60", "--retry-delay", "1", "--retry-connrefused", "-f",
        "-H", "Authorization: Bearer \(token)", "-d", #"{"purpose": "审核"}"#,
        "http://127.0.0.1:\(port)/v1/invoice/\(Self.blue.joined(separator: ":"))/open",
      ]
      let opened = try await Programs.run(URL(filePath: "/usr/bin/curl"), open)
      try #require(opened.status == 0, "\(opened)")
      let signers = try opened.json()["provenBy"]["signers"].all.map(\.text)
      #expect(signers == ["peer0.a (A)", "peer0.b (B)"])
    }

    private func forwarded(_ world: ForeignWorld) async throws {
      let settlement = try ForeignWorld.fixture("settlements/0000-4600202595814988470001.json")
      try world.fisco.emit(
        "Settled(string id, string total, bytes file)",
        [.text("S7"), .text("12.30"), .bytes(settlement)])
      let items = #"[{"code": "X1", "name": "阿莫西林", "grade": "A"}]"#
      try world.fisco.emit("Listed(string name, string items)", [.text("YP"), .text(items)])
      let item = try await world.waiting {
        try await world.ledger.message(
          PublicationItemState.self, of: PublicationContract.item("X1", of: "110000:YP")
        ).message
      }
      #expect(item.terms.map(\.charge.name) == ["阿莫西林"])
      let shown = try await world.run([
        "settlement", "show", "110000:S7", "--as", "insurance", "--json",
      ])
      #expect(try shown.json()["provenBy"]["basis"].text == "nodes", "\(shown)")
      let adopted = try await world.run(["publication", "adopt", "110000:YP", "--as", "insurance"])
      #expect(adopted.status == 0, "\(adopted)")
    }

    private func adoptedWhileRead(_ world: ForeignWorld) async throws {
      let (ledger, reader) = (world.ledger, try world.identity("insurance"))
      let record = try #require(AssetID(named: "settlement/110000:S7"))
      let now = UInt64(Date().timeIntervalSince1970 * 1_000)
      let use = try await ledger.open(
        [record], because: AuthorisationReason("复核 7", by: "1"), by: reader)
      let before = try await ledger.files(of: record, under: use, by: reader, timeMs: now)
      let adopted = try await world.run(["settlement", "adopt", record.key, "--as", "insurance"])
      try #require(adopted.status == 0, "\(adopted)")

      #expect(try await ledger.files(of: record, under: use, by: reader, timeMs: now) == before)
      let trail = try await world.run(["settlement", "trail", record.key, "--json"]).json()
      #expect(trail["events"].all.count { $0["purpose"].text == "复核 7" } == 2)
      let other = InvoiceContract.asset(code: Self.blue[0], number: Self.blue[1])
      let refusal = await #expect(throws: LedgerClientFault.self) {
        try await ledger.files(of: other, under: use, by: reader, timeMs: now)
      }
      #expect(String(describing: refusal).contains("query.other_use"))
    }

    /// The gateway member deposits true evidence beside an amount of its own.
    private func disputed(_ world: ForeignWorld) async throws {
      let parts = try ForeignSavedProof(serializedBytes: await world.evidence(of: Self.blue))
      var share = InvoiceShare()
      share.facts = try await world.invoice(Self.blue) { _ in true }.facts
      (share.facts.number, share.facts.amountFen) = ("0000000001", 9_999_900)
      try await world.deposit(share, evidence: parts.evidence.octets)
      let forged = [Self.blue[0], "0000000001"]
      let shown = try await world.run(["invoice", "show"] + forged + ["--as", "insurance"])
      #expect(shown.status == 1 && shown.error.contains("foreign.other_facts"), "\(shown)")
      let blamed = try await world.ledger.message(
        RelayBlamedRouter.self, of: RelayContract.disputed("fabric", 3)
      ).message
      #expect(
        [blamed?.router, blamed?.carrier, blamed?.cause] == [
          "gateway", "insurance", "foreign.other_facts",
        ])
      #expect(try await world.run(["channel", "status", "fabric"]).output.contains("DISPUTED"))
      let post = try await world.run(
        ["invoice", "post"] + forged + [
          "--amount", "1.00", "--posting", "P2", "--channel", "fabric", "--to", "x", "--as",
          "insurance",
        ])
      #expect(post.error.contains("invoice.not_verified"), "\(post)")

      // Neither the gateway nor a stranger speaks for readers.
      let dispute = RelayDispute.with { ($0.channel, $0.sequence, $0.cause) = ("fabric", 1, "x") }
      let confirm = InvoiceConfirmEvidence.with {
        ($0.code, $0.number, $0.sequence) = (forged[0], forged[1], 3)
      }
      let calls = [
        world.ledger.prepare("relay", "dispute", dispute).call,
        world.ledger.prepare("confirmEvidence", confirm).call,
      ]
      let codes = try await world.ledger.submit(calls, by: world.identity("gateway")).map {
        receipt in
        if case .refused(let refused) = receipt.outcome { refused.code } else { "done" }
      }
      #expect(codes == ["relay.not_recipient", "record.not_reader"])
    }
  }
}
