import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import TestSupport

@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// A folder of case files, and a chain that has an archives office.
final class CaseDisc {
  typealias Outcome = RecordImport<Archives>.Outcome

  let chain: MemoryChain
  let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")

  init(rules: UInt64 = TestRules.version) throws {
    var participants = try Participants(
      file: Checkout.root.appending(path: "genesis/province.json"))
    try participants.add("keeper", of: "archives-office", roles: ["archivist"])
    chain = try MemoryChain("archives", of: participants, rules: rules)
  }

  deinit { try? FileManager.default.removeItem(at: folder) }

  /// A text of a given size that no other seed gives.
  static func page(_ seed: Int, bytes: Int = 100) -> String {
    "page \(seed)" + String(repeating: " ", count: bytes - "page \(seed)".utf8.count)
  }

  /// A catalogue in the national form. Each entry is the XML inside its element.
  static func catalogue(_ entries: String...) -> String {
    let listed = entries.map { "<文件><题名>零星报销</题名><日期>20260305</日期>\($0)</文件>" }
    return "<文件目录>\(listed.joined())</文件目录>"
  }

  func path(_ name: String) -> String { folder.appending(path: name).path }

  /// `nil` removes a file.
  func put(_ files: [String: String?]) throws {
    for (name, text) in files {
      guard let text else {
        try FileManager.default.removeItem(atPath: path(name))
        continue
      }
      try Files.write(Array(text.utf8), to: folder.appending(path: name))
    }
  }

  @discardableResult
  func file(
    _ name: String = "", as member: String = "insurance", updates: Bool = false, checks: Bool = true
  )
    async throws -> Outcome
  {
    var reading = Archives.Reading()
    reading.place = "460100"
    reading.checked = checks
    var records = try await importer(as: member, updates: updates)
    return try await records.run(FileList([path(name)]), reading: reading)
  }

  func importer(as member: String = "insurance", updates: Bool = false) async throws
    -> RecordImport<Archives>
  {
    let session = chain[member]
    return try await RecordImport(
      RecordSubmitter(
        session.ledger, as: session.identity, owner: nil, person: "", updates: updates))
  }

  func asset(_ code: String) -> AssetID {
    Archives.asset(Archives.key(printedAs: "460100:\(code)"))
  }

  func state(_ code: String) async throws -> ArchiveState {
    try await chain.ledger.existing(ArchiveState.self, asset(code))
  }

  func operations(_ code: String) async throws -> [String] {
    try await chain.ledger.events(of: asset(code), since: 0).map(\.operation)
  }

  func open(_ code: String, version: UInt32? = nil, as member: String = "insurance") async throws
    -> OpenedRecord
  {
    let session = chain[member]
    let use = try await session.open([asset(code)], for: "test", by: nil)
    let history = try await session.ledger.history(ofArchive: asset(code).key)
    let earlier = try version.flatMap { try history.earlier($0) }
    return try await session.contents(of: asset(code), at: earlier, in: history, under: use)
  }

  /// The documents of an archive with their texts. One that the ledger lacks has none.
  func documents(_ code: String, version: UInt32? = nil, as member: String = "insurance")
    async throws -> [String]
  {
    let opened = try await open(code, version: version, as: member)
    return (opened.documentRows ?? []).map { row in
      let text = row.file.map { String(decoding: opened.files[$0].bytes.prefix(7), as: UTF8.self) }
      return "\(row.name): \(text?.trimmingCharacters(in: .whitespaces) ?? row.place.rawValue)"
    }
  }
}

extension CaseDisc.Outcome {
  var refusals: [String] { refused.map { "\($0.place): \($0.reason)" } }
  var faults: [String] { (flaws ?? []).map { "\($0)" } }
}
