import Foundation
import Testing

@testable import Documents

@Suite("Prints and photos", .serialized)
struct PrintTests {
  private let head = "票据代码：46060125 票据号码：0719279514\n"
  private let titles = "票据代码：\n票据号码：\n开票日期：\n（小写）\n大写\n46060125\n0719279514\n"

  @Test("A red print's total is negative, wherever it has its sign")
  func red() throws {
    #expect(try named(Fixtures.bytes("prints/red-print.pdf")).totalAmount == Fen(rawValue: -15640))
    let pages =
      ["-156.40", "¥-156.40", "-¥156.40", "￥ －156.40", "−156.40"].map { head + "（小写）\($0)" }
      + [
        head + "（大写）（负数）壹佰伍拾陆元肆角 （小写）156.40", titles + "（负数）壹佰伍拾陆元肆角",
        titles + "负壹佰伍拾陆元肆角", titles + "壹佰伍拾陆元肆角\n-156.40",
      ]
    for page in pages {
      #expect(try named(MadeUpPicture.ofd(page)).totalAmount == Fen(rawValue: -15640), "\(page)")
    }
  }

  @Test("A day with spaces inside is read")
  func spacedDate() throws {
    let day = CalendarDate(year: 2025, month: 8, day: 10)
    #expect(try named(Fixtures.bytes("prints/print-spaced-date.pdf")).issueDate == day)
    for text in ["2025 年 08 月 10 日", "2025\n年\n8\n月\n10\n日", "2025 - 08 - 10", "2025/ 8/10"] {
      for page in [head + "开票日期：\(text)", titles + text] {
        #expect(try named(MadeUpPicture.ofd(page)).issueDate == day, "\(page)")
      }
    }
  }

  @Test("A QR code with an address for checking names the invoice, and other addresses do not")
  func address() throws {
    let reference = InvoiceReference(code: "99060125", number: "0000000101")
    let picture = try Fixtures.bytes("prints/qr-with-address.png")
    let alone = try named(picture)
    #expect(alone.reference == reference && alone.checkCode == "Ab12Cd")
    #expect(alone.omissions.map(\.place) == ["金额合计"])
    let page = "票据代码：99060125 票据号码：0000000101 开票日期：2025-08-10 （小写）156.40"
    let whole = try named(MadeUpPicture.ofd(page, pictures: [picture]))
    #expect(whole.totalAmount == Fen(rawValue: 15640) && whole.omissions.isEmpty)
    for text in [
      "HTTPS://a.example/#/page/99060125/0000000101/Ab12Cd?from=qr",
      "https://a.example/q?billNo=0000000101&random=Ab12Cd&billBatchCode=99060125&time=1754785613",
    ] {
      let address = CheckingAddress(text)
      #expect(address?.reference == reference && address?.checkCode == "Ab12Cd", "\(text)")
    }
    for text in [
      "https://a.example/news/20250810/1754785613", "https://a.example/?id=12345678&t=1754785613",
      "99060125/0000000101/Ab12Cd", "http://",
    ] {
      #expect(CheckingAddress(text) == nil, "\(text)")
    }
  }

  @Test("A print whose total is not that of its QR code is refused")
  func otherTotal() {
    let file = MadeUpPrint.pdf(lines: [String(head.dropLast()), "（小写）953.60"], hasCode: true)
    #expect(throws: DocumentFault.contradictory("金额合计", ("page", "953.60"), ("QR code", "153.60")))
    {
      try InvoiceParser().read(file)
    }
  }

  @Test("A photo of 48 megapixels is read", arguments: ["-jpeg", "-png", "-tiff"])
  func large(_ form: String) throws {
    let photo = try MadeUpPicture.of(
      MadeUpPrint.pdf(hasCode: true), form, "-tiffcompression", "packbits", "-scale-to-x", "6000",
      "-scale-to-y", "8000")
    #expect(try named(photo).reference.number == "0719279514")
  }

  @Test(
    "Large PNG files are read with a palette, with transparency and with 16 bits",
    arguments: ["palette", "alpha", "grey-16"])
  func largeKinds(_ kind: String) throws {
    let photo = try Fixtures.bytes("prints/large-\(kind).png")
    #expect(try named(photo).reference.number == "0719279514")
  }

