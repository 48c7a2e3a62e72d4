import Foundation
import TestSupport
import Testing

@testable import Documents

@Suite("Hostile files")
struct HostileFileTests {
  private let parser = InvoiceParser()
  private let invoice: [UInt8]

  init() throws {
    invoice = try Fixtures.bytes(Fixtures.settled)
  }

  @Test("A packed gigabyte is refused after a part of it", .timeLimit(.minutes(1)))
  func zipBomb() throws {
    // Two megabytes of spaces pack to two kilobytes.
    let spaces = [UInt8](repeating: 0x20, count: 2 << 20)
    #expect(fault(of: try MadeUpArchive.ofd(invoice: spaces))?.code == "document.expands_too_far")
    let large = [UInt8](repeating: 0x20, count: 33 << 20)
    let archive = try ZIPArchive(
      MadeUpArchive.zip([("a.xml", large)]), limits: .init(ratio: 100_000))
    let entry = try #require(try archive.entries().first)
    #expect(throws: DocumentFault.self) { try archive.read(entry) }
    let many = try MadeUpArchive.zip((0..<20).map { ("\($0)", []) })
    #expect(throws: DocumentFault.self) { try ZIPArchive(many, limits: .init(entries: 10)) }
  }

  @Test("A product beyond all numbers is none, and the largest below is right")
  func product() throws {
    let long = try #require(DecimalNumber("9223372036854.775807"))
    #expect((try #require(DecimalNumber("18446744073709.551618")) * long)?.millionths.signum() == 1)
    #expect(try #require(DecimalNumber("999999999999999")) * long == nil)
    #expect(
      try #require(DecimalNumber("2.5")) * #require(DecimalNumber("-0.000001"))
        == DecimalNumber("-0.000003"))
  }

  @Test("Pages that show another total than what is attached are refused")
  func otherPage() throws {
    let page = "票据代码：46060125 票据号码：0719279514 金额合计（小写）：100.00"
    let file = try MadeUpArchive.ofd(invoice: invoice, page: page)
    #expect(fault(of: file)?.code == "document.contradictory")
    // Another amount comes first.
    let mixed = "票据代码：46060125 票据号码：0719279514 （小写）：17.14 153.60"
    #expect(fault(of: try MadeUpArchive.ofd(invoice: invoice, page: mixed)) == nil)
  }

  @Test("A path that leaves the archive is refused")
  func outside() throws {
    let document = try MadeUpArchive.ofd(invoice: invoice, location: "../../../etc/passwd")
    #expect(
      fault(of: document) == .outsideContainer("OFD document", name: "../../../etc/passwd"))
    let archive = try ZIPArchive(MadeUpArchive.zip([("../a.xml", invoice)]))
    for entry in try archive.entries() {
      #expect(throws: DocumentFault.outsideContainer("ZIP archive", name: "../a.xml")) {
        try archive.read(entry)
      }
    }
  }

  @Test("A list of attachments that names itself ends, and the invoice is found beside it")
  func cycle() throws {
    let document = try MadeUpArchive.ofd(invoice: invoice, location: "Attachments.xml")
    #expect(fault(of: document) == nil)
  }

  @Test("A message in a message in a message is refused at a depth")
  func nesting() throws {
    var file = invoice
    for _ in 0..<10 {
      file = Array("{\"data\": \"\(Data(file).base64EncodedString())\"}".utf8)
    }
    #expect(fault(of: file)?.code == "document.nested_too_deep")
  }

  @Test("Every kind of container that was cut or has other bytes gives a typed fault or an invoice")
  func damage() throws {
    let whole = try MadeUpArchive.ofd(invoice: invoice)
    for length in stride(from: 4, to: whole.count, by: 61) {
      #expect(fault(of: Array(whole[..<length])) != nil, "\(length)")
    }
    var generator = SeededGenerator(seed: 5)
    for _ in 0..<300 {
      var file = whole
      for _ in 0..<Int.random(in: 1...4, using: &generator) {
        let place = Int.random(in: 4..<file.count, using: &generator)
        file[place] = UInt8.random(in: 0...255, using: &generator)
      }
      if let fault = fault(of: file) { #expect(!fault.code.isEmpty && !fault.remedy.isEmpty) }
    }
    let pdf = MadeUpPrint.pdf(attachment: invoice)
    #expect(fault(of: Array(pdf.prefix(100))) != nil)
  }

  @Test("A PDF with a script is refused")
  func script() {
    for catalogue in [
      "/OpenAction << /S /JavaScript /JS (app.alert\\(1\\)) >>",
      // A name may have any letter as a number.
      "/Names << /JavaScript << /Names [(a) << /S /J#61vaScript /JS (app.beep\\(\\)) >>] >> >>"
        .replacing("/JavaScript <<", with: "/JavaScrip#74 <<"),
    ] {
      #expect(fault(of: MadeUpPrint.pdf(catalogue: catalogue)) == .scriptRefused("PDF file"))
    }
  }

  @Test("A PDF that needs gigabytes is stopped by its limits", .timeLimit(.minutes(1)))
  func pdfBomb() throws {
    // A page of 70 metres at 200 dots an inch.
    #expect(fault(of: MadeUpPrint.pdf(size: 200_000)) != nil)
    // Each filter makes 128 bytes of two, again and again.
    let runs = String(repeating: " /RunLengthDecode", count: 6)
    let bomb = MadeUpPrint.pdf(
      attachment: (0..<2_000).flatMap { _ in [0x81, 0x81] as [UInt8] },
      filters: "/ASCIIHexDecode" + runs)
    let sandbox = try Sandbox(bomb, secondsMax: 1)
    let fault = #expect(throws: DocumentFault.self) {
      try sandbox.run(
        "pdfdetach", ["-save", "1", "-o", Sandbox.output, Sandbox.input], package: "poppler-utils")
    }
    #expect(fault?.value == "it needed more time or memory than a file may cost")
  }

  @Test("Attachments that each fit are refused when they are too large together")
  func allowance() throws {
    // It grows less than one part of an archive may.
    let block = (0..<4_000).flatMap { Array("\($0 * 7_919 % 10_007) ".utf8) }
    let part = Array(repeatElement(block, count: (3 << 20) / block.count).joined())
    let few = try MadeUpPicture.ofd("页", attached: [part, part])
    let many = try MadeUpPicture.ofd("页", attached: Array(repeating: part, count: 16))
    let words = "bytes packed inside"
    #expect(fault(of: many)?.description.contains(words) == true)
    #expect(fault(of: few)?.description.contains(words) == false)
    let invoice = Array(
      try Data(contentsOf: Checkout.fixtures.appending(path: "signed/sm2.xml")))
    // A container in a container has no allowance of its own.
    let nested = try MadeUpPicture.ofd(attached: [invoice, few, few])
    #expect(fault(of: nested)?.description.contains(words) == true)
  }

  @Test("A file of a gigabyte is refused without being read", .timeLimit(.minutes(1)))
  func gigabyte() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    for start in ["<EInvoice>", "%PDF-1.7", "PK\u{3}\u{4}"] {
      let file = folder.appending(path: "large")
      try Data(start.utf8).write(to: file)
      let handle = try FileHandle(forWritingTo: file)
      // Without taking the space.
      try handle.truncate(atOffset: 1 << 30)
      try handle.close()
      let found = try OriginalFiles.list(at: folder.path)
      #expect(found.map(\.bytesCount) == [1 << 30])
      #expect(throws: DocumentFault.tooLarge(bytes: 1 << 30, limit: OriginalFiles.bytesMax)) {
        try OriginalFiles().read(found[0])
      }
    }
  }

  /// A text that repeats a part as often as a file may.
  struct LargeText: CustomTestStringConvertible, Sendable {
    let start: String
    let part: String
    let end: String

    init(_ part: String, in start: String = "", _ end: String = "") {
      (self.start, self.part, self.end) = (start, part, end)
    }

    var testDescription: String { "\(start)\(part)…" }
  }

  static let largeTexts = [
    LargeText("<EInvoiceNumber>1</EInvoiceNumber>", in: "<a>", "</a>"),
    LargeText("<b><ItemName>n</ItemName></b>", in: "<a><EInvoiceNumber>1</EInvoiceNumber>", "</a>"),
    LargeText(
      "<ItemName>n</ItemName><b><ItemName>n</ItemName></b>",
      in: "<a><EInvoiceNumber>1</EInvoiceNumber>", "</a>"),
    LargeText("<AuxItemName>n</AuxItemName>", in: "<a><EInvoiceNumber>1</EInvoiceNumber>", "</a>"),
    LargeText("&amp;", in: "<a>", "</a>"), LargeText("\\n", in: "{\"a\": \"", "\"}"),
    LargeText("1,", in: "[", "1]"), LargeText("<"), LargeText("<!--"),
    LargeText("--", in: "<a><!-- ", "--></a>"), LargeText("<a b='"), LargeText("{\"a\":"),
    LargeText("<SignatureValue>AAAA</SignatureValue>", in: "<a>", "</a>"),
  ]

  @Test(
    "The largest text of any shape is read or refused within seconds", .serialized,
    .timeLimit(.minutes(1)),
    arguments: largeTexts)
  func largest(_ text: LargeText) throws {
    let count = (InvoiceParser.limits.bytes - 100) / text.part.utf8.count
    let bytes = Array((text.start + String(repeating: text.part, count: count) + text.end).utf8)
    #expect(fault(of: bytes) != nil)
    _ = try? parser.trace(bytes)
  }

  @Test("What programs read and write is on no disk, so that nothing stays when all are killed")
  func nothingLeft() throws {
    let sandbox = try Sandbox(Array("patient".utf8))
    let links = try sandbox.run(
      "readlink", (0...2).map { "/proc/self/fd/\($0)" }, package: "coreutils")
    let files = String(decoding: links, as: UTF8.self).split(separator: "\n")
    #expect(files.count == 3)
    for file in files { #expect(file.hasPrefix("/dev/shm/") && file.hasSuffix("(deleted)")) }
    #expect(try sandbox.run("cat", [], package: "coreutils") == Array("patient".utf8))
  }

  @Test("No file of a program stays open after its end")
  func nothingOpen() throws {
    var files: Set<Substring> = []
    for _ in 0..<20 {
      let links = try Sandbox([1]).run(
        "readlink", (0...2).map { "/proc/self/fd/\($0)" }, package: "coreutils")
      files.formUnion(String(decoding: links, as: UTF8.self).split(separator: "\n"))
    }
    let open = try FileManager.default.contentsOfDirectory(atPath: "/proc/self/fd").compactMap {
      try? FileManager.default.destinationOfSymbolicLink(atPath: "/proc/self/fd/\($0)")[...]
    }
    #expect(files.count == 60 && files.isDisjoint(with: open))
  }

  @Test("A program that is missing is named with its package")
  func missingProgram() throws {
    let sandbox = try Sandbox([1])
    #expect(throws: DocumentFault.programMissing("no-such-program", package: "some-package")) {
      try sandbox.run("no-such-program", [], package: "some-package")
    }
  }

  private func fault(of file: [UInt8]) -> DocumentFault? {
    do throws(DocumentFault) {
      _ = try parser.read(file)
      return nil
    } catch {
      return error
    }
  }
}
