import Documents
import Foundation
import NetworkLayout
import Testing

extension EndToEnd {
  @Suite("Bad files", .network(suite: "intl"))
  struct BadFiles {
    @Test("An import lists each bad file with its code, records the good, and can be repeated")
    func badFiles() async throws {
      let network = try #require(TestNetwork.shared)
      let folder = network.folder.url.appending(path: "inbox")
      let expected = try write(to: folder)
      for isAgain in [false, true] {
        let imported = try await network.yilian("invoice", "import", folder.path, "--json")
        #expect(imported.status == 1, "\(imported)")
        let rows = try imported.json().all
        #expect(rows.count == expected.count)
        for row in rows {
          let name = URL(filePath: row["file"].text ?? "").lastPathComponent
          switch expected[name] {
          case .some(let code?):
            #expect(row["outcome"].text == "refused", "\(name)")
            let reason = row["fault"]["reason"].text ?? ""
            #expect(reason.hasPrefix("\(code): "), "\(name): \(reason)")
          default:
            #expect(row["outcome"].text == (isAgain ? "known" : "recorded"), "\(name)")
          }
        }
      }
      let table = try await network.yilian("invoice", "import", folder.path)
      #expect(table.status == 1)
      for (name, code) in expected where code != nil {
        #expect(table.output.contains { $0.isNewline } && table.output.contains(name))
        #expect(table.output.contains("\(code ?? ""): "))
      }
      #expect(table.error.contains("\(expected.count - 2) files were refused"), "\(table)")
    }

    /// Writes the files.
    /// - Returns: The code with which each is refused; nothing for the good ones.
    private func write(to folder: URL) throws -> [String: String?] {
      let blue = try Samples.text("0010")
      let red = try Samples.text("0008")
      let files: [(name: String, code: String?, bytes: [UInt8])] = [
        ("good.xml", nil, Array(try replacing(blue, "1435951070", "7700000001").utf8)),
        ("last-and-good.xml", nil, Array(try replacing(blue, "1435951070", "7700000002").utf8)),
        ("truncated.xml", "document.truncated", Array(blue.utf8.prefix(blue.utf8.count / 2))),
        ("doctype.xml", "document.doctype_refused",
          Array(try replacing(
            blue, "<EInvoice>", "<!DOCTYPE EInvoice [<!ENTITY a \"b\">]><EInvoice>").utf8)),
        ("encoding.xml", "document.encoding_unknown", try damaged()),
        ("sum.xml", "invoice.sum_differs",
          Array(try replacing(blue, "<TotalAmount>", "<TotalAmount>9").utf8)),
        ("empty.xml", "document.truncated", []),
        ("second-red.xml", "invoice.already_red_flushed",
          Array(try replacing(red, "5670436039", "7700000003").utf8)),
        ("red-without-blue.xml", "invoice.blue_not_found",
          Array(try replacing(
            replacing(red, "5670436039", "7700000004"), "3760390973", "7700009999").utf8)),
        ("red-amount.xml", "invoice.red_amount_differs",
          Array(try replacing(
            replacing(red, "5670436039", "7700000005"), "3760390973", "1435951070").utf8)),
        ("red-of-red.xml", "invoice.not_blue",
          Array(try replacing(
            replacing(red, "5670436039", "7700000006"), "<RelatedInvoiceNumber>3760390973",
            "<RelatedInvoiceNumber>5670436039").utf8)),
        ("conflict.xml", "record.conflict",
          Array(try replacing(blue, "<PayerPartyName>", "<PayerPartyName>X").utf8)),
      ]
      for file in files { try Files.write(file.bytes, to: folder.appending(path: file.name)) }
      return Dictionary(uniqueKeysWithValues: files.map { ($0.name, $0.code) })
    }

    /// UTF-8 with one wrong byte.
    private func damaged() throws -> [UInt8] {
      var bytes = try Samples.bytes("0010")
      let wide = try #require(bytes.firstIndex { $0 >= 0x80 })
      bytes[wide + 1] = 0x41
      return bytes
    }

    private func replacing(_ text: String, _ old: String, _ new: String) throws -> String {
      try #require(text.contains(old))
      return text.replacingOccurrences(of: old, with: new)
    }
  }
}
