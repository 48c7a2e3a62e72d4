import BuiltinContracts
import Documents
import Foundation
import Glibc
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing
import Wire

extension EndToEnd {
  /// Members who know whom records concern, and the key with which they do.
  @Suite("Keepers")
  struct Keepers {
    @Test("A keeper's service names whom others' invoices concern, whatever happens meanwhile")
    func serve() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let issuer = try await Issuer(network)
        let text = try Samples.text("0010")
        let nobody = try InvoiceParser().parse(Array(Self.withoutPayer(text).utf8))
        let logs = ["one", "two"].map { network.folder.url.appending(path: "\($0).log") }
        // They share their position, so both start before there are invoices. The second may
        // start behind the genesis records, which the first has read.
        var services: [ChildProcess] = []
        for (log, start) in zip(logs, ["started at position 0", "started at position"]) {
          services.append(try Self.service(on: network, log: log))
          try await Self.awaitLines(1, with: start, in: log)
        }
        try await issuer.record(1...3)
        try await issuer.record(nobody, file: Array(Self.withoutPayer(text).utf8))
        try await issuer.record(Samples.invoice("0000"), file: Array("no invoice".utf8))

        try await issuer.awaitSubjects(1...3)
        for log in logs { try await Self.awaitLines(2, with: Self.isLeft, in: log) }
        #expect(try await issuer.subjects(of: InvoiceContract.asset(nobody)).subjects.isEmpty)
        await network.kill()
        try await network.start()
        try await issuer.record(4...4)
        try await issuer.awaitSubjects(4...4)
        for service in services {
          service.send(SIGINT)
          #expect(await service.status == 0)
        }
        for log in logs {
          let text = String(decoding: try Files.read(log), as: UTF8.self)
          #expect(Self.left(in: log) == 2, "\(text)")
          #expect(text.contains("stopped at position"), "\(text)")
        }

