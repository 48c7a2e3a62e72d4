internal import AsyncHTTPClient
internal import BuiltinContracts
public import Cryptography
internal import LedgerModel
internal import NIOCore
internal import NIOHTTP1
public import Wire

// Each throws `ClientFault`; heights to wait for are 0 for no waiting.

extension NodeConnection {
  /// Submits an encoded `SignedTransaction`; the answer comes when it is executed and on disk.
  ///
  /// Every call of it may have been refused: look at the receipts.
  public func submit(
    _ transaction: [UInt8]
  ) async throws(ClientFault) -> WireSubmitResponse {
    // A node ends the connection amid a body that is too large, so that its refusal may be lost.
    try ClientFault.checkSize(of: transaction, limit: Limits.transactionBytes)
    return try await ask(
      WireSubmitResponse.self, "/v1/transactions", post: transaction, accepting: [200, 409])
  }

  /// Submits 1 to 256 encoded transactions in one request, which costs a node far less than one
  /// request each.
  /// - Returns: The node's word about each, in their order; nothing of it is proven.
  public func submit(
    each transactions: [[UInt8]]
  ) async throws(ClientFault) -> [WireSubmissionAnswer] {
    try await ask(
      WireSubmissionsResponse.self, "/v1/submissions",
      post: WireSubmissions.encoded(list: transactions)
    ).answers
  }

  /// The receipts of an executed transaction, each with its log proof.
  public func receipts(of transaction: Digest) async throws(ClientFault) -> WireReceiptsResponse {
    try await ask(WireReceiptsResponse.self, "/v1/transactions/\(transaction.hex)")
  }

  /// The asset's value, or proof that it does not exist.
  public func asset(
    namespace: String, key: String, atLeast height: UInt64 = 0
  ) async throws(ClientFault) -> WireProofBundle {
    try await ask(
      WireProofBundle.self,
      "/v1/assets/\(namespace.pathSegment)/\(key.pathSegment)?at_least=\(height)",
      isPublic: namespace.isPublic)
  }

  /// Values or absences under one header: of the first so many that fit an answer, at least one.
  public func assets(_ request: WireAssetsRequest) async throws(ClientFault) -> WireProofBundle {
    try await ask(
      WireProofBundle.self, "/v1/assets", post: request.encoded,
      isPublic: request.assets.allSatisfy(\.namespace.isPublic))
  }

  /// The same with the newest events of each.
  func trails(_ request: WireAssetsRequest) async throws(ClientFault) -> WireProofBundle {
    if request.assets.count > 1 {
      return try await ask(
        WireProofBundle.self, "/v1/trails", post: request.encoded,
        isPublic: request.assets.allSatisfy(\.namespace.isPublic))
    }
    let first = request.assets.first ?? WireAssetName()
    return try await trail(namespace: first.namespace, key: first.key, atLeast: request.atLeast)
  }

  /// The asset's newest events with its value, or proof that it does not exist.
  public func trail(
    namespace: String, key: String, atLeast height: UInt64 = 0
  ) async throws(ClientFault) -> WireProofBundle {
    try await ask(
      WireProofBundle.self,
      "/v1/assets/\(namespace.pathSegment)/\(key.pathSegment)/trail?at_least=\(height)",
      isPublic: namespace.isPublic)
  }

  /// The same of a list, followed by values of the records in it.
  public func listed(
    namespace: String, key: String, atLeast height: UInt64 = 0
  ) async throws(ClientFault) -> WireProofBundle {
    try await ask(
      WireProofBundle.self,
      "/v1/assets/\(namespace.pathSegment)/\(key.pathSegment)/listed?at_least=\(height)",
      isPublic: namespace.isPublic)
  }

  /// A document of a public record, byte for byte.
  public func document(
    _ digest: Digest, namespace: String, key: String
  ) async throws(ClientFault) -> [UInt8] {
    try await fetch(
      "/v1/assets/\(namespace.pathSegment)/\(key.pathSegment)/contents/\(digest.hex)")
  }

  /// The event at a position of the operation log and those before it in its asset's trail.
  public func trailPage(
    endingAt position: UInt64
  ) async throws(ClientFault) -> WireTrailPage {
    try await ask(WireTrailPage.self, "/v1/trails/\(position)", isPublic: false)
  }

  /// One record of the operation log.
  public func logRecord(at position: UInt64) async throws(ClientFault) -> WireProofBundle {
    try await ask(WireProofBundle.self, "/v1/log/\(position)", isPublic: false)
  }

