internal import HTTPServer
internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import Listening
internal import NIOCore
internal import ServiceLifecycle
internal import SwiftProtobuf
internal import Wire

/// The operation log as server-sent events.
///
/// The stream pulls: it asks for more only when the client has taken what was written, so that a
/// slow reader holds no memory. It ends on shutdown and on a problem, which is its last event, and
/// its connection with it.
struct EventStream: Sendable {
  /// Records asked for at once.
  private static let batch = 64
  /// The longest wait for records, and so for the end on shutdown.
  private static let waitMs = 1_000

  let heartbeat: Duration
  let places: Quota

  /// Starts a stream at `position`.
  /// - Throws: What the node says about that position, while there is still a status to say it.
  func response(
    from position: UInt64, of service: any NodeService, for call: Call
  ) async throws(Problem) -> Response {
    let first = try await service.feed(from: position, limit: Self.batch, waitMs: 0)
    let place = try places.place(for: call.caller)
    let connection = call.connection
    connection.closeFuture.whenComplete { _ in withExtendedLifetime(place) {} }
    return Response(
      status: .ok, headers: [.contentType: Answer.eventStreamType, .cacheControl: "no-store"],
      body: ResponseBody { writer in
        try await write(first, from: position, of: service, on: connection, to: &writer)
        try await writer.finish(nil)
      })
  }

  private func write(
    _ first: [WireFeedItem], from position: UInt64, of service: any NodeService,
    on connection: any Channel, to writer: inout any ResponseBodyWriter
  ) async throws {
    var items = first
    var next = position
    // A first byte tells the client that the stream stands.
    try await writer.write(ByteBuffer(string: ":\n\n"))
    var written = ContinuousClock.now
    while connection.isActive && !Task.isShuttingDownGracefully && !Task.isCancelled {
      if let last = items.last {
        var frames = ByteBuffer()
        for item in items { frames.writeImmutableBuffer(try frame(item)) }
        try await writer.write(frames)
        next = last.position + 1
        written = .now
      } else if ContinuousClock.now - written >= heartbeat {
        try await writer.write(ByteBuffer(string: ":\n\n"))
        written = .now
      }
      do {
        items = try await service.feed(from: next, limit: Self.batch, waitMs: waitMs)
      } catch {
        return try await writer.write(frame(error))
      }
    }
  }

  private var waitMs: Int {
    let heartbeatMs =
      heartbeat.components.seconds * 1_000
      + heartbeat.components.attoseconds / 1_000_000_000_000_000
    return max(1, min(Self.waitMs, Int(heartbeatMs)))
  }

  private func frame(_ item: WireFeedItem) throws -> ByteBuffer {
    let kind =
      switch item.kind {
      case .receipt: "receipt"
      case .event, .unspecified, .UNRECOGNIZED: "event"
      }
    var buffer = ByteBuffer(string: "id: \(item.position)\nevent: \(kind)\ndata: ")
    buffer.writeBytes(try Form.json.encode(item))
    buffer.writeString("\n\n")
    return buffer
  }

  private func frame(_ problem: Problem) -> ByteBuffer {
    var buffer = ByteBuffer(string: "event: problem\ndata: ")
    buffer.writeBytes(ProblemDocument(problem).encoded)
    buffer.writeString("\n\n")
    return buffer
  }
}
