import Foundation
import Testing

@testable import Documents

@Suite("Invoices in other files")
struct ContainerTests {
  private let parser = InvoiceParser()
  private let invoice: [UInt8]
  private let reference = InvoiceReference(code: "46060125", number: "0719279514")

  init() throws {
    invoice = try Fixtures.bytes(Fixtures.settled)
  }

  @Test("An OFD's attachment is found however its parts name each other")
  func ofdAttachment() throws {
    let gbk = try Fixtures.bytes(Fixtures.gbk)
    let documents = try [
      MadeUpArchive.ofd(invoice: invoice),
      MadeUpArchive.ofd(invoice: invoice, location: "ORIGINAL.XML"),
      MadeUpArchive.ofd(invoice: invoice, location: "/Doc_0/Attachs/original.xml"),
      MadeUpArchive.ofd(invoice: invoice, location: "Doc_0/Attachs/original.xml"),
      MadeUpArchive.ofd(invoice: invoice, location: "..\\Attachs\\original.xml"),
      MadeUpArchive.ofd(invoice: invoice, listed: "/Doc_0/Attachs/Attachments.xml"),
      MadeUpArchive.ofd(
        invoice: invoice, list: "Doc_0/Attachments.xml", listed: "Attachments.xml",
        location: "Attachs/original.xml"),
      // The document does not name its list, or the list not its file.
      MadeUpArchive.ofd(invoice: invoice, listed: nil),
      MadeUpArchive.ofd(invoice: invoice, location: "other.xml"),
    ]
    for document in documents {
      let file = try parser.read(document)
      #expect(file == .invoice(try parser.parse(invoice), inside: "Doc_0/Attachs/original.xml"))
    }
    guard case .invoice(let other, _) = try parser.read(MadeUpArchive.ofd(invoice: gbk)) else {
      Issue.record("the attachment in GBK was not found")
      return
    }
    #expect(other.payer.name == "孙海")
  }

  @Test("A PDF's embedded XML is the invoice")
  func pdfAttachment() throws {
    let file = try parser.read(MadeUpPrint.pdf(lines: ["票据"], attachment: invoice))
    #expect(file == .invoice(try parser.parse(invoice), inside: "invoice.xml"))
  }

  @Test("A print without data names its invoice by the QR code")
  func codes() throws {
    let prints = try [
      ("PDF without data", MadeUpPrint.pdf(hasCode: true)),
      ("OFD without data", MadeUpArchive.ofd(invoice: nil, picture: MadeUpPrint.bmp())),
      ("picture without data", MadeUpPrint.bmp()),
    ]
    for (form, print) in prints {
      guard case .named(let named) = try parser.read(print) else {
        Issue.record("\(form) was taken for an invoice")
        continue
      }
      #expect(named.form == form)
      #expect(named.reference == reference)
      #expect(named.checkCode == "82abaf")
      #expect(named.issueDate == CalendarDate(year: 2025, month: 9, day: 6))
      #expect(named.totalAmount == Fen(rawValue: 15360))
    }
  }

  @Test("A print without a code names its invoice by its text")
  func text() throws {
    let lines = [
      "票据代码：46060125 票据号码：0719279514", "交款人：王刚 校验码：82abaf", "开票日期：2025-09-06",
      "金额合计（大写）壹佰伍拾叁元陆角整 （小写）153.60",
    ]
    let prints = [
      MadeUpPrint.pdf(lines: lines),
      try MadeUpArchive.ofd(invoice: nil, page: lines.joined(separator: "\n")),
    ]
    for print in prints {
      guard case .named(let named) = try parser.read(print) else {
        Issue.record("the print was taken for an invoice")
        continue
      }
      #expect(named.reference == reference)
      #expect(named.checkCode == "82abaf")
      #expect(named.issueDate == CalendarDate(year: 2025, month: 9, day: 6))
      #expect(named.totalAmount == Fen(rawValue: 15360))
      #expect(named.payerName == "王刚")
    }
  }

  @Test("A print whose text has all titles before all values is read by the values' shapes")
  func titlesFirst() throws {
    let titles = [
      "医疗门诊收费票据（电子）", "票据代码：", "票据号码：", "交款人：", "开票日期：", "金额合计（大写）", "（小写）", "校验码：",
    ]
    let values = ["46060125", "0719279514", "王刚", "2025-09-06", "壹佰伍拾叁元陆角整", "153.60", "82abaf"]
    let orders = [values, values.reversed(), values.map { $0 == "2025-09-06" ? "20250906" : $0 }]
    for values in orders {
      let page = (titles + values).joined(separator: "\n")
      let file = try parser.read(MadeUpArchive.ofd(invoice: nil, page: page))
      guard case .named(let named) = file else {
        Issue.record("the print was taken for an invoice")
        continue
      }
      #expect(named.reference == reference && named.checkCode == "82abaf", "\(values)")
      #expect(named.issueDate == CalendarDate(year: 2025, month: 9, day: 6), "\(values)")
      #expect(named.totalAmount == Fen(rawValue: 15360) && named.payerName == nil, "\(values)")
    }
    // Another number of ten digits, and no code.
    for (values, missing) in [(values + ["1234567890"], "票据号码"), (Array(values[1...]), "票据代码")] {
      let page = (titles + values).joined(separator: "\n")
      let fault = fault(of: try MadeUpArchive.ofd(invoice: nil, page: page))
      #expect(fault?.code == "invoice.print_unclear" && fault?.value == missing, "\(values)")
    }
  }

