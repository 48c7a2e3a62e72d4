import Foundation
import TestSupport
import Testing

@testable import Wording

/// The catalogues of Chinese texts against the sources.
@Suite("Chinese") struct ChineseTests {
  private let pairs = Chinese.translations.map(\.pair)

  @Test("Every text that people read has a Chinese one, and no Chinese one is left over")
  func complete() throws {
    let run = try TranslationsRun(in: Checkout.root, "--check")
    #expect(run.status == 0, "\(run.output)")
  }

  @Test("The programs hold every entry of the catalogues as they are now")
  func embedded() throws {
    let catalogues = try ["foreign", "help", "remedies", "errors", "messages"].map {
      try TranslationsRun.catalogue($0, in: Checkout.root)
    }
    let entries = catalogues.map { $0.components(separatedBy: "\nmsgid ").count - 2 }
    #expect(Chinese.translations.count == entries.reduce(0, +))
    let isCurrent = Chinese.translations == catalogues.flatMap(Translation.all)
    #expect(isCurrent)
  }

  @Test("A Chinese text has the values of the English one")
  func values() {
    for (english, chinese) in pairs {
      #expect(Template(chinese).places.sorted() == Template(english).places, "\(chinese)")
    }
  }

  @Test("Each English text has one translation")
  func unique() {
    let translations = Dictionary(pairs.map { ($0, Set([$1])) }) { $0.union($1) }
    #expect(translations.filter { $0.value.count > 1 }.isEmpty)
  }

  @Test("Chinese is written with its own marks")
  func marks() {
    let mixed = #/\p{Han}[,;:!?]|[,;:!?]\p{Han}|\p{Han}'|'\p{Han}/#
    for (_, chinese) in pairs { #expect(!chinese.contains(mixed), "\(chinese)") }
  }

  @Test("Names in a text are joined by marks, since no catalogue has the words between them")
  func lists() throws {
    for folder in ["Sources", "contracts"].map({ Checkout.root.appending(path: $0) }) {
      for name in try FileManager.default.subpathsOfDirectory(atPath: folder.path)
      where name.hasSuffix(".swift") && !name.contains("Generated/") {
        let source = try Data(contentsOf: folder.appending(path: name))
        #expect(source.range(of: Data(#"separator: " and"#.utf8)) == nil, "\(name)")
      }
    }
  }

  @Test("A remedy in unknown words is found by its code, if the code has only one")
  func remedyByCode() {
    func chinese(_ remedy: String, _ code: String) -> String {
      Language.$current.withValue(.chinese) { "\(Words(remedy: remedy, of: code))" }
    }
    #expect(chinese("take the next", "settlement.known") == "该标识的结算已上传：请上传下一笔")
    #expect("\(Words(remedy: "take the next", of: "settlement.known"))" == "take the next")
    #expect(chinese("请用下一个", "settlement.known") == "请用下一个")
    #expect(chinese("take the next", "request.invalid") == "take the next")
    #expect(chinese("take the next", "no.such_code") == "take the next")
    #expect(chinese("use 1 to 9 bytes", "request.invalid") == "请使用 1 至 9 字节")
  }

  @Test("A node's text with values is translated")
  func finishedWithValues() {
    let text = "the node's clock says 9: sign the query again, and set the clock"
    #expect(Chinese.translation(ofFinished: text) == "节点时钟为 9：请重新签署查询，并校准时钟")
  }

  @Test("A catalogue may have continued lines, escapes, and entries that are unused or empty")
  func parsing() {
    let entries = Translation.all(
      in: #"""
        # A "comment".
        msgid ""
        msgstr "Language: zh_CN\n"

        msgctxt "a.b#2"
        msgid ""
        "write \"a\\b\""
        msgstr "请写"

        msgid "new"
        msgstr ""

        #~ msgid "old"
        #~ msgstr "旧"
        """#)
    #expect(entries.map(\.scope) == ["a.b"])
    #expect(entries.map(\.english) == [#"write "a\b""#])
    #expect(entries.map(\.chinese) == ["请写"])
  }
}
