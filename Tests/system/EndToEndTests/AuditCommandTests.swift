import Documents
import Foundation
import Glibc
import NetworkLayout
import Testing

extension EndToEnd {
  /// An auditor, a keeper and a thief, by the command line.
  @Suite("Audit commands", .network(suite: "sm", withProvider: true))
  struct AuditCommands {
    private let network: TestNetwork

    init() throws { network = try #require(TestNetwork.shared) }

    private func path(_ name: String) -> String { "\(network.path)/\(name)" }

    /// Runs a command that must succeed.
    @discardableResult
    private func done(_ arguments: String...) async throws -> Outcome {
      let outcome = try await network.run(arguments)
      try #require(outcome.status == 0, "\(arguments): \(outcome)")
      return outcome
    }

    /// Verifies with nothing but the file and the genesis document.
    private func verify(_ file: String, _ options: String...) async throws -> Outcome {
      try await Programs.run(
        Programs.yilian,
        ["audit", "verify", path(file), "--genesis", network.folder.genesis.path] + options)
    }

    /// Each entry as `MEMBER ACTION OPERATION OPERATOR REASON`.
    private func lines(_ findings: JSON) -> [String] {
      findings["entries"].all.map { entry in
        ["member", "action", "operation", "operator", "reason"].compactMap { entry[$0].text }
          .joined(separator: " ")
      }
    }

    @Test("An invoice's export says who read, changed and exported it; altered it is refused")
    func invoice() async throws {
      let invoice = try Samples.invoice("0002")
      let (code, number) = (invoice.code, invoice.number)
      try await done(
        "invoice", "authorise", code, number, "--as", "finance", "--grantee", "insurer")
      try await done(
        "invoice", "show", code, number, "--as", "insurer", "--purpose", "理赔", "--operator", "一岗")
      try await done("invoice", "print", code, number, "--as", "finance")
      try await done(
        "audit", "export", "invoice/\(code):\(number)", "--purpose", "抽查", "--out", path("i.audit"))

      let findings = try await verify("i.audit", "--json", "--report", path("i.pdf")).json()
      #expect(findings["signer"].text == "auditor" && findings["purpose"].text == "抽查")
      #expect(
        lines(findings) == [
          "finance change putBlue", "finance change reverse", "finance access addReader insurer",
          "insurer read use 一岗 理赔",
          "finance export print",
        ])
      let pages = try await Programs.run(
        URL(filePath: "/usr/bin/pdftotext"), ["-raw", path("i.pdf"), "-"])
      for words in ["Audit report", "理赔", try #require(findings["export"].text)] {
        #expect(pages.output.contains(words), "\(pages)")
      }
      #expect(try await verify("i.audit", "--lang", "zh").output.contains("审计报告"))

      let file = try Files.read(URL(filePath: path("i.audit")))
      try Files.write(
        file.replacing("理赔".utf8, with: "复核".utf8), to: URL(filePath: path("f.audit")))
      let forged = try await verify("f.audit")
      #expect(forged.status == 1 && forged.output.isEmpty, "\(forged)")
      #expect(forged.error.contains("NOT PROVEN"), "\(forged)")
    }

    @Test("A person's export has the read with its consent, and not their identity number")
    func person() async throws {
      let person = try #require(try Samples.invoice("0011").payer.identifier)
      try await done("account", "open", "--person", person, "--place", "460000")
      let provider = try #require(StandInProvider.shared)
      let number = try await provider.grant("--person \(person) --kinds invoice --purpose 核保")
      let owner = try ChildProcess(
        Programs.yilian, ["authorisation", "serve", "--as", "finance", "--dir", network.path],
        log: URL(filePath: path("serve.log")))
      defer { owner.send(SIGKILL) }
      try await done("authorisation", "use", number, "--as", "insurer")

      let findings = try await done(
        "audit", "export", "--person", person, "--purpose", "本人查询", "--out", path("p.audit"),
        "--json"
      ).json()
      let reads = findings["entries"].all.filter { $0["action"].text == "read" }
      #expect(!reads.isEmpty && reads.allSatisfy { $0["authorisation"].text == number })
      #expect(lines(findings).contains("insurance change recordCheck"))
      #expect(try !Files.read(URL(filePath: path("p.audit"))).contains(Array(person.utf8)))

      // The auditor has no index key, and gets the same by the tag.
      let again = try await done(
        "audit", "export", "--tag", try #require(findings["scope"]["tags"][0].text), "--purpose",
        "复核", "--out", path("t.audit"), "--json"
      ).json()
      #expect(lines(again) == lines(findings))
    }

