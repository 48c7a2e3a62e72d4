import BuiltinContracts
import Documents
import TestSupport
import Testing

@testable import MemoryNation
@testable import RecordWorkflows

@Suite("One paper has one record", .enabled(if: TestRules.reach(3))) struct PaperNumberTests {
  private func paper(_ number: String, at name: String = "示例药房", line: String = ",,") throws
    -> PaperInvoice
  {
    let table = """
      票据代码,票据号码,开票日期,就诊日期,医疗类别,医疗机构,医疗机构名称,身份证号,姓名,金额,基金支付,项目名称,项目金额,税额
      \(number),2025-09-10,2025-09-10,购药,P46010000034,\(name),460106201101199865,周伟,113,0,\(line)
      """
    let today = try #require(CalendarDate(number: 20_251_010))
    return try #require(PaperInvoice.all(in: Array(table.utf8), today: today).first)
  }

  @Test(arguments: [
    ",25462000000012345678", "25462000,000012345678", "2546200000,0012345678",
    "254620000000,12345678", "254620,00000012345678", "25462000,25462000000012345678",
  ])
  func cuts(number: String) throws {
    #expect(try paper(number).name == "25462000:0012345678")
  }

  @Test(arguments: [
    ",2546200000012345678", ",254620000000012345678", "2546200000,12345678", "25462000,12345678",
    "46002300111,12345678", ",12345678", ",2.5462E+19", "00000000,2546200000012345678",
  ])
  func wrongLengths(number: String) {
    #expect(throws: DocumentFault.self) { try paper(number) }
  }

  @Test func otherInvoices() throws {
    #expect(try paper("046002300111,02345678").name == "046002300111:0002345678")
    #expect(try paper("46060125,123456").name == "46060125:0000123456")
  }

  @Test func linesWithoutTax() throws {
    let lines = try paper(",25462000000012345678", line: "示例药,100,13").lines
    #expect(lines.map(\.amount.rawValue) == [11_300])
  }

  @Test("An entry under another cut, and in other widths, is confirmed and recognised")
  func stored() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(3))
    func enter(at name: String, as member: String) async throws -> String {
      let papers = [try paper(",25462000000012345678", at: name)]
      let results = try await chain[member].enter(papers, by: Bureau.staff(member)) { _ in nil }
      return results.map { "\($0.invoice) \($0.entry?.rawValue ?? "refused")" }.joined()
    }
    var first = try paper(",25462000000012345678", at: "示例药房（东院)")
    first.facts.code = "2546200000"
    let clerk = Bureau.staff("insurance")
    #expect(try await chain["insurance"].enter(first, scan: nil, by: clerk) == .entered)
    #expect(try await enter(at: "示例药房(西院)", as: "review-1") == "2546200000:0012345678 refused")
    #expect(try await enter(at: "示例药房(东院)", as: "review-1") == "2546200000:0012345678 recorded")
    #expect(try await enter(at: "示例药房（东院）", as: "insurance") == "2546200000:0012345678 known")
  }
}
