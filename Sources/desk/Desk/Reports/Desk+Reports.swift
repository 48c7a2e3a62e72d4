internal import Documents
internal import HTTPServer
internal import Projection
internal import Workflows

// Reports (统计): a month's figures, and the rows behind each of them.
extension Desk {
  static let reportRoutes: [Route] = [reportRoute, reportRowsRoute]

  private static let sumFields: JSON = ["count": .whole, "fen": .whole]
  private static let monthFields: JSON = [
    "month": .whole, "reimbursed": .shape(sumFields), "stopped": .shape(sumFields),
    "days": .array(.shape(sumFields + ["day": .whole])),
  ]

  private static let reportRoute: Route = Route(
    method: "GET", path: "/v1/reports", name: "report",
    summary: "The reimbursements of a month (yyyymm; this one by default) beside the last, by "
      + "group and by stage, and the double claims that were stopped. Counted by the desk.",
    parameters: ["month": .whole],
    answer: .shape(
      monthFields + [
        "nowMs": .whole, "unit": .string, "countsClaims": .boolean,
        "previous": .shape(monthFields), "projection": ProjectionProgress.schema,
        "postings": .shape(sumFields + ["meanSeconds": .whole]),
        "groups": .shape(
          JSON(Measure.groups.map { ($0, .array(.shape(sumFields + ["value": .string]))) })),
        "stages": .array(
          .shape([
            "status": .string, "passed": .shape(["count": .whole, "meanSeconds": .whole]),
            "waiting": .shape(sumFields + ["longestSeconds": .whole]),
          ])),
      ])
  ) { try await $0.report($1) }

  private func report(_ call: Call) async throws -> WebResponse {
    let (scope, now) = (try await reportScope(of: call), Int64(clamping: nowMs()))
    let progress = try await tallyProgress()
    let (month, stops) = (scope.month, stoppedClaims)
    let before = month % 100 == 1 ? month - 89 : month - 1
    let stopped = try await blocking(on: .home) {
      try [month, before].map { month -> JSON in
        let all = try stops.all(of: scope.unit, in: month)
        return ["count": .number(all.count), "fen": .number(all.reduce(0) { $0 &+ $1.fen })]
      }
    }
    var report: JSON = try await projection.reading { projection in
      try projection.tallies { tallies throws(ProjectionFault) in
        var last = scope
        last.month = before
        return try tallies.month(scope) + tallies.details(scope, atMs: now) + [
          "previous": tallies.month(last) + ["stopped": stopped[1]], "stopped": stopped[0],
        ]
      }
    }
    report["unit"] = scope.unit.map(JSON.text)
    report["countsClaims"] = .flag(scope.countsClaims)
    return WebResponse(report + ["nowMs": .number(now), "projection": progress.json])
      .stating(progress)
  }
}

extension Tally.Reader {
  /// The rows of a table by group. The answer's total says how much the others have.
  private static let groupsMax: Int = 200

  fileprivate func month(_ scope: Tally.Scope) throws(ProjectionFault) -> JSON {
    let days = try sums(scope, by: .day).sorted { $0.value < $1.value }
    let (count, fen) = (days.reduce(0) { $0 + $1.count }, days.reduce(0) { $0 &+ $1.fen })
    return [
      "month": .number(scope.month), "reimbursed": ["count": .number(count), "fen": .number(fen)],
      "days": .list(days.map { $0.json + ["day": .number(Int64($0.value) ?? 0)] }),
    ]
  }

  fileprivate func details(_ scope: Tally.Scope, atMs now: Int64) throws(ProjectionFault) -> JSON {
    var groups: JSON = [:]
    for (index, name) in Measure.groups.enumerated() {
      let found = try sums(
        name == "region" ? scope.byRegion : scope, by: .group(index), limit: Self.groupsMax
      )
      .filter { $0.value != Measure.divided }
      groups[name] = .list(found.map { $0.json + ["value": .text($0.value)] })
    }
    var stages: [JSON] = []
    for stage in scope.countsClaims ? Measure.stages : [] {
      let passed = try sums(scope.passed(stage), by: .measure).first
      let waiting = try sums(scope.waiting(stage), by: .measure).first
      let oldest = try entries(scope.waiting(stage), oldestFirst: true, limit: 1).first
      let longest: JSON = ["longestSeconds": .number((now - (oldest?.timeMs ?? now)) / 1_000)]
      stages.append([
        "status": .text(stage), "waiting": (waiting?.json ?? .noSum) + longest,
        "passed": [
          "count": .number(passed?.count ?? 0), "meanSeconds": .number(passed?.mean ?? 0),
        ],
      ])
    }
    let posted = try sums(scope.postings, by: .measure)
    let count = posted.reduce(0) { $0 + $1.count }
    let postings: JSON = [
      "count": .number(count), "fen": .number(posted.reduce(0) { $0 &+ $1.fen }),
      "meanSeconds": .number(posted.reduce(0) { $0 &+ $1.seconds } / max(1, count)),
    ]
    return ["groups": groups, "stages": .list(stages), "postings": postings]
  }
}

extension Tally.Sum {
  fileprivate var json: JSON { ["count": .number(count), "fen": .number(fen)] }

  fileprivate var mean: Int64 { seconds / max(1, count) }
}

extension JSON {
  fileprivate static let noSum: JSON = ["count": .integer(0), "fen": .integer(0)]
}
