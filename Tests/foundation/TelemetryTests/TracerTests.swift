import Cryptography
import Testing

@testable import Telemetry

@Suite("Traces") struct TracerTests {
  private func id(_ byte: UInt8) throws -> Digest {
    try #require(Digest([UInt8](repeating: byte, count: Digest.byteCount)))
  }

  @Test(
    "A ratio chooses transactions by their ids alone",
    arguments: [(0.0, 0), (0.25, 64), (1.0, 256)])
  func ratio(_ ratio: Double, _ expected: Int) throws {
    let tracer = try #require(Tracer(ratio: ratio) { 7 })
    for byte in UInt8.min...UInt8.max {
      tracer.record(TraceSpan("step", of: try id(byte), startNs: 0))
    }
    #expect(tracer.take().map(\.transaction) == (try (0..<expected).map { try id(UInt8($0)) }))
  }

  @Test("No tracer has a ratio that is none", arguments: [-0.1, 1.1, .nan, .infinity])
  func wrongRatio(_ ratio: Double) { #expect(Tracer(ratio: ratio) { 7 } == nil) }

  @Test("Spans that nobody exports take bounded memory, and the rest is counted")
  func bounded() throws {
    let tracer = try #require(Tracer(ratio: 1) { 7 })
    let span = TraceSpan("step", of: try id(1), startNs: 0)
    for _ in 0..<10_000 { tracer.record(span) }
    #expect(tracer.take().count == 8_192 && tracer.dropped == 1_808)
    #expect(tracer.take().isEmpty)
  }

  @Test("A span ends by the tracer's clock, and never before it began")
  func end() throws {
    let tracer = try #require(Tracer(ratio: 1) { 7 })
    for startNs: UInt64 in [3, 9] {
      tracer.record(TraceSpan("step", of: try id(1), startNs: startNs))
    }
    #expect(tracer.take().map(\.endNs) == [7, 9])
  }
}
