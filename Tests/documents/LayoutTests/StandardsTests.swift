import Foundation
import FoundationXML
import Testing

@testable import Layout

@Suite("What the standards ask of layout files") struct StandardsTests {
  private let entry = Array(#"{"person": "甲"}"#.utf8)

  @Test("A PDF file declares PDF/A-3b, its colours, and what its attachments are to it")
  func archival() throws {
    let pdf = try render([entry, [0xFF, 0xD8, 0xFF], [0, 1]])
    let xmp = try XMLDocument(xmlString: Scratch("a.pdf", pdf).run("pdfinfo -meta a.pdf"))
    let claim = try xmp.nodes(forXPath: "//*[namespace-uri()='http://www.aiim.org/pdfa/ns/id/']")
    #expect(claim.map(\.stringValue) == ["3", "B"])
    let text = String(decoding: pdf, as: UTF8.self)
    #expect(text.contains("/S /GTS_PDFA1 /DestOutputProfile"))
    #expect(pdf.contains(ColourProfile.bytes))
    let files = text.matches(of: #/(\d+) 0 obj\n<< /Type /Filespec .* /AFRelationship /(\w+)/#)
    #expect(files.map(\.2) == ["Source", "Supplement", "Supplement"])
    #expect(text.contains("/AF [\(files.map { "\($0.1) 0 R" }.joined(separator: " "))]"))
    #expect(
      text.matches(of: #//EmbeddedFile /Subtype /(\S+)/#).map(\.1) == [
        "application#2Fjson", "image#2Fjpeg", "application#2Foctet-stream",
      ])
  }

  @Test("Files that differ only in their status have different identifiers")
  func identifiers() throws {
    let ids = try ["已归档", "已撤销"].map { status in
      let trailer = String(decoding: try render([entry], status: status).suffix(200), as: UTF8.self)
      return try #require(trailer.firstMatch(of: #//ID \[<([0-9A-F]{32})> <\1>\]/#)).1
    }
    #expect(ids[0] != ids[1])
  }

  @Test("Poppler shows a colour of the profile as the same colour of sRGB")
  func profile() throws {
    let style = #"{"blocks": [{"cells": [{"text": "■", "size": 12, "colour": "8A4318"}]}]}"#
    let scratch = try Scratch("archive.json", style.utf8)
    let pdf = try render([entry], styles: scratch.folder.path)
    try Data(pdf).write(to: scratch.folder.appending(path: "a.pdf"))
    try Data(ColourProfile.bytes).write(to: scratch.folder.appending(path: "a.icc"))
    try scratch.run("pdftoppm -r 30 -defaultrgbprofile a.icc -singlefile a.pdf a")
    #expect(try scratch.read("a.ppm").contains([0x8A, 0x43, 0x18]))
  }

  @Test("A file whose font lacks a character on its pages does not claim to be PDF/A")
  func missingGlyph() throws {
    let font = try Typeface(path: Style().font).subset(["a"])
    let claims = ["a", "ab"].map { text in
      String(decoding: PDFWriter.file(page(text), font: font, originals: []), as: UTF8.self)
        .contains("<pdfaid:part>")
    }
    #expect(claims == [true, false])
  }

  @Test("In OFD no run has a space or looks like an escape, and each begins at its place")
  func runs() throws {
    let text = #"甲 乙  a\0041<"#
    let font = try Typeface(path: Style().font).subset(Array(text.unicodeScalars))
    let scratch = try Scratch("a.ofd", OFDWriter.file(page(text), font: font, originals: []))
    try scratch.run("/usr/bin/python3 -m zipfile -e a.ofd .")
    let content = try XMLDocument(data: Data(scratch.read("Doc_0/Pages/Page_0/Content.xml")))
    let codes = "//*[local-name()='TextCode']"
    #expect(try content.nodes(forXPath: codes).map(\.stringValue) == ["甲", "乙", #"a\"#, "0041<"])
    let places = [0, 2, 5, 7].map { count in
      [text.unicodeScalars.prefix(count).reduce(0) { $0 + font.advance($1) * 4 }].written
    }
    #expect(try content.nodes(forXPath: codes + "/@X").compactMap(\.stringValue) == places)
  }

  private func page(_ text: String) -> Drawing {
    let box = Box(x: 10, y: 10, width: 80, height: 4)
    return Drawing(
      width: 100, height: 100, pages: [[.text(Array(text.unicodeScalars), box, .black)]])
  }

  private func render(
    _ originals: [[UInt8]], status: String = "", styles: String? = nil
  ) throws -> [UInt8] {
    try LayoutRenderer(styles: styles)
      .render(originals, kind: "archive", key: "460000:1", status: status, as: .pdf)
  }
}
