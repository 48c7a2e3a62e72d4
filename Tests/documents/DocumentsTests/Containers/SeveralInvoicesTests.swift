import Foundation
import Testing

@testable import Documents

@Suite("Two invoices in one file", .serialized)
struct SeveralInvoicesTests {
  private let parser = InvoiceParser()
  /// The invoice of `Fixtures.settled` and of `MadeUpPrint`'s QR code.
  private let own = InvoiceReference(code: "46060125", number: "0719279514")
  private let ownLines = ["票据代码：46060125 票据号码：0719279514", "金额合计（小写）153.60"]
  private let otherLines = ["票据代码：46060125 票据号码：0000000102", "金额合计（小写）88.00"]
  private let titles = "票据代码：\n票据号码：\n金额合计（大写）\n（小写）\n"
  private let ownValues = "46060125\n0719279514\n壹佰伍拾叁元陆角整\n153.60\n"
  private let otherValues = "33060125\n0000000102\n捌拾捌元整\n88.00\n"
  private let data: [UInt8]

  init() throws {
    data = try Fixtures.bytes(Fixtures.settled)
  }

  @Test("Two pages, one sheet and a photo of it are refused with both numbers")
  func prints() throws {
    let sheet = try Fixtures.bytes("prints/two-invoices-one-sheet.pdf")
    let files = try [
      Fixtures.bytes("prints/two-invoices-merged.pdf"), sheet,
      MadeUpPicture.of(sheet, "-jpeg", "-r", "200"), MadeUpPicture.of(sheet, "-png", "-r", "150"),
    ]
    for file in files { expectSeveral(file, naming: "99060125 0000000101", "99060125 0000000102") }
    #expect(
      fault(of: files[0])?.value == "page 1 (99060125 0000000101), page 2 (99060125 0000000102)")
  }

  @Test("Without QR codes the text tells, on one page or far behind")
  func texts() throws {
    let first = MadeUpPrint.pdf(lines: ownLines)
    let sameNumber = ["票据代码：33060125 票据号码：0719279514"]
    expectSeveral(MadeUpPrint.pdf(lines: ownLines + otherLines), naming: "0000000102")
    expectSeveral(MadeUpPrint.pdf(lines: ownLines + sameNumber), naming: "33060125")
    expectSeveral(MadeUpPrint.pdf(lines: otherLines, hasCode: true), naming: "0000000102")
    let late = try MadeUpPicture.merged(
      first, first, first, first, first, MadeUpPrint.pdf(lines: otherLines))
    expectSeveral(late, naming: "page 6")
    let pages = [ownLines, otherLines].map { $0.joined(separator: "\n") }
    expectSeveral(try MadeUpPicture.ofd(pages[0], pages[1]), naming: "Page_1", "0000000102")
  }

  @Test("Values that stand apart from their titles tell as well")
  func titlesFirst() throws {
    let files = try [
      MadeUpPicture.ofd(titles + ownValues, titles + otherValues),
      MadeUpPicture.ofd(titles + titles + ownValues + otherValues),
      MadeUpPicture.ofd(ownValues, otherValues, template: titles),
      MadeUpPicture.ofd(ownValues + otherValues, pictures: [MadeUpPrint.bmp()]),
    ]
    for file in files { expectSeveral(file, naming: "0719279514", "0000000102") }
  }

  @Test("A scanned page without text is found by its QR code, also far behind")
  func scans() throws {
    let first = MadeUpPrint.pdf(lines: otherLines)
    let late = try MadeUpPicture.merged(
      first, first, first, first, first, MadeUpPrint.pdf(hasCode: true))
    expectSeveral(late, naming: "page 6 (46060125 0719279514)")
    let address = try Fixtures.bytes("prints/qr-with-address.png")
    expectSeveral(
      try MadeUpPicture.ofd("", "", pictures: [MadeUpPrint.bmp(), address]), naming: "0000000101")
  }

  @Test("A file with the data of one invoice may not show or carry another")
  func withData() throws {
    let page = ownLines.joined(separator: "\n")
    let address = try Fixtures.bytes("prints/qr-with-address.png")
    let form = try Fixtures.bytes("files/accounting-form.xml")
    let faulty = try Fixtures.text(Fixtures.red).replacing("<TotalAmount>-", with: "<TotalAmount>")
    let files = try [
      MadeUpPrint.pdf(lines: ownLines + otherLines, attachment: data),
      MadeUpPicture.ofd(page, otherLines[0], attached: [data]),
      MadeUpPicture.ofd(page, "", pictures: [address], attached: [data]),
      MadeUpPicture.ofd(page, attached: [data, form]),
      MadeUpPicture.ofd(page, attached: [data, Array(faulty.utf8)]),
      MadeUpPicture.ofd(page, attached: [data, MadeUpPrint.pdf(lines: otherLines)]),
      MadeUpPrint.pdf(lines: ownLines, attachment: address),
      MadeUpPrint.pdf(lines: ownLines, attachment: form),
    ]
    for (index, file) in files.enumerated() {
      #expect(fault(of: file)?.code == "invoice.several", "\(index)")
    }
  }

  @Test("A tax invoice beside a medical one is another invoice")
  func tax() {
    let lines = ["发票号码：25462000000000000007", "价税合计 31.50"]
    expectSeveral(MadeUpPrint.pdf(lines: ownLines + lines), naming: "25462000000000000007")
  }

  @Test("A message may carry neither two prints, nor two invoices that share a number")
  func messages() throws {
    let prints = [ownLines, otherLines].map { Data(MadeUpPrint.pdf(lines: $0)) }
    let texts = prints.map { "\"\($0.base64EncodedString())\"" }.joined(separator: ",")
    expectSeveral(Array("{\"files\": [\(texts)]}".utf8))
    let one = String(try Fixtures.text(Fixtures.settled).drop { $0 != ">" }.dropFirst())
    expectSeveral(Array("<All>\(one)\(one.replacing("46060125", with: "46060225"))</All>".utf8))
    expectSeveral(Array("<All>\(one)\(one.replacing("王刚", with: "王钢"))</All>".utf8))
    #expect(try parser.parse("<All>\(one)\(one)</All>").reference == own)
  }

  @Test("Copies of one invoice, its breakdown and the invoices that it mentions stay one")
  func one() throws {
    let print = MadeUpPrint.pdf(lines: ownLines, hasCode: true)
    let breakdown = ["所属电子票据代码：46060125 所属电子票据号码：0719279514", "门诊号 1234567890"]
    let mentions = [
      "相关票据代码：46060125 相关票据号码：0000000007", "原票据代码：46060125，票据号码：0000000008",
      "预交金票据号码：0000000009",
    ]
    let red = [ownLines[0], "（小写）-153.60", "备注：作废 票据代码：46060125 票据号码：0000000007"]
    let visit = "门诊号\n1234567890\n"
    let files = try [
      MadeUpPicture.merged(print, print),
      MadeUpPicture.merged(print, MadeUpPrint.pdf(lines: breakdown)),
      MadeUpPicture.merged(print, MadeUpPrint.pdf(lines: ["流水号 88000001 门诊号 1234567890"])),
      MadeUpPicture.merged(MadeUpPrint.pdf(lines: ["报销材料"]), print),
      MadeUpPrint.pdf(lines: ownLines + ownLines), MadeUpPrint.pdf(lines: mentions + ownLines),
      MadeUpPrint.pdf(lines: red),
      MadeUpPicture.ofd(ownValues, template: titles + "服务电话\n4000000000", attached: [data]),
      MadeUpPicture.ofd(
        titles + titles + ownValues + visit + ownValues,
        pictures: [MadeUpPrint.bmp(), MadeUpPrint.bmp()]),
      MadeUpPicture.ofd(ownLines.joined(separator: "\n"), attached: [data, print]),
    ]
    for (index, file) in files.enumerated() {
      #expect((try? parser.read(file))?.reference == own, "\(index): \(fault(of: file) as Any)")
    }
  }

  @Test("What cannot be searched refuses a print, and is noted beside data")
  func gaps() throws {
    let broken = Array(try Fixtures.bytes("prints/qr-with-address.png").prefix(60))
    let print = try MadeUpPicture.ofd("", pictures: [MadeUpPrint.bmp(), broken])
    #expect(fault(of: print)?.code == "document.program_failed")
    let file = try parser.read(MadeUpPicture.ofd("", pictures: [broken], attached: [data]))
    guard case .invoice(let invoice, _) = file else {
      Issue.record("the data was not read")
      return
    }
    #expect(invoice.notes.map(\.meaning) == ["not searched for other invoices"])
  }

  private func expectSeveral(
    _ file: [UInt8], naming texts: String..., at location: SourceLocation = #_sourceLocation
  ) {
    let fault = fault(of: file)
    #expect(fault?.code == "invoice.several", sourceLocation: location)
    for text in texts { #expect(fault?.value.contains(text) == true, sourceLocation: location) }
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
