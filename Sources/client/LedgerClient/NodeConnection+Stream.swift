internal import AsyncHTTPClient
internal import LedgerModel
internal import NIOCore
internal import NIOHTTP1
internal import SwiftProtobuf
public import Wire

extension NodeConnection {
  /// Submits encoded transactions of up to 4 MiB over one connection, each as soon as it comes.
  ///
  /// Read the answers meanwhile: the node takes no more while they wait. It ends a stream that is
  /// silent for 30 s, or when it stops. Submit again whatever has no answer; it counts once.
  /// - Returns: The node's word about each, in their order; nothing of it is proven.
  public func submit(
    stream transactions: some AsyncSequence<[UInt8], Never> & Sendable
  ) async throws(ClientFault) -> SubmissionAnswers {
    let deadline = NIODeadline.now() + TimeAmount(timeout)
    let bytes = transactions.map { ByteBuffer(bytes: WireSubmissions.encoded(list: [$0])) }
    let response = try await open(
      request("/v1/submissions/stream", post: .stream(bytes, length: .unknown)), deadline: deadline)
    guard response.status.code == 200 else {
      throw refusal(response, try await read(response, deadline: deadline))
    }
    return SubmissionAnswers(body: response.body, connection: self)
  }
}

/// The answers to a stream of transactions, in their order. Iterate it once.
public struct SubmissionAnswers: AsyncSequence, Sendable {
  public typealias Element = WireSubmissionAnswer
  public typealias Failure = ClientFault

  let body: HTTPClientResponse.Body
  let connection: NodeConnection

  public func makeAsyncIterator() -> Iterator {
    Iterator(chunks: body.makeAsyncIterator(), connection: connection)
  }

  /// Reads one answer after the other.
  public struct Iterator: AsyncIteratorProtocol {
    private var chunks: HTTPClientResponse.Body.AsyncIterator
    private let connection: NodeConnection
    private var reader = ListReader(limit: Limits.bundleBytes)

    init(chunks: HTTPClientResponse.Body.AsyncIterator, connection: NodeConnection) {
      self.chunks = chunks
      self.connection = connection
    }

    /// The next answer, or `nil` when the node has ended the stream.
    public mutating func next() async throws(ClientFault) -> WireSubmissionAnswer? {
      while true {
        if let answer = try arrived() { return answer }
        let chunk: ByteBuffer?
        do {
          chunk = try await chunks.next()
        } catch {
          throw connection.fault(error)
        }
        guard let chunk else { break }
        reader.append(chunk.readableBytesView)
      }
      guard reader.byteCount == 0 else { throw Self.violation }
      return nil
    }

    private mutating func arrived() throws(ClientFault) -> WireSubmissionAnswer? {
      do {
        return try reader.next().map { try WireSubmissionAnswer(serializedBytes: $0) }
      } catch {
        throw Self.violation
      }
    }

    private static let violation = ClientFault.protocolViolation(
      reason: "the stream is not a list of answers")
  }
}
