import Documents
import Foundation
import TestSupport
import Testing

@testable import Layout

@Suite(.serialized) struct LayoutTests {
  private let file: [UInt8]
  private let invoice: Invoice

  init() throws {
    file = try Self.fixture("invoices/0001-blue-46060225-4666342777.xml")
    invoice = try InvoiceParser().parse(file)
  }

  @Test("The same data gives the same bytes, also later")
  func sameBytes() async throws {
    let first = [try render([file]), try render([file], as: .ofd)]
    // ZIP counts time in steps of two seconds.
    try await Task.sleep(for: .milliseconds(2_100))
    #expect(try first == [render([file]), render([file], as: .ofd)])
  }

  @Test("Poppler finds the Chinese text, a small embedded font and the unchanged originals")
  func poppler() throws {
    let scan: [UInt8] = [0xFF, 0xD8, 0xFF] + Array(0...255) + Array("\nendstream".utf8)
    let pdf = try render([file, scan])
    let text = try Scratch.text(of: pdf)
    for words in [invoice.issuer.name, invoice.payer.name, "捌佰零壹元陆角", "红冲"] {
      #expect(text.contains(words))
    }
    #expect(!text.contains(try #require(invoice.payer.identifier)))
    let scratch = try Scratch("a.pdf", pdf)
    #expect(try scratch.run("pdffonts a.pdf").contains("yes yes yes"))
    #expect(pdf.count < 200_000)
    try scratch.run("pdfdetach -saveall a.pdf")
    #expect(try [scratch.read("original-1.xml"), scratch.read("original-2.jpg")] == [file, scan])
  }

  @Test("Our reader reads the invoice back", arguments: LayoutRenderer.Format.allCases)
  func readBack(_ format: LayoutRenderer.Format) throws {
    let reading = try FileReader().read(ByteSource(render([file], as: format)))
    #expect(reading.content.outline == invoice.outline)
  }

  @Test("A picture of the first page names the invoice by its QR code")
  func picture() throws {
    let scratch = try Scratch("a.pdf", render([file]))
    try scratch.run("pdftoppm -r 200 -gray -png -singlefile a.pdf a")
    #expect(try InvoiceParser().read(scratch.read("a.png")).reference == invoice.reference)
  }

  @Test("A QR code has no margin, and holds from 1 to 2,331 bytes")
  func codeSizes() {
    let sides = [0, 1, 2_331, 2_332].map { QRCode(String(repeating: "a", count: $0))?.rows.count }
    #expect(sides == [nil, 21, 177, nil])
  }

  @Test(
    "Each form shows the fields of its file",
    arguments: [
      ("settlement", "settlement-list.json", "诊断名称"),
      ("settlement", "settlement-reply.json", "医疗费总额"),
      ("settlement", "settlement-voucher.json", "开票金额"),
      ("archive", "archive-package.xml", "保管期限"), ("archive", "bank-result.txt", "请查阅附件"),
    ])
  func forms(_ kind: String, _ name: String, _ words: String) throws {
    let pdf = try render([Self.fixture("files/\(name)")], kind: kind)
    #expect(try Scratch.text(of: pdf).contains(words))
  }

