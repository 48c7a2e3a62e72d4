import Foundation
import Testing

@testable import Documents

@Suite("Settlements of the national interface")
struct SettlementTests {
  @Test("A settlement list has the same values in any combination of the ways to write it")
  func everyCombination() throws {
    for seed in 0..<600 as Range<UInt64> {
      var writer = SettlementWriter(seed: seed)
      let list = writer.list()
      let text = writer.message(list)
      let bytes = try writer.habits.encoded(text)
      guard case .settlementList(let read) = try FileReader().read(ByteSource(bytes)).content else {
        Issue.record("seed \(seed): another kind")
        continue
      }
      expectSame(read.outline, list.outline, "seed \(seed)")
      #expect(read.settlement.invoice == list.settlement.invoice)
    }
  }

  @Test("The platform's answer has the same values in any combination, also for a reversal")
  func everyAnswer() throws {
    for seed in 0..<600 as Range<UInt64> {
      var writer = SettlementWriter(seed: seed)
      let settlement = writer.settlement()
      let bytes = try writer.habits.encoded(writer.reply(settlement))
      guard case .settlement(let read) = try FileReader().read(ByteSource(bytes)).content else {
        Issue.record("seed \(seed): another kind")
        continue
      }
      expectSame(read.outline, settlement.outline, "seed \(seed)")
    }
  }

  private static let reply = """
    {"infcode": 0, "output": {"setlinfo": {"setl_id": "9902S1", "medfee_sumamt": 100.00,
    "fund_pay_sumamt": "60.00", "acct_pay": "30.00", "psn_cash_pay": "10.00",
    "psn_part_amt": "40.00"}, "setldetail": [{"fund_pay_type": "310100", "fund_payamt": "60.00"}]}}
    """

  @Test(
    "Amounts that contradict each other are refused with their names and values",
    arguments: [
      ("\"10.00\"", "\"11.00\"", "output/setlinfo/medfee_sumamt", "psn_cash_pay 11.00"),
      ("\"40.00\"", "\"41.00\"", "output/setlinfo/psn_part_amt", "acct_pay 30.00"),
      ("\"fund_payamt\": \"60.00\"", "\"fund_payamt\": 59.99",
       "output/setlinfo/fund_pay_sumamt", "59.99"),
      ("\"setl_id\"", "\"psn_cash_pay\": \"12.00\", \"setl_id\"", "output/setlinfo/psn_cash_pay",
       "12.00"),
      ("100.00", "\"100.005\"", "output/setlinfo/medfee_sumamt", "100.005"),
      ("9902S1", "9902 S1", "output/setlinfo/setl_id", "9902 S1"),
    ])
  func contradictions(_ find: String, _ replace: String, _ place: String, _ value: String) {
    #expect(fault(of: Self.reply) == nil)
    let fault = fault(of: Self.reply.replacing(find, with: replace, maxReplacements: 1))
    #expect(fault?.place.hasPrefix(place) == true, "\(fault?.place ?? "none")")
    #expect(fault?.description.contains(value) == true, "\(fault?.description ?? "none")")
  }

  @Test("The account may stand among the funds, and family accounts beside or inside the account")
  func ambiguousParts() {
    let funds = Self.reply.replacing(
      "[{", with: "[{\"fund_pay_type\": \"310200\", \"fund_payamt\": 30}, {")
    #expect(fault(of: funds) == nil)
    let family = "\"acct_mulaid_pay\": 5, \"setl_id\""
    #expect(fault(of: Self.reply.replacing("\"setl_id\"", with: family)) == nil)
    let beside = Self.reply.replacing("\"setl_id\"", with: family)
      .replacing("\"30.00\"", with: "\"25.00\"")
    #expect(fault(of: beside) == nil)
  }

  @Test("A reply that reports a failure, and calls that are not read, are named")
  func namedMessages() {
    let failed = fault(of: #"{"infcode": -1, "err_msg": "人员未参保", "output": null}"#)
    #expect(failed?.code == "message.failed")
    #expect(failed?.value == "人员未参保")
    let other = fault(of: #"{"infno": "1101", "input": {"data": {"certno": "1"}}}"#)
    #expect(other?.code == "message.unread")
    #expect(other?.description.contains("人员信息获取") == true)
    let file = fault(of: #"{"infcode": 0, "output": {"file_qury_no": "F1", "filename": "a.zip"}}"#)
    #expect(file?.value == "a.zip")
  }

  @Test("Several messages in one file are refused rather than read in part")
  func several() {
    #expect(fault(of: "[\(Self.reply)]") == nil)
    #expect(fault(of: "[\(Self.reply), \(Self.reply)]")?.code == "message.several")
  }

  private func fault(of text: String) -> DocumentFault? { FileReader().fault(of: Array(text.utf8)) }
}

extension FileReader {
  /// The fault of a file that must be refused; `nil` where it is read.
  func fault(of bytes: [UInt8]) -> DocumentFault? {
    do throws(DocumentFault) {
      _ = try read(ByteSource(bytes))
      return nil
    } catch {
      return error
    }
  }
}

extension Habits {
  /// The text in an encoding of the country, with or without a mark.
  mutating func encoded(_ text: String) throws -> [UInt8] {
    let gb18030 = String.Encoding(rawValue: 0x8000_0632)
    let bytes = Array(try #require(text.data(using: isSo() ? .utf8 : gb18030)))
    return isSo() && bytes == Array(text.utf8) ? [0xEF, 0xBB, 0xBF] + bytes : bytes
  }
}

/// Compares content field by field, so that a failure names the field.
func expectSame(
  _ found: Outline, _ expected: Outline, _ what: String,
  at location: SourceLocation = #_sourceLocation
) {
  let keys = Set((found.entries + expected.entries).map(\.key))
  for key in keys.sorted() {
    switch (found[key], expected[key]) {
    case (.group(let left), .group(let right)): expectSame(left, right, "\(what), \(key)", at: location)
    case (let left, let right):
      #expect(left == right, "\(what), \(key)", sourceLocation: location)
    }
  }
}