  @Test("A message carries the invoice as text, escaped text or Base64, in XML or JSON")
  func messages() throws {
    let text = String(decoding: invoice, as: UTF8.self)
    let base64 = Data(invoice).base64EncodedString(options: .lineLength76Characters)
    let ofd = Data(try MadeUpArchive.ofd(invoice: invoice)).base64EncodedString()
    let json = String(decoding: try JSONEncoder().encode(["data": text]), as: UTF8.self)
    for message in [
      "<Invoice><Head><MsgNo>8101</MsgNo></Head><Msg>\(base64)</Msg></Invoice>",
      "<return><![CDATA[\(text)]]></return>", json, "{\"result\": {\"ofd\": \"\(ofd)\"}}",
      "{\"file\": \"data:application/xml;base64,\(Data(invoice).base64EncodedString())\"}",
      "<a><b>\(Data(json.utf8).base64EncodedString())</b></a>",
    ] {
      #expect(try parser.read(Array(message.utf8)).reference == reference, "\(message.prefix(60))")
    }
  }

  @Test("A message may name the invoice that it carries, and Base64 may have any form")
  func carried() throws {
    let code = Data(invoice).base64EncodedString()
    let web = code.replacing("+", with: "-").replacing("/", with: "_").replacing("=", with: "")
    let named = "\"eInvoiceCode\": \"46060125\", \"eInvoiceNumber\": \"0719279514\""
    for message in [
      "{\(named), \"totalAmount\": 153.6, \"fileData\": \"\(code)\"}",
      "{\"EInvoiceID\": \"46060125-0719279514\", \"fileData\": \"\(code)\"}",
      "<r><EInvoiceNumber>0719279514</EInvoiceNumber><xml>\(web)</xml></r>",
      code, web + "\n", "data:application/xml;base64,\(code)",
    ] {
      let file = Array(message.utf8)
      let read = try parser.read(file)
      #expect(read.reference == reference, "\(message.prefix(60))")
      guard case .invoice = read, case .invoice = try FileReader().read(ByteSource(file)).content
      else {
        Issue.record("no invoice in \(message.prefix(60))")
        continue
      }
    }
  }

  @Test("What was packed with gzip is read, alone and in a message, and no further than its limits")
  func gzip() throws {
    func packed(_ bytes: [UInt8]) throws -> [UInt8] {
      try Sandbox(bytes).run("gzip", ["--stdout"], package: "gzip")
    }
    let file = try packed(invoice)
    let message = "{\"data\": \"\(Data(file).base64EncodedString())\"}"
    for file in [file, Array(message.utf8)] {
      #expect(try parser.read(file).reference == reference)
      #expect(try FileReader().read(ByteSource(file)).content.kind.key == "invoice")
    }
    #expect(fault(of: Array(file.prefix(100)))?.code == "document.program_failed")
    let bomb = try packed([UInt8](repeating: 0x20, count: 33 << 20))
    #expect(fault(of: bomb)?.code == "document.program_failed")
    #expect(
      fault(of: try (0..<5).reduce(file) { file, _ in try packed(file) })?.code
        == "document.nested_too_deep")
  }

  @Test("Two invoices in one file are refused, so that who may read one sees no other")
  func several() throws {
    let other = try Fixtures.bytes(Fixtures.red)
    let texts = [invoice, other].map { "\"\(Data($0).base64EncodedString())\"" }
    let message = "{\"files\": [\(texts.joined(separator: ","))]}"
    #expect(fault(of: Array(message.utf8))?.code == "invoice.several")
  }

  @Test("What systems add to folders and archives is not listed, and a path that leads out is")
  func listed() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    let names = ["./a.xml", "b/c.xml", "../d.xml", ".e.xml", "__MACOSX/b/._c.xml"]
    try Data(try MadeUpArchive.zip(names.map { ($0, invoice) }))
      .write(to: folder.appending(path: "all.zip"))
    for name in ["f.xml", ".DS_Store"] {
      try Data(invoice).write(to: folder.appending(path: name))
    }
    let found = try OriginalFiles.list(at: folder.path).map { $0.name.dropFirst(folder.path.count) }
    #expect(found == ["/all.zip/./a.xml", "/all.zip/b/c.xml", "/all.zip/../d.xml", "/f.xml"])
  }

  @Test("A file whose name is in GBK is listed, and refused for its name")
  func unreadableName() throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    let name: [UInt8] = [0xb7, 0xa2, 0xc6, 0xb1]
    let path = (Array("\(folder.path)/".utf8) + name + [0]).map(CChar.init(bitPattern:))
    close(creat(path, 0o600))
    defer {
      unlink(path)
      try? FileManager.default.removeItem(at: folder)
    }
    let found = try #require(OriginalFiles.list(at: folder.path).first)
    let fault = #expect(throws: DocumentFault.self) { try OriginalFiles().read(found) }
    #expect(fault?.description.contains("not UTF-8") == true)
  }

  @Test("Files of other forms are named")
  func otherForms() throws {
    let archive = try MadeUpArchive.zip([("a.xml", invoice)])
    #expect(fault(of: archive)?.value == "a ZIP archive inside another file")
    #expect(fault(of: Array("Rar!".utf8))?.value == "a RAR archive")
    #expect(fault(of: Array("text".utf8))?.value == "a file of no known form")
    let tax = MadeUpPrint.pdf(lines: ["电子发票（普通发票）", "价税合计（小写）¥31.50"])
    #expect(fault(of: tax)?.value == "the print of a tax invoice")
    for file in [archive, tax] { #expect(fault(of: file)?.isOtherKind == true) }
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
