internal import AsyncHTTPClient
internal import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import SwiftProtobuf
internal import Synchronization
public import Wire

/// One connection over which any number of tasks submit at once. That costs a node far less than a
/// request for each transaction.
///
/// A node ends a stream when it stops, and after 30 s of silence. From then on `submit` fails: open
/// another stream and submit the same bytes, which count once.
/// - Source: docs/spec/14-api.md, "A stream of submissions".
public final class NodeStream: Sendable {
  private typealias Answer = Result<WireSubmissionAnswer, ClientFault>

  private struct State {
    /// In the order of their transactions, which is the order of the answers.
    var waiters: ArraySlice<(since: ContinuousClock.Instant, tell: @Sendable (Answer) -> Void)> = []
    /// Why nothing more is sent.
    var end: ClientFault?
  }

  private let connection: NodeConnection
  private let sending: AsyncStream<ByteBuffer>.Continuation
  private let state = Mutex(State())

  /// Opens a stream to the node; the connection's timeout bounds that, and each `submit`.
  public init(to connection: NodeConnection) async throws(ClientFault) {
    let (bytes, sending) = AsyncStream<ByteBuffer>.makeStream()
    (self.connection, self.sending) = (connection, sending)
    let transfer = Transfer(timeout: connection.timeout)
    let response = try await connection.open(
      connection.request("/v1/submissions/stream", post: .stream(bytes, length: .unknown)),
      deadline: transfer.due)
    guard response.status.code == 200 else {
      throw connection.refusal(response, try await connection.read(response, transfer))
    }
    Task { await run(response.body) }
  }

  deinit { sending.finish() }

  /// Sends an encoded `SignedTransaction` of up to 4 MiB, and waits for its answer.
  /// - Returns: The node's word; nothing of it is proven.
  /// - Throws: `ClientFault` if the stream ends before the answer: then the outcome is open.
  public func submit(_ transaction: [UInt8]) async throws(ClientFault) -> WireSubmissionAnswer {
    // The node would end the stream for everybody.
    try ClientFault.checkSize(of: transaction, limit: Limits.sharedRequestBytes)
    let bytes = ByteBuffer(bytes: WireSubmissions.encoded(list: [transaction]))
    let answer: Answer = await withCheckedContinuation { continuation in
      state.withLock { state in
        if let fault = state.end { return continuation.resume(returning: .failure(fault)) }
        state.waiters.append((.now, { continuation.resume(returning: $0) }))
        sending.yield(bytes)
      }
    }
    return try answer.get()
  }

  /// Sends nothing more. Those who wait still get their answers.
  public func close() { close(because: ended) }

  private var ended: ClientFault {
    .unreachable(url: connection.url, reason: "the stream has ended")
  }

  private func close(because fault: ClientFault) {
    state.withLock { $0.end = $0.end ?? fault }
    sending.finish()
  }

  /// Reads until the stream ends or the node is late, and then fails those who still wait.
  private func run(_ body: HTTPClientResponse.Body) async {
    let fault = await withTaskGroup(of: ClientFault.self) { tasks in
      tasks.addTask { await self.read(body) }
      tasks.addTask { await self.watch() }
      defer { tasks.cancelAll() }
      return await tasks.next() ?? ended
    }
    close(because: fault)
    while let waiter = state.withLock({ $0.waiters.popFirst() }) { waiter.tell(.failure(fault)) }
  }

  /// - Returns: Why no further answer comes.
  private func read(_ body: HTTPClientResponse.Body) async -> ClientFault {
    let violation = ClientFault.protocolViolation(reason: "the stream is not a list of answers")
    var reader = ListReader(limit: Limits.bundleBytes)
    do {
      for try await chunk in body {
        reader.append(chunk.readableBytesView)
        while let bytes = try reader.next() {
          guard let answer = try? WireSubmissionAnswer(serializedBytes: bytes),
            let waiter = state.withLock({ $0.waiters.popFirst() })
          else { return violation }
          waiter.tell(.success(answer))
        }
      }
      return ended
    } catch {
      return error is ListReader.Fault ? violation : connection.fault(error)
    }
  }

  /// Returns once somebody has waited for too long. The HTTP client times no answer before the
  /// request has ended.
  private func watch() async -> ClientFault {
    while true {
      let deadline = (state.withLock { $0.waiters.first?.since } ?? .now) + connection.timeout
      guard deadline > .now, (try? await Task.sleep(until: deadline)) != nil else {
        return .timedOut(url: connection.url)
      }
    }
  }
}
