internal import Cryptography
internal import Documents
internal import Flows
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import Synchronization
internal import Wording
internal import Workflows

// The way of a request: who asks, which route, whether they may, and only then the body.
extension Desk {
  static let routes: [Route] = [
    deskRoutes, [metricsRoute], ruleRoutes, todoRoutes, voteRoutes,
    [Packets.route, Packets.openRoute, Changes.route], staffRoutes, reportRoutes, findingRoutes,
    explorerRoutes, networkRoutes, domainRoutes, Kind.all.flatMap(\.routes),
  ].flatMap(\.self)

  private static let bodyBytes = (login: 1 << 10, json: 128 << 10, file: OriginalFiles.bytesMax)

  func answer(_ request: WebRequest) async -> WebResponse {
    let isForPage = request.header("yilian-sentences") == "yuan"
    return await RefusedAmounts.$areInYuan.withValue(isForPage) { await respond(to: request) }
  }

  private func respond(to request: WebRequest) async -> WebResponse {
    let isChinese = request.header("accept-language")?.hasPrefix("zh") ?? false
    var response = await Language.$current.withValue(isChinese ? .chinese : .english) {
      let nodes = allPosts.map(\.ledger.connection)
      do {
        return try await route(request)
      } catch {
        if let fault = error as? LedgerClientFault, fault.isLie {
          for (post, node) in zip(allPosts, nodes) {
            post.logger.error("a node's answer is not proven", metadata: ["node": "\(node.url)"])
            post.ledger.leave(node)
          }
        }
        let problem = Problem(error)
        // Without the path: it may name a person's account.
        if problem == nil { logger.error("a request failed", metadata: ["reason": "\(error)"]) }
        if let problem, [401, 403, 429].contains(problem.status) {
          let segments = request.segments
          let route = Self.routes.first {
            $0.method == request.method && $0.key(in: segments) != nil
          }
          let name = logins.sessions.withLock { $0.name(behind: request.token) }
          log(refusal: problem, of: name, route: route?.name ?? "(unknown)")
        }
        return WebResponse(problem: problem ?? .failed)
      }
    }
    response.headers.merge(Workbench.headers) { own, _ in own }
    return response
  }

  private func route(_ request: WebRequest) async throws -> WebResponse {
    let unknown = Problem(
      "request.unknown_route", status: 404, field: "path",
      value: "\(request.method) \(request.path)",
      remedy: "/v1/openapi.json lists what the desk answers")
    // A request that changes something is logged on its way, when it is too late to refuse it.
    if !["GET", "HEAD"].contains(request.method) { try requireLog() }
    switch (request.method, request.path) {
    case ("POST", "/v1/sessions"): return try await logIn(request)
    case ("GET", "/v1/openapi.json"): return OpenAPI.response
    case ("GET", "/healthz"): return WebResponse(["member": .text(identity.member)])
    case ("GET", "/readyz"), ("HEAD", "/readyz"): return readinessResponse
    case (_, "/trial"), (_, "/trial/"):
      guard try await tour(for: request) != nil, let page = Workbench.file(at: "/") else {
        throw unknown
      }
      return page
    case (_, let path) where path.hasPrefix("/v1/trial"):
      guard let tour = try await tour(for: request),
        let answer = try await answer(request, on: tour)
      else { throw unknown }
      return answer
    case (let method, let path) where ["GET", "HEAD"].contains(method) && !path.hasPrefix("/v1/"):
      if let file = try await checkerFile(at: path) { return file }
      guard let file = Workbench.file(at: path) else { throw unknown }
      return file
    default: break
    }
    let isActivity = !["/v1/network", "/v1/channels", "/v1/blocks", "/v1/packets"].contains(
      request.path)
    await logins.lookUp(request.token, isActivity: isActivity)
    let user = try admit(request, isActivity: isActivity)
    let segments = request.segments
    for route in Self.routes where route.method == request.method {
      guard let key = route.key(in: segments) else { continue }
      try logins.check(user, for: route.name)
      try user.need(route.roles)
      let limit: Int? = if case .file = route.body { Self.bodyBytes.file } else { route.bodyBytes }
      guard let limit else {
        return try await request.withBody(limit: Self.bodyBytes.json) {
          try await handle(request, by: route, key: key, body: $0)
        }
      }
      // Before the body, whose memory one operator could otherwise take from all.
      let length = request.header("content-length").flatMap { Int($0) } ?? limit
      return try await uploads.bodies.use(by: user, weight: length > limit ? 0 : length) {
        try await request.withBody(limit: limit) { body in
          try await uploads.reading(body, as: route.body, by: user) {
            try await handle(request, by: route, key: key, body: body)
          }
        }
      }
    }
    throw unknown
  }