  @Test("A long list continues under its heads, and every page says what it is")
  func longList() throws {
    let documents = (1...150).map { #"{"name": "scan-\#($0).png"}"# }.joined(separator: ",")
    let text = try archiveText(#"{"documents": [\#(documents)]}"#)
    #expect((1...150).allSatisfy { text.contains("scan-\($0).png") })
    let pages = text.split(separator: "\u{C}")
    #expect(pages.count > 3)
    #expect(pages.allSatisfy { $0.contains("本件依据账本记录生成") })
    #expect(pages.allSatisfy { $0.contains("scan-") == $0.contains("计算机文件名") })
  }

  @Test("A text longer than a page loses nothing, and no letters overlap or leave the page")
  func longText() throws {
    let entry = #"{"author": "\#(String(repeating: "鑫 a1", count: 900))", "person": "甲"}"#
    #expect(try archiveText(entry).count { $0 == "鑫" } == 900)
    let style = try StyleReader.style(of: "archive", in: nil, builtIn: PrintedForm.archive.style)
    let drawing = try Typesetter.draw(
      ArchiveCover.content(of: Array(entry.utf8)), in: style, font: Typeface(path: style.font))
    #expect(drawing.pages.count > 1)
    for page in drawing.pages {
      var taken: [CGRect] = []
      for case .text(_, let box, _) in page {
        let area = CGRect(x: box.x, y: box.y, width: box.width - 0.01, height: box.height)
        #expect(CGRect(x: 0, y: 0, width: style.width, height: style.height).contains(area))
        #expect(!taken.contains { $0.intersects(area) })
        taken.append(area)
      }
    }
  }

  @Test("Rare characters of names are printed, and unprintable ones show their number")
  func rareCharacters() throws {
    let text = try archiveText(#"{"person": "䶮𠅤{key}", "note": {"a": "\u0000\u202e"}}"#)
    #expect(text.contains("䶮𠅤{key}"))
    #expect(text.contains("[U+0000][U+202E]"))
  }

  @Test("A changed style changes the page of its kind only, and cannot remove the notice")
  func ownStyle() throws {
    let style = #"{"blocks": [{"cells": [{"text": "本院存根{number}"}]}]}"#
    let styles = try Scratch("invoice.json", style.utf8)
    let text = try Scratch.text(of: render([file], styles: styles))
    #expect(text.hasPrefix("本院存根4666342777\n本件依据账本记录生成"))
    #expect(try render([file], kind: "archive", styles: styles) == render([file], kind: "archive"))
  }

  @Test(
    "A bad style is refused with the name of its setting",
    arguments: [
      ("{}", "blocks"), (#"{"size": 0}"#, "size"), (#"{"colour": "red"}"#, "colour"),
      (#"{"blocks": [{"cells": [{"txet": ""}]}]}"#, "blocks.0.cells.0.txet"),
      (#"{"blocks": [{"cells": [{"text": "{code"}]}]}"#, "blocks.0.cells.0.text"),
    ])
  func badStyle(_ style: String, _ setting: String) throws {
    let styles = try Scratch("invoice.json", style.utf8)
    let path = "\(styles.folder.path)/invoice.json"
    #expect(throws: RenderingFault.badStyle(path: path, setting: setting)) {
      try render([file], styles: styles)
    }
  }

  @Test("Unknown kinds, wrong files, missing fonts and endless texts are refused")
  func refusals() throws {
    #expect(throws: RenderingFault.unknownKind("../a")) { try render([file], kind: "../a") }
    #expect(throws: RenderingFault.unreadableOriginal(kind: "invoice")) { try render([]) }
    #expect(throws: RenderingFault.unreadableOriginal(kind: "settlement")) {
      try render([file], kind: "settlement")
    }
    let styles = try Scratch("invoice.json", #"{"font": "none", "blocks": [{"cells": [{}]}]}"#.utf8)
    #expect(throws: RenderingFault.unusableFont(path: "none")) {
      try render([file], styles: styles)
    }
    #expect(throws: RenderingFault.tooLarge) {
      try archiveText(#"{"title": "\#(String(repeating: "\\n", count: 20_000))"}"#)
    }
  }

  @Test(
    "Amounts are spelled as forms spell them",
    arguments: [
      (0, "零元整"), (5, "伍分"), (-1_050, "负壹拾元伍角"), (600_714, "陆仟零柒元壹角肆分"),
      (1_640_902, "壹万陆仟肆佰零玖元零贰分"), (10_001_000_000, "壹亿零壹万元整"),
    ])
  func capitals(_ fen: Int, _ words: String) {
    #expect(Fen(rawValue: Int64(fen)).inCapitals == words)
  }

  private func render(
    _ originals: [[UInt8]], kind: String = "invoice", styles: Scratch? = nil,
    as format: LayoutRenderer.Format = .pdf
  ) throws -> [UInt8] {
    try LayoutRenderer(styles: styles?.folder.path)
      .render(originals, kind: kind, key: "460000:1", status: "红冲", as: format)
  }

  private func archiveText(_ entry: String) throws -> String {
    try Scratch.text(of: render([Array(entry.utf8)], kind: "archive"))
  }

  private static func fixture(_ name: String) throws -> [UInt8] {
    return Array(try Data(contentsOf: Checkout.fixtures.appending(path: "\(name)")))
  }
}