    @Test("An incident file has what a stolen key read and tried, its suspension, and whom it hit")
    func incident() async throws {
      let thief = "insurance-review"
      let zone = TimeZone(secondsFromGMT: 8 * 3_600)
      let start = Date().formatted(
        Date.ISO8601FormatStyle(timeZoneSeparator: .colon, timeZone: try #require(zone)))
      let invoice = try Samples.invoice("0003")
      let (code, number) = (invoice.code, invoice.number)
      try await done("invoice", "authorise", code, number, "--as", "finance", "--grantee", thief)
      try await done("invoice", "show", code, number, "--as", thief, "--purpose", "x")
      let tried = try await network.yilian(
        "invoice", "post", code, number, "--as", thief, "--amount", "1.00", "--posting", "V")
      try #require(tried.error.contains("not_permitted"), "\(tried)")
      try await done(
        "governance", "propose", "stop", "--suspend-member", thief, "--as", "finance-governor")
      for organisation in ["finance", "insurance", "insurer"] {
        try await done("governance", "vote", "stop", "yes", "--as", "\(organisation)-governor")
      }
      for _ in 0..<600 {
        let status = try await done("governance", "show", "stop", "--json").json()["status"].text
        if status == "applied" { break }
      }

      try await done(
        "audit", "incident", "--member", thief, "--from", start, "--summary", "密钥被盗", "--out",
        path("n.audit"))
      let findings = try await verify("n.audit", "--json").json()
      let lines = lines(findings)
      #expect(lines.contains("\(thief) read use \(thief) x"), "\(lines)")
      #expect(lines.contains { $0.hasPrefix("\(thief) refusal invoice.post") }, "\(lines)")
      #expect(lines.last == "governance change suspendMember suspend member \(thief)")
      #expect(!lines.contains { $0.hasPrefix("finance") }, "\(lines)")
      #expect(findings["incident"]["persons"].number == 1)
      #expect(findings["kinds"][0]["counts"]["read"].number == 1)
    }

    @Test("Nobody exports what they may not see, or about a member who does not exist")
    func refused() async throws {
      let invoice = try Samples.invoice("0004")
      let cases: [([String], Int32, String)] = [
        (["--from", "2025-01-01", "--as", "finance"], 1, "role auditor"),
        (["--from", "20250101", "--member", "finanse"], 1, "registry.unknown_member"),
        (
          ["invoice/\(invoice.code):\(invoice.number)", "--as", "insurer-governor"], 1,
          "query.not_permitted"
        ),
        (["--from", "2025-02-01", "--until", "2025-01-31"], 2, "--until must be later"),
        ([], 2, "Name records"),
      ]
      for (arguments, status, words) in cases {
        let outcome = try await network.run(
          ["audit", "export", "--purpose", "-", "--out", path("no.audit")] + arguments)
        #expect(outcome.status == status && outcome.error.contains(words), "\(outcome)")
      }
      #expect(!FileManager.default.fileExists(atPath: path("no.audit")))
    }

    @Test("Each load of the benchmark records real invoices and proves their receipts")
    func realRecords() async throws {
      let loads = "--singles 4 --clients 2 --shared 6 --streamed 5 --batched 8 --batch-size 4"
      let bench = ["bench", "--record", "real"] + loads.components(separatedBy: " ")
      let outcome = try await network.run(bench)
      let records = outcome.output.matches(of: #/\n\| \d+ \| (\d+) \| 0 \|/#).map { Int($0.1) }
      #expect(records == [4, 6, 5, 8] && outcome.output.contains("3700 byte file"), "\(outcome)")
      let soak = try await network.run(bench + ["--soak", "1"])
      #expect(soak.status == 2 && soak.error.contains("--record is real"), "\(soak)")
    }

    @Test(
      "A count of the benchmark that is out of range is named with its value",
      arguments: [("--singles", "0", "at least 1"), ("--batch-clients", "65", "at most 64")])
    func countOutOfRange(option: String, value: String, remedy: String) async throws {
      let outcome = try await network.run(["bench", option, value])
      #expect(outcome.status == 2)
      #expect(outcome.error.contains("\(option) is \(value): give a count of \(remedy)"))
    }

    @Test("A ladder reports each step, updates real accounts, and needs the role for it")
    func ladder() async throws {
      try await done(
        "bench", "--ladder", "--singles", "50", "--limit-ms", "600000", "--report", path("l.md"))
      let report = try String(contentsOfFile: path("l.md"), encoding: .utf8)
      let steps = report.matches(of: #/\n\| (\d+) \| 0 \|/#).map { Int($0.1) }
      #expect(steps == [5, 10, 15, 20, 30, 40, 50], "\(report)")
      #expect(report.contains("the limit is above 50 users"), "\(report)")
      let log = try await done(
        "audit", "export", "--member", "insurance", "--from", "2025-01-01", "--purpose", "-",
        "--out", path("l.audit"), "--json")
      // One event in the account, one in the number that it gave up.
      #expect(lines(try log.json()).count { $0 == "insurance change endTag" } == 7 * 50 * 2)
      let refused = try await network.yilian(
        "bench", "--ladder", "--singles", "50", "--as", "finance")
      #expect(refused.status == 1 && refused.error.contains("not_permitted"), "\(refused)")
    }
  }
}
