import Foundation
import TestSupport
import Testing

@testable import Wording

/// The table of Chinese texts against the sources.
@Suite("Chinese") struct ChineseTests {
  private static let root = Checkout.root

  /// Where the texts of programs for people are made.
  private static let programs = [
    "Sources/yilian", "Sources/node/yilian-node", "Sources/relay/yilian-router",
    "Sources/desk/yilian-desk", "Sources/client/Workflows",
    "Sources/runtime/Console/TraceExport.swift", "Sources/runtime/Console/HomeOwner.swift",
    "Sources/runtime/Console/LogOptions.swift", "Sources/runtime/Wording/Language.swift",
  ]
  /// Where libraries and nodes say what is wrong, and what to do.
  private static let libraries = [
    "Sources/ledger/LedgerModel", "Sources/ledger/LightVerifier",
    "Sources/ledger/LedgerStore/LedgerFault.swift", "Sources/client", "Sources/relay",
    "Sources/node/NodeAssembly", "Sources/node/NodeAPI",
    "Sources/node/NodeCore/NodeCoreFault+Words.swift", "Sources/node/NodeCore/Overview.swift",
    "Sources/node/NodeCore/Joining.swift", "Sources/node/NodeCore/Abstention.swift",
    "Sources/node/NodeCore/NodeCore+Inspection.swift",
    "Sources/foundation/Cryptography", "Sources/runtime/NetworkLayout",
    "Sources/foundation/Listening", "Sources/node/Backup",
  ]
  /// Where they also name parts of files and values in phrases.
  private static let ofTheField = ["contracts", "Sources/documents/Documents"]
  /// Reports of measurements, which are compared with others.
  private static let left: Set = ["BenchReport.swift"]

  @Test("Every text that people read has a Chinese one, and no Chinese one is left over")
  func complete() throws {
    let texts =
      try Self.texts(in: Self.programs, declaring: true)
      + Self.texts(in: Self.libraries) + Self.texts(in: Self.ofTheField, hasPhrases: true)
    let table = Set(Chinese.pairs.map(\.english))
    for (place, text) in texts where Self.hasWords(text) && !table.contains(text) {
      Issue.record("\(place): add '\(text)' to Sources/runtime/Wording/Chinese")
    }
    let used = Set(texts.map(\.text) + Chinese.foreignTexts)
    for text in table.subtracting(used).sorted() { Issue.record("nobody says '\(text)'") }
  }

  @Test("A Chinese text has the values of the English one")
  func values() {
    for (english, chinese) in Chinese.pairs {
      #expect(Template(chinese).places.sorted() == Template(english).places, "\(chinese)")
    }
  }

  @Test("Each English text is translated once")
  func unique() {
    let counts = Dictionary(Chinese.pairs.map { ($0.english, 1) }, uniquingKeysWith: +)
    #expect(counts.filter { $0.value > 1 }.isEmpty)
  }

  @Test("Chinese is written with its own marks")
  func marks() {
    for (_, chinese) in Chinese.pairs {
      #expect(!chinese.contains(#/\p{Han}[,;:!?]|[,;:!?]\p{Han}|\p{Han}'|'\p{Han}/#), "\(chinese)")
    }
  }

  @Test("Names in a text are joined by marks, since no table has the words between them")
  func lists() throws {
    let paths = Self.programs + Self.libraries + Self.ofTheField + ["Sources/node/NodeCore"]
    for (file, source) in try paths.flatMap(Self.sources) {
      #expect(!source.contains(#"separator: " and"#), "\(file)")
    }
  }

  /// The lines of all texts for people in these folders and files.
  private static func texts(
    in paths: [String], declaring: Bool = false, hasPhrases: Bool = false
  ) throws -> [(place: String, text: String)] {
    let files = try paths.flatMap(sources)
    let spoken = SpokenTexts(
      declaredIn: declaring ? files.map(\.source) : [], hasPhrases: hasPhrases)
    return files.flatMap { file, source in
      SourceText.all(in: source).filter(spoken.contains).flatMap { text in
        text.text.split(separator: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
          .map { ("\(file):\(text.line)", $0) }
      }
    }
  }

  /// Whether a text is more than codes, options and names of files.
  private static func hasWords(_ text: String) -> Bool {
    text.replacing(#/\{\d+\}/#, with: "0")
      .replacing(#/\w+(?:\[\w+\])?(?:[._\/:]\w+)+|--[a-z-]+/#, with: "")
      .contains(#/[A-Za-z]/#)
  }

  private static func sources(in path: String) throws -> [(file: String, source: String)] {
    let base = root.appending(path: path)
    let names =
      path.hasSuffix(".swift")
      ? [""] : FileManager.default.enumerator(atPath: base.path)?.compactMap { $0 as? String } ?? []
    return try names.sorted().map { $0.isEmpty ? base : base.appending(path: $0) }
      .filter { $0.pathExtension == "swift" && !$0.path.contains("/Generated/") }
      .filter { !left.contains($0.lastPathComponent) }
      .map { ($0.lastPathComponent, try String(contentsOf: $0, encoding: .utf8)) }
  }
}
