internal import HTTPServer
internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import LedgerModel
internal import NIOCore
internal import Telemetry
internal import Wire

/// The routes of the client API.
/// - Source: docs/openapi.yaml, which a test holds to this list.
struct NodeRoutes: Sendable {
  private static let headersByDefault: UInt64 = 100

  private let service: any NodeService
  private let limits: APILimits
  private let memory: Quota
  private let portions: Quota
  let events: EventStream
  private let genesis: ByteBuffer
  private let refusals: Tally?

  init(service: any NodeService, limits: APILimits, refusals: Tally? = nil) {
    self.refusals = refusals
    self.service = service
    self.limits = limits
    memory = Quota(limits.bodyBytesInFlight)
    portions = Quota(limits.streamPortions)
    events = EventStream(
      heartbeat: limits.heartbeat, places: Quota(limits.eventStreams))
    genesis = ByteBuffer(bytes: service.genesisDocument)
  }

  /// The most used first, because a request is compared with one after the other.
  var all: [Route] {
    [
      Route(.post, "/v1/transactions", handler: submit),
      Route(.post, "/v1/submissions", handler: submitEach),
      Route(.post, "/v1/submissions/stream", handler: submitStream),
      Route(.get, "/v1/transactions/{id}", handler: receipts),
      Route(.get, "/v1/assets/{namespace}/{key}", parameters: ["at_least"], handler: asset),
      Route(.post, "/v1/assets", handler: assets),
      Route(.post, "/v1/log/pages", handler: page),
      Route(.get, "/v1/assets/{namespace}/{key}/trail", parameters: ["at_least"], handler: trail),
      Route(.get, "/v1/assets/{namespace}/{key}/listed", parameters: ["at_least"], handler: listed),
      Route(.get, "/v1/assets/{namespace}/{key}/contents/{digest}", handler: document),
      Route(.get, "/v1/records/{namespace}/{key}", parameters: ["at_least"]) {
        try await decoded($0, withTrail: false)
      },
      Route(.get, "/v1/records/{namespace}/{key}/trail", parameters: ["at_least"]) {
        try await decoded($0, withTrail: true)
      },
      Route(.get, "/v1/contracts", handler: contracts),
      Route(.get, "/v1/trails/{position}", handler: trailPage),
      Route(.post, "/v1/trails", handler: trails),
      Route(.post, "/v1/log/search", parameters: ["before"], handler: search),
      Route(.post, "/v1/sealed", handler: sealed),
      Route(.post, "/v1/contents", handler: contents),
      Route(.post, "/v1/packets", handler: packets),
      Route(.get, "/v1/log/{position}", handler: logRecord),
      Route(.get, "/v1/consistency", parameters: ["from"], handler: consistency),
      Route(.get, "/v1/headers", parameters: ["from", "limit"], handler: headers),
      Route(.get, "/v1/headers/latest", handler: latestHeader),
      Route(.get, "/v1/epochs", parameters: ["from"], handler: epochs),
      Route(.get, "/v1/status", handler: status),
      Route(.get, "/v1/genesis", handler: genesisDocument),
      Route(.get, "/v1/events", parameters: ["from"], handler: eventStream),
      Route(.get, "/metrics", handler: metrics),
      Route(.get, "/healthz", handler: health),
      Route(.get, "/readyz", handler: readiness),
    ]
  }

