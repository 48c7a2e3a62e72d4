import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite("The one-pass reader gives libxml2's tree, or leaves the file to it")
struct PlainXMLTests {
  /// Whether the one-pass reader takes the text.
  private func compare(_ text: [UInt8]) throws -> Bool {
    let limits = InvoiceParser.limits
    var (plain, whole) = (DocumentBuilder(limits: limits), DocumentBuilder(limits: limits))
    guard PlainXMLReader.read(text, into: &plain) else { return false }
    try XMLReader.read(text, limits: limits, into: &whole)
    let trees = [plain.document, whole.document].map { document in
      document.nodes.enumerated().map {
        Array("\(document.path(of: $0)) \($1.key) \($1.text)".utf8)
      }
    }
    #expect(trees[0] == trees[1], "\(String(decoding: text, as: UTF8.self).debugDescription)")
    return true
  }

  @Test("It takes the sample invoices")
  func samples() throws {
    let folder = Checkout.root.appending(path: "Tests/Fixtures/invoices")
    let files = try FileManager.default.contentsOfDirectory(atPath: folder.path)
      .filter { $0.hasSuffix(".xml") }.map { try Data(contentsOf: folder.appending(path: $0)) }
    let taken = try files.count { try compare(SourceText(Array($0)).bytes) }
    #expect(taken == files.count && taken > 10)
  }

  @Test("Altered texts")
  func altered() throws {
    let sound = "<?xml version=\"1.0\"?>\n<A>\r\n <b_1>医院（东）</b_1><B_1 />x<c> 1\n</c><d></d></A> "
    let pieces = [
      "<", ">", "/", "&", "&amp;", "]]>", "]", "\r", "\n", "\t", " ", "\0", "\u{1}", "\u{7f}",
      "\u{85}", "\u{FFFE}", "\u{FFFD}", "\u{FEFF}", "𠮷", ":", "-", "1", "x", "\"", "?>", "<e/>",
      "<e>f</e>", "<e>f</E>", "<!--g-->", "<![CDATA[h]]>", "<?i?>", " j='k'", "<!DOCTYPE A>",
    ]
    var random = SeededGenerator(seed: 1)
    let taken = try (0..<20_000).count { _ in
      var text = sound.unicodeScalars.map(String.init)
      repeat {
        let place = random.number(text.indices)
        text[place] = random.chance(25) ? "" : text[place] + pieces[random.number(pieces.indices)]
      } while random.chance(50)
      return try compare(Array(text.joined().utf8))
    }
    #expect(2_000..<18_000 ~= taken)
  }

  @Test("Many names keep their keys, in any case of their letters")
  func manyNames() throws {
    let text = "<r>" + (0..<700).map { "<LongerName\($0)/>" }.joined() + "</r>"
    let document = try Document(Array(text.utf8), limits: InvoiceParser.limits)
    #expect((0...700).map { document.first("longerNAME\($0)") } == Array(1...700) + [nil])
  }
}
