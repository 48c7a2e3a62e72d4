internal import BackupStore
package import Cryptography
package import Foundation
internal import LedgerModel
internal import NetworkLayout
internal import Projection

extension DeskBackup {
  /// The content of one file of a backup.
  package struct Summary: Encodable {
    package var index: Index
    /// All files of the backup.
    package var kept: [Kept]
    package var homeFiles: Int = 0
    package var rows: Int = 0
    var homes: Set<String> = ["."]
  }

  /// Opens every frame of the newest file, or of an earlier one.
  package func check(key: PrivateKey, number: Int?) throws -> Summary {
    try read(key: key, number: number) { _, _ in
    } rows: { _ in
    }
  }

  /// Creates a home, once the whole file has been checked. A file outside the home is written only
  /// if it is missing. `desk.json` comes last, so an interrupted restore can be repeated.
  package func restore(home: URL, key: PrivateKey, number: Int?) throws -> Summary {
    let configuration = home.appending(path: DeskConfiguration.fileName)
    guard !FileManager.default.fileExists(atPath: configuration.path) else {
      throw BackupStoreFault.refused(
        reason: "\(home.path) has a desk: stop it and move its home away, or name another folder")
    }
    let summary = try check(key: key, number: number)
    let number = summary.index.files
    for path in summary.homes.sorted() {
      let folder = home.appending(path: path).standardizedFileURL
      // A post beside the home that has survived has newer state.
      let own = folder.appending(path: DeskConfiguration.fileName).path
      if path.hasPrefix("../"), FileManager.default.fileExists(atPath: own) { continue }
      try FileManager.default.createDirectory(
        at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
      try DeskState.restore(home: folder) { store in
        var pending: [StateRow] = []
        func flush() throws {
          try store.write { [pending] in try $0.merge(pending) }
          pending = []
        }
        _ = try read(key: key, number: number) { _, _ in
        } rows: { page in
          if page.home == path { pending += page.rows }
          if pending.count >= 256 { try flush() }
        }
        try flush()
      }
      BackupMark(home: folder).note(atMs: summary.index.timeMs)
    }
    var last: [UInt8] = []
    _ = try read(key: key, number: number) { path, bytes in
      let file = home.appending(path: path).standardizedFileURL
      if path == DeskConfiguration.fileName {
        last = bytes
      } else if !path.hasPrefix("../") || !FileManager.default.fileExists(atPath: file.path) {
        try Files.replace(key: bytes, at: file)
        if file.lastPathComponent == "genesis.json" { _ = unsafe chmod(file.path, 0o644) }
      }
    } rows: { _ in
    }
    try Files.replace(key: last, at: configuration)
    try HomeName(home: home).claim()
    return summary
  }

  private func read(
    key: PrivateKey, number: Int?, file: (String, [UInt8]) throws -> Void,
    rows: (Rows) throws -> Void
  ) throws -> Summary {
    let index = try index(for: key.publicKey)
    guard index.files > 0 else {
      throw BackupStoreFault.refused(reason: "\(files.location) has no file of a desk yet")
    }
    let kept = try present(in: index)
    guard try files.sizes()[Self.file(number ?? index.files, of: index).name] != nil else {
      throw BackupStoreFault.refused(
        reason: "\(files.location) has no file \(number ?? index.files): give --files one of "
          + "\(kept.map { String($0.file) }.joined(separator: ", "))")
    }
    var reader = try FrameReader(files, Self.file(number ?? index.files, of: index), with: key)
    let damage = BackupStoreFault.damaged(file: reader.file, reason: "it does not hold a desk")
    guard let head = try reader.next(), head.kind == .state,
      let own = try? JSONDecoder().decode(Index.self, from: Data(head.payload)),
      number != nil || own == index
    else { throw damage }
    var (summary, isWhole) = (Summary(index: own, kept: kept), false)
    while let frame = try reader.next() {
      if frame.kind == .deskFile, let end = frame.payload.firstIndex(of: 0) {
        let path = String(decoding: frame.payload[..<end], as: UTF8.self)
        guard HomeContents.isNear(path) else { throw damage }
        try file(path, Array(frame.payload[(end + 1)...]))
        (summary.homeFiles, isWhole) = (summary.homeFiles + 1, isWhole || path == "desk.json")
      } else {
        guard frame.kind == .deskRows,
          let page = try? JSONDecoder().decode(Rows.self, from: Data(frame.payload)),
          HomeContents.isNear(page.home)
        else { throw damage }
        try rows(page)
        summary.rows += page.rows.count
        summary.homes.insert(page.home)
      }
    }
    guard isWhole else { throw damage }
    return summary
  }
}
