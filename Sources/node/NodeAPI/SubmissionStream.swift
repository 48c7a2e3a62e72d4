internal import HTTPServer
internal import HTTPTypes
internal import Hummingbird
internal import HummingbirdCore
internal import Listening
internal import NIOCore
internal import ServiceLifecycle
internal import Synchronization
internal import Wire

/// Drives a `SubmissionWindow`: reads transactions from a request while it writes their answers.
///
/// Who reads no answers is not read either, so a stream holds bounded memory.
/// - Source: docs/spec/14-api.md, "A stream of submissions".
struct SubmissionStream: Sendable {
  let limits: APILimits
  let memory: Quota
  /// Places of portions that are under way beside others of their stream.
  let portions: Quota
  /// Gives an answer for each transaction, in their order.
  let submit: @Sendable ([[UInt8]]) async -> [WireSubmissionAnswer]

  /// The response, which begins at once.
  func response(to call: Call) throws(Problem) -> Response {
    let sent = call.request.headers[.contentType] ?? ""
    guard Form(contentType: sent) == .protobuf else { throw .protobufOnly(sent) }
    let window = SharedWindow(
      SubmissionWindow(transactionBytes: limits.submissionsBytes), memory: memory,
      caller: call.caller)
    return Response(
      status: .ok, headers: [.contentType: Form.protobuf.contentType],
      body: ResponseBody { writer in try await run(window, call.request.body, &writer) })
  }

  private func run(
    _ window: SharedWindow, _ body: RequestBody, _ writer: inout any ResponseBodyWriter
  ) async throws {
    let (wakeUps, wake) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    let (rooms, room) = AsyncStream<Void>.makeStream(bufferingPolicy: .bufferingNewest(1))
    // Nothing else would tell of a shutdown, or of silence.
    let ticks = Task {
      while (try? await Task.sleep(for: min(.seconds(1), limits.idle / 8))) != nil { wake.yield() }
    }
    defer { ticks.cancel() }
    try await withThrowingDiscardingTaskGroup { tasks in
      defer { room.finish() }
      tasks.addTask { await read(body, into: window, waitingFor: rooms) { wake.yield() } }
      var answeredAt = ContinuousClock.now
      for await _ in wakeUps {
        while let answers = window.change({ $0.answers }) {
          try await writer.write(ByteBuffer(bytes: answers))
          window.change { $0.dropAnswers() }
          answeredAt = .now
        }
        if Task.isShuttingDownGracefully { window.change { $0.close() } }
        while let (portion, place) = nextPortion(of: window) {
          tasks.addTask {
            let answers = await submit(portion.transactions)
            window.change { $0.finish(portion.number, with: answers) }
            withExtendedLifetime(place) { _ = wake.yield() }
          }
        }
        // Well before the connection is cut for being idle, and never while an answer is owed.
        if .now - answeredAt > limits.idle / 2 { window.change { if $0.isIdle { $0.close() } } }
        if window.change({ $0.isDone }) { break }
        // Closing may have added an answer.
        if window.change({ $0.answers }) != nil { wake.yield() }
        room.yield()
      }
      // The reader is left to end with the connection: cancelling it would cut the last answers.
      try await writer.finish(nil)
    }
  }

  private func nextPortion(of window: SharedWindow) -> (SubmissionWindow.Portion, Quota.Share?)? {
    let place = portions.take(1, for: window.caller)
    return window.change { $0.nextPortion(onlyAlone: place == nil) }.map { ($0, place) }
  }

  private func read(
    _ body: RequestBody, into window: SharedWindow, waitingFor rooms: AsyncStream<Void>,
    arrived: () -> Void
  ) async {
    var rooms = rooms.makeAsyncIterator()
    defer { arrived() }
    do {
      for try await chunk in body {
        window.change { $0.receive(chunk.readableBytesView) }
        arrived()
        while !window.change({ $0.hasRoom }) {
          guard await rooms.next() != nil else { return }
        }
      }
      window.change { $0.receiveEnd() }
    } catch {
      window.change { $0.close() }
    }
  }
}

/// A window that the tasks of a stream share, with as much of the node's memory as it holds.
private final class SharedWindow: Sendable {
  private static let stepBytes = 64 * 1_024

  private let state: Mutex<(window: SubmissionWindow, shares: [Quota.Share])>
  private let memory: Quota
  let caller: Caller

  init(_ window: SubmissionWindow, memory: Quota, caller: Caller) {
    state = Mutex((window, []))
    (self.memory, self.caller) = (memory, caller)
  }

  /// Runs `body`, and closes the window if the node has no memory for what it holds then.
  func change<Value: Sendable>(_ body: (inout SubmissionWindow) -> Value) -> Value {
    state.withLock { state in
      let value = body(&state.window)
      let steps = (state.window.byteCount + Self.stepBytes - 1) / Self.stepBytes
      state.shares.removeLast(max(0, state.shares.count - steps))
      while state.shares.count < steps {
        guard let share = memory.take(Self.stepBytes, for: caller) else {
          state.window.close(.overloaded("memory for request bodies", limit: memory.limit))
          break
        }
        state.shares.append(share)
      }
      return value
    }
  }
}