  private func handle(
    _ request: WebRequest, by route: Route, key: String, body: [UInt8]
  ) async throws -> WebResponse {
    // A body can take an hour, in which its sender may be removed.
    let user = try sender(of: request)
    try user.need(route.roles)
    guard !route.isForPeople || !user.isProgram else {
      throw Problem(
        "desk.not_permitted", status: 403, field: "operator", value: user.name,
        remedy: "a program has no password: renew its token with 'yilian-desk operator'")
    }
    guard request.header("content-type")?.hasPrefix("multipart/") != true else {
      throw Problem.invalid(
        "content-type", "", remedy: "send the file itself as the body, not a form")
    }
    let post = try route.isOfBureau ? self : post(of: user, for: request)
    return try await post.asOneJob {
      try await handle(request, by: route, of: user, at: post, key: key, body: body)
    }
  }

  private func handle(
    _ request: WebRequest, by route: Route, of user: DeskOperator, at post: Desk, key: String,
    body: [UInt8]
  ) async throws -> WebResponse {
    let key = try await post.wholeKey(key, in: route)
    if !key.isEmpty { try Problem.check(name: key, of: "key") }
    let call = try await post.gate(
      Call(request, to: route, by: user, key: key, body: body), of: route)
    func answer(_ call: Call) async throws -> WebResponse {
      try await post.checkNumbered(user, for: route)
      try await checkOnePost(call, of: route, at: post)
      return try await route.handler(post, call)
    }
    guard let once = route.once else { return try await answer(call) }
    return try await post.attempts.once(
      call, keeping: once, restores: post.watch.restores, logSize: { post.ledger.provenLogSize },
      answer)
  }

  func admit(_ request: WebRequest, isActivity: Bool) throws -> DeskOperator {
    try logins.sessions.withLock {
      try $0.admit(request.token, isActivity: isActivity, atMs: logins.steadyMs)
    }
  }

  /// - Throws: `Problem.notLoggedIn` if the sender of an admitted request has lost the login since.
  func sender(of request: WebRequest) throws -> DeskOperator {
    try logins.sessions.withLock { try $0.user(behind: request.token, atMs: logins.steadyMs) }
  }

  private func logIn(_ request: WebRequest) async throws -> WebResponse {
    let token = randomBytes(32).hex
    return try await request.withBody(limit: Self.bodyBytes.login) { body in
      let fields = JSON.read(body)
      let name = fields?["operator"]?.text ?? ""
      let user: DeskOperator
      do {
        user = try logins.sessions.withLock {
          try $0.logIn(
            name, password: fields?["password"]?.text ?? "", token: token,
            atMs: logins.steadyMs)
        }
        try logins.check(user, for: "logIn")
      } catch let problem as Problem {
        let isKnown = logins.sessions.withLock { $0.isOperator(name) }
        log(refusal: problem, of: isKnown ? name : nil, route: "logIn")
        return WebResponse(problem: problem)
      }
      try await logins.noteLogin(of: user, token: token, atMs: nowMs())
      logger.info("logged in", metadata: ["operator": "\(name)"])
      return WebResponse(["token": .text(token), "idleSeconds": .number(Sessions.idleMs / 1_000)])
    }
  }
}

extension WebRequest {
  fileprivate var segments: [String] {
    path.split(separator: "/").map { $0.removingPercentEncoding ?? String($0) }
  }

  /// No cookie stands for an operator: another site could make a browser send that.
  var token: String {
    let words = (header("authorization") ?? "").split(separator: " ")
    return words.count == 2 && words[0].lowercased() == "bearer" ? String(words[1]) : ""
  }
}
