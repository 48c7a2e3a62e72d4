internal import BuiltinContracts
internal import Cryptography
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Wire
internal import Workflows

// Records, their trails, lists and searches. The desk has checked every proof that it passes on.
extension Kind {
  var readingRoutes: [Route] {
    var record: JSON = [
      "kind": .string, "key": .string, "value": .schema(of: message), "lacks": .array(.string),
    ]
    if version != nil { record["version"] = .whole }
    record = record + Offers.field
    let news = Desk.originSchema["properties"] ?? [:]
    let proven =
      record + ["height": .whole, "proof": .file, "news": .shape(news + ["hub": .string])]
    let event = JSON.shape((AssetEvent.schema["properties"] ?? [:]) + ["details": .file])
    let trail = proven + ["events": .array(event), "earlier": .whole, "withheld": .boolean]
    let trails = Route(
      method: "POST", path: "/v1/\(name)/trails", name: "\(name)Trails",
      summary: "The histories of up to 1,024 records, each proven. Ask for missing ones singly.",
      body: .fields(["keys": .array(.string)]), answer: .shape(["trails": .array(.shape(trail))])
    ) { try await $0.trails(self, $1) }
    let many: JSON = [
      "records": .array(.shape(record)), "proofs": .array(.file), "complete": .boolean,
    ]
    var filters = filterParameters + ["limit": .whole, "cursor": .string, "text": .string]
    filters["textIn"] = textInParameter
    filters = filters + residentParameters
    if hasComparison {
      filters[Self.comparison] = [
        "type": "string", "enum": .texts(InvoiceVerdict.allCases.map(\.rawValue)),
      ]
    }
    return namedExportRoutes(filters: filters) + [
      Route(
        method: "GET", path: "/v1/\(name)", name: "\(name)Search",
        summary:
          "Searches by facts, the newest change first. Each hit is proven; some may be missing.",
        parameters: filters + Offers.parameter,
        answer: .shape(
          many + ["cursor": ["type": ["string", "null"]], "projection": ProjectionProgress.schema]
            + (hasComparison ? ["pairs": Self.pairsSchema] : [:]))
      ) { try await $0.search(self, $1) },
      exportRoute(filters: filters),
      Route(
        method: "GET", path: "/v1/\(name)/{key}", name: "\(name)Show",
        summary: "The record, proven. A 404 has the proof of its absence.",
        parameters: Offers.parameter, answer: .shape(proven)
      ) { try await $0.show(self, $1) },
      Route(
        method: "GET", path: "/v1/\(name)/{key}/trail", name: "\(name)Trail",
        summary: "The record with its history, proven. `earlier` counts events that are left out.",
        parameters: Offers.parameter,
        answer: .shape(trail)
      ) { try await $0.trail(self, $1) },
    ]
      + (importer == nil ? [] : [trails])
      + lists.map { list in
        Route(
          method: "GET", path: "/v1/lists/\(list.namespace)/{key}",
          name: "\(name)List\(String(list.namespace.dropFirst(name.count + 1)).capitalised)",
          summary: "A list of the ledger with its sums, proven to be complete.",
          roles: list.isOfPersons ? .only(.keeper) : [], parameters: Offers.parameter,
          answer: .shape(
            many + ["inForce": .whole, "sums": .shape(JSON(list.sums.map { ($0, .whole) }))])
        ) { try await $0.list(list, of: self, $1) }
      }
  }
}

extension Desk {
  /// Events of one answer.
  private static let eventsMax = 16_384
  /// Records that one search by comparison reads. Its cursor leads on from there.
  private static let comparedMax: Int = 16_384

  fileprivate func show(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let answer = try await ledger.value(of: kind.asset(call.key))
    let offers = try await Offers(for: call, at: self)
    let news = try await news(of: answer.fact, kind)
    return response(answer, kind, call) { offers.record($0, kind) + news }
  }

  fileprivate func trail(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let answer = try await ledger.trail(of: kind.asset(call.key), most: Self.eventsMax)
    let offers = try await Offers(for: call, at: self)
    let history = try await history(in: answer, kind, call, offers)
    return response(answer, kind, call) { _ in history }
  }

  /// Those of some records that exist, and whose whole histories fit one answer of a node. Each
  /// proof has all links, so on an old chain the last ones may find no room.
  fileprivate func trails(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    guard case .list(let given)? = call.fields["keys"], case let texts = given.compactMap(\.text),
      texts.count == given.count, 1...RemoteLedger.assetsAtOnce ~= texts.count
    else { throw Problem.invalid("keys", "", remedy: "give a list of 1 to 1,024 keys") }
    let keys = texts.map { String($0.trimmingPrefix("\(kind.assets.namespace)/")) }
    for key in keys { try Problem.check(name: key, of: "keys") }
    var room = 32 << 20
    let offers = try await Offers(for: call, at: self)
    var trails: [JSON] = []
    for (key, answer) in zip(keys, try await ledger.newestEvents(of: keys.map(kind.asset)))
    where answer.fact?.isComplete == true && room > 0 {
      let history = try await history(in: answer, kind, call, offers)
      let trail = proven(answer, kind, key, call) + history
      room -= trail["proof"]?.text?.utf8.count ?? 0
      trails.append(trail)
    }
    return WebResponse(["trails": .list(trails)])
  }

