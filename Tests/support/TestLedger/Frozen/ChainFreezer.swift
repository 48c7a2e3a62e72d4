package import BuiltinContracts
internal import Foundation

/// Makes the fixture of a version from recorded chains: a short example of each feature, and of
/// each change that came with the version.
package struct ChainFreezer {
  /// About what a line has besides its input.
  private static let lineBytes: Int = 200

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
    for change in RuleChange.allCases where change.since == version {
      try chooseExample(of: change, book)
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
    path(to: name).filter { chosen[$0] == nil }.compactMap { entries[$0]?.block.input }
      .reduce(0) { $0 + Self.lineBytes + $1.map(\.count).reduce(0, +) }
  }

  /// Marks a block that has other results without the change; a chosen one, if there is one.
  private mutating func chooseExample(of change: RuleChange, _ book: RuleBook) throws {
    let planted = book.without(change)
    for name in tips(among: Set(chosen.keys)) + tips(among: Set(entries.keys)) {
      let path = path(to: name)
      guard let blocks = replay(path, book) else { continue }
      let others = try FrozenBlock.replay(blocks, under: planted)
      guard let index = blocks.indices.first(where: { blocks[$0] != others[$0] }) else { continue }
      chosen.merge(zip(path[...index], blocks)) { known, _ in known }
      let marked = chosen[path[index]]?.changes ?? []
      chosen[path[index]]?.changes = marked + ["\(change)"]
      return
    }
  }

  /// The last blocks of these chains, the shortest chain first.
  private func tips(among names: Set<String>) -> [String] {
    let tips = names.subtracting(names.compactMap { entries[$0]?.parent })
    let heights: [(UInt64, String)] = tips.map { (entries[$0]?.block.height ?? 0, $0) }
    return heights.sorted(by: <).map { $0.1 }
  }

  private mutating func choose(_ path: [String], _ book: RuleBook) -> Bool {
    guard let blocks = replay(path, book) else { return false }
    chosen.merge(zip(path, blocks)) { known, _ in known }
    return true
  }

  /// The blocks with their roots; `nil` if their outcomes are not the recorded ones.
  private mutating func replay(_ path: [String], _ book: RuleBook) -> [FrozenBlock]? {
    let known = path.compactMap { chosen[$0] }
    if known.count == path.count { return known }
    let recorded = path.compactMap { entries[$0]?.block }
    guard !path.contains(where: forged.contains),
      let replayed = try? FrozenBlock.replay(recorded, under: book)
    else { return nil }
    for (name, (before, now)) in zip(path, zip(recorded, replayed))
    where before.receipts != now.receipts || before.refusedPackets != now.refusedPackets {
      forged.insert(name)
      return nil
    }
    return replayed
  }
}
