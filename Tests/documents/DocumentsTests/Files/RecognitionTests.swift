import Foundation
import Testing

@testable import Documents

@Suite("What a file is")
struct RecognitionTests {
  @Test(
    "Files that are not read are named as what they are",
    arguments: [
      ("<!DOCTYPE html><html>", "web page"), ("  <html lang=zh>", "web page"),
      ("7z", "7z"), ("Rar!\u{1A}", "RAR"),
    ])
  func otherFiles(_ text: String, _ name: String) {
    let bytes = text.unicodeScalars.map { UInt8($0.value) }
    let fault = FileReader().fault(of: bytes)
    #expect(fault?.code == "file.other_kind")
    #expect(fault?.description.contains(name) == true)
  }

  @Test("A text that begins as a bitmap does is no picture")
  func bitmap() {
    #expect(FileForm(Array("BM1|1|400.00\n".utf8)).nameExtension == "bin")
    #expect(FileForm(MadeUpPrint.bmp()).nameExtension == "image")
  }

  @Test("A file of no known kind is refused with its first elements")
  func unknown() {
    #expect(fault("<a><b>1</b></a>")?.value == "a/b")
    #expect(fault("{\"a\": {\"b\": 1}}")?.value == "a/b")
    for text in ["", "示例", "a\tb\nc\td\n", "1|2|3"] {
      #expect(fault(text) != nil, "\(text)")
    }
  }

  @Test("A message of any system may carry a file as text or Base64, and one only")
  func carried() throws {
    var writer = SettlementWriter(seed: 3)
    let message = writer.message(writer.list())
    let text = String(decoding: try JSONEncoder().encode([message]), as: UTF8.self).dropFirst()
      .dropLast()
    let code = Data(message.utf8).base64EncodedString()
    let whole = try FileReader().read(ByteSource(Array(message.utf8))).content.outline
    for message in ["{\"code\": 0, \"body\": \(text)}", "<a><b>\(code)</b></a>"] {
      let reading = try FileReader().read(ByteSource(Array(message.utf8)))
      #expect(reading.content.outline == whole)
      #expect(reading.inside != nil)
    }
    #expect(fault("<a><b>\(code)</b><b>\(code)</b></a>")?.code == "message.several")
  }

  @Test("What the reader of invoices does not know is named as what it is, also with a fault")
  func naming() {
    func named(_ text: String) -> String? {
      let file = Array(text.utf8)
      do throws(DocumentFault) {
        _ = try InvoiceParser().read(file)
        return nil
      } catch {
        return error.naming(file).value
      }
    }
    let line = "1|6222000000000000001|甲|10.00|报销\n"
    #expect(named("B1|1|10.00\n\(line)") == "payments for a bank (银行付款指令)")
    #expect(named("B1|1|11.00\n\(line)") == "one with a fault (document.amounts_differ)")
    #expect(named("示例") == "a file of no known form")
  }

  @Test("A flipped, added or lost byte gives a reading or a fault, and the same one each time")
  func mutations() throws {
    var refused = 0
    let cases = 1_500
    for seed in 0..<cases {
      var writer = SettlementWriter(seed: UInt64(seed % 40))
      let list = writer.list()
      var file = Array(writer.message(list).utf8)
      var habits = Habits(seed: UInt64(seed))
      for _ in 0..<habits.number(1...3) {
        let place = habits.number(0...(file.count - 1))
        switch habits.number(0...2) {
        case 0: file[place] ^= 1 << UInt8(habits.number(0...7))
        case 1: file.insert(UInt8(habits.number(0...255)), at: place)
        default: file.remove(at: place)
        }
      }
      let fault = FileReader().fault(of: file)
      #expect(FileReader().fault(of: file) == fault, "seed \(seed)")
      guard let fault else { continue }
      refused += 1
      #expect(!fault.place.isEmpty && !fault.remedy.isEmpty, "seed \(seed)")
    }
    #expect(refused > cases / 4 && refused < cases)
  }

  private func fault(_ text: String) -> DocumentFault? { FileReader().fault(of: Array(text.utf8)) }
}
