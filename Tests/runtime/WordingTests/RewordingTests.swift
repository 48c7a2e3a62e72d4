import Foundation
import Testing

@testable import Wording

/// `scripts/translations` on a small source tree whose texts are all translated.
@Suite("Rewording") final class RewordingTests {
  private static let command = "Sources/yilian/Lock.swift"
  private static let contract = "contracts/Locks.swift"
  private static let translations = [
    "Locks an invoice.": "锁定票据", "How long it lasts.": "分钟数", "locked {1}": "已锁定 {1}",
    "{1} is held by {2}": "{2} 持有 {1}", "wait for who holds it": "请等待持有者",
  ]

  private let root = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")

  init() throws {
    try write(
      Self.command,
      #"""
      struct Lock: ParsableCommand {
        static let configuration = CommandConfiguration(abstract: "Locks an invoice.")
        @Option(help: "How long it lasts.")
        var minutes = 60

        func outcome() -> Words {
          guard isHeld else { return "locked \(name)" }
          return "\(name) is held by \(holder)"
        }
      }
      """#)
    try write(Self.contract, #"let held = Refusal.Code("lock.held", "wait for who holds it")"#)
    let entries = Self.translations.map { "msgid \"\($0)\"\nmsgstr \"\($1)\"\n" }
    try write("\(TranslationsRun.folder)/messages.po", entries.joined(separator: "\n"))
    try #require(try TranslationsRun(in: root).status == 0)
  }

  deinit { try? FileManager.default.removeItem(at: root) }

  private func write(_ path: String, _ text: String) throws {
    let file = root.appending(path: path)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try text.write(to: file, atomically: true, encoding: .utf8)
  }

  private func edit(_ path: String, _ old: String, to new: String) throws {
    let text = try String(contentsOf: root.appending(path: path), encoding: .utf8)
    try #require(text.contains(old))
    try write(path, text.replacing(old, with: new))
  }

  /// The entry of an English text, as the programs would read it.
  private func entry(_ english: String) throws -> Translation? {
    try ["help", "remedies", "errors", "messages"]
      .flatMap { Translation.all(in: try TranslationsRun.catalogue($0, in: root)) }
      .first { $0.english == english }
  }

  @Test(
    "A reworded remedy, help text or message keeps its Chinese; the check fails until the update",
    arguments: [
      (contract, "wait for who holds it", "retry after the lock expires", "lock.held"),
      (command, "How long it lasts.", "Minutes until expiry.", "Lock.minutes"),
      (command, "Locks an invoice.", "Reserves a bill.", "Lock.abstract"),
      (command, "locked {1}", "reserved {1}", "Lock.outcome"),
    ])
  func reworded(file: String, old: String, new: String, key: String) throws {
    try edit(file, old.replacing("{1}", with: ""), to: new.replacing("{1}", with: ""))
    #expect(try TranslationsRun(in: root, "--check").status == 1)
    #expect(try entry(new) == nil)
    let update = try TranslationsRun(in: root)
    #expect(update.status == 0 && update.output.contains("reworded: \(old)"), "\(update.output)")
    #expect(try entry(new)?.chinese == Self.translations[old])
    #expect(try entry(new)?.key == key)
    #expect(try TranslationsRun(in: root, "--check").status == 0)
  }

  @Test("A text that moves to another file and type keeps its Chinese")
  func moved() throws {
    try edit(Self.command, #""locked \(name)""#, to: "done")
    try write(
      "Sources/client/ChainWorkflows/Locking.swift",
      "struct Locking {\n  var done: Words { \"locked \\(name)\" }\n}\n")
    #expect(try TranslationsRun(in: root).status == 0)
    #expect(try entry("locked {1}")?.key == "Locking.done")
    #expect(try entry("locked {1}")?.chinese == "已锁定 {1}")
    #expect(try entry("{1} is held by {2}")?.chinese == "{2} 持有 {1}")
  }

  @Test("A new text is reported, and does not take the Chinese of its neighbour")
  func added() throws {
    try edit(Self.command, "    guard", to: "    if isOld { return \"old \\(name)\" }\n    guard")
    let update = try TranslationsRun(in: root)
    #expect(update.status == 1 && update.output.contains("translate the new text: old {1}"))
    #expect(try entry("old {1}") == nil)
    #expect(try entry("locked {1}")?.chinese == "已锁定 {1}")
    #expect(try TranslationsRun(in: root, "--check").status == 1)
  }

  @Test("An unused translation is reported, and stays in the file while a text lacks one")
  func unused() throws {
    try edit(Self.command, #""locked \(name)""#, to: #""locked it""#)
    #expect(try TranslationsRun(in: root).output.contains("unused: locked {1}"))
    #expect(try TranslationsRun.catalogue("messages", in: root).contains("#~ msgstr \"已锁定 {1}\""))
    try edit(Self.command, #""locked it""#, to: "done")
    #expect(try TranslationsRun(in: root).status == 0)
    #expect(try !TranslationsRun.catalogue("messages", in: root).contains("已锁定"))
  }

  @Test("A reworded text with several values fails the check until their order is confirmed")
  func reordered() throws {
    try edit(Self.command, #"\(name) is held by \(holder)"#, to: #"\(holder) holds \(name)"#)
    #expect(try TranslationsRun(in: root).output.contains("check the order of the values"))
    #expect(try entry("{1} holds {2}")?.chinese == "{2} 持有 {1}")
    #expect(try TranslationsRun(in: root, "--check").status == 1)
    try edit("\(TranslationsRun.folder)/messages.po", "#, fuzzy\n", to: "")
    #expect(try TranslationsRun(in: root, "--check").status == 0)
  }
}
