internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Projection
internal import Workflows

/// What happened to records after their first event, across all trails. Its openings are the
/// reading log (查阅记录).
enum Changes {
  private static let texts = ["kind", "operation", "actor"]
  /// The details of an opening.
  private static let reason = "yilian.authorisations.v1.Reason"

  static let table = Projection.Table(
    name: "changes",
    columns: texts.map { .init(name: $0, isInteger: false) }
      + [.init(name: "timeMs", isInteger: true)])

  static let route = Route(
    method: "GET", path: "/v1/changes", name: "changes",
    summary: "Searches the trails of records, the newest event first. Each hit is proven.",
    parameters: JSON(texts.map { ($0, .string) })
      + ["timeMs.min": .whole, "timeMs.max": .whole, "limit": .whole, "cursor": .string],
    answer: .shape([
      "events": .array(
        .shape(
          (AssetEvent.schema["properties"] ?? [:]) + [
            "position": .whole, "kind": .string, "key": .string, "reason": .schema(of: reason),
            "proof": .file,
          ])), "cursor": ["type": ["string", "null"]],
    ])
  ) { try await answer($0, $1) }

  /// - Returns: `nil` for a first event, whose record is a row already, and for what is no record.
  static func row(_ event: AssetEvent, at position: UInt64) -> Projection.Row? {
    let (asset, kind) = (event.asset, Kind.of(event.asset))
    let mayWait = WaitingStep.beginnings[asset.namespace]?.contains(event.operation) ?? false
    let isShown = kind.map { $0.assets.hasContents || $0.assets.isPublic } ?? false
    guard mayWait || isShown && event.sequence > 0 else { return nil }
    return .init(
      table: table.name, key: mayWait ? "\(position) \(asset)" : "\(position)", position: position,
      values: [
        "kind": .text(kind?.name ?? asset.namespace), "operation": .text(event.operation),
        "actor": .text(event.actor), "timeMs": .integer(Int64(clamping: event.timeMs)),
      ])
  }

  /// The asset of an event after which a second person may be due.
  static func asset(ofRow key: String) -> AssetID? {
    key.split(separator: " ").dropFirst().first.flatMap { AssetID(named: String($0)) }
  }

  private static func answer(_ desk: Desk, _ call: Call) async throws -> WebResponse {
    let filters = try filters(of: call)
    let limit = Int(try call.number("limit", in: 1...100) ?? 50)
    let cursor = try call.number("cursor").map { UInt64($0) }
    let progress = try await desk.projectionProgress()
    let hits = try await desk.projection.reading {
      try $0.search(table.name, filters: filters, text: nil, before: cursor, limit: limit)
    }
    let showsPurposes = try await desk.showsPurposes(to: call.user)
    var events: [JSON] = []
    for (position, event, bundle) in try await desk.ledger.events(at: hits.map(\.position)) {
      // The projection only suggests: it may be altered.
      guard let kind = Kind.of(event.asset), call.user.has(kind.roles),
        let row = row(event, at: position), filters.allSatisfy(row.passes)
      else { continue }
      var json = event.json + ["kind": .text(kind.name), "key": .text(event.asset.key)]
      json["position"] = .number(position)
      // The proof of an access has its purpose.
      if showsPurposes || !event.isAccess {
        json["proof"] = desk.proof(bundle, for: call)
        if event.isAccess { json["reason"] = JSON(event.details[...], as: reason) }
      }
      events.append(json)
    }
    return WebResponse([
      "events": .list(events),
      "cursor": hits.count == limit ? "\(hits[limit - 1].position)" : .null,
    ]).stating(progress)
  }

  private static func filters(of call: Call) throws -> [Projection.Filter] {
    var filters = texts.compactMap { name in
      call.query[name]?.text.map {
        Projection.Filter(column: name, comparison: .equal, value: .text($0))
      }
    }
    for (name, comparison) in [("timeMs.min", .atLeast), ("timeMs.max", .atMost)]
      as [(String, Projection.Comparison)]
    {
      guard let time = try call.number(name) else { continue }
      filters.append(.init(column: "timeMs", comparison: comparison, value: .integer(time)))
    }
    return filters
  }
}