  private func history(
    in answer: ProvenAnswer<ProvenTrail>, _ kind: Kind, _ call: Call, _ offers: Offers?
  ) async throws -> JSON {
    guard let trail = answer.fact else { return [:] }
    var json =
      try await offers.record(trail.current, kind, events: trail.events)
      + news(of: trail.current, kind)
    json["events"] = .list(trail.events.map(\.json))
    json["earlier"] = .number(trail.events.first?.sequence ?? 0)
    guard trail.events.contains(where: \.isAccess), try await !showsPurposes(to: call.user) else {
      return json
    }
    // The proof of a trail has each purpose. Without it the events are the desk's word.
    json["withheld"] = true
    json["proof"] = proof(answer.bundle.withoutTrails, for: call)
    json["events"] = .list(
      trail.events.map { $0.json + ["details": .base64($0.isAccess ? [] : $0.details)] })
    return json
  }

  private func proven<Fact>(_ answer: ProvenAnswer<Fact>, _ kind: Kind, _ key: String, _ call: Call)
    -> JSON
  {
    [
      "kind": .text(kind.name), "key": .text(key),
      "height": .number(answer.header.executed.height), "proof": proof(answer.bundle, for: call),
    ]
  }

  private func response<Fact>(
    _ answer: ProvenAnswer<Fact>, _ kind: Kind, _ call: Call, _ json: (Fact) -> JSON
  ) -> WebResponse {
    let proven = proven(answer, kind, call.key, call)
    if let fact = answer.fact { return WebResponse(proven + json(fact)) }
    return WebResponse(problem: .absent(call.key), proven)
  }

  fileprivate func search(_ kind: Kind, _ call: Call) async throws -> WebResponse {
    let found = try await find(kind, call, limit: Int(call.number("limit", in: 1...1_000) ?? 50))
    let offers = try await Offers(for: call, at: self)
    let answer: JSON = [
      "records": .list(found.records.map { offers.record($0, kind) }), "complete": false,
      "proofs": .list(found.bundles.map { proof($0, for: call) }),
      "cursor": found.cursor.map(JSON.text) ?? .null, "projection": found.progress.json,
    ]
    return WebResponse(answer + (kind.hasComparison ? ["pairs": found.records.pairs] : [:]))
      .stating(found.progress)
  }

  func find(
    _ kind: Kind, _ call: Call, limit: Int
  ) async throws -> (
    records: [ProvenValue], bundles: [WireProofBundle], cursor: String?,
    progress: ProjectionProgress
  ) {
    let filters = try kind.filters(of: call)
    let text = call.query["textIn"] == nil ? call.query["text"] : nil
    let cursor = try call.number("cursor").map { UInt64($0) }
    if text != nil {
      try call.user.need(.only(.opener))
      try audit("searches texts", by: call)
    }
    guard text == nil || rules.current.index.contains(kind.name) else {
      throw Problem.invalid(
        "text", "", remedy: "this desk keeps no texts of this kind: see rules.index")
    }
    let wanted = try kind.comparison(of: call)
    let standing = try await ledger.standing()
    if standing.settings.safeguards.contains(.listing), let asset = kind.asset(namedIn: call) {
      // The ledger answers this itself.
      let size = ledger.provenLogSize
      let (values, bundles) = try await session.visible([asset])
      let records = values.filter { filters.allSatisfy(kind.row($0).passes) }
      return (
        records.filter { wanted == nil || $0.comparison == wanted }, bundles, nil,
        ProjectionProgress(position: size, logSize: size)
      )
    }
    let most = wanted == nil ? limit : Self.comparedMax
    let residents = try residents(of: call)
    var progress = try await projectionProgress(withTextsOf: text == nil ? nil : kind.name)
    if residents != nil { progress = try await labelProgress(within: progress) }
    var hits = try await projection.reading {
      try $0.search(
        kind.name, filters: filters, text: text?.text, labels: residents?.labels ?? [],
        before: cursor,
        limit: most)
    }
    var next = hits.count == most ? hits.last?.position : nil
    if let wanted {
      hits = try await first(limit, of: hits, kind, that: wanted)
      if hits.count == limit { next = hits.last?.position }
    }
    var (values, bundles) = try await session.visible(hits.map { kind.asset($0.key) })
    let listable = try await listable(values, of: kind, standing)
      .filter { residents?.includes($0) ?? true }
    // A cursor would tell, digit by digit, the numbers of records that the member may not list.
    if call.query["textIn"] != nil, listable.count < hits.count { next = nil }
    // A proof shows its records too.
    if listable.count < values.count {
      (values, bundles) = try await session.visible(listable.map(\.asset))
    }
    // The projection only suggests: it may be behind, or altered.
    let records = values.filter { filters.isEmpty || filters.allSatisfy(kind.row($0).passes) }
      .filter { text == nil || !readableContents(of: $0).isEmpty }
      .filter { wanted == nil || $0.comparison == wanted }
    if text != nil, standing.settings.rulesVersion > 1 {
      try await ledger.record(
        hits: values.filter { !readableContents(of: $0).isEmpty }.map(\.asset),
        because: AuthorisationReason("search", by: call.user.name), by: identity, timeMs: nowMs())
    }
    return (records, bundles, next.map { "\($0)" }, progress)
  }

