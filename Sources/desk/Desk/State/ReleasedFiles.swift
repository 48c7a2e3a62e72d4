internal import Flows
internal import Foundation
internal import NetworkLayout
internal import Projection
internal import Workflows

/// The state that releases up to 0.3.0 kept in files of a desk's home. `yilian network create`
/// hands over the first operators in the same way.
struct ReleasedFiles {
  /// A file's rows, and the files to remove once these are stored.
  private typealias Found = (rows: [StateRow], files: [URL])

  private static let filesAtOnce: Int = 256

  let home: URL

  /// Stores the rows of some files and then removes these, until none is left. It may be killed and
  /// repeated at any point: no file replaces a row. A file that cannot be understood stays. Blocks.
  func move(to store: ([StateRow]) throws -> Void) throws {
    let folders: [(name: String, read: (URL) throws -> Found?)] = [
      ("operators", user), ("staff-changes", staffChange), ("attempts", attempt), ("todos", todo),
      ("positions", position), ("bank-profiles", bankProfile), ("imports", importList),
      ("stopped/known", stopMark), ("stopped", stops),
    ]
    func take(_ found: [Found]) throws {
      guard !found.isEmpty else { return }
      try store(found.flatMap(\.rows))
      for file in found.flatMap(\.files) where FileManager.default.fileExists(atPath: file.path) {
        try FileManager.default.removeItem(at: file)
      }
    }
    let present = try FileManager.default.contentsOfDirectory(atPath: home.path)
    guard (folders.map(\.name) + ["logins.json"]).contains(where: present.contains) else { return }
    // The first backup may run beside the first start.
    try StateFile(home: home).alone {
      try take([try logins()].compactMap(\.self))
      for (name, read) in folders {
        let folder = home.appending(path: name)
        guard FileManager.default.fileExists(atPath: folder.path) else { continue }
        let names = try FileManager.default.contentsOfDirectory(atPath: folder.path).sorted()
        for some in names.filter({ !$0.hasPrefix(".") }).chunks(of: Self.filesAtOnce) {
          try take(try some.compactMap { try read(folder.appending(path: $0)) })
        }
        _ = unsafe rmdir(folder.path)
      }
    }
  }

  private func text(of file: URL) throws -> String {
    String(decoding: try Files.read(file, atMost: .max), as: UTF8.self)
  }

  /// - Parameter expires: The row keeps the file's age. Others are older than any change.
  private func whole(_ file: URL, as kind: StateKind, _ name: String, expires: Bool = false) throws
    -> Found
  {
    let time = try FileManager.default.attributesOfItem(atPath: file.path)[.modificationDate]
    let seconds = expires ? (time as? Date)?.timeIntervalSince1970 ?? 0 : 0
    return ([StateRow(kind, name, try text(of: file), timeMs: Int64(seconds) * 1_000)], [file])
  }

  private func user(_ file: URL) throws -> Found? {
    guard let user = try? Files.decode(DeskOperator.self, from: file),
      file.lastPathComponent == "\(user.name).json"
    else { return nil }
    return try whole(file, as: .operators, user.name)
  }

  private func staffChange(_ file: URL) throws -> Found? {
    try (try? Files.decode(StaffChange.self, from: file)).map {
      try whole(file, as: .staffChanges, $0.login)
    }
  }

  private func attempt(_ file: URL) throws -> Found? {
    try whole(file, as: .attempts, file.lastPathComponent, expires: true)
  }

  private func todo(_ file: URL) throws -> Found? {
    guard (try? Files.decode(Todo.self, from: file))?.job.id == file.lastPathComponent else {
      return nil
    }
    return try whole(file, as: .todos, file.lastPathComponent)
  }

  private func position(_ file: URL) throws -> Found? {
    guard file.pathExtension != "history" else { return nil }
    let history = file.appendingPathExtension("history")
    var found = try whole(file, as: .positions, file.lastPathComponent)
    if let marks = try? text(of: history) { found.rows[0].value += "\n" + marks }
    return (found.rows, [file, history])
  }

  private func bankProfile(_ file: URL) throws -> Found? {
    guard file.pathExtension == "json",
      let bank = file.deletingPathExtension().lastPathComponent.removingPercentEncoding
    else { return nil }
    return try whole(file, as: .bankProfiles, bank)
  }

  private func importList(_ file: URL) throws -> Found? {
    let kind: StateKind = file.pathExtension == "rows" ? .importRows : .imports
    return try whole(file, as: kind, file.deletingPathExtension().lastPathComponent, expires: true)
  }

  private func stopMark(_ file: URL) -> Found? {
    ([StateRow(.stopMarks, file.lastPathComponent, "yes", timeMs: 0)], [file])
  }

  private func stops(_ file: URL) throws -> Found? {
    guard file.pathExtension == "jsonl",
      let month = Int64(file.deletingPathExtension().lastPathComponent)
    else { return nil }
    let rows = try text(of: file).split(separator: "\n").map { line in
      StateRow(.stops(in: month), DeskOperator.digest(of: String(line)), String(line), timeMs: 0)
    }
    return (rows, [file])
  }

  private func logins() throws -> Found? {
    let file = home.appending(path: "logins.json")
    return (try? Files.decode([String: UInt64].self, from: file)).map { times in
      (times.map { StateRow(.logins, $0, "\($1)", timeMs: 0) }, [file])
    }
  }
}