  @Test("A page as large as a poster is drawn with fewer dots")
  func poster() throws {
    #expect(try named(MadeUpPrint.pdf(hasCode: true, size: 3_000)).reference.number == "0719279514")
  }

  @Test("Too many pixels are named as the cause, and cut headers are refused")
  func tooLarge() throws {
    var photo = try Fixtures.bytes("prints/large-palette.png")
    let jpeg = try MadeUpPicture.of(MadeUpPrint.pdf(), "-jpeg", "-r", "10")
    for length in 0..<200 {
      #expect(LargePicture(Array(jpeg.prefix(length))) == nil)
      #expect((LargePicture(Array(photo.prefix(length))) == nil) == (length <= 33))
    }
    photo.replaceSubrange(16..<24, with: Array(repeating: 0xFF, count: 8))
    #expect(throws: DocumentFault.pictureTooLarge) { try InvoiceParser().read(photo) }
    let bitmap = Array("P4 8000 9000\n".utf8) + Array(repeating: 0, count: 9_000_000)
    #expect(throws: DocumentFault.pictureTooLarge) { try QRCodes.read(bitmap) }
  }

  @Test("A program makes temporary files only in a folder in memory, which ends with it")
  func temporaryFiles() throws {
    let sandbox = try Sandbox(MadeUpPrint.bmp(), secondsMax: 1)
    for arguments in [[], ["XXXXXX"]] {
      #expect(throws: DocumentFault.self) {
        try sandbox.run("mktemp", arguments, package: "coreutils")
      }
    }
    // ImageMagick reads its input only by way of a copy, and heeds the folder.
    let copying = #expect(throws: DocumentFault.self) {
      try Sandbox(MadeUpPrint.bmp()).run("zbarimg", ["-q", "--nodbus", "-"], package: "zbar-tools")
    }
    #expect(copying?.value.contains("/proc/magick-") == true)
    let scratch = ScratchFolder()
    let killed = #expect(throws: DocumentFault.self) {
      try sandbox.run(
        "sh", ["-c", #"cat >"$TMPDIR/copy" && sleep 30"#], package: "dash", scratch: scratch)
    }
    #expect(killed?.value == "it needed more time or memory than a file may cost")
    #expect(scratch.path.hasPrefix("/dev/shm/"))
    #expect(!FileManager.default.fileExists(atPath: scratch.path))
  }

  @Test("A folder is removed without its caller, and an abandoned one by a later run")
  func withoutCaller() throws {
    let manager = FileManager.default
    let scratch = ScratchFolder()
    let command = scratch.command + ["sh", "-c", #"echo >"$0/copy" && ls "$0""#, scratch.path]
    #expect(try Sandbox([1]).run("env", command, package: "coreutils") == Array("copy\n".utf8))
    #expect(!manager.fileExists(atPath: scratch.path))
    let (old, young) = (ScratchFolder(), ScratchFolder())
    defer { young.remove() }
    for folder in [old, young] {
      try manager.createDirectory(atPath: folder.path + "/copy", withIntermediateDirectories: true)
    }
    try manager.setAttributes([.modificationDate: Date() - 120], ofItemAtPath: old.path)
    _ = try QRCodes.read(MadeUpPrint.bmp())
    #expect(!manager.fileExists(atPath: old.path) && manager.fileExists(atPath: young.path))
  }

  @Test("Files in memory are listed and read through a link, which leads to no disk")
  func memoryFile() throws {
    let file = try MemoryFile(MadeUpArchive.zip([("a.bmp", MadeUpPrint.bmp())]))
    let manager = FileManager.default
    let link = manager.temporaryDirectory.appending(path: UUID().uuidString).path
    try manager.createSymbolicLink(atPath: link, withDestinationPath: file.path)
    defer { try? manager.removeItem(atPath: link) }
    let found = try #require(OriginalFiles.list(at: link).first)
    #expect(try OriginalFiles().read(found) == MadeUpPrint.bmp())
    let target = try manager.destinationOfSymbolicLink(atPath: file.path)
    #expect(target.hasPrefix("/dev/shm/") && target.hasSuffix("(deleted)"))
  }

  private func named(_ file: [UInt8]) throws -> NamedInvoice {
    let read = try InvoiceParser().read(file)
    let named: NamedInvoice? = if case .named(let named) = read { named } else { nil }
    return try #require(named)
  }
}
