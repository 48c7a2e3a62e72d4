import Foundation
import SM2Oracle
import TestSupport

/// Repeatable numbers for the comparisons of SM2 with OpenSSL.
struct SM2Chance {
  /// One seed in every run; `YILIAN_SM2_SEEDS=100` takes a hundred.
  static let seeds =
    1...max(1, ProcessInfo.processInfo.environment["YILIAN_SM2_SEEDS"].flatMap { UInt64($0) } ?? 1)

  private static let edges: [UInt64] = [
    0, 1, .max, .max - 1, 1 << 63, 1 << 32, 0xffff_ffff, .max << 32, ~(1 << 32),
  ]

  private var generator: SeededGenerator

  init(_ seed: UInt64) { generator = SeededGenerator(seed: seed) }

  /// Any number below 2²⁵⁶.
  mutating func number() -> Number { number(edges: []) }

  /// A number whose limbs cause the carries that uniform ones almost never do.
  mutating func awkwardNumber() -> Number { number(edges: Self.edges) }

  mutating func index(below count: Int) -> Int { Int.random(in: 0..<count, using: &generator) }

  private mutating func number(edges: [UInt64]) -> Number {
    let limbs = (0..<4).map { _ in (edges + [generator.next()])[index(below: edges.count + 1)] }
    return Number(limbs.map(\.bigEndian).withUnsafeBytes(Array.init))
  }
}
