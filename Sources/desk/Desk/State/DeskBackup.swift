internal import BackupStore
package import Cryptography
package import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Projection

/// A desk's backup: in each numbered file the whole home and the state of all posts, encrypted.
///
///     backup.json  00000007.desk  00000008.desk  …
///
/// All calls block.
/// - Source: docs/spec/31-backups.md, "A desk's backup".
package struct DeskBackup {
  /// `backup.json`. Only a check proves it.
  package struct Index: Codable, Hashable {
    var format: Int = 1
    /// The id of the chain, which its successors keep.
    package let chain: String
    package let member: String
    /// The public sealing key that opens the files.
    package let key: String
    /// The number of the newest file.
    package var files: Int = 0
    /// When that was made, in milliseconds since 1970.
    package var timeMs: UInt64 = 0
    /// The files that were kept then, oldest first.
    var kept: [Kept]?
  }

  /// A frame with rows of the home at a path.
  struct Rows: Codable {
    let home: String
    let rows: [StateRow]
  }

  private static let indexName: String = "backup.json"

  let files: any BackupFiles

  package init(_ path: String, bucketFile: String?) throws {
    files = try backupFiles(at: path, bucketFile: bucketFile)
  }

  /// Adds a file. A desk may be running.
  /// - Parameter isNew: Begins the backup. Otherwise an empty folder may be a disk that is not
  ///   mounted.
  /// - Returns: Also the paths that it has left out.
  package func add(home: URL, to key: PublicKey, isNew: Bool, nowMs: () -> UInt64) throws
    -> (index: Index, leftOut: [String])
  {
    let contents = try HomeContents(home: home, apartFrom: files.location)
    let own = Index(chain: contents.chain.hex, member: contents.member, key: key.encoded.hex)
    if isNew { try files.create() }
    let names = try files.sizes().keys.filter { $0 != "lost+found" && !$0.hasPrefix(".") }
    guard isNew ? names.isEmpty : names.contains(Self.indexName) else {
      throw BackupStoreFault.refused(
        reason: isNew
          ? "\(files.location) is not empty: name a new folder, or leave out --new"
          : "\(files.location) has no backup.json: mount its disk, or begin a backup with --new")
    }
    return try files.exclusively {
      if isNew { try store(own) }
      var index = try index(for: key)
      guard (index.chain, index.member) == (own.chain, own.member) else {
        throw BackupStoreFault.refused(
          reason: "\(files.location) is the backup of \(index.member) on chain \(index.chain): "
            + "name a folder of this desk's own")
      }
      // A change of rights during a run starts no further one.
      for _ in 0..<3 {
        let mark = RightsMark(home: home).value
        let earlier = try present(in: index)
        (index.files, index.timeMs) = (index.files + 1, nowMs())
        let kept = Self.worthKeeping(earlier + [Kept(file: index.files, timeMs: index.timeMs)])
        index.kept = kept
        try write(contents, as: index, to: key)
        // The index comes last, so that no file loses its time. Its newest file stays.
        for old in earlier where !kept.contains(old) {
          try files.remove(Self.file(old.file, of: index).name)
        }
        try store(index)
        if mark == RightsMark(home: home).value { break }
      }
      for (_, state) in contents.states { BackupMark(home: state.home).note(atMs: index.timeMs) }
      return (index, contents.leftOut)
    }
  }

  /// Reads the index, and refuses another key.
  func index(for key: PublicKey) throws -> Index {
    let bytes = try files.read(Self.indexName)
    guard let index = try? JSONDecoder().decode(Index.self, from: Data(bytes)), index.format == 1,
      0..<Int(Int32.max) ~= index.files
    else {
      throw BackupStoreFault.damaged(
        file: files.location(of: Self.indexName), reason: "it is not the index of a desk's backup")
    }
    guard index.key == key.encoded.hex else {
      throw BackupStoreFault.refused(
        reason: "\(files.location) is encrypted for another key: use the key file whose sealing "
          + "key is \(index.key)")
    }
    return index
  }

  /// The files that the backup has up to the newest of an index, oldest first.
  func present(in index: Index) throws -> [Kept] {
    let known = index.kept ?? [Kept(file: index.files, timeMs: index.timeMs)]
    let numbers = try files.sizes().keys.compactMap { name in
      Int(name.prefix { $0 != "." }).flatMap { Self.file($0, of: index).name == name ? $0 : nil }
    }
    return numbers.filter { $0 <= index.files }.sorted().map { number in
      known.first { $0.file == number } ?? Kept(file: number, timeMs: nil)
    }
  }

  static func file(_ number: Int, of index: Index) -> FrameFile {
    FrameFile(number: number, ending: "desk", chain: Digest(hex: index.chain) ?? .zero)
  }

  private func write(_ contents: HomeContents, as index: Index, to key: PublicKey) throws {
    var file = try FrameWriter(files, Self.file(index.files, of: index), to: key)
    try file.write(.state, Array(JSONEncoder().encode(index)))
    for (path, state) in contents.states {
      try state.store.forEachPage { page in
        let rows = Rows(home: path, rows: page.filter(\.isCopied))
        try file.write(.deskRows, Array(JSONEncoder().encode(rows)))
      }
    }
    for (path, url) in contents.files {
      try file.write(.deskFile, Array(path.utf8) + [0] + Files.read(url, atMost: .max))
    }
    try file.finish()
  }

  private func store(_ index: Index) throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    try files.replace(Self.indexName, with: Array(try encoder.encode(index)) + [0x0a])
  }
}
