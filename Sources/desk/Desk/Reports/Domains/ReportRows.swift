internal import BuiltinContracts
internal import Documents
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import Workflows

// The rows behind a figure of a report.
extension Desk {
  private static let figures: [String] = ["reimbursed", "postings", "stopped", "waiting", "passed"]
  private static let groupFields: JSON = JSON(Measure.groups.map { ($0, .string) })

  static let reportRowsRoute: Route = Route(
    method: "GET", path: "/v1/reports/rows", name: "reportRows",
    summary: "The rows that a figure of a report counts, with proofs of their records. `waiting` "
      + "and `passed` need a `status`; `waiting` has the oldest first.",
    parameters: groupFields + [
      "month": .whole, "figure": .choice(figures), "status": .choice(Measure.stages),
      "day": .whole, "limit": .whole, "cursor": .string,
    ],
    answer: .shape([
      "rows": .array(
        .shape(
          groupFields + [
            "kind": .string, "key": .string, "timeMs": .whole, "fen": .whole, "seconds": .whole,
            "code": .string,
          ])), "proofs": .array(.file), "cursor": ["type": ["string", "null"]],
    ])
  ) { try await $0.reportRows($1) }

  private func reportRows(_ call: Call) async throws -> WebResponse {
    let figure = try call.choice("figure", among: Self.figures, default: "reimbursed")
    let limit = Int(try call.number("limit", in: 1...200) ?? 50)
    let (scope, cursor) = (try await reportScope(of: call), try RowCursor(call.query["cursor"]))
    let progress = try await tallyProgress()
    let skipped = cursor?.skipped ?? 0
    let found = try await entries(figure, scope, call, from: cursor, limit: skipped + limit + 1)
    let page = found.dropFirst(skipped).prefix(limit)
    let assets = Set(page.compactMap { AssetID(named: $0.record) })
    var (values, bundles) = try await session.visible(Array(assets))
    // An operator named each invoice of a stop, so to show it is no listing.
    if figure != "stopped" {
      let standing = try await ledger.standing()
      var allowed: [ProvenValue] = []
      for kind in Kind.all where values.contains(where: { Kind.of($0.asset)?.name == kind.name }) {
        let own = values.filter { Kind.of($0.asset)?.name == kind.name }
        if call.user.has(kind.roles) { allowed += try await listable(own, of: kind, standing) }
      }
      if allowed.count < values.count {
        (values, bundles) = try await session.visible(allowed.map(\.asset))
      }
    }
    let shown = Dictionary(values.map { ("\($0.asset)", $0.asset) }) { first, _ in first }
    let now = Int64(clamping: nowMs())
    let rows = page.compactMap { entry -> JSON? in
      guard let asset = shown[entry.record] else { return nil }
      var row = JSON(Array(zip(Measure.groups, entry.groups.map(JSON.text))))
      if figure == "stopped" { row["code"] = .text(entry.name) }
      return row + [
        "kind": .text(asset.namespace), "key": .text(asset.key), "fen": .number(entry.fen),
        "timeMs": .number(entry.timeMs),
        "seconds": .number(figure == "waiting" ? (now - entry.timeMs) / 1_000 : entry.seconds),
      ]
    }
    let next = found.count > skipped + limit ? RowCursor(after: found.dropLast()) : nil
    return WebResponse([
      "rows": .list(rows), "proofs": .list(bundles.map { proof($0, for: call) }),
      "cursor": next.map { "\($0.timeMs).\($0.skipped)" } ?? .null,
    ]).stating(progress)
  }

  private func entries(
    _ figure: String, _ whole: Tally.Scope, _ call: Call, from cursor: RowCursor?, limit: Int
  ) async throws -> [Tally.Entry] {
    let isWaiting = figure == "waiting"
    var (first, last) = (Int64(0), Int64.max)
    if let number = try call.number("day", in: 0...99_991_231) {
      guard let day = CalendarDate(number: UInt32(number)) else {
        throw Problem.invalid("day", .number(number), remedy: "write it as yyyymmdd")
      }
      (first, last) = (day.startMs, day.startMs + 86_399_999)
    }
    if let time = cursor?.timeMs {
      if isWaiting { first = max(first, time) } else { last = min(last, time) }
    }
    guard first <= last else { return [] }
    let times = first...last
    let groups = Dictionary(
      uniqueKeysWithValues: Measure.groups.enumerated().compactMap { index, name in
        call.query[name]?.text.map { (index, $0) }
      })
    let scope: Tally.Scope
    switch figure {
    case "stopped":
      let all = try await blocking(on: .home) { [stoppedClaims] in
        try stoppedClaims.all(of: whole.unit, in: whole.month)
      }
      let found = all.filter { stop in
        times ~= stop.timeMs && groups.allSatisfy { stop.groups.dropFirst($0).first == $1 }
      }
      return found.sorted { $0.timeMs > $1.timeMs }.prefix(limit).map(\.entry)
    case "waiting", "passed":
      let stage = try call.choice("status", among: Measure.stages, default: "")
      try call.user.need(Kind.all.first { $0.name == ClaimContract.name }?.roles ?? [])
      scope = isWaiting ? whole.waiting(stage) : whole.passed(stage)
    default: scope = figure == "postings" ? whole.postings : whole
    }
    return try await projection.reading { projection in
      try projection.tallies { tallies throws(ProjectionFault) in
        try tallies.entries(
          groups[2] == nil ? scope : scope.byRegion, groups: groups, timesMs: times,
          oldestFirst: isWaiting, limit: limit)
      }
    }
  }
}

/// The place after a row: its time, and how many rows with that time were given.
private struct RowCursor {
  /// More rows than a block has transactions.
  private static let skippedMax: Int = 50_000

  let timeMs: Int64
  let skipped: Int

  init?(after given: ArraySlice<Tally.Entry>) {
    guard let time = given.last?.timeMs else { return nil }
    (timeMs, skipped) = (time, given.count { $0.timeMs == time })
  }

  init?(_ text: JSON?) throws(Problem) {
    guard let text else { return nil }
    guard let parts = text.text?.wholeMatch(of: #/([0-9]+)\.([0-9]+)/#), let time = Int64(parts.1),
      let count = Int(parts.2), count <= Self.skippedMax
    else { throw .invalid("cursor", text, remedy: "use the cursor of the last answer") }
    (timeMs, skipped) = (time, count)
  }
}

extension StoppedClaims.Stop {
  /// As a row, named by the code of its refusal.
  fileprivate var entry: Tally.Entry {
    Tally.Entry(
      record: "\(InvoiceContract.name)/\(invoice)", name: code, measure: "", unit: "", day: 0,
      timeMs: timeMs, fen: fen, seconds: 0, groups: groups)
  }
}

extension Call {
  fileprivate func choice(_ name: String, among values: [String], default usual: String)
    throws(Problem) -> String
  {
    let value = query[name]?.text ?? usual
    guard values.contains(value) else { throw .invalid(name, .text(value), oneOf: values) }
    return value
  }
}
