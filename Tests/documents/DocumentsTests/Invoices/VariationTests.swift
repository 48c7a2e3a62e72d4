import Documents
import Foundation
import TestSupport
import Testing

@Suite("Invoices as programs and people write them")
struct VariationTests {
  @Test("Every field is read back from any combination of habits, also packed", arguments: 0..<8)
  func anyCombination(_ part: Int) throws {
    let parser = InvoiceParser()
    for seed in (part * 125)..<(part * 125 + 125) {
      var generator = SeededGenerator(seed: UInt64(seed))
      let made = MadeUpInvoice(using: &generator)
      var writing = Handwriting(using: &generator)
      let (packing, file) = try Self.packed(
        writing.write(made), number: made.number, Int.random(in: 0..<6, using: &generator))
      let context = "seed \(seed), \(packing): \(writing.description)"
      do throws(DocumentFault) {
        guard case .invoice(let read, _) = try parser.read(file) else {
          Issue.record("\(context): taken for a print")
          continue
        }
        expect(read, made, context)
      } catch {
        Issue.record("\(context): \(error)")
      }
    }
  }

  /// The file as it travels.
  private static func packed(
    _ file: [UInt8], number: String, _ way: Int
  ) throws -> (String, [UInt8]) {
    let base64 = Data(file).base64EncodedString()
    return switch way {
    case 0: ("in an OFD", try MadeUpArchive.ofd(invoice: file))
    case 1: ("in JSON", Array("{\"code\": 0, \"data\": {\"file\": \"\(base64)\"}}".utf8))
    case 2: ("in XML", Array("<Invoice><Msg>\(base64)</Msg></Invoice>".utf8))
    case 3: ("in Base64", Array(base64.utf8))
    case 4:
      (
        "named by its message",
        Array("{\"eInvoiceNumber\": \"\(number)\", \"file\": \"\(base64)\"}".utf8)
      )
    default: ("alone", file)
    }
  }

  private func expect(_ read: Invoice, _ made: MadeUpInvoice, _ context: String) {
    #expect(read.code == made.code && read.number == made.number, "\(context)")
    #expect(read.checkCode == made.checkCode, "\(context)")
    #expect(read.totalAmount.rawValue == Int64(made.total / 100), "\(context)")
    let date = CalendarDate(year: made.year, month: made.month, day: made.day)
    #expect(read.issueDate == date, "\(context)")
    #expect(read.supervisorAreaCode == "990000", "\(context)")
    #expect(read.issuer.code == "12990100100000016E" && read.issuer.name == "示例医院", "\(context)")
    #expect(read.payer.name == made.payer, "\(context)")
    #expect(read.payer.identifier == made.payerIdentifier, "\(context)")
    #expect(read.payer.type == (made.isUnit ? .unit : .person), "\(context)")
    #expect(read.related?.number == made.related, "\(context)")
    #expect(read.items.map(\.code) == made.items.map(\.code), "\(context)")
    #expect(read.items.map(\.name) == made.items.map(\.name), "\(context)")
    #expect(read.items.map(\.amount) == made.items.map { number($0.amount) }, "\(context)")
    let lines = made.items.enumerated().flatMap { index, item in item.lines.map { (index, $0) } }
    #expect(read.auxiliaryItems.map(\.item) == lines.map(\.0), "\(context)")
    #expect(read.auxiliaryItems.map(\.code) == lines.map(\.1.code), "\(context)")
    #expect(read.auxiliaryItems.map(\.name) == lines.map(\.1.name), "\(context)")
    #expect(read.auxiliaryItems.map(\.price) == lines.map { number($0.1.price) }, "\(context)")
    #expect(read.auxiliaryItems.map(\.amount) == lines.map { number($0.1.amount) }, "\(context)")
    #expect(
      read.auxiliaryItems.map(\.quantity) == lines.map { number($0.1.quantity * 10_000) },
      "\(context)")
    expectPaid(read.payment, made, context)
  }

  private func expectPaid(_ read: Invoice.Payment?, _ made: MadeUpInvoice, _ context: String) {
    #expect(read?.settlementID == made.settlement, "\(context)")
    let parts = [read?.pooledFund, read?.account, read?.cash, read?.other]
    #expect(parts.map { $0?.rawValue } == made.paid.prefix(4).map { Int64($0 / 100) }, "\(context)")
    let further = ["大病保险", "公务员补助"].map { name in
      read?.furtherFunds.first { $0.name == name }?.amount.rawValue ?? 0
    }
    #expect(further == made.paid.suffix(2).map { Int64($0 / 100) }, "\(context)")
    #expect(read?.unexplained == .zero, "\(context)")
  }

  /// From ten-thousandths.
  private func number(_ value: Int) -> DecimalNumber {
    DecimalNumber(millionths: Int128(value) * 100)
  }
}
