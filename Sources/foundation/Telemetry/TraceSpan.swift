public import Cryptography
internal import Foundation

/// One step in the life of a transaction.
///
/// The first 16 bytes of the transaction's id are the trace's id, and the next 8 that of the
/// client's span. So all programs join one trace, and no message carries a context.
public struct TraceSpan: Sendable {
  /// The part that a program plays in a step, numbered as in OpenTelemetry.
  public enum Kind: Int, Sendable {
    case inner = 1
    case server = 2
    /// The root of the trace.
    case client = 3
  }

  let name: String
  let kind: Kind
  let transaction: Digest
  let startNs: UInt64
  var endNs: UInt64
  let attributes: KeyValuePairs<String, String>
  let failure: String?

  /// - Parameters:
  ///   - startNs: Nanoseconds since 1970, as `Tracer.nowNs` gives them.
  ///   - attributes: Never contents or names of records: collectors are read by many.
  ///   - failure: The code of what went wrong.
  public init(
    _ name: String, _ kind: Kind = .inner, of transaction: Digest, startNs: UInt64,
    attributes: KeyValuePairs<String, String> = [:], failure: String? = nil
  ) {
    self.name = name
    self.kind = kind
    self.transaction = transaction
    self.startNs = startNs
    endNs = startNs
    self.attributes = attributes
    self.failure = failure
  }

  /// The body of a request to `/v1/traces`.
  /// - Parameter resource: Attributes of the program that made the spans.
  /// - Source: OTLP 1.x, "JSON Protobuf Encoding": ids in hexadecimal, 64-bit numbers as text.
  public static func document(
    _ spans: [TraceSpan], resource: KeyValuePairs<String, String>
  ) throws -> [UInt8] {
    let scope: [String: Any] = ["scope": ["name": "yilian"], "spans": spans.map(\.json)]
    let program: [String: Any] = [
      "resource": ["attributes": resource.map(attribute)], "scopeSpans": [scope],
    ]
    return Array(try JSONSerialization.data(withJSONObject: ["resourceSpans": [program]]))
  }

  private var json: [String: Any] {
    let id = transaction.hex
    let root = String(id.dropFirst(32).prefix(16))
    var span: [String: Any] = [
      "traceId": String(id.prefix(32)), "name": name, "kind": kind.rawValue,
      "spanId": kind == .client ? root : randomBytes(8).hex,
      "startTimeUnixNano": "\(startNs)", "endTimeUnixNano": "\(endNs)",
      "attributes": [Self.attribute("yilian.transaction", id)] + attributes.map(Self.attribute),
    ]
    if kind != .client { span["parentSpanId"] = root }
    if let failure { span["status"] = ["code": 2, "message": failure] as [String: Any] }
    return span
  }

  private static func attribute(_ key: String, _ value: String) -> [String: Any] {
    ["key": key, "value": ["stringValue": value]]
  }
}
