import Testing

@testable import Desk

@Suite struct GlossaryTests {
  @Test("No kind's word replaces that of another")
  func noNameTwice() {
    let doubled = Dictionary(grouping: Glossary.listed, by: \.0).filter { $0.value.count > 1 }
    #expect(doubled.keys.sorted() == [])
    #expect(Glossary.chinese("receive", of: "invoice") == "收到")
    #expect(Glossary.chinese("receive", of: "fund") == "银行签收")
  }
}
