internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import Projection
internal import Workflows

/// How far the projection had come when an answer was made from it.
struct ProjectionProgress: Sendable {
  static let schema: JSON = .shape(["position": .whole, "logSize": .whole])

  /// The answer reflects every record of the log before this position.
  let position: UInt64
  /// The newest length of the log that the desk has seen proven.
  let logSize: UInt64

  var json: JSON { ["position": .number(position), "logSize": .number(logSize)] }
}

extension WebResponse {
  /// The same answer with headers that say how far the projection is.
  func stating(_ progress: ProjectionProgress) -> WebResponse {
    var response = self
    response.headers["yilian-projection-position"] = "\(progress.position)"
    response.headers["yilian-log-size"] = "\(progress.logSize)"
    return response
  }
}

extension Desk {
  /// How long a search waits for the next try of a follower.
  private static let retryTime: Duration = .seconds(10)

  /// The tables of the projection.
  static let projectedTables: [Projection.Table] =
    Kind.all.map(\.table) + Packets.both.map(\.table) + [Changes.table]

  /// The namespaces whose events make rows of `Changes`, also where they have no table.
  private static let watched: [String] = Array(WaitingStep.beginnings.keys)

  /// The name of the follower of the rows, or of a kind's texts.
  static func projector(ofTexts kind: String? = nil) -> String {
    kind.map { "index-\($0)" } ?? "projection"
  }

  /// Keeps the projection current. Its place is in the database, and goes with its rows.
  var projecting: Follower {
    Follower(name: Self.projector(), namespaces: Set(Self.projected + Self.watched)) { [self] in
      try await storedPlace()
    } rewind: { [projection] _ in
      // A row has replaced its older versions, so there is no going back a part of the way.
      try await projection.writing { try $0.deleteRows() }
      return LogPlace()
    } handle: { [self] events, stride in
      // In halves, so that the node proves one while the desk checks the other.
      let (assets, session) = (events.assets, followersSession)
      async let later = session.visible(Array(assets.dropFirst(assets.count / 2))).values
      let values = try await session.visible(Array(assets.prefix(assets.count / 2))).values + later
      // Values can be newer than the events that named them.
      let place = try await stride.place(knowing: values.map { $0.leaf.position + 1 }.max() ?? 0)
      try await projection.writing { projection in
        let rows = values.compactMap { Kind.of($0.asset)?.row($0) ?? Packets.row($0) }
        try projection.apply(
          rows + events.compactMap { Changes.row($0.event, at: $0.position) },
          from: stride.start.position, next: stride.next, history: place.history)
      }
      return place
    }
  }

  /// The place that the database has for the rows, or for a kind's texts.
  func storedPlace(ofTexts kind: String? = nil) async throws -> LogPlace {
    let stored = try await projection.reading { try $0.progress(ofTexts: kind) }
    return LogPlace(position: stored.position, history: stored.history)
  }

  /// The stored position, which must not be before what the follower has written.
  /// - Throws: `ProjectionFault.wentBack` otherwise; the follower then writes the rest again.
  @discardableResult
  func checkedPosition(ofTexts kind: String? = nil) async throws -> UInt64 {
    try await checkedPosition(of: Self.projector(ofTexts: kind)) {
      try $0.progress(ofTexts: kind).position
    }
  }

  private func checkedPosition(
    of name: String, _ read: @escaping @Sendable (Projection) throws -> UInt64
  ) async throws -> UInt64 {
    let written = followers[name].position
    let stored = try await projection.reading(read)
    // The follower may have gone back by itself meanwhile.
    guard stored < min(written, followers[name].position) else { return stored }
    logger.warning(
      "the database has lost rows, as after a failover: writing them again",
      metadata: ["for": "\(name)", "kept": "\(stored)", "of": "\(written)"])
    followers.update(name) { $0 = FollowerStates.State() }
    projection.reconnect()
    watch.endRun()
    throw ProjectionFault.wentBack
  }

  /// How far the projection is. Everything that answers from it asks this first.
  /// - Parameter kind: Whose texts are needed too.
  /// - Throws: A problem with status 503 if it has stopped following the ledger.
  func projectionProgress(withTextsOf kind: String? = nil) async throws -> ProjectionProgress {
    var position = try await followedPosition(ofTexts: nil)
    if let kind { position = min(position, try await followedPosition(ofTexts: kind)) }
    return ProjectionProgress(position: position, logSize: max(position, ledger.provenLogSize))
  }

  /// The same for the tallies of reports.
  func tallyProgress() async throws -> ProjectionProgress {
    let position = try await followedPosition(of: Self.tallier) { try $0.tallyProgress().position }
    return ProjectionProgress(position: position, logSize: max(position, ledger.provenLogSize))
  }

  /// The same for the labels of accounts, or for the rows if those are further behind.
  func labelProgress(within rows: ProjectionProgress) async throws -> ProjectionProgress {
    let position = try await followedPosition(of: Self.labeller) { try $0.labelProgress().position }
    return ProjectionProgress(position: min(position, rows.position), logSize: rows.logSize)
  }

  private func followedPosition(ofTexts kind: String?) async throws -> UInt64 {
    try await followedPosition(of: Self.projector(ofTexts: kind)) {
      try $0.progress(ofTexts: kind).position
    }
  }

  private func followedPosition(
    of name: String, _ read: @escaping @Sendable (Projection) throws -> UInt64
  ) async throws -> UInt64 {
    let stored = try await checkedPosition(of: name, read)
    func follows() -> Bool { followers[name].follows(ledger.provenLogSize, at: .now) }
    if follows() { return stored }
    // The failure's cause may be over, so its next try decides.
    let before = followers[name]
    let isBusy = before.isConfirmed && before.isStuck(at: .now)
    let end = ContinuousClock.now + (isBusy ? .zero : Self.retryTime)
    followers.update(name) { $0.isWanted = true }
    await wait { follows() || followers[name].failures > before.failures || .now >= end }
    guard follows() else {
      throw Problem(
        "desk.projection_stopped", status: 503, field: "projection",
        value: "\(stored) of \(ledger.provenLogSize)",
        remedy: "searches would lack new records: read records by key, and see the desk's log",
        retryAfter: 5)
    }
    return try await checkedPosition(of: name, read)
  }
}

extension Desk: RecordFinder {
  package func position() async throws -> UInt64 { try await projectionProgress().position }

  package func keys(of kind: String, where column: String, isAmong texts: [String], limit: Int)
    async throws -> [String: [String]]
  {
    try await projection.reading { try $0.keys(kind, where: column, isAmong: texts, limit: limit) }
  }
}
