internal import ForeignChains
internal import Foundation
internal import HTTPServer
internal import NIOPosix
internal import NetworkLayout

/// The exchange through files, for a system that makes no HTTP calls.
///
///     outgoing/KEY.json  →  sent/KEY.json  →  results/KEY.json     or, if it is wrong, refused/
///     incoming/N.json    ←  answers/N.json
struct Folders: Sendable {
  private enum Folder: String, CaseIterable {
    case outgoing, sent, results, refused, incoming, answers
  }

  /// A file that changed more recently may still be being written.
  private static let quietSeconds: Double = 1

  private let home: URL

  init(in home: URL) { self.home = home }

  func create() throws {
    for folder in Folder.allCases {
      try FileManager.default.createDirectory(
        at: home.appending(path: folder.rawValue), withIntermediateDirectories: true,
        attributes: [.posixPermissions: 0o700])
    }
  }

  /// Looks at every folder once. Each step may be repeated after a crash.
  func exchange(with plain: PlainExchange) async throws {
    for name in try await names(in: .outgoing, quiet: true) {
      try await take(name, from: .outgoing) { json in
        _ = try await plain.send(json, as: name)
        try await move(name, from: .outgoing, to: file(name, in: .sent))
      }
    }
    for name in try await names(in: .sent) {
      guard let status = try? await plain.status(of: name), status["status"] != .text("pending")
      else { continue }
      try await write(status, to: file(name, in: .results))
      try await remove(name, from: .sent)
    }
    for name in try await names(in: .answers, quiet: true) {
      try await take(name, from: .answers) { json in
        try await plain.answer(json, to: name)
        try await remove(name, from: .answers)
      }
    }
    var stale = Set(try await names(in: .incoming))
    var missing = Set(
      try await plain.mailbox.waitingNumbers().filter { stale.remove("\($0)") == nil })
    while let first = missing.min() {
      for (number, json) in try await plain.waiting(after: first - 1) where missing.contains(number)
      {
        try await write(json, to: file("\(number)", in: .incoming))
        missing.remove(number)
      }
      // The system may have answered it meanwhile.
      missing.remove(first)
    }
    for name in stale where UInt64(name) != nil { try await remove(name, from: .incoming) }
  }

  /// A wrong file moves to `refused`, beside the reason.
  private func take(_ name: String, from folder: Folder, _ use: ([UInt8]) async throws -> Void)
    async throws
  {
    let source = file(name, in: folder)
    do {
      let json = try await blocking { () throws -> [UInt8]? in
        let facts = try? source.resourceValues(forKeys: [.fileSizeKey, .isRegularFileKey])
        let fits = facts?.isRegularFile == true && facts?.fileSize ?? 0 <= PlainExchange.jsonBytes
        return fits ? try? Files.read(source) : nil
      }
      guard let json else {
        throw Problem(
          "connector.invalid", status: 400, field: "file", value: source.lastPathComponent,
          remedy: "write a plain file of at most 3 MiB that the connector can read")
      }
      try await use(json)
    } catch let problem as Problem {
      // The mailbox is full: the file waits.
      guard problem.status < 500 else { return }
      let reason: [String: ForeignValue] = [
        "code": .text(problem.code), "field": .text(problem.field), "value": .text(problem.value),
        "remedy": .text(problem.remedy),
      ]
      let short = "\(folder.rawValue)-\(String(decoding: name.utf8.prefix(128), as: UTF8.self))"
      try await write(.fields(reason), to: file("\(short).why", in: .refused))
      try await move(name, from: folder, to: file(short, in: .refused))
    }
  }

  private func file(_ name: String, in folder: Folder) -> URL {
    home.appending(path: folder.rawValue).appending(
      path: "\(name).json", directoryHint: .notDirectory)
  }

  /// The names of a folder's JSON files, without their ending.
  private func names(in folder: Folder, quiet: Bool = false) async throws -> [String] {
    try await blocking {
      let files = try FileManager.default.contentsOfDirectory(
        atPath: home.appending(path: folder.rawValue).path)
      return files.filter { $0.hasSuffix(".json") && !$0.hasPrefix(".") }
        .map { String($0.dropLast(5)) }.sorted().filter { name in
          guard quiet else { return true }
          let facts = try? FileManager.default.attributesOfItem(atPath: file(name, in: folder).path)
          let changed = facts?[.modificationDate] as? Date
          return changed.map { abs($0.timeIntervalSinceNow) >= Self.quietSeconds } ?? false
        }
    }
  }

  private func write(_ json: ForeignValue, to file: URL) async throws {
    try await blocking { try Files.write(json.json + [0x0a], to: file, isSecret: true) }
  }

  private func move(_ name: String, from folder: Folder, to destination: URL) async throws {
    try await blocking {
      try? FileManager.default.removeItem(at: destination)
      try FileManager.default.moveItem(at: file(name, in: folder), to: destination)
    }
  }

  private func remove(_ name: String, from folder: Folder) async throws {
    try await blocking { try FileManager.default.removeItem(at: file(name, in: folder)) }
  }

  private func blocking<Value: Sendable>(_ work: @escaping @Sendable () throws -> Value)
    async throws -> Value
  {
    try await NIOThreadPool.singleton.runIfActive(work)
  }
}
