internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import Listening
internal import NIOCore
internal import Telemetry

/// Finds the route of a request, and turns what it throws into a problem.
struct RouteTable: HTTPResponder {
  let routes: [Route]
  /// What a request's host may be; `nil`: anything.
  let hosts: HostNames?
  let proxies: Proxies
  let forwardingHeader: HTTPField.Name?
  /// Memory for answers that are being written.
  let answers: Quota
  /// Answers what has no route here, with memory for the bodies.
  var other: (handler: WebRequest.Handler, bodies: Quota)?
  /// Counts the answers; `nil` if nobody reads that.
  var metrics: RequestMetrics?

  func respond(to request: Request, context: ConnectionContext) async throws -> Response {
    let start = ContinuousClock.now
    let wantsHeadOnly = request.method == .head
    let request = Self.asGetIfHealthCheck(request)
    let form = Form(accept: request.headers[.accept])
    let path = Route.segments(of: request.uri.path)
    let found = find(request.method, path)
    var response: Response
    do {
      response = try await answer(request, path, found, over: context.connection, as: form)
    } catch let problem as Problem {
      metrics?.refusals.count(problem.code)
      response = Answer.problem(problem, as: form)
      if response.status == .methodNotAllowed, other == nil {
        response.headers[.allow] = methods(of: path)
      }
    }
    // Any other error is the connection's end while the body was read: there is nobody to answer.
    metrics?.record(
      found?.route.name ?? "other", status: response.status.code,
      bytes: found?.route.path.hasPrefix("/v1/") == true ? response.body.contentLength ?? 0 : 0,
      duration: .now - start)
    return wantsHeadOnly ? response.createHeadResponse() : response
  }

  /// Load balancers ask for health with HEAD or OPTIONS, unless they are told otherwise.
  private static func asGetIfHealthCheck(_ request: Request) -> Request {
    guard request.method == .head || request.method == .options,
      ["/healthz", "/readyz"].contains(request.uri.path)
    else { return request }
    var head = request.head
    head.method = .get
    return Request(head: head, body: request.body)
  }

  /// A route, with the values of its placeholders.
  private typealias Found = (route: Route, values: [Substring])

  private func find(_ method: HTTPRequest.Method, _ path: [Substring]) -> Found? {
    for route in routes where route.method == method {
      if let values = route.match(path) { return (route, values) }
    }
    return nil
  }

  private func answer(
    _ request: Request, _ path: [Substring], _ found: Found?, over connection: any Channel,
    as form: Form
  ) async throws -> Response {
    if let hosts, !hosts.allow(request.head.authority) {
      throw Problem.unknownHost(request.head.authority ?? "")
    }
    let caller = proxies.caller(
      from: connection.remoteAddress,
      forwardedFor: forwardingHeader.flatMap { request.headers[$0] })
    if let (route, values) = found {
      let call = Call(
        request: request, connection: connection, caller: caller, values: values,
        query: try Query(request, for: route), form: form)
      return try keepingShare(try await route.handler(call), for: caller)
    }
    if let other {
      let request = WebRequest(request: request, memory: other.bodies, caller: caller)
      return try keepingShare(try await other.handler(request).response, for: caller)
    }
    let allowed = methods(of: path)
    throw allowed.isEmpty
      ? Problem.unknownRoute(request.uri.path)
      : Problem.wrongMethod(request.method.rawValue, allowed: allowed)
  }

  /// A large answer has its share of the memory until it is written or given up.
  private func keepingShare(
    _ response: Response, for caller: Caller
  ) throws(Problem) -> Response {
    guard let length = response.body.contentLength, length > Answer.sliceBytes else {
      return response
    }
    guard let share = answers.take(length, for: caller) else {
      throw .overloaded("memory for answers", limit: answers.limit)
    }
    var response = response
    let body = response.body
    response.body = ResponseBody(contentLength: length) { writer in
      try await body.write(writer)
      withExtendedLifetime(share) {}
    }
    return response
  }

  private func methods(of path: [Substring]) -> String {
    routes.filter { $0.match(path) != nil }.map(\.method.rawValue).joined(separator: ", ")
  }
}
