import Documents
import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  @Suite("Inbox", .network(suite: "sm"))
  struct Inbox {
    private let inbox = Samples.fixtures.appending(path: "inbox")

    @Test("A folder with everything in it is recorded, and each file is accounted for")
    func everything() async throws {
      let network = try #require(TestNetwork.shared)
      let report = network.folder.url.appending(path: "refused.csv")
      let expected = [
        "1 invoice.xml": "recorded", "2 its print.pdf": "filed", "3 another amount.pdf": "refused",
        "4 with data.pdf": "recorded", "5 same invoice.ofd": "filed", "cut.xml": "refused",
        "7 notes.txt": "other", "8 unknown.pdf": "refused",
      ]
      for isAgain in [false, true] {
        let imported = try await network.yilian(
          "invoice", "import", inbox.path, "--json", "--report", report.path)
        #expect(imported.status == 1, "\(imported)")
        let rows = try imported.json().all
        #expect(rows.count == expected.count + 6)
        for row in rows {
          let name = URL(filePath: row["file"].text ?? "").lastPathComponent
          let first = expected[name] ?? "recorded"
          let outcome = isAgain && ["recorded", "filed"].contains(first) ? "known" : first
          #expect(row["outcome"].text == outcome, "\(name): \(row)")
        }
        let summary =
          isAgain
          ? "14 files: 0 recorded, 10 already on the ledger, 3 refused, 1 not e-invoices"
          : "14 files: 8 recorded, 0 already on the ledger, 2 added to their invoices, 3 refused, "
            + "1 not e-invoices"
        #expect(imported.error.contains(summary), "\(imported.error)")
      }
      let lines = String(decoding: try Files.read(report), as: UTF8.self)
        .split(whereSeparator: \.isNewline)
      #expect(lines.count == 4)
      #expect(lines.contains { $0.contains("invoice.print_differs") && $0.contains("1153.60") })
      #expect(lines.contains { $0.contains("invoice.incomplete") && $0.contains("开票单位代码") })

      let files = network.folder.url.appending(path: "files")
      let shown = try await network.yilian(
        "invoice", "show", "46060125", "8800000001", "--as", "finance", "--files", files.path)
      #expect(shown.status == 0, "\(shown)")
      let saved = try FileManager.default.contentsOfDirectory(atPath: files.path).sorted()
      #expect(saved == ["1.pdf", "2.ofd"])
      let original = try Files.read(inbox.appending(path: "2 its print.pdf"))
      #expect(try Files.read(files.appending(path: "1.pdf")) == original)
    }

    @Test("Files beside invoices are named as what they are, and nobody is told to describe them")
    func otherFiles() async throws {
      let network = try #require(TestNetwork.shared)
      let files = Samples.fixtures.appending(path: "files")
      let imported = try await network.yilian(
        "invoice", "import", files.appending(path: "settlement-list.json").path,
        files.appending(path: "settlements.txt").path, "--json")
      let values = try imported.json().all.map { $0["fault"]["value"].text }
      #expect(values == ["settlement list (医保结算清单)", "settlements to reconcile (对账明细)"])
    }

    @Test("Organisations trust a certificate; who reimburses can then ask for a verified signature")
    func signatures() async throws {
      let network = try #require(TestNetwork.shared)
      let signed = Samples.fixtures.appending(path: "signed")
      func record(_ name: String) async throws {
        let imported = try await network.yilian(
          "invoice", "import", signed.appending(path: name).path, "--certificate",
          signed.appending(path: "seal-sm2.pem").path)
        #expect(imported.status == 0, "\(imported)")
      }
      try await record("rsa.xml")
      let proposed = try await network.yilian(
        "governance", "propose", "seals", "--trust-certificate", "fiscal",
        signed.appending(path: "authority-sm2.pem").path, "46060125:89", "H46020000005", "--as",
        "finance-governor")
      #expect(proposed.status == 0 && proposed.output.contains("'示例票据根证书'"), "\(proposed)")
      for organisation in ["finance", "insurance", "insurer"] {
        let vote = try await network.yilian(
          "governance", "vote", "seals", "yes", "--as", "\(organisation)-governor")
        #expect(vote.status == 0, "\(vote)")
      }
      // The next epoch begins within a heartbeat.
      let end = ContinuousClock.now + .seconds(60)
      var status: String?
      while status != "applied", ContinuousClock.now < end {
        try await Task.sleep(for: .milliseconds(200))
        let shown = try await network.yilian("governance", "show", "seals", "--json")
        status = try shown.json()["status"].text
      }
      #expect(status == "applied")
      try await record("sm2.xml")
      for (number, words, status) in [("1", "verified", Int32(0)), ("2", "not checkable", 1)] {
        let name = ["46060125", "890000000\(number)"]
        let shown = try await network.run(["invoice", "show"] + name + ["--json"])
        #expect(try shown.json()["signed"].text == words)
        let posted = try await network.run(
          ["invoice", "post"] + name
            + ["--amount", "1", "--posting", "v", "--verified", "--as", "insurance"])
        #expect(posted.status == status, "\(posted)")
      }
    }

    @Test("An accounting form alone records its invoice, and is known afterwards")
    func accountingForm() async throws {
      let network = try #require(TestNetwork.shared)
      let values = [
        "EInvoiceID": "46060126-0000000009", "RandomNumber": "Ab12Cd", "IssueDate": "2026-03-05",
        "TotalAmount": "42.10", "InvoicingPartyCode": "12970200100000013X",
        "PayerPartyName": "某人",
      ]
      let elements = values.map { "<efi:\($0.key)>\($0.value)</efi:\($0.key)>" }.joined()
      let name = "xmlns:efi=\"http://xbrl.mof.gov.cn/taxonomy/2023-12-31/efi\""
      let form = network.folder.url.appending(path: "form.xml")
      try Files.write(Array("<xbrl \(name)>\(elements)</xbrl>".utf8), to: form)
      for outcome in ["recorded", "known"] {
        let imported = try await network.yilian("invoice", "import", form.path, "--json")
        #expect(imported.status == 0, "\(imported)")
        #expect(try imported.json().all.map { $0["outcome"].text } == [outcome])
      }
    }

    @Test("A dialect's author sees from which element each field is read")
    func dialect() async throws {
      let file = Samples.dialects.appending(path: "made-up.xml").path
      let dialect = Samples.dialects.appending(path: "made-up.json").path
      let command = ["invoice", "dialect", "try", file]
      let shown = try await Programs.run(Programs.yilian, command + ["--dialect", dialect])
      #expect(shown.status == 0, "\(shown)")
      #expect(shown.output.contains("dialect made-up"))
      #expect(shown.output.contains("Fapiao/Patient/Name"))
      let without = try await Programs.run(Programs.yilian, command)
      #expect(without.status == 1 && without.error.contains("invoice.unknown_kind"))
    }
  }
}