  @Sendable private func submit(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireSignedTransaction.self, limit: limits.transactionBytes, json: limits.jsonBytes,
      memory: memory
    ) { bytes in
      let outcome = try await service.submit(bytes)
      let succeeded = outcome.receipts.contains { receipt in
        if case .success = receipt.outcome { true } else { false }
      }
      return try Answer.message(outcome, as: call.form, status: succeeded ? .ok : .conflict)
    }
  }

  @Sendable private func submitEach(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireSubmissions.self, limit: limits.submissionsBytes, json: limits.jsonBytes, memory: memory
    ) { bytes in
      let transactions = try Self.transactions(in: bytes)
      var response = WireSubmissionsResponse()
      response.answers = try await service.submit(each: transactions).map(answer)
      return try Answer.message(response, as: call.form)
    }
  }

  @Sendable private func submitStream(_ call: Call) async throws -> Response {
    try SubmissionStream(limits: limits, memory: memory, portions: portions) { transactions in
      do throws(Problem) {
        return try await service.submit(each: transactions).map(answer)
      } catch {
        return transactions.map { _ in answer(.failure(error)) }
      }
    }.response(to: call)
  }

  private func answer(_ result: Result<WireSubmitResponse, Problem>) -> WireSubmissionAnswer {
    var answer = WireSubmissionAnswer()
    switch result {
    case .success(let executed): answer.executed = executed
    case .failure(let problem):
      answer.problem = WireProblem(problem)
      refusals?.count(problem.code)
    }
    return answer
  }

  private static func transactions(in body: [UInt8]) throws(Problem) -> [[UInt8]] {
    let most = Limits.transactionsPerRequest
    do {
      return try WireSubmissions.list(in: body, limit: body.count, most: most)
    } catch .tooMany(message: _, field: _, limit: _) {
      throw Problem(
        "request.invalid", status: 400, field: "transactions", value: "> \(most)",
        remedy: "send a Submissions message with 1 to \(most) transactions")
    } catch {
      throw .malformedBody("Submissions", reason: "\(error)")
    }
  }

  @Sendable private func receipts(_ call: Call) async throws -> Response {
    try call.answer(
      try await service.receipts(of: call.digest(0, "id")), \.bundle)
  }

  @Sendable private func asset(_ call: Call) async throws -> Response {
    try call.answer(
      try await service.answering(call.question()).asset(
        namespace: call.text(0, "namespace"), key: call.text(1, "key"),
        atLeast: call.query["at_least"] ?? 0))
  }

  @Sendable private func assets(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireAssetsRequest.self, limit: limits.assetNamesBytes, json: limits.jsonBytes,
      memory: memory
    ) { bytes in
      try call.answer(
        try await service.answering(call.question(body: bytes)).assets(bytes))
    }
  }

  @Sendable private func trails(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireAssetsRequest.self, limit: limits.assetNamesBytes, json: limits.jsonBytes, memory: memory
    ) { try call.answer(try await service.answering(call.question(body: $0)).trails($0)) }
  }

  @Sendable private func trail(_ call: Call) async throws -> Response {
    try call.answer(
      try await service.answering(call.question()).trail(
        namespace: call.text(0, "namespace"), key: call.text(1, "key"),
        atLeast: call.query["at_least"] ?? 0))
  }

  @Sendable private func listed(_ call: Call) async throws -> Response {
    try call.answer(
      try await service.answering(call.question()).listed(
        namespace: call.text(0, "namespace"), key: call.text(1, "key"),
        atLeast: call.query["at_least"] ?? 0))
  }

  private func decoded(_ call: Call, withTrail: Bool) async throws -> Response {
    let json = try await service.answering(call.question()).decoded(
      namespace: call.text(0, "namespace"), key: call.text(1, "key"), withTrail: withTrail,
      atLeast: call.query["at_least"] ?? 0)
    return Answer.response(.ok, Form.json.contentType, ByteBuffer(bytes: json))
  }

  @Sendable private func contracts(_ call: Call) async throws -> Response {
    Answer.response(.ok, Form.json.contentType, ByteBuffer(bytes: service.contractsDocument))
  }

  @Sendable private func document(_ call: Call) async throws -> Response {
    let bytes = try await service.document(
      call.digest(2, "digest"), of: call.text(0, "namespace"), key: call.text(1, "key"))
    return Answer.response(.ok, "application/octet-stream", ByteBuffer(bytes: bytes))
  }

  @Sendable private func trailPage(_ call: Call) async throws -> Response {
    try Answer.message(
      try await service.answering(call.question()).trailPage(endingAt: call.number(0, "position")),
      as: call.form)
  }

  @Sendable private func sealed(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireSignedQuery.self, limit: limits.questionBytes, json: limits.jsonBytes,
      memory: memory
    ) { bytes in
      try call.answer(try await service.sealed(bytes), \.bundle)
    }
  }

  @Sendable private func contents(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireSignedQuery.self, limit: limits.questionBytes, json: limits.jsonBytes,
      memory: memory
    ) { bytes in
      try call.answer(try await service.contents(bytes), \.bundle)
    }
  }

  @Sendable private func page(_ call: Call) async throws -> Response {
    try await page(call) { try await $0.page($1) }
  }

  @Sendable private func search(_ call: Call) async throws -> Response {
    try await page(call) { service, request in
      let place = try events.places.place(for: call.caller)
      defer { withExtendedLifetime(place) {} }
      return try await service.search(request, before: call.query["before"] ?? .max)
    }
  }

  private func page(
    _ call: Call, read: (any NodeService, WireLogPageRequest) async throws -> WireLogPage
  ) async throws -> Response {
    try await call.withBody(
      WireLogPageRequest.self, limit: limits.questionBytes, json: limits.jsonBytes,
      memory: memory
    ) { bytes in
      let request = try WireLogPageRequest(checking: bytes)
      let answering = try await service.answering(call.question(body: bytes))
      try await request.wait(at: answering, in: events.places, for: call)
      return try Answer.message(try await read(answering, request), as: call.form)
    }
  }

  @Sendable private func packets(_ call: Call) async throws -> Response {
    try await call.withBody(
      WireSignedQuery.self, limit: limits.questionBytes, json: limits.jsonBytes,
      memory: memory
    ) { bytes in
      try Answer.message(try await service.packets(bytes), as: call.form)
    }
  }

  @Sendable private func logRecord(_ call: Call) async throws -> Response {
    try call.answer(
      try await service.answering(call.question()).logRecord(at: call.number(0, "position")))
  }

  @Sendable private func consistency(_ call: Call) async throws -> Response {
    guard let older = call.query["from"] else {
      throw Problem.invalidParameter(
        "from", "", remedy: "give the height of the header that you have")
    }
    return try call.answer(try await service.consistency(from: older))
  }

  @Sendable private func headers(_ call: Call) async throws -> Response {
    let most = UInt64(limits.headersPerAnswer)
    let limit = call.query["limit"] ?? min(Self.headersByDefault, most)
    guard (1...most).contains(limit) else {
      throw Problem.invalidParameter("limit", "\(limit)", remedy: "ask for 1 to \(most) headers")
    }
    return try Answer.message(
      try await service.headers(from: call.query["from"] ?? 1, limit: Int(limit)), as: call.form)
  }

  @Sendable private func latestHeader(_ call: Call) async throws -> Response {
    let height = await service.status().height
    return try Answer.message(
      try await service.headers(from: height, limit: 1), as: call.form)
  }

  @Sendable private func epochs(_ call: Call) async throws -> Response {
    try Answer.message(
      try await service.epochs(from: call.query["from"] ?? 0, limit: limits.linksPerAnswer),
      as: call.form)
  }

  @Sendable private func status(_ call: Call) async throws -> Response {
    try Answer.message(await service.status(), as: call.form)
  }

  @Sendable private func genesisDocument(_ call: Call) async throws -> Response {
    Answer.response(.ok, "application/octet-stream", genesis)
  }

  /// Begins after `Last-Event-ID`, which a client repeats by itself, or else at `from`.
  @Sendable private func eventStream(_ call: Call) async throws -> Response {
    let name = "last-event-id"
    guard let text = HTTPField.Name(name).flatMap({ call.request.headers[$0] }) else {
      return try await events.response(
        from: call.query["from"] ?? 0, of: service.answering(call.question()), for: call)
    }
    let last = try Query.number(name, text)
    guard last < .max else { throw Problem.invalidNumber(name, text) }
    return try await events.response(
      from: last + 1, of: service.answering(call.question()), for: call)
  }

  @Sendable private func metrics(_ call: Call) async throws -> Response {
    Answer.response(.ok, Exposition.contentType, ByteBuffer(string: await service.metrics()))
  }

  @Sendable private func health(_ call: Call) async throws -> Response {
    Answer.response(.ok, "text/plain; charset=utf-8", ByteBuffer(string: "ok\n"))
  }
  /// Whether to send clients here.
  @Sendable private func readiness(_ call: Call) async throws -> Response {
    let obstacle = await service.obstacle()
    return Answer.response(
      obstacle == nil ? .ok : .serviceUnavailable, "text/plain; charset=utf-8",
      ByteBuffer(string: (obstacle ?? "ok") + "\n"))
  }
}
