internal import BuiltinContracts
internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import ServiceLifecycle
internal import Wire
internal import Workflows

/// Which events a system of the member is told of. A notice is a node's word that something
/// happened: who acts on it asks for the record, which is proven.
struct Notices: Sendable {
  static let type: String = "text/event-stream"

  let kinds: [Kind]
  /// All without them.
  let operations: [String]?

  var namespaces: Set<String> { Set(kinds.map(\.assets.namespace)) }

  func of(_ events: LogEvents) -> [(position: UInt64, json: JSON)] {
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
    let proven = try await watch.look()
    let restores = watch.restores
    let resumed = try call.request.header("last-event-id").flatMap { id -> UInt64? in
      guard !id.isEmpty else { return nil }
      // Beginning elsewhere would lose events, and tell nobody.
      guard let position = restores.position(after: id) else {
        throw Problem.invalid(
          "Last-Event-ID", .text(id), remedy: "send the stream's last id as it came")
      }
      return position
    }
    let start = try resumed ?? call.number("from").map { UInt64($0) } ?? proven
    guard start <= max(size, proven) else {
      throw Problem.invalid(
        "from", .number(start), remedy: "give a whole number from \(0) to \(size)")
    }
    var response = WebResponse(contentType: Notices.type, [])
    response.stream = { [self] write in
      do {
        try await streams.use(by: call.user) {
          try await stream(notices, from: start, after: restores, to: call, write)
        }
      } catch {
        guard let problem = Problem(error) else { return }
        try await write(Array("event: problem\ndata: ".utf8) + problem.json.encoded + [10, 10])
      }
    }
    return response
  }

  private func stream(
    _ notices: Notices, from start: UInt64, after known: [Restore], to call: Call,
    _ write: ([UInt8]) async throws -> Void
  ) async throws {
    var (position, restores, written) = (start, known, ContinuousClock.now)
    // With an id, so that a client that has had no event yet resumes where it was.
    func heartbeat() -> [UInt8] {
      Array((position > 0 ? ":\nid: \(restores.eventID(at: position - 1))\n\n" : ":\n\n").utf8)
    }
    try await write(heartbeat())
    while !Task.isShuttingDownGracefully {
      try Task.checkCancellation()
      _ = try sender(of: call.request)
      var page: (events: LogEvents, next: UInt64) = ([], position)
      await following.log.wait(for: position, atMost: .seconds(1))
      // Asked only when there is more, so that it does not wait. The feed's events have no details.
      let size = try await watch.keepUp()
      if size > position {
        page = try await ledger.events(from: position, in: notices.namespaces, most: 1_024)
        _ = try await watch.mark(covering: page.next)
      }
      let current = watch.restores
      if current != restores {
        page = ([], current.position(position, afterFirst: restores.count))
        restores = current
      }
      position = page.next
      var frames: [UInt8] = []
      for (position, json) in notices.of(page.events) {
        frames += Array("id: \(restores.eventID(at: position))\ndata: ".utf8)
        frames += json.encoded + [10, 10]
      }
      // Only a write finds out that the client has left.
      if !frames.isEmpty || written.duration(to: .now) > .seconds(5) {
        try await write(frames.isEmpty ? heartbeat() : frames)
        written = .now
      }
      // At the end of the log, a rest lets the blocks of a busy chain share a page.
      if position >= size { try await Task.sleep(for: .milliseconds(200)) }
    }
  }
}

extension Call {
  fileprivate func list(_ name: String) -> [String]? {
    query[name]?.text?.split(separator: ",").map(String.init)
  }
}
