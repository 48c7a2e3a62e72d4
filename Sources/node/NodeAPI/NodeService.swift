public import Cryptography
public import HTTPServer
public import Wire

/// A question as its request has it, and who says that they ask.
public struct Question: Sendable {
  /// An encoded `SignedQuery` out of the header `Authorization`; `nil` for a stranger.
  public let signed: [UInt8]?
  /// The request's method, path and query: what the signature must be about.
  public let target: String
  /// The request's body; `nil` if it has none.
  public let body: [UInt8]?
}

/// What the client API asks of a node. Every call may be made by many clients at once.
public protocol NodeService: Sendable {
  /// The genesis document, byte for byte.
  var genesisDocument: [UInt8] { get }

  /// The node as it answers whoever asks this question.
  func answering(_ question: Question) async throws(Problem) -> any NodeService

  /// Admits an encoded `SignedTransaction` and answers when its block is durable and executed.
  func submit(_ transaction: [UInt8]) async throws(Problem) -> WireSubmitResponse

  /// The same for several that have nothing to do with each other; answers in their order.
  /// - Throws: What keeps the node from taking any.
  func submit(
    each transactions: [[UInt8]]
  ) async throws(Problem) -> [Result<WireSubmitResponse, Problem>]
  /// The receipts of an executed transaction, each with its log proof.
  func receipts(of transaction: Digest) async throws(Problem) -> WireReceiptsResponse
  /// The asset's value, or proof that it does not exist.
  /// - Parameter height: Wait until a finalised header commits to this height (0: no waiting).
  func asset(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle
  /// Values or absences under one header, asked for by an encoded `AssetsRequest`: of the first so
  /// many that fit an answer, at least one.
  func assets(_ request: [UInt8]) async throws(Problem) -> WireProofBundle
  /// The asset's newest events with its value, or proof that it does not exist.
  func trail(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle
  /// The same of a list, and under the same header the records that those events name, as far as
  /// they fit an answer and who asks may see them.
  func listed(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle

  /// The asset's value as decoded JSON beside its proof, and its newest events if they are wanted.
  func decoded(
    namespace: String, key: String, withTrail: Bool, atLeast height: UInt64
  ) async throws(Problem) -> [UInt8]
  /// The OpenAPI document of those answers, as the contracts declare them.
  var contractsDocument: [UInt8] { get }
  /// A document that a public record has as it is now.
  func document(
    _ digest: Digest, of namespace: String, key: String
  ) async throws(Problem) -> [UInt8]
  /// The event at a position of the operation log and those before it in its asset's trail.
  func trailPage(endingAt position: UInt64) async throws(Problem) -> WireTrailPage
  /// One record of the operation log.
  func logRecord(at position: UInt64) async throws(Problem) -> WireProofBundle
  /// Proof that the log an older header commits to is a prefix of the newest proven one.
  func consistency(from olderHeight: UInt64) async throws(Problem) -> WireProofBundle
  /// Finalised headers from `height` on, at most `limit`, or as many as prove the first.
  func headers(from height: UInt64, limit: Int) async throws(Problem) -> WireHeadersResponse
  /// The links from `epoch` on to those after it, at most `limit`; none from the newest.
  func epochs(from epoch: UInt64, limit: Int) async throws(Problem) -> WireEpochsResponse
  /// Sealed content for a member who may read it, asked for by an encoded `SignedQuery`.
  func sealed(_ query: [UInt8]) async throws(Problem) -> WireSealedResponse
  /// Sealed contents of packets for a member who may open them, asked for by an encoded
  /// `SignedQuery`: the first so many that fit an answer, at least one.
  func packets(_ query: [UInt8]) async throws(Problem) -> WirePacketContents
  /// Why clients should go elsewhere, in words; `nil` if they need not.
  func obstacle() async -> String?
  /// What the node is doing.
  func status() async -> WireStatusResponse
  /// Operation-log records from `position` on, as they are executed, at most `limit` at once.
  ///
  /// Answers as soon as there is at least one, or with none after `waitMs` milliseconds.
  func feed(
    from position: UInt64, limit: Int, waitMs: Int
  ) async throws(Problem) -> [WireFeedItem]
  /// Several sealed contents under one use, asked for by an encoded `SignedQuery`.
  func contents(_ query: [UInt8]) async throws(Problem) -> WireContentsResponse
  /// Waits until the log has a record at the request's position, or for `waitMs` milliseconds.
  /// - Returns: Whether there is such a record, or another header than the caller knows.
  func hasNews(for request: WireLogPageRequest, waitMs: Int) async -> Bool
  /// Events that the caller may see, under the newest header.
  func page(_ request: WireLogPageRequest) async throws(Problem) -> WireLogPage
  /// The same with their details, from a stretch of any length that ends before a position.
  func search(_ request: WireLogPageRequest, before end: UInt64) async throws(Problem)
    -> WireLogPage
  /// As `assets`, with the newest events of each.
  func trails(_ request: [UInt8]) async throws(Problem) -> WireProofBundle
  /// Metrics in the Prometheus text format.
  func metrics() async -> String
}

extension NodeService {
  /// Leaves the caller to ask for each content.
  public func contents(_ query: [UInt8]) async throws(Problem) -> WireContentsResponse {
    throw .unknownRoute("/v1/contents")
  }

  public func hasNews(for request: WireLogPageRequest, waitMs: Int) async -> Bool { true }

  /// A service without pages refuses the route.
  public func page(_ request: WireLogPageRequest) async throws(Problem) -> WireLogPage {
    throw .unknownRoute("/v1/log/pages")
  }

  /// A service that cannot search refuses the route.
  public func search(_ request: WireLogPageRequest, before end: UInt64) async throws(Problem)
    -> WireLogPage
  {
    throw .unknownRoute("/v1/log/search")
  }

  /// A service that proves only single trails refuses the route.
  public func trails(_ request: [UInt8]) async throws(Problem) -> WireProofBundle {
    throw .unknownRoute("/v1/trails")
  }

  /// Leaves the records to a further question.
  public func listed(
    namespace: String, key: String, atLeast height: UInt64
  ) async throws(Problem) -> WireProofBundle {
    try await trail(namespace: namespace, key: key, atLeast: height)
  }

  /// Submits one after the other.
  public func submit(
    each transactions: [[UInt8]]
  ) async throws(Problem) -> [Result<WireSubmitResponse, Problem>] {
    var answers: [Result<WireSubmitResponse, Problem>] = []
    for bytes in transactions {
      do { answers.append(.success(try await submit(bytes))) } catch {
        answers.append(.failure(error))
      }
    }
    return answers
  }
}