  /// Proof that the log an older header commits to is a prefix of the newest proven one.
  public func consistency(from height: UInt64) async throws(ClientFault) -> WireProofBundle {
    try await ask(WireProofBundle.self, "/v1/consistency?from=\(height)")
  }

  /// Finalised headers from `height` on, at most `limit` (1 to 1,000), or as many as prove the
  /// first.
  public func headers(
    from height: UInt64, limit: Int
  ) async throws(ClientFault) -> WireHeadersResponse {
    try await ask(WireHeadersResponse.self, "/v1/headers?from=\(height)&limit=\(limit)")
  }

  /// The newest finalised header.
  public func latestHeader() async throws(ClientFault) -> WireHeadersResponse {
    try await ask(WireHeadersResponse.self, "/v1/headers/latest")
  }

  /// Links from an epoch on, each to the one after it; none from the newest.
  public func epochs(from epoch: UInt64) async throws(ClientFault) -> WireEpochsResponse {
    try await ask(WireEpochsResponse.self, "/v1/epochs?from=\(epoch)")
  }

  /// Sealed content for a member who may read it, asked for by an encoded `SignedQuery`.
  public func sealed(_ query: [UInt8]) async throws(ClientFault) -> WireSealedResponse {
    try await ask(WireSealedResponse.self, "/v1/sealed", post: query)
  }

  /// Sealed contents of packets for a member who may open them, asked for by an encoded
  /// `SignedQuery`: the first so many that fit an answer, at least one.
  public func packets(_ query: [UInt8]) async throws(ClientFault) -> WirePacketContents {
    try await ask(WirePacketContents.self, "/v1/packets", post: query)
  }

  /// What the node is doing.
  public func status() async throws(ClientFault) -> WireStatusResponse {
    try await ask(WireStatusResponse.self, "/v1/status")
  }

  /// The genesis document, byte for byte.
  public func genesis() async throws(ClientFault) -> [UInt8] {
    try await fetch("/v1/genesis")
  }

  /// Whether the server says that it works.
  public func isHealthy() async -> Bool {
    do throws(ClientFault) {
      _ = try await fetch("/healthz")
      return true
    } catch {
      return false
    }
  }

  /// Why the node sends its clients elsewhere, in words; empty if it does not.
  public func obstacle(within timeout: Duration) async throws(ClientFault) -> String {
    let (isReady, text) = try await readiness(within: timeout)
    return isReady ? "" : text
  }

  /// The answer of a node, router or desk to `/readyz`.
  package func readiness(within timeout: Duration) async throws(ClientFault)
    -> (isReady: Bool, text: String)
  {
    let transfer = Transfer(timeout: timeout)
    let response = try await open(request("/readyz", post: nil), deadline: transfer.due)
    let text = String(decoding: try await read(response, transfer), as: UTF8.self)
    return (response.status.code == 200, text)
  }

  /// What a router says of itself, in JSON: routers serve this, nodes do not.
  public func routerReport() async throws(ClientFault) -> [UInt8] { try await fetch("/v1/status") }

  /// All that waits at a router, in JSON.
  package func routerWaiting() async throws(ClientFault) -> [UInt8] {
    try await fetch("/v1/waiting")
  }

  /// Metrics in the Prometheus text format.
  public func metrics() async throws(ClientFault) -> String {
    String(decoding: try await fetch("/metrics"), as: UTF8.self)
  }
}

extension String {
  /// Whether everybody may ask for assets of this namespace.
  fileprivate var isPublic: Bool { BuiltinContracts.assets(in: self)?.isPublic ?? false }

  /// Percent-encoded for one segment of a path: all but RFC 3986's unreserved characters.
  fileprivate var pathSegment: String {
    var text = ""
    for byte in utf8 {
      switch byte {
      case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
        UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "."),
        UInt8(ascii: "_"), UInt8(ascii: "~"):
        text.unicodeScalars.append(Unicode.Scalar(byte))
      default:
        text += "%" + [byte].hex.uppercased()
      }
    }
    return text
  }
}

extension ClientFault {
  /// Refuses a transaction above the limit as a node would.
  static func checkSize(of transaction: [UInt8], limit: Int) throws(ClientFault) {
    guard transaction.count > limit else { return }
    throw .refused(
      ProblemReport(
        code: "request.too_large", status: 413, field: "body", value: "\(transaction.count) bytes",
        remedy: "send at most \(limit) bytes", retryAfter: nil))
  }
}
