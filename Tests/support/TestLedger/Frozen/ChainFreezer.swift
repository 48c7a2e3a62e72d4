package import BuiltinContracts
internal import Foundation

/// Makes the fixture of a version from recorded chains: a short example of each feature.
package struct ChainFreezer {
  private var entries: [String: ChainRecorder.Entry] = [:]
  private var chosen: [String: FrozenBlock] = [:]
  /// Blocks that replay differently, because their test changed the state or the contracts.
  private var forged: Set<String> = []

  package init(recordings folder: String) throws {
    for name in try FileManager.default.contentsOfDirectory(atPath: folder) {
      let line = try Data(contentsOf: URL(filePath: folder).appending(path: name))
      entries[name] = try JSONDecoder().decode(ChainRecorder.Entry.self, from: line)
    }
  }

  /// Refuses to replace a fixture.
  package mutating func freeze(_ version: UInt64, of book: RuleBook) throws {
    var examples: [String: [String]] = [:]
    for (name, entry) in entries where entry.block.rules == version {
      for feature in entry.features { examples[feature, default: []].append(name) }
    }
    var covered: Set<String> = []
    // The chains of rare features bring most of the common ones.
    let rareFirst = examples.sorted { ($0.value.count, $0.key) < ($1.value.count, $1.key) }
    for (feature, names) in rareFirst where !covered.contains(feature) {
      let cheapFirst = names.map { (addedBytes(upTo: $0), $0) }.sorted(by: <)
      for (_, name) in cheapFirst where choose(path(to: name), book) {
        let path = path(to: name).compactMap { entries[$0] }
        covered.formUnion(path.filter { $0.block.rules == version }.flatMap(\.features))
        break
      }
    }
    let lines = try chosen.map { (path: path(to: $0.key), block: $0.value) }
      .sorted { $0.path.lexicographicallyPrecedes($1.path) }.map { try JSONLines.line($0.block) }
    try lines.reduce(into: Data(), +=)
      .write(to: FrozenBlock.file(ofRules: version), options: .withoutOverwriting)
  }

  private func path(to name: String) -> [String] {
    Array(sequence(first: name) { entries[$0]?.parent }).reversed()
  }

  private func addedBytes(upTo name: String) -> Int {
    path(to: name).filter { chosen[$0] == nil }.flatMap { entries[$0]?.block.input ?? [] }
      .reduce(0) { $0 + $1.count }
  }

  private mutating func choose(_ path: [String], _ book: RuleBook) -> Bool {
    let recorded = path.compactMap { entries[$0]?.block }
    guard !path.contains(where: forged.contains),
      let replayed = try? FrozenBlock.replay(recorded, under: book)
    else { return false }
    if let other = path.indices.first(where: { recorded[$0].receipts != replayed[$0].receipts }) {
      forged.insert(path[other])
      return false
    }
    chosen.merge(zip(path, replayed)) { known, _ in known }
    return true
  }
}
