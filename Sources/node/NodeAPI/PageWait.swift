internal import HTTPServer
internal import Listening
internal import NIOCore
internal import ServiceLifecycle
internal import Wire

// The bounds of a request for a page of the log, and its wait.

extension WireLogPageRequest {
  private static let namespacesMax: Int = 64
  private static let limits: ClosedRange<UInt32> = 1...1_024
  /// Below the time for which clients wait for an answer.
  private static let waitMsMax: UInt32 = 25_000
  /// A wait notices a shutdown, a caller who has left, and a heartbeat within this time.
  private static let sliceMs: Int = 500

  init(checking bytes: [UInt8]) throws(Problem) {
    do {
      try self.init(strict: bytes, limit: bytes.count)
    } catch {
      throw .malformedBody("LogPageRequest", reason: "\(error)")
    }
    guard namespaces.count <= Self.namespacesMax else {
      throw Problem(
        "request.invalid", status: 400, field: "namespaces", value: "\(namespaces.count)",
        remedy: "name at most \(Self.namespacesMax) namespaces")
    }
    guard Self.limits.contains(limit) else {
      throw Problem(
        "request.invalid", status: 400, field: "limit", value: "\(limit)",
        remedy: "ask for 1 to \(Self.limits.upperBound) events")
    }
    guard waitMs <= Self.waitMsMax else {
      throw Problem(
        "request.invalid", status: 400, field: "wait_ms", value: "\(waitMs)",
        remedy: "wait for at most \(Self.waitMsMax) ms, and ask again")
    }
  }

  /// Returns when there is something to answer, or the time is over.
  /// - Parameter places: A caller who waits takes one, as an event stream does.
  func wait(at service: any NodeService, in places: Quota, for call: Call)
    async throws(Problem)
  {
    guard waitMs > 0 else { return }
    let place = try places.place(for: call.caller)
    defer { withExtendedLifetime(place) {} }
    for restMs in stride(from: Int(waitMs), to: 0, by: -Self.sliceMs) {
      guard call.connection.isActive, !Task.isShuttingDownGracefully, !Task.isCancelled,
        await !service.hasNews(for: self, waitMs: min(restMs, Self.sliceMs))
      else { return }
    }
  }
}

extension Quota {
  /// The place of an event stream, for a request that lasts.
  func place(for caller: Caller) throws(Problem) -> Share {
    guard let place = take(1, for: caller) else {
      throw .overloaded("event streams", limit: limit)
    }
    return place
  }
}