  /// The projection has no column for a comparison, so the proven values decide.
  private func first(
    _ limit: Int, of hits: [Projection.Hit], _ kind: Kind, that wanted: InvoiceVerdict
  ) async throws -> [Projection.Hit] {
    var found: [Projection.Hit] = []
    for page in hits.chunks(of: 1_024) where found.count < limit {
      let values = try await session.visible(page.map { kind.asset($0.key) }).values
      let keys = Set(values.filter { $0.comparison == wanted }.map(\.asset.key))
      found += page.filter { keys.contains($0.key) }
    }
    return Array(found.prefix(limit))
  }

  fileprivate func list(_ list: AssetKind, of kind: Kind, _ call: Call) async throws -> WebResponse
  {
    try list.check(call.key)
    if list.isOfPersons {
      try audit("reads a person's list", by: call)
    }
    let parts = try await self.parts(of: AssetID(namespace: list.namespace, key: call.key))
    var (totals, events, trails) = (RecordTotals(), [AssetEvent](), [WireProofBundle]())
    for part in parts {
      let answer = try await ledger.trail(of: part, most: Self.eventsMax)
      events += answer.fact?.events ?? []
      guard answer.fact?.earlierPosition == nil, events.count <= Self.eventsMax else {
        throw Problem.invalid(
          "key", .text(call.key),
          remedy: "this list is too long for one answer: use 'yilian KIND list'")
      }
      // Only lists without sums have several parts.
      let own = try RecordTotals(strict: answer.fact?.current.value ?? [], limit: Limits.valueBytes)
      totals.records += own.records
      totals.fen = own.fen
      trails.append(answer.bundle)
    }
    // Each change of its sums lists a record again.
    var known: Set<String> = []
    let names = try events.map {
      try RecordListed(strict: $0.details, limit: Limits.valueBytes).record
    }.filter { known.insert($0).inserted }
    var (values, bundles) = try await session.visible(names.map(kind.asset))
    // Some were found to concern somebody else.
    let records = values.filter { value in
      !list.isOfPersons
        || value.subjects?.subjects.contains { call.key.hasPrefix($0.tag.octets.hex) } ?? true
    }.filter { call.permit?.shows($0, inList: call.key) ?? true }
    // A proof shows its records too.
    if call.permit != nil, records.count < values.count {
      (values, bundles) = try await session.visible(records.map(\.asset))
    }
    let offers = try await Offers(for: call, at: self)
    return WebResponse([
      "records": .list(records.map { offers.record($0, kind) }),
      "complete": .flag(values.count == names.count),
      "inForce": .number(totals.records),
      "sums": JSON(zip(list.sums, totals.fen + list.sums.map { _ in 0 }).map { ($0, .number($1)) }),
      "proofs": .list((trails + bundles).map { proof($0, for: call) }),
    ])
  }

  /// A proof for an operator. Whom its records concern stays in it for keepers only.
  func proof(_ bundle: WireProofBundle, for call: Call) -> JSON {
    let shown = call.user.has(.only(.keeper)) ? bundle : bundle.withoutClosedParts(ledger.suite)
    return .base64(shown.shortened(for: call.knownEpoch).encoded)
  }
}

extension AssetKind {
  var isOfPersons: Bool { namespace.hasSuffix(".person") }

  /// Refuses a key of another form: its list would be proven to be empty.
  fileprivate func check(_ key: String) throws(Problem) {
    if isOfPersons, key.wholeMatch(of: #/[0-9a-f]{64}:[0-9]{4}/#) == nil {
      throw .invalid("key", "", remedy: "use a key that POST /v1/persons gave")
    }
    guard namespace.hasSuffix(".institution") else { return }
    // Claims are listed by year, settlements by day.
    let period = namespace == "claim.institution" ? "yyyy" : "yyyymmdd"
    guard key.wholeMatch(of: #/[^:]+:[^:]+:([0-9]+)/#)?.1.count == period.count else {
      throw .invalid("key", .text(key), remedy: "write it as INSTITUTION:INSURANCE:\(period)")
    }
  }
}

extension AssetEvent {
  static let schema = JSON.shape([
    "sequence": .whole, "operation": .string, "actor": .string, "height": .whole, "timeMs": .whole,
    "transaction": .string, "outcome": .string,
  ])

  /// Whether its details have the purpose of an access.
  var isAccess: Bool { operation == "use" }

  var json: JSON {
    [
      "sequence": .number(sequence), "operation": .text(operation), "actor": .text(actor),
      "height": .number(height), "timeMs": .number(timeMs), "transaction": .text(transactionID.hex),
    ] + (bankOutcome.map { ["outcome": .text($0)] } ?? [:])
  }
}
