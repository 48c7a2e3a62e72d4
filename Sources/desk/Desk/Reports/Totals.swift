internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Projection
internal import Workflows

// The count and the sums of all that a search finds.
extension Kind {
  fileprivate static let status: String = "status"

  fileprivate var amountColumns: [String] { columns.map(\.name).filter { $0.hasSuffix("Fen") } }

  /// It takes the filters of the kind's search.
  var totalsRoute: Route {
    let search = readingRoutes.first { $0.path == "/v1/\(name)" }?.parameters ?? [:]
    return Route(
      method: "GET", path: "/v1/totals/\(name)", name: "\(name)Totals",
      summary: "Counts and adds up the hits of a search. Not proven. `statuses` ignores the filter "
        + "`status`. Without `complete`, only the newest hits were counted.",
      parameters: .object(
        search.fields.filter { !["limit", "cursor"].contains($0.key) }),
      answer: .shape([
        "count": .whole, "sums": .shape(JSON(amountColumns.map { ($0, .whole) })),
        "statuses": .shape([:]), "complete": .boolean,
      ])
    ) { try await $0.totals(self, $1) }
  }
}

extension Desk {
  private typealias Counted = (totals: [String: Projection.Total], isComplete: Bool)

  /// Hits that are counted where each must be read from the ledger.
  private static let provenTotalsMax: Int = 1_000

  fileprivate func totals(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    guard call.query["text"] == nil else {
      throw Problem.invalid("text", "", remedy: "leave it out: a search of texts has no totals")
    }
    // Also refuses a status that the kind does not have.
    let filters = try kind.filters(of: call).filter { $0.column != Kind.status }
    let progress = try await projectionProgress()
    let counted: Counted
    if try await needsValues(kind, call) {
      counted = try await readers.use(by: call.user) { try await provenTotals(kind, call, filters) }
    } else {
      let group = kind.columns.contains { $0.name == Kind.status } ? Kind.status : nil
      counted = try await projection.reading {
        try $0.totals(kind.name, filters: filters, of: kind.amountColumns, by: group)
      }
    }
    var chosen = Projection.Total()
    for (status, total) in counted.totals where call.query[Kind.status]?.text ?? status == status {
      chosen.add(total)
    }
    return WebResponse([
      "count": .number(chosen.count), "complete": .flag(counted.isComplete),
      "sums": JSON(kind.amountColumns.map { ($0, .number(chosen.sums[$0] ?? 0)) }),
      "statuses": .object(counted.totals.filter { $0.key != "" }.mapValues { .number($0.count) }),
    ]).stating(progress)
  }

  /// Whether rows cannot say what the search would find: they have no comparison, and may be older
  /// than the safeguard `listing`.
  private func needsValues(_ kind: Kind, _ call: Call) async throws -> Bool {
    guard try kind.comparison(of: call) == nil else { return true }
    let member = try await ledger.member(identity.member)
    var question = AssetKind.Question(
      asker: member, asset: kind.asset("0:0"), value: nil, standing: try await ledger.standing())
    let mayLookUp = kind.assets.answers(question)
    question.isUnnamed = true
    return mayLookUp && !kind.assets.answers(question) && !member.roles.contains("auditor")
  }

  private func provenTotals(_ kind: Kind, _ call: Call, _ filters: [Projection.Filter])
    async throws -> Counted
  {
    let (most, wanted) = (Self.provenTotalsMax, try kind.comparison(of: call))
    let hits = try await projection.reading {
      try $0.search(kind.name, filters: filters, text: nil, before: nil, limit: most)
    }
    let named = kind.asset(namedIn: call)
    var values = try await session.visible(named.map { [$0] } ?? hits.map { kind.asset($0.key) })
      .values
    if named == nil { values = try await listable(values, of: kind, ledger.standing()) }
    let rows = values.filter { wanted == nil || $0.comparison == wanted }.map(kind.row)
    var totals: [String: Projection.Total] = [:]
    for row in rows where filters.allSatisfy(row.passes) {
      var total = Projection.Total()
      total.count = 1
      for name in kind.amountColumns {
        if case .integer(let fen) = row.values[name] { total.sums[name] = fen }
      }
      guard case .text(let status) = row.values[Kind.status] ?? .text("") else { continue }
      totals[status, default: Projection.Total()].add(total)
    }
    return (totals, hits.count < most)
  }
}
