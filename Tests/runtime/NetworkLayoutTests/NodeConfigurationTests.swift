import Foundation
import TestSupport
import Testing

@testable import NetworkLayout

/// `node.json` as people write it, beginning with the example in the documentation.
@Suite("Node configuration") struct NodeConfigurationTests {
  private let page: String
  private let example: String

  init() throws {
    let root = Checkout.root
    page = try String(
      contentsOf: root.appending(path: "docs/operating/configuration.md"), encoding: .utf8)
    example = String(try #require(page.firstMatch(of: #/(?s)```json\n(.*?)```/#)).1)
  }

  private func read(_ text: String) throws -> NodeConfiguration {
    let home = FileManager.default.temporaryDirectory.appending(path: UUID().uuidString)
    defer { try? FileManager.default.removeItem(at: home) }
    try Files.write(Array(text.utf8), to: home.appending(path: NodeConfiguration.fileName))
    return try NodeConfiguration(home: home)
  }

  @Test("The documentation has a row for every field, and none for any other")
  func documented() throws {
    let fields = Mirror(reflecting: try read(example)).children.compactMap(\.label)
    let table = try #require(page.firstMatch(of: #/(?s)## Fields(.*?)## Checking/#)).1
    let rows = table.matches(of: #/(?m)^\| (`[^|]*) \|/#).flatMap { row in
      row.1.matches(of: #/\w+/#).map { String($0.0) }
    }
    #expect(rows.sorted() == fields.sorted())
  }

  @Test(
    "A mistake is refused with its line, and a misspelling with the right name",
    arguments: [
      (
        "operatorPort", "operatorport",
        "line 12: there is no field 'operatorport': write 'operatorPort'"
      ),
      ("apiPort", "apiProt", "line 8: there is no field 'apiProt': write 'apiPort'"),
      (#""port""#, #""Port""#, "line 15: there is no field 'peers.Port': write 'port'"),
      ("logLevel", "colour", "line 18: there is no field 'colour': correct its name, or remove it"),
      (#""logLevel": "info""#, #""colour": null"#, "line 18: there is no field 'colour'"),
      (#""logLevel": "info""#, #""apiPort": 7101"#, "line 18: 'apiPort' is given twice"),
      ("7100", #""7100""#, "line 8: the value of 'apiPort' has the wrong type"),
      ("7100", "null", "line 8: the value of 'apiPort' has the wrong type"),
      (": 500", ": 0.5", "line 16: the value of 'networkDelayMs' has the wrong type"),
      ("7100,", "7100", "line 9: this is not JSON"),
      (#""data","#, #""data,"#, "line 6: this is not JSON"),
      (#""info""#, "info", "line 18: this is not JSON"),
      (#""apiPort": 7100,"#, "", "apiPort is missing"),
      (#""info""#, #""loud""#, "logLevel is 'loud': use one of debug, info"),
      (#""operatorPort": 7900,"#, "", "operatorHost needs operatorPort"),
    ])
  func mistakes(_ right: String, _ wrong: String, _ message: String) {
    let fault = #expect(throws: LayoutFault.self) {
      try read(example.replacing(right, with: wrong))
    }
    #expect(fault?.description.contains(message) == true, "\(String(describing: fault))")
  }

  @Test("A file cut short anywhere, or nested without end, is refused")
  func broken() {
    let bytes = Array(example.utf8.dropLast())
    for count in bytes.indices {
      #expect(JSONOutline(Array(bytes.prefix(count))).brokenLine != nil, "\(count)")
    }
    #expect(JSONOutline([UInt8](repeating: UInt8(ascii: "["), count: 100_000)).brokenLine == 1)
  }

  @Test("A file from Windows, or with escapes in a name, is the same file")
  func spellings() throws {
    let windows = "\u{feff}" + example.replacing("\n", with: "\r\n")
    #expect(try read(windows) == read(example))
    #expect(try read(example.replacing("logLevel", with: #"\u006cogLevel"#)) == read(example))
  }

  @Test("A new certificate needs no restart; another port does, and so does the end of HTTPS")
  func restart() throws {
    let started = try read(example)
    var changed = started
    (changed.tlsKey, changed.poolBytes, changed.peers, changed.logLevel) = ("new.key", 1, [], nil)
    #expect(changed.fieldsNeedingRestart(since: started).isEmpty)
    (changed.apiPort, changed.tlsCertificate, changed.tlsKey) = (1, nil, nil)
    #expect(
      changed.fieldsNeedingRestart(since: started) == ["apiPort", "tlsCertificate", "tlsKey"])
  }
}
