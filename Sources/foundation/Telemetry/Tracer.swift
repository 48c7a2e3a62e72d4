public import Cryptography
internal import Synchronization

/// Keeps the spans of a process until they are exported. Recording never waits: beyond a bound
/// spans are dropped and counted.
public final class Tracer: Sendable {
  private static let spansMax = 8_192
  private static let installed = AtomicLazyReference<Tracer>()

  /// The tracer of the process; `nil` while tracing is off.
  public static var shared: Tracer? { installed.load() }

  /// The clock of its spans: nanoseconds since 1970.
  public let nowNs: @Sendable () -> UInt64
  /// Transactions are traced whose ids begin with a 32-bit number below this one.
  private let threshold: UInt64
  private let state = Mutex<(spans: [TraceSpan], dropped: UInt64)>(([], 0))

  /// - Parameter ratio: The share of transactions to trace, 0 to 1. Programs with the same ratio
  ///   choose the same ones.
  /// - Returns: `nil` for any other ratio.
  public init?(ratio: Double, nowNs: @escaping @Sendable () -> UInt64) {
    guard 0...1 ~= ratio else { return nil }
    self.nowNs = nowNs
    threshold = UInt64(ratio * 0x1p32)
  }

  /// Makes this the tracer of the process, unless it has one.
  public func install() { _ = Self.installed.storeIfNil(self) }

  /// Whether a transaction is among those to trace.
  public func traces(_ transaction: Digest) -> Bool {
    transaction.bytes.prefix(4).reduce(0) { $0 << 8 | UInt64($1) } < threshold
  }

  /// Keeps a span that ends now, if its transaction is traced.
  public func record(_ span: TraceSpan) {
    guard traces(span.transaction) else { return }
    var span = span
    span.endNs = max(span.startNs, nowNs())
    state.withLock { state in
      if state.spans.count < Self.spansMax { state.spans.append(span) } else { state.dropped += 1 }
    }
  }

  /// Hands over all spans that are kept.
  public func take() -> [TraceSpan] {
    state.withLock { state in
      defer { state.spans = [] }
      return state.spans
    }
  }

  /// Counts spans that were taken and could not be exported.
  public func countDropped(_ count: Int) { state.withLock { $0.dropped += UInt64(count) } }

  var dropped: UInt64 { state.withLock { $0.dropped } }
}
