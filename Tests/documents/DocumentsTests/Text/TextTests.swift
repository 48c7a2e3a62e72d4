import Foundation
import Testing

@testable import Documents

@Suite("Text of files")
struct TextTests {
  private static let limits = DocumentLimits(bytes: 1 << 20, elements: 10_000)

  /// Foundation's own numbers, so that another decoder agrees.
  private static let gb18030 = String.Encoding(rawValue: 0x8000_0632)

  private static let text = "示例人䶮堃·甲㛃"

  @Test(
    "The bytes tell the encoding, whatever the file declares",
    arguments: [nil, "UTF-8", "GBK", "gb2312", "ISO-8859-1", "UTF-16"])
  func everyEncoding(_ declared: String?) throws {
    let head = declared.map { "<?xml version='1.0' encoding = '\($0)'?>" } ?? ""
    let file = "\(head)<a>\(Self.text)</a>"
    let encodings: [(String.Encoding, [UInt8], String)] = [
      (.utf8, [], "UTF-8"), (.utf8, [0xEF, 0xBB, 0xBF], "UTF-8"), (Self.gb18030, [], "GB18030"),
      (Self.gb18030, [0xEF, 0xBB, 0xBF], "GB18030"), (.utf16LittleEndian, [], "UTF-16LE"),
      (.utf16LittleEndian, [0xFF, 0xFE], "UTF-16LE"), (.utf16BigEndian, [0xFE, 0xFF], "UTF-16BE"),
    ]
    for (encoding, mark, name) in encodings {
      let bytes = mark + Array(try #require(file.data(using: encoding)))
      let source = try SourceText(bytes)
      #expect(String(decoding: source.bytes, as: UTF8.self) == file)
      #expect(source.encodingName == name)
      let agrees =
        declared.map { $0.uppercased().hasPrefix("GB") ? "GB18030" : $0 }
        .map { name.hasPrefix($0) } ?? true
      #expect(source.notes.isEmpty == agrees)
    }
  }

  @Test("A damaged byte in UTF-8 is a fault, and not the characters that GB18030 makes of it")
  func damagedUTF8() throws {
    var bytes = Array("<a>示例市第一虚构医院</a>".utf8)
    bytes[4] = 0x41
    #expect(fault(of: bytes)?.code == "document.encoding_unknown")
    let cut = Array("<a>示例市第一虚构医院".utf8.dropLast())
    #expect(fault(of: cut) == .truncated(bytes: cut.count))
  }

  @Test("Text whose bytes a program took for letters is read as what it was, and noted")
  func lettersForBytes() throws {
    let file = "<a>示例市第一虚构医院</a>"
    for encoding in [.utf8, Self.gb18030] as [String.Encoding] {
      let bytes = try #require(file.data(using: encoding))
      let letters = String(String.UnicodeScalarView(bytes.map { Unicode.Scalar($0) }))
      let source = try SourceText(Array(letters.utf8))
      #expect(String(decoding: source.bytes, as: UTF8.self) == file)
      #expect(source.notes.count == 1)
    }
    for name in ["JOHN·O’DOE", "José Müller", "SAMPLE·JOHN", "créée"] {
      #expect(String(decoding: try SourceText(Array(name.utf8)).bytes, as: UTF8.self) == name)
    }
  }

  @Test("Text in an encoding of other places is refused by its name")
  func otherEncoding() {
    let bytes = Array("<?xml version='1.0' encoding='Big5'?><a>".utf8) + [0xA4, 0xA4, 0xA4, 0xE5]
    #expect(fault(of: bytes)?.description.contains("Big5") == true)
  }

  @Test("XML and JSON of the same content are the same tree")
  func sameTree() throws {
    let xml = """
      <?xml version="1.0"encoding="GBK"?>
      <x:a xmlns:x="urn:x"><x:b> 1.50 </x:b><x:c><d>甲 &amp; 乙</d></x:c><x:c><D>2</D></x:c><e/></x:a>
      """
    let json = #"{"b": 1.50, "c": [{"d": "\u7532 & 乙"}, {"D": "2"}], "e": null}"#
    let first = try Document(Array(xml.utf8), limits: Self.limits)
    let second = try Document(Array(json.utf8), limits: Self.limits)
    for document in [first, second] {
      #expect(document.children(of: 0, named: "B").map(document.text) == ["1.50"])
      let lists = document.children(of: 0, named: "c")
      #expect(lists.count == 2)
      let texts = lists.flatMap { document.children(of: $0, named: "d") }
      #expect(texts.map(document.text) == ["甲 & 乙", "2"])
      #expect(texts.map { document.path(of: $0, below: 0) } == ["c[1]/d", "c[2]/D"])
      #expect(document.children(of: 0, named: "e").map(document.text) == [""])
      #expect(document.end(of: lists[0]) == lists[1])
    }
  }

  @Test(
    "JSON that is not well-formed is refused with its place",
    arguments: [
      "{\"a\":}", "{\"a\" 1}", "{a: 1}", "[1,]", "[1 2]", "{\"a\": 1,}", "{} x", "[nan]",
      "[\"\\x\"]",
      "[\"\\u12g4\"]", "[01x]", "{\"a\": 1]",
    ])
  func malformedJSON(_ text: String) {
    let fault = fault(of: Array(text.utf8))
    #expect(fault?.code == "document.malformed")
    #expect(fault?.place == "JSON")
  }

  @Test("Every beginning of a JSON text is refused")
  func cutJSON() {
    let text = Array(#"{"a": [1, {"b": "\u7532\n"}, true], "c": -1.5E7}"#.utf8)
    for length in 0..<text.count {
      #expect(fault(of: Array(text[..<length])) == .truncated(bytes: length), "\(length)")
    }
    #expect(fault(of: text) == nil)
  }

  @Test("Nesting, elements and names are bounded in both forms")
  func limits() {
    let deep = 100_000
    #expect(fault(of: Array(String(repeating: "[", count: deep).utf8))?.code == "document.too_deep")
    let objects = String(repeating: "{\"a\":", count: deep)
    #expect(fault(of: Array(objects.utf8))?.code == "document.too_deep")
    #expect(
      fault(of: Array(String(repeating: "<a>", count: deep).utf8))?.code == "document.too_deep")
    let many = "[" + String(repeating: "1,", count: 10_000) + "1]"
    #expect(fault(of: Array(many.utf8)) == .tooManyElements(limit: 10_000))
    let name = String(repeating: "n", count: 129)
    #expect(fault(of: Array("{\"\(name)\": 1}".utf8)) == .nameTooLong(name, limit: 128))
    #expect(fault(of: Array("<\(name)/>".utf8)) == .nameTooLong(name, limit: 128))
  }

  @Test("Many names keep their keys, in any case of their letters")
  func manyNames() throws {
    let text = "<r>" + (0..<700).map { "<LongerName\($0)/>" }.joined() + "</r>"
    let document = try Document(Array(text.utf8), limits: InvoiceParser.limits)
    #expect((0...700).map { document.first("longerNAME\($0)") } == Array(1...700) + [nil])
  }

  private func fault(of bytes: [UInt8]) -> DocumentFault? {
    do throws(DocumentFault) {
      _ = try Document(SourceText(bytes).bytes, limits: Self.limits)
      return nil
    } catch {
      return error
    }
  }
}
