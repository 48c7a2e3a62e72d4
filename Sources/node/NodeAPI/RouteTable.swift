internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import Listening

/// Finds the route of a request, and turns what it throws into a problem.
struct RouteTable: HTTPResponder {
  let routes: [Route]
  /// What a request's host may be; `nil`: anything.
  let hosts: HostNames?
  /// Memory for answers that are being written.
  let answers: Quota
  /// Answers what has no route here, with memory for the bodies.
  var other: (handler: WebRequest.Handler, bodies: Quota)?

  func respond(to request: Request, context: ConnectionContext) async throws -> Response {
    let form = Form(accept: request.headers[.accept])
    let path = Route.segments(of: request.uri.path)
    do {
      if let hosts, !hosts.allow(request.head.authority) {
        throw Problem.unknownHost(request.head.authority ?? "")
      }
      for route in routes where route.method == request.method {
        guard let values = route.match(path) else { continue }
        let query = try Query(request, for: route)
        let response = try await route.handler(
          Call(
            request: request, connection: context.connection, values: values, query: query,
            form: form))
        return try keepingShare(response, for: Caller(context.connection.remoteAddress))
      }
      guard let other else { return unrouted(request, path, as: form) }
      let caller = Caller(context.connection.remoteAddress)
      var response = try await other.handler(
        WebRequest(request: request, memory: other.bodies, caller: caller)
      ).response
      if request.method == .head { response.body = ResponseBody() }
      return try keepingShare(response, for: caller)
    } catch let problem as Problem {
      return Answer.problem(problem, as: form)
    }
    // Anything else is the connection's end while the body was read: there is nobody to answer.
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

  private func unrouted(_ request: Request, _ path: [Substring], as form: Form) -> Response {
    let allowed = routes.filter { $0.match(path) != nil }.map(\.method.rawValue)
      .joined(separator: ", ")
    var response: Response
    if allowed.isEmpty {
      response = Answer.problem(.unknownRoute(request.uri.path), as: form)
    } else {
      response = Answer.problem(
        .wrongMethod(request.method.rawValue, allowed: allowed), as: form)
      response.headers[.allow] = allowed
    }
    // An answer to HEAD ends with its head.
    if request.method == .head { response.body = ResponseBody() }
    return response
  }
}
