import Foundation
import Testing

extension EndToEnd {
  /// Commands that need neither a network nor a ledger.
  @Suite("Reading files")
  struct Reading {
    private static let files = Samples.fixtures.appending(path: "files")

    @Test("Files of one stay are read and compared, and agree")
    func agree() async throws {
      let read = try await Programs.yilian("read", Self.files.path)
      #expect(read.status == 0, "\(read)")
      for words in [
        "settlement list (医保结算清单)", "catalogue 1302",
        "same size and digest: settlement-voucher.json",
        "agree     settlement 9702S50010001", "4 settlements, total 4330.50",
      ] {
        #expect(read.output.contains(words), "\(words)\n\(read)")
      }
      #expect(!read.output.contains("differ"))
    }

    @Test("The same is one JSON document, with every row of the tables")
    func json() async throws {
      let read = try await Programs.yilian("read", Self.files.path, "--json")
      #expect(read.status == 0, "\(read)")
      let document = try read.json()
      let files = document["files"].all
      #expect(files.count == 10)
      func file(_ kind: String) -> JSON { files.first { $0["kind"].text == kind } ?? JSON(nil) }
      #expect(file("catalogue")["entries"].all.count == 5)
      #expect(file("catalogue")["call"].text == "1302")
      #expect(file("settlements")["total"].text == "4330.50")
      #expect(file("settlements")["lines"][3]["total"].text == "-88.00")
      #expect(file("settlementList")["content"]["settlement"]["shares"]["cash"].text == "1310.50")
      #expect(document["reconciliations"][0]["agrees"].bool == true)
    }

    @Test("Files that differ, or that are refused, are exit code 1; the others are shown")
    func differ() async throws {
      try await withFolder { folder in
        let name = "settlement-voucher.json"
        let text = try String(contentsOf: Self.files.appending(path: name), encoding: .utf8)
        let other = text.replacing("Qw3Er5", with: "Qw3Er6")
        try #require(other != text)
        try Data(other.utf8).write(to: folder.appending(path: "other.json"))
        let original = Self.files.appending(path: name).path
        let differing = try await Programs.yilian("read", folder.path, original)
        #expect(differing.status == 1, "\(differing)")
        #expect(differing.output.contains("校验码: other.json = Qw3Er6, \(name) = Qw3Er5"))

        try Data("<a><b>1</b></a>".utf8).write(to: folder.appending(path: "unknown.xml"))
        let refused = try await Programs.yilian("read", folder.path, "--json")
        #expect(refused.status == 1, "\(refused)")
        let files = try refused.json()["files"]
        #expect(files[0]["content"]["checkCode"].text == "Qw3Er6")
        #expect(files[1]["fault"]["code"].text == "file.unknown_kind")
        #expect(files[1]["fault"]["value"].text == "a/b")
      }
    }

    @Test("A posting is written into the accounting form of an invoice, which stays as it is")
    func voucher() async throws {
      try await withFolder { folder in
        let form = Self.files.appending(path: "accounting-form.xml")
        let out = folder.appending(path: "booked.xml").path
        let arguments = [
          "invoice", "voucher", form.path, "--posting", "记-0042", "--date", "2026-03-31", "--debit",
          "待遇支出/住院=2900.00", "--credit", "支出户存款=2900.00", "--entity", "97020:虚构县医疗保障局", "--out",
          out,
        ]
        let before = try Data(contentsOf: form)
        let written = try await Programs.run(Programs.yilian, arguments)
        #expect(written.status == 0, "\(written)")
        #expect(try Data(contentsOf: form) == before)
        let read = try await Programs.yilian("read", out, "--json")
        #expect(read.status == 0, "\(read)")
        let content = try read.json()["files"][0]["content"]
        #expect(content["number"].text == "0000005001")
        let posting = content["postings"][0]
        #expect(posting["number"].text == "记-0042", "\(read)")
        #expect(posting["date"].text == "2026-03-31")
        #expect(posting["period"].text == "2026-03")
        #expect(posting["entries"].all.count == 2)

        let again = try await Programs.run(Programs.yilian, arguments)
        #expect(again.status == 2, "\(again)")
        let uneven = arguments.map { $0.replacing("存款=2900.00", with: "存款=2900.01") }.dropLast()
        let refused = try await Programs.run(
          Programs.yilian, uneven + [folder.appending(path: "uneven.xml").path])
        #expect(refused.status == 1, "\(refused)")
      }
    }

    private func withFolder(_ body: (URL) async throws -> Void) async throws {
      let folder = FileManager.default.temporaryDirectory
        .appending(path: "yilian-read-\(UUID().uuidString)", directoryHint: .isDirectory)
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      defer { try? FileManager.default.removeItem(at: folder) }
      try await body(folder)
    }
  }
}
