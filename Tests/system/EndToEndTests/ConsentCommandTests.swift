import Documents
import Foundation
import FoundationNetworking
import Glibc
import NetworkLayout
import Testing

extension EndToEnd {
  /// A person, an insurer and who keeps the records, by the command line.
  @Suite("Consents", .network(suite: "sm", withProvider: true))
  struct Consents {
    private let network: TestNetwork
    private let provider: StandInProvider

    init() throws {
      network = try #require(TestNetwork.shared)
      provider = try #require(StandInProvider.shared)
    }

    /// Runs a command that must succeed.
    @discardableResult
    private func done(_ arguments: String...) async throws -> String {
      let outcome = try await network.run(arguments)
      try #require(outcome.status == 0, "\(arguments): \(outcome)")
      return outcome.output
    }

    @Test("An insurer reads what a patient consented to, nothing else, and nothing after that ends")
    func story() async throws {
      let invoice = try Samples.invoice("0002")
      let patient = ["--person", try #require(invoice.payer.identifier)]
      let package = Samples.invoices.deletingLastPathComponent()
        .appending(path: "files/archive-package.xml").path
      try await done(
        "archive", "import", package, "--place", "460000", "--about", patient[1], "--as",
        "insurance")
      let code = try await done("authorisation", "code", patient[0], patient[1])
      let asked = try await network.run([
        "authorisation", "request", "--kinds", "invoice", "archive", "--from", "20250101",
        "--purpose", "理赔", "--as", "insurer", "--code", String(code.dropLast()),
      ])
      try #require(asked.status == 0, "\(asked)")
      let number = try #require(
        asked.output.firstMatch(of: #/authorisation ([0-9a-f]{32})/#).map { String($0.1) })

      let unasked = try await network.run(["authorisation", "use", number, "--as", "insurer"])
      #expect(unasked.status == 1 && unasked.error.contains("requested, not granted"), "\(unasked)")
      let early = try await network.run(
        ["authorisation", "accept", number] + patient)
      #expect(early.error.contains("authorisation.unverified"), "\(early)")
      try await provider.withCode("account check --person \(patient[1]) --for \(number)")
      let granted = try await done("authorisation", "accept", number, patient[0], patient[1])
      #expect(granted.contains("invoice/\(invoice.code):\(invoice.number)"))
      #expect(granted.contains("archive/460000:"), "\(granted)")

      let owners = try ["finance", "insurance"].map { owner in
        try ChildProcess(
          Programs.yilian,
          ["authorisation", "serve", "--as", owner, "--dir", network.path],
          log: network.folder.url.appending(path: "\(owner).log"))
      }
      defer { for owner in owners { owner.send(SIGKILL) } }
      let read = try await done(
        "authorisation", "use", number, "--as", "insurer", "--operator", "理赔一岗")
      #expect(read.contains(invoice.payer.name), "\(read)")
      let other = try Samples.invoice("0003")
      let outside = try await network.run([
        "authorisation", "use", number, "invoice/\(other.code):\(other.number)", "--as", "insurer",
      ])
      #expect(outside.error.contains("authorisation.outside_scope"), "\(outside)")

      try await done("authorisation", "revoke", number)
      let late = try await network.run(["authorisation", "use", number, "--as", "insurer"])
      #expect(late.error.contains("authorisation.expired"), "\(late)")
      let readings = try await done(
        "authorisation", "readings", patient[0], patient[1], "--as", "insurance")
      #expect(readings.ranges(of: "理赔 (理赔一岗)").count == read.ranges(of: #/(?m)^\w+//#).count)
      #expect(readings.contains("archive/") && readings.contains("invoice/"), "\(readings)")
      #expect(try await done("authorisation", "list", patient[0], patient[1]).contains("revoked"))
    }

    @Test("A grantee gets an archive's documents, and can resume the one use that it has")
    func documents() async throws {
      let folder = network.folder.url
      for name in ["one", "two"] { try Data(name.utf8).write(to: folder.appending(path: name)) }
      let line = """
        {"name": "460000:D1", "facts": {"date": 20250301, "institution": "局"}, "person": "P3", \
        "files": ["one", "two"]}
        """
      try Data(line.utf8).write(to: folder.appending(path: "a.jsonl"))
      try await done("archive", "import", folder.path + "/a.jsonl")
      let number = try await provider.grant("--person P3 --kinds archive --purpose - --uses 1")
      let owner = try ChildProcess(
        Programs.yilian, ["authorisation", "serve", "--as", "insurance", "--dir", network.path],
        log: folder.appending(path: "documents.log"))
      defer { owner.send(SIGKILL) }
      for attempt in ["first", "again"] {
        try await done(
          "authorisation", "use", number, "--as", "insurer",
          "--files", "\(folder.path)/\(attempt)")
        #expect(
          try FileManager.default.contentsOfDirectory(atPath: "\(folder.path)/\(attempt)").count
            == 2)
      }
    }

    @Test("An owner denies what a registrar granted whom it does not trust")
    func untrusted() async throws {
      let person = try #require(try Samples.invoice("0011").payer.identifier)
      try await done("account", "open", "--person", person, "--place", "460200")
      let number = try await provider.grant("--person \(person) --kinds invoice --purpose -")
      let owner = try ChildProcess(
        Programs.yilian,
        [
          "authorisation", "serve", "--as", "finance", "--registrars", "other", "--dir",
          network.path,
        ],
        log: network.folder.url.appending(path: "wary.log"))
      defer { owner.send(SIGKILL) }
      let read = try await network.run(["authorisation", "use", number, "--as", "insurer"])
      #expect(read.error.contains("does not release"), "\(read)")
    }

    @Test("An insurer who is not told whom an invoice concerns rehearses a posting")
    func rehearsedPosting() async throws {
      let post = "invoice post 46060225 7766385917 --as insurer --posting R --rehearse --amount"
        .split(separator: " ").map(String.init)
      let (small, large) = (
        try await network.run(post + ["1"]), try await network.run(post + ["9999999"])
      )
      #expect(small.status == 0, "\(small)")
      #expect(large.error.contains("yilian: invoice."), "\(large)")
    }

    @Test("A posting that is repeated gets its first receipt")
    func repeatedPosting() async throws {
      let post = "invoice post 46060225 7766385917 --as insurance --amount 1 --posting V --json"
        .split(separator: " ").map(String.init)
      let (first, again) = (try await network.run(post).json(), try await network.run(post).json())
      #expect(
        first["transaction"].text?.count == 64
          && first["transaction"].text == again["transaction"].text)
    }

