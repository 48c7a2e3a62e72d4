import Testing

@testable import Wording

@Suite("Words") struct WordsTests {
  /// Says a text in Chinese.
  private func chinese(_ words: () -> Words) -> String {
    Language.$current.withValue(.chinese) { "\(words())" }
  }

  @Test("Values stand where the language wants them, and are shown as they are")
  func values() {
    let (amount, invoice) = ("3.00", "open")
    let text = { () -> Words in "posted \(amount) yuan of \(invoice)" }
    #expect("\(text())" == "posted 3.00 yuan of open")
    #expect(chinese(text) == "已入账 3.00 元，票据 open")
  }

  @Test("A text within a text is said in the same language, and one in two parts as a whole")
  func nesting() {
    #expect(chinese { "warning: \("no index key" as Words)" } == "警告：无盲索引密钥")
    #expect(chinese { "created \(1)" + " and \(2)" } == "已创建 1 和 2")
  }

  @Test("What a library says is translated with its cause, and what is not known stays as it is")
  func finished() {
    #expect(
      chinese { Words(finished: "cannot read /a/b: it is a folder") } == "无法读取 /a/b：这是一个目录")
    #expect(chinese { Words(finished: "Broken pipe") } == "Broken pipe")
    #expect("\(Words(finished: "it is a folder"))" == "it is a folder")
  }

  @Test("The option chooses the language before the variable, and that before the locale")
  func choosing() throws {
    func choose(_ line: String, _ environment: [String: String]) throws -> (Language, String) {
      var arguments = line.split(separator: " ").map(String.init)
      let language = try Language.choose(&arguments, environment: environment)
      return (language, arguments.joined(separator: " "))
    }
    let chinese = ["LANG": "zh_CN.UTF-8"]
    #expect(try choose("key show", chinese) == (.chinese, "key show"))
    #expect(
      try choose("key show", ["LC_ALL": "C"].merging(chinese) { $1 }) == (.english, "key show"))
    #expect(try choose("key", ["YILIAN_LANG": "en"].merging(chinese) { $1 }) == (.english, "key"))
    #expect(try choose("key --lang en show", chinese) == (.english, "key show"))
    #expect(try choose("key show --lang=zh", [:]) == (.chinese, "key show"))
    #expect(try choose("key show --json", chinese) == (.english, "key show --json"))
    #expect(throws: UnknownLanguage(name: "fr")) { try choose("--lang fr", [:]) }
  }

  @Test("Chinese breaks anywhere but before a closing mark, other words only at blanks")
  func wrapping() {
    #expect("节点地址，例如 http://a 等".wrapped(to: 8) == ["节点地", "址，例如", "http://a", "等"])
    #expect("节点（a）".columns == 9)
  }
}
