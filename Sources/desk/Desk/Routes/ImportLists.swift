internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import NetworkLayout
internal import Workflows

/// The lists of earlier imports: which files were recorded, and why others were not.
///
/// An import of a folder is many requests, and some fail before they reach a route. So the page
/// writes the list, and the desk keeps it unread. Names of files may name persons: only the
/// operator who wrote a list gets it, and not for long.
struct ImportLists: Sendable {
  /// Of one operator.
  private static let listsMax: Int = 50
  private static let keptMs: UInt64 = 30 * 86_400_000
  private static let bytes: (summary: Int, rows: Int) = (2 << 10, 1 << 20)
  /// The rows lie apart from the summary, so that the overview reads little.
  private static let rowsEnding: String = ".rows"

  let folder: URL
  let nowMs: UInt64

  static let routes: [Route] = [
    Route(
      method: "GET", path: "/v1/imports", name: "imports",
      summary: "The operator's own lists of imports of the last 30 days, the newest first.",
      answer: .shape(["imports": .array(.shape(headFields))])
    ) { desk, call in
      let heads = try await blocking(on: .home) { desk.importLists.heads(of: call.user) }
      return WebResponse(["imports": .list(heads)])
    },
    Route(
      method: "GET", path: "/v1/imports/{key}", name: "importList",
      summary: "One of the operator's own lists, with its rows. Not proven.",
      answer: .shape(headFields + ["rows": .array(.shape([:]))])
    ) { desk, call in
      WebResponse(try await blocking { try desk.importLists.list(call) })
    },
    Route(
      method: "POST", path: "/v1/imports/{key}", name: "keepImportList",
      summary: "Keeps or replaces the list of an import. Its key is 32 hexadecimal digits.",
      roles: [importing], body: .fields(["summary": .shape([:]), "rows": .array(.shape([:]))]),
      answer: .shape(headFields), bodyBytes: bytes.rows
    ) { desk, call in
      WebResponse(try await blocking { try desk.importLists.keep(call) })
    },
  ].map(\.ofBureau)

  /// The roles with which an operator can import anything.
  private static let importing: [String] = Set(Kind.all.flatMap { $0.importer?.roles ?? [] })
    .sorted()

  private static let headFields: JSON = ["key": .string, "timeMs": .whole, "summary": .shape([:])]

  /// Forgets the lists that are too old, also those of operators who have left. Blocks.
  func expire() {
    for name in names where (head(name)?.timeMs ?? nowMs) + Self.keptMs < nowMs { remove(name) }
  }

  private func keep(_ call: Call) throws -> JSON {
    let name = try Self.name(in: call)
    guard let summary = call.fields["summary"], case .object = summary,
      summary.encoded.count <= Self.bytes.summary, let rows = call.fields["rows"], case .list = rows
    else {
      throw Problem.invalid(
        "summary", "", remedy: "give an object of at most 2 KiB, and a list as 'rows'")
    }
    let head: JSON = ["key": .text(call.key), "timeMs": .number(nowMs), "summary": summary]
    try FileManager.default.createDirectory(
      at: folder, withIntermediateDirectories: true, attributes: [.posixPermissions: 0o700])
    // The head first: rows without one would never expire.
    try Files.replace(key: head.encoded, at: folder.appending(path: name))
    try Files.replace(key: rows.encoded, at: folder.appending(path: name + Self.rowsEnding))
    for old in heads(of: call.user).dropFirst(Self.listsMax) {
      remove(Self.prefix(of: call.user) + (old["key"]?.text ?? ""))
    }
    return head
  }

  private func list(_ call: Call) throws -> JSON {
    let name = try Self.name(in: call)
    guard let head = head(name), let rows = read(name + Self.rowsEnding) else {
      throw Problem(
        "desk.no_import", status: 404, field: "key", value: call.key,
        remedy: "the desk keeps only your own newest 50 lists, for 30 days")
    }
    return head.json + ["rows": rows]
  }

  private func heads(of user: DeskOperator) -> [JSON] {
    let prefix = Self.prefix(of: user)
    return names.filter { $0.hasPrefix(prefix) }.compactMap(head)
      .sorted { $0.timeMs > $1.timeMs }.map(\.json)
  }

  /// The files of all heads.
  private var names: [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? [])
      .filter { !$0.contains(".") }
  }

  private func head(_ name: String) -> (json: JSON, timeMs: UInt64)? {
    guard let json = read(name), case .integer(let time) = json["timeMs"] else { return nil }
    return (json, UInt64(clamping: time))
  }

  private func read(_ name: String) -> JSON? {
    (try? Files.read(folder.appending(path: name))).flatMap(JSON.read)
  }

  private func remove(_ name: String) {
    for file in [name + Self.rowsEnding, name] {
      try? FileManager.default.removeItem(at: folder.appending(path: file))
    }
  }

  private static func name(in call: Call) throws(Problem) -> String {
    guard call.key.wholeMatch(of: #/[0-9a-f]{32}/#) != nil else {
      throw .invalid("key", .text(call.key), remedy: "give 32 hexadecimal digits in lower case")
    }
    return prefix(of: call.user) + call.key
  }

  private static func prefix(of user: DeskOperator) -> String {
    SuiteID.sm.suite.hash(Array(user.name.utf8).span).hex.prefix(32) + "-"
  }
}

extension Desk {
  var importLists: ImportLists { ImportLists(folder: home.resolving("imports"), nowMs: nowMs()) }
}