    @Test("An insurer who can open nothing learns from a keeper whether a check code is right")
    func checkCode() async throws {
      let invoice = try Samples.invoice("0011")
      let keeper = try ChildProcess(
        Programs.yilian, ["keeper", "serve", "--as", "finance", "--dir", network.path],
        log: network.folder.url.appending(path: "keeper.log"))
      defer { keeper.send(SIGKILL) }
      for (code, answer) in [(invoice.checkCode, "all five elements"), ("000000", "not authentic")]
      {
        let outcome = try await network.run([
          "invoice", "authenticate", invoice.code, invoice.number, "--check-code", code, "--date",
          "\(invoice.issueDate.number)", "--amount", "\(invoice.totalAmount)", "--as", "insurer",
        ])
        #expect((outcome.output + outcome.error).contains(answer), "\(outcome)")
        #expect(outcome.error.contains("asked finance"))
      }
    }
  }

  /// A catalogue on the ledger, and an invoice that it divides.
  @Suite("Publications", .network(suite: "intl", importsFixtures: false))
  struct PublishedCatalogues {
    private let network: TestNetwork

    init() throws { network = try #require(TestNetwork.shared) }

    @Test("An invoice is divided by the catalogue that held on its day, to the last fen")
    func assessed() async throws {
      let name = "460000:YP"
      let folder = network.folder.url
      let catalogue = folder.appending(path: "1318.json")
      let entry = { (code: String, grade: String) in
        "{\"med_list_codg\": \"\(code)\", \"hilist_name\": \"药\", \"chrgitm_lv\": \"\(grade)\", "
          + "\"begndate\": \"2025-01-01\", \"vali_flag\": \"1\", \"ver\": \"1\"}"
      }
      let page =
        "{\"infcode\": 0, \"output\": {\"data\": ["
        + [entry("XA01ABD075A002010100483", "01"), entry("ZA01BAL0184010100022", "02")]
        .joined(separator: ", ") + "]}}"
      try Data(page.utf8).write(to: catalogue)
      try await Office(chain: network.folder).publish(
        name, sort: "catalogue", items: "@1318.json --class-b 10", approver: "insurance-review")

      let file = try #require(
        FileManager.default.contentsOfDirectory(atPath: Samples.invoices.path)
          .first { $0.hasPrefix("0011") })
      let divided = try await network.run([
        "publication", "assess", name, Samples.invoices.appending(path: file).path, "--json",
      ])

      // 37.50 of class A, 44.40 of class B with 10 % first, the rest is not in the catalogue.
      let answer = try divided.json()
      #expect(answer["eligibleYuan"].text == "77.46", "\(divided)")
      #expect(answer["firstSelfPaidYuan"].text == "4.44")
      #expect(answer["uncoveredYuan"].text == "211.00")

      // A program without the schemas reads the same, and a stranger nothing of persons.
      let node = try #require(try network.folder.firstNodes().nodes.first).url
      for (path, text) in [
        ("public.publication.item/\(name):ZA01BAL0184010100022", #""firstSelfPaidBp":1000"#),
        ("public.publication/\(name)/trail", #""operation":"put""#),
        ("public.publication/460000:NONE", #""value":null"#),
        ("settlement/460000:1", "query.not_signed"),
      ] {
        let url = try #require(URL(string: "\(node)/v1/records/\(path)"))
        let json = String(decoding: try await URLSession.shared.data(from: url).0, as: UTF8.self)
        #expect(json.contains(text), "\(json)")
      }
    }
  }
}
