internal import AsyncHTTPClient
internal import BuiltinContracts
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import NetworkLayout
internal import ServiceLifecycle
internal import Wire

/// Which events a system of the member is told of. A notice is a node's word that something
/// happened: who acts on it asks for the record, which is proven.
private struct Notices: Sendable {
  let kinds: [Kind]
  /// All without them.
  let operations: [String]?

  var namespaces: Set<String> { Set(kinds.map(\.assets.namespace)) }

  func of(_ events: Follower.Events) -> [(position: UInt64, json: JSON)] {
    events.filter { operations?.contains($0.event.operation) ?? true }.map { position, event in
      let kind = Kind.of(event.asset)?.name ?? ""
      let place: JSON = [
        "position": .number(position), "kind": .text(kind), "key": .text(event.asset.key),
      ]
      return (position, event.json + place)
    }
  }
}

extension Desk {
  private struct Unaccepted: Error { let status: UInt }

  /// Follows no redirect: notices go only to the address that the member configured.
  private static let webhookClient: HTTPClient = {
    var configuration = HTTPClient.Configuration.singletonConfiguration
    configuration.redirectConfiguration = .disallow
    return HTTPClient(eventLoopGroupProvider: .singleton, configuration: configuration)
  }()

  /// Posts notices until the system has answered with success.
  func follower(for hook: DeskConfiguration.Webhook) -> Follower {
    let notices = Notices(
      kinds: Kind.all.filter { hook.kinds?.contains($0.name) ?? true }, operations: hook.operations)
    let digest = DeskOperator.digest(of: "\(hook.url)\(hook.kinds ?? [])\(hook.operations ?? [])")
    return follower("webhook-\(digest.prefix(8))", of: notices.namespaces) { events in
      let told = notices.of(events).map(\.json)
      guard !told.isEmpty else { return }
      var request = HTTPClientRequest(url: hook.url)
      request.method = .POST
      request.headers = ["content-type": "application/json"]
      if let token = hook.token {
        request.headers.add(name: "authorization", value: "Bearer \(token)")
      }
      request.body = .bytes((["events": .list(told)] as JSON).encoded)
      let status = try await Self.webhookClient.execute(request, timeout: .seconds(30)).status.code
      guard 200..<300 ~= status else { throw Unaccepted(status: status) }
    }
  }

  /// Notices as server-sent events. The stream ends with a problem, and with the session.
  func events(_ call: Call) async throws -> WebResponse {
    let (names, operations) = (call.list("kind"), call.list("operation"))
    let kinds = Kind.all.filter { call.user.has($0.roles) }
    for name in names ?? [] where !kinds.contains(where: { $0.name == name }) {
      throw Problem.invalid("kind", .text(name), oneOf: kinds.map(\.name))
    }
    let notices = Notices(
      kinds: kinds.filter { names?.contains($0.name) ?? true }, operations: operations)
    let size = try await ledger.status().logSize
    let last = call.request.header("last-event-id").flatMap { UInt64($0) }
    let start =
      try last.map { min($0, .max - 1) + 1 } ?? call.number("from").map { UInt64($0) } ?? size
    guard start <= size else {
      throw Problem.invalid(
        "from", .number(start), remedy: "give a whole number from \(0) to \(size)")
    }
    var response = WebResponse(contentType: "text/event-stream", [])
    response.stream = { [self] write in
      do {
        try await streams.use(by: call.user) {
          try await stream(notices, from: start, to: call, write)
        }
      } catch {
        guard let problem = Problem(error) else { return }
        try await write(Array("event: problem\ndata: ".utf8) + problem.json.encoded + [10, 10])
      }
    }
    return response
  }

  private func stream(
    _ notices: Notices, from start: UInt64, to call: Call, _ write: ([UInt8]) async throws -> Void
  ) async throws {
    var (position, written) = (start, ContinuousClock.now)
    try await write(Array(":\n\n".utf8))
    while !Task.isShuttingDownGracefully {
      _ = try admit(call.request, isActivity: false)
      var frames: [UInt8] = []
      // Asked only when there is more, so that it does not wait.
      if try await ledger.status().logSize > position {
        let (events, next) = try await ledger.events(
          from: position, in: notices.namespaces, most: 1_024)
        frames = notices.of(events).flatMap {
          Array("id: \($0)\ndata: ".utf8) + $1.encoded + [10, 10]
        }
        position = next
      }
      // Only a write finds out that the client has left.
      if !frames.isEmpty || written.duration(to: .now) > .seconds(5) {
        try await write(frames.isEmpty ? Array(":\n\n".utf8) : frames)
        written = .now
      }
      try await Task.sleep(for: .milliseconds(200))
    }
  }
}

extension Call {
  fileprivate func list(_ name: String) -> [String]? {
    query[name]?.text?.split(separator: ",").map(String.init)
  }
}

extension DeskConfiguration.Webhook {
  /// Refuses what would never be told of anything.
  func check(home: URL) throws(LayoutFault) {
    let known = Kind.all.map(\.name)
    guard ["http", "https"].contains(URL(string: url)?.scheme),
      (kinds ?? []).allSatisfy(known.contains)
    else {
      throw .malformed(
        path: home.resolving(DeskConfiguration.fileName).path,
        reason:
          "a webhook has an HTTP address, and kinds from \(known.joined(separator: ", "))"
      )
    }
  }
}