        try await issuer.record(5...5)
        let again = network.folder.url.appending(path: "again.log")
        services = [try Self.service(on: network, log: again)]
        try await issuer.awaitSubjects(5...5)
        services[0].send(SIGTERM)
        #expect(await services[0].status == 0)
        // What it left before is not looked at again.
        #expect(Self.left(in: again) == 0)
        let stranger = try await network.yilian("keeper", "serve", "--as", "insurer")
        #expect(stranger.status == 1)
        #expect(stranger.error.contains("registry.no_index_key"), "\(stranger)")
      }
    }

    @Test("An import by a member without the index key says that no person's list has the invoices")
    func withoutIndexKey() async throws {
      let participants = """
        {"organisations": [{"id": "clinic", "name": "Clinic", "region": ""}],
         "members": [
           {"id": "desk", "organisation": "clinic", "roles": ["issuer", "settler"], "region": "",
            "indexKey": false},
           {"id": "office", "organisation": "clinic", "roles": ["issuer"], "region": "",
            "indexKey": true}]}
        """
      try await TestNetwork.with(participants: participants) { network in
        try await network.start()
        for (number, member) in [(1, "desk"), (2, "office")] {
          let file = network.folder.url.appending(path: "\(number).xml")
          try Files.write(Samples.blue(number: number).file, to: file)
          let imported = try await network.yilian("invoice", "import", file.path, "--as", member)
          #expect(imported.status == 0, "\(imported)")
          let isTold = imported.error.contains("1 were recorded without a link to a person or unit")
          #expect(isTold == (member == "desk"), "\(imported)")
          #expect(imported.error.contains("'yilian keeper serve'") == isTold, "\(imported)")
        }
        try await settlement(on: network)
      }
    }

    /// Is in the person's list once a reader with the index key has said whom it concerns.
    private func settlement(on network: TestNetwork) async throws {
      let name = "460000:4600202509065721519345"
      let file = Samples.invoices.deletingLastPathComponent()
        .appending(path: "settlements/0009-4600202509065721519345.json")
      let person = ["--person", "460107202101105065"]
      for (arguments, answer) in [
        (["import", file.path, "--as", "desk"], "1 recorded"),
        (["add-reader", name, "--reader", "office", "--as", "desk"], "office may read"),
        (["list", "--year", "2025", "--as", "office"] + person, "0 in force"),
        (["attribute", name, "--as", "office"] + person, "to its payer"),
        (["list", "--year", "2025", "--as", "office"] + person, "1 in force"),
      ] {
        let outcome = try await network.run(["settlement"] + arguments)
        #expect(outcome.status == 0 && outcome.output.contains(answer), "\(arguments): \(outcome)")
      }
    }

    /// Records that a service leaves to people, as its log says.
    private static func left(in log: URL) -> Int { lines(with: isLeft, in: log) }

    private static let isLeft = " is left: "

    private static func lines(with words: String, in log: URL) -> Int {
      let text = String(decoding: (try? Files.read(log)) ?? [], as: UTF8.self)
      return text.split(separator: "\n").count { $0.contains(words) }
    }

    private static func awaitLines(_ count: Int, with words: String, in log: URL) async throws {
      let end = ContinuousClock.now + .seconds(60)
      while lines(with: words, in: log) < count {
        try #require(ContinuousClock.now < end, "\(log.path) lacks \(count) lines of '\(words)'")
        try await Task.sleep(for: .milliseconds(100))
      }
    }

    private static func withoutPayer(_ text: String) -> String {
      text.replacingOccurrences(of: "46010619730318315X", with: "")
    }

    private static func service(on network: TestNetwork, log: URL) throws -> ChildProcess {
      try ChildProcess(
        Programs.yilian, ["keeper", "serve", "--as", "insurance", "--dir", network.path], log: log)
    }

    @Test("When the index key is replaced, invoices of both keys are found, but not by who lost it")
    func replaced() async throws {
      try await TestNetwork.with { network in
        try await network.start()
        let old = try Samples.invoice("0010")
        try await Self.importFile(Samples.bytes("0010"), on: network)

        try await Self.decide(
          "key", ["--take-index-key", "insurance", "--replace-index-key"], on: network)
        try await Self.importFile(Samples.blue(number: 7).file, on: network)
        // Again, to be told that it is there.
        try await Self.importFile(Samples.bytes("0010"), on: network)

        let list = ["invoice", "list", "--person", "46010619730318315x", "--year", "2025"]
        let found = try await network.run(list + ["--as", "finance", "--json"])
        try #require(found.status == 0, "\(found)")
        let answer = try found.json()
        #expect(answer["inForce"].number == 2)
        #expect(
          Set(answer["invoices"].all.compactMap { $0["number"].text })
            == [old.number, Samples.number(7)])
        let checked = try await network.yilian(
          "invoice", "authenticate", old.code, old.number, "--check-code", old.checkCode, "--date",
          "\(old.issueDate.number)", "--amount", "\(old.totalAmount)", "--as", "finance")
        #expect(checked.status == 0, "\(checked)")
        let lost = try await network.run(list + ["--as", "insurance"])
        #expect(lost.error.contains("registry.no_index_key"), "\(lost)")
        try await refused(on: network)
      }
    }

    /// Nobody agrees to a key with which a member here would find nothing any more.
    private func refused(on network: TestNetwork) async throws {
      func bytes(_ count: Int) -> String {
        Data(repeating: 1, count: count).base64EncodedString()
      }
      let file = network.folder.url.appending(path: "wrong.json")
      try Files.write(
        Array(
          """
          {"changes": [{"replace_index_key": {"generation": 2,
            "keepers": [{"member": "finance", "wrapped_index_key": "\(bytes(80))"},
              {"member": "insurance-review", "wrapped_index_key": "\(bytes(80))"}],
            "former": ["\(bytes(72))", "\(bytes(72))"]}}]}
          """.utf8), to: file)
      let proposed = try await network.yilian(
        "governance", "propose", "wrong", "--changes", file.path, "--as", "finance-governor")
      try #require(proposed.status == 0, "\(proposed)")
      let vote = try await network.yilian(
        "governance", "vote", "wrong", "yes", "--as", "insurer-governor")
      #expect(vote.status == 1)
      #expect(vote.error.contains("finance would not find earlier records"), "\(vote)")
    }

    private static func importFile(_ bytes: [UInt8], on network: TestNetwork) async throws {
      let file = network.folder.url.appending(path: "\(UUID().uuidString).xml")
      try Files.write(bytes, to: file)
      let outcome = try await network.yilian("invoice", "import", file.path, "--as", "finance")
      try #require(outcome.status == 0, "\(outcome)")
    }

    private static func decide(
      _ id: String, _ changes: [String], on network: TestNetwork
    ) async throws {
      let proposed = try await network.run(
        ["governance", "propose", id] + changes + ["--as", "finance-governor"])
      try #require(proposed.status == 0, "\(proposed)")
      for organisation in ["finance", "insurance", "insurer"] {
        let vote = try await network.yilian(
          "governance", "vote", id, "yes", "--as", "\(organisation)-governor")
        try #require(vote.status == 0, "\(vote)")
      }
      for _ in 0..<200 {
        let shown = try await network.yilian("governance", "show", id, "--json")
        if try shown.json()["status"].text == "applied" { return }
        try await Task.sleep(for: .milliseconds(100))
      }
      Issue.record("\(id) did not take effect")
    }
  }
}

/// Records invoices without a link to a person or unit, and seals them to a keeper.
private struct Issuer {
  let network: TestNetwork
  let identity: Identity
  let keeper: Member

  init(_ network: TestNetwork) async throws {
    self.network = network
    identity = try network.identity("finance")
    keeper = try await network.ledger.member("insurance")
  }

  func record(_ numbers: ClosedRange<Int>) async throws {
    for number in numbers {
      let (invoice, file) = try Samples.blue(number: number)
      try await record(invoice, file: file)
    }
  }

  func record(_ invoice: Invoice, file: [UInt8]) async throws {
    let ledger = network.ledger
    let call = try ledger.prepare(invoice, file: file, owner: keeper, index: nil, by: identity)
    let receipts = try await ledger.submit(
      [call.call], attachments: call.attachments, by: identity)
    try #require(receipts.first?.isDone == true, "\(receipts)")
  }

  func subjects(of invoice: AssetID) async throws -> RecordSubjects {
    try #require(try await network.ledger.value(of: invoice).fact?.subjects)
  }

  func awaitSubjects(_ numbers: ClosedRange<Int>) async throws {
    for number in numbers {
      let asset = InvoiceContract.asset(code: Samples.code, number: Samples.number(number))
      let end = ContinuousClock.now + .seconds(60)
      while try await subjects(of: asset).by != "insurance" {
        try #require(ContinuousClock.now < end, "nobody named whom \(asset) concerns")
        try await Task.sleep(for: .milliseconds(100))
      }
    }
  }
}

extension InvoiceContract {
  fileprivate static func asset(_ invoice: Invoice) -> AssetID {
    asset(code: invoice.code, number: invoice.number)
  }
}
