internal import Cryptography
internal import HTTPServer
internal import NetworkLayout
internal import Projection
internal import Workflows

/// The lists of earlier imports: which files were recorded, and why others were not.
///
/// An import of a folder is many requests, and some fail before they reach a route. So the page
/// writes the list, and the desk keeps it unread. Names of files may name persons: only the
/// operator who wrote a list gets it, and not for long.
struct ImportLists: Sendable {
  /// Of one operator.
  private static let listsMax: Int = 50
  static let keptMs: UInt64 = 30 * 86_400_000
  private static let bytes: (summary: Int, rows: Int) = (2 << 10, 1 << 20)

  let state: DeskState
  let nowMs: UInt64

  static let routes: [Route] = [
    Route(
      method: "GET", path: "/v1/imports", name: "imports",
      summary: "The operator's own lists of imports of the last 30 days, the newest first.",
      answer: .shape(["imports": .array(.shape(headFields))])
    ) { desk, call in
      let heads = try await desk.state.read { try ImportLists.heads(of: call.user, in: $0) }
      return WebResponse(["imports": .list(heads)])
    },
    Route(
      method: "GET", path: "/v1/imports/{key}", name: "importList",
      summary: "One of the operator's own lists, with its rows. Not proven.",
      answer: .shape(headFields + ["rows": .array(.shape([:]))])
    ) { desk, call in
      WebResponse(try await desk.importLists.list(call))
    },
    Route(
      method: "POST", path: "/v1/imports/{key}", name: "keepImportList",
      summary: "Keeps or replaces the list of an import. Its key is 32 hexadecimal digits.",
      roles: [importing], body: .fields(["summary": .shape([:]), "rows": .array(.shape([:]))]),
      answer: .shape(headFields), bodyBytes: bytes.rows
    ) { desk, call in
      WebResponse(try await desk.importLists.keep(call))
    },
  ].map(\.ofBureau)

  /// The roles with which an operator can import anything.
  private static let importing: [String] = Set(Kind.all.flatMap { $0.importer?.roles ?? [] })
    .sorted()

  private static let headFields: JSON = ["key": .string, "timeMs": .whole, "summary": .shape([:])]

  private func keep(_ call: Call) async throws -> JSON {
    let name = try Self.name(in: call)
    guard let summary = call.fields["summary"], case .object = summary,
      summary.encoded.count <= Self.bytes.summary, let rows = call.fields["rows"], case .list = rows
    else {
      throw Problem.invalid(
        "summary", "", remedy: "give an object of at most 2 KiB, and a list as 'rows'")
    }
    let head: JSON = ["key": .text(call.key), "timeMs": .number(nowMs), "summary": summary]
    try await state.write { stored in
      try stored.set(.imports, name, to: String(decoding: head.encoded, as: UTF8.self))
      // The rows lie apart from the summary, so that the overview reads little.
      try stored.set(.importRows, name, to: String(decoding: rows.encoded, as: UTF8.self))
      for old in try Self.heads(of: call.user, in: stored).dropFirst(Self.listsMax) {
        let name = Self.prefix(of: call.user) + (old["key"]?.text ?? "")
        for kind in [StateKind.imports, .importRows] { try stored.remove(kind, name) }
      }
    }
    return head
  }

  private func list(_ call: Call) async throws -> JSON {
    let name = try Self.name(in: call)
    let (head, rows) = try await state.read {
      (try $0.row(.imports, name)?.json, try $0.row(.importRows, name)?.json)
    }
    guard let head, let rows else {
      throw Problem(
        "desk.no_import", status: 404, field: "key", value: call.key,
        remedy: "the desk keeps only your own newest 50 lists, for 30 days")
    }
    return head + ["rows": rows]
  }

  private static func heads(of user: DeskOperator, in rows: StateRows) throws -> [JSON] {
    try rows.all(.imports).filter { $0.name.hasPrefix(prefix(of: user)) }
      .sorted { $0.timeMs > $1.timeMs }.compactMap(\.json)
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
  var importLists: ImportLists { ImportLists(state: state, nowMs: nowMs()) }
}

extension StateRow {
  fileprivate var json: JSON? { JSON.read(Array(value.utf8)) }
}
