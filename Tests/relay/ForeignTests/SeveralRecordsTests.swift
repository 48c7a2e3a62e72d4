import ForeignChains
import ForeignNodes
import Foundation
import GatewayKit
import Testing
import Wire

@Suite("Several records of a foreign chain")
struct SeveralRecordsTests {
  @Test("A receipt of three is kept once, and each document has only its own file")
  func excerpts() async throws {
    let rig = try ForeignRig(MemoryFISCO(.sm))
    let files = ["first", "second", "third"].map { Array("the file of the \($0) patient".utf8) }
    try rig.foreign.emit(
      MemoryFISCO.event,
      each: files.indices.map { [.text("key-\($0)"), .text("m"), .bytes(files[$0])] })
    let documents = try await rig.all()
    #expect(documents.count == 3 && rig.kept.count == 1)
    for (document, own) in zip(documents, files) {
      #expect(files.filter { document.evidence.contains($0) } == [own])
      #expect(ForeignExcerpt(content: document.evidence)?.packets == [1])
      #expect(rig.kept[0].contains(own))
    }
  }

  @Test("A receipt of one is its record's own evidence")
  func single() async throws {
    let rig = try ForeignRig(MemoryFISCO(.sm))
    try rig.offer([rig.notice(1)])
    let document = try #require(try await rig.all().first)
    #expect(try !WholeEvidence(document.evidence, under: rig.root, atMs: 0).holdsSeveral)
    #expect(rig.kept.isEmpty)
  }

  @Test(
    "Another fact under a used key is set aside, and a repetition is not",
    arguments: [
      ("900.00", "a", []), ("10.00", "a", ["foreign.two_facts"]),
      ("900.00", "b", ["foreign.two_facts"]),
    ])
  func twoFacts(matter: String, file: String, codes: [String]) async throws {
    #expect(try await setAside(on: MemoryFISCO(.sm), matter, file) == codes)
    #expect(try await setAside(on: MemoryFabric(), matter, file) == codes)
  }

  private func setAside(on chain: some RiggedChain, _ matter: String, _ file: String) async throws
    -> [String]
  {
    let rig = try ForeignRig(chain)
    _ = try chain.add(key: "key", matter: "900.00", file: Array("a".utf8))
    let page = try await rig.gateway.documents(after: nil, limit: 10)
    let first = try #require(page.documents.first)
    try await rig.gateway.settle(first.id, as: .done)
    _ = try chain.add(key: "key", matter: matter, file: Array(file.utf8))
    let next = try await rig.gateway.documents(after: page.cursor, limit: 10)
    try await rig.refuse(try #require(next.documents.first), for: first)
    return rig.troubles.records.codes
  }
}
