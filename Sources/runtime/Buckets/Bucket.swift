internal import AsyncHTTPClient
package import Clocks
package import Foundation
internal import NIOCore
internal import NIOHTTP1
internal import NIOSSL
package import NetworkLayout
internal import OutboundHTTP
package import Storage

/// Named objects on another machine. All calls block.
///
/// A store that is away, slow or refusing throws `StorageFault.cannotOpen`, which says nothing
/// about its objects. Their bytes are not to be trusted.
package protocol ObjectStore: Sendable {
  /// An object of at most so many bytes; `nil` if the store says that it has none.
  func get(_ name: String, most: Int) throws(StorageFault) -> [UInt8]?
  /// Creates or replaces an object, wholly or not at all.
  func put(_ name: String, _ bytes: [UInt8]) throws(StorageFault)
  /// The sizes of the objects whose names begin with a prefix, by the rest of their names.
  func sizes(under prefix: String) throws(StorageFault) -> [String: UInt64]
}

/// A bucket of an S3-compatible object store. Each request is sent once, and has a deadline.
package final class Bucket: ObjectStore {
  /// The most bytes of an answer that is no object: a page of a listing is the longest.
  static let answerBytesMax: Int = 4 << 20
  /// Each has a connection, and writes have one more.
  package static let readsAtOnce: Int = 16
  /// A transfer may take a second for so many bytes, beyond the longest silence.
  private static let slowestBytesPerSecond: Int = 256 << 10

  package let clock: ProgramClock
  private let address: (scheme: String, host: String, path: String)
  private let credentials: BucketRequest.Credentials
  private let timeout: Duration
  private let client: WebClient

  /// Reads a bucket file, and sends nothing yet.
  package init(file: URL, clock: ProgramClock = .system) throws(LayoutFault) {
    let settings = try BucketFile(file)
    guard let address = settings.address else { preconditionFailure("reading checks the url") }
    var trust = ServerTrust.external
    if let roots = settings.trustRoots {
      let path = URL(filePath: roots, relativeTo: file.absoluteURL.deletingLastPathComponent()).path
      do { trust = try .only(path) } catch {
        throw .unreadable(path: path, reason: "trustRoots must name a PEM file with certificates")
      }
    }
    self.address = address
    self.clock = clock
    credentials = .init(
      region: settings.region, accessKey: settings.accessKey, secretKey: settings.secretKey)
    timeout = .seconds(settings.timeoutSeconds ?? 10)
    client = WebClient(trust: trust, timeout: timeout, connections: Self.readsAtOnce + 1)
  }

  deinit { Task { [client] in await client.close() } }

  /// Fails the requests in progress, and all later ones.
  package func close() async { await client.close() }

  /// Whether a name needs no escape in a URL or in XML, and means the same to every store.
  package static func isName(_ name: String) -> Bool {
    name.utf8.count <= 200
      && name.split(separator: "/", omittingEmptySubsequences: false).allSatisfy { part in
        part.contains { $0 != "." } && part.utf8.allSatisfy(BucketRequest.isUnreserved)
      }
  }

  package func location(of name: String) -> String {
    "\(address.scheme)://\(address.host)\(address.path)/\(name)"
  }

  package func get(_ name: String, most: Int) throws(StorageFault) -> [UInt8]? {
    let answer = try send(request("GET", name), most: most)
    // A missing bucket is a 404 too, and so is a proxy that lost its route.
    if answer.status == 404, answer.code == "NoSuchKey" { return nil }
    return try answer.expect(200).body
  }

  /// A part of an object that is known to have it.
  package func get(_ name: String, _ range: Range<UInt64>) throws(StorageFault) -> [UInt8] {
    var request = request("GET", name)
    request.headers["range"] = "bytes=\(range.lowerBound)-\(range.upperBound - 1)"
    let answer = try send(request, most: range.count).expect(200, 206)
    guard answer.body.count == range.count else { throw answer.unusable }
    return answer.body
  }

  package func put(_ name: String, _ bytes: [UInt8]) throws(StorageFault) {
    try send(request("PUT", name, body: bytes)).expect(200)
  }

  package func delete(_ name: String) throws(StorageFault) {
    try send(request("DELETE", name)).expect(200, 204)
  }

  func request(
    _ method: String, _ name: String, query: [String: String] = [:], body: [UInt8] = []
  ) -> BucketRequest {
    BucketRequest(
      method: method, host: address.host, path: "\(address.path)/\(name)", query: query, body: body)
  }

  /// - Parameter most: The bytes of the object that is asked for.
  func send(_ request: BucketRequest, most: Int = 0) throws(StorageFault) -> BucketAnswer {
    let origin = "\(address.scheme)://\(address.host)"
    let transfer = Duration.seconds((request.body.count + most) / Self.slowestBytesPerSecond)
    do {
      let response = try client.wait(
        for: HTTPClient.Request(
          url: origin + request.target, method: HTTPMethod(rawValue: request.method),
          headers: HTTPHeaders(request.signedHeaders(by: credentials, atMs: clock.nowMs())),
          body: request.body.isEmpty ? nil : .byteBuffer(ByteBuffer(bytes: request.body))),
        most: max(most, Self.answerBytesMax), timeout: timeout + transfer)
      return BucketAnswer(
        location: origin + request.path, status: response.status.code,
        tag: response.headers.first(name: "etag"),
        body: response.body.map { Array(buffer: $0) } ?? [])
    } catch NIOSSLError.handshakeFailed, is NIOSSLExtraError {
      throw .cannotOpen(
        path: origin + request.path,
        reason: "TLS failed: the store's certificate must name the host in url, and come from an "
          + "authority of the system or of trustRoots")
    } catch {
      guard WebClient.isTimeout(error) else {
        throw .cannotOpen(
          path: origin + request.path,
          reason: "the object store gave no answer (\(error)): check url, and that it runs")
      }
      throw .cannotOpen(
        path: origin + request.path,
        reason: "the object store is too slow: check it, or raise timeoutSeconds")
    }
  }
}
