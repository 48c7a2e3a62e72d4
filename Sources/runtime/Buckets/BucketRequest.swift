internal import Cryptography
internal import Foundation

/// A request of the S3 protocol, and its Signature Version 4.
struct BucketRequest {
  struct Credentials: Sendable {
    let region: String
    let accessKey: String
    let secretKey: String
  }

  let method: String
  let host: String
  /// Only characters that need no escape.
  let path: String
  var query: [String: String] = [:]
  /// Names are in lower case.
  var headers: [String: String] = [:]
  var body: [UInt8] = []

  /// The protocol fixes SHA-256, whatever the chain's suite is.
  private static let suite: any CryptoSuite = SuiteID.nist.suite
  private static let algorithm: String = "AWS4-HMAC-SHA256"

  var target: String { query.isEmpty ? path : "\(path)?\(canonicalQuery)" }

  /// All headers to send. The signature covers the body, so the store refuses an altered one.
  func signedHeaders(by key: Credentials, atMs timeMs: UInt64) -> [(String, String)] {
    let date = Date(timeIntervalSince1970: TimeInterval(timeMs / 1_000))
    let time = Date.ISO8601FormatStyle(dateSeparator: .omitted, timeSeparator: .omitted).format(
      date)
    let bodyHash = Self.hash(body)
    let signed = headers.merging(
      ["host": host, "x-amz-content-sha256": bodyHash, "x-amz-date": time]
    ) { $1 }.sorted { $0.key < $1.key }
    let names = signed.map(\.key).joined(separator: ";")
    let lines = signed.map { "\($0):\($1)\n" }.joined()
    let canonical = [method, path, canonicalQuery, lines, names, bodyHash].joined(separator: "\n")
    let steps = [String(time.prefix(8)), key.region, "s3", "aws4_request"]
    let scope = steps.joined(separator: "/")
    let statement = [Self.algorithm, time, scope, Self.hash(Array(canonical.utf8))]
    var code = Array("AWS4\(key.secretKey)".utf8)
    for step in steps + [statement.joined(separator: "\n")] {
      let message = Array(step.utf8)
      code = Self.suite.authenticate(message.span, key: SecretBytes(copying: code)).bytes
    }
    let proof = "Credential=\(key.accessKey)/\(scope),SignedHeaders=\(names),Signature=\(code.hex)"
    return signed.map { ($0, $1) } + [("authorization", "\(Self.algorithm) \(proof)")]
  }

  /// Whether a byte stands for itself in a URL.
  static func isUnreserved(_ byte: UInt8) -> Bool {
    0x61...0x7a ~= byte | 0x20 || 0x30...0x39 ~= byte || "-._~".utf8.contains(byte)
  }

  private var canonicalQuery: String {
    query.sorted { $0.key < $1.key }.map { "\($0)=\(Self.escaped($1))" }.joined(separator: "&")
  }

  private static func escaped(_ text: String) -> String {
    text.utf8.map { isUnreserved($0) ? "\(Unicode.Scalar($0))" : "%\([$0].hex.uppercased())" }
      .joined()
  }

  private static func hash(_ bytes: [UInt8]) -> String { suite.hash(bytes.span).hex }
}
