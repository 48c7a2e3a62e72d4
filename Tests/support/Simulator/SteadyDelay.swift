internal import TestLedger
internal import TestSupport

/// A network that is slow as a whole: every message takes about the same time, for a long while.
package struct SteadyDelay: Hashable, Sendable {
  /// One way, in percent of Δ, when trouble begins and when it ends; in between it changes slowly.
  package var fromPercent: UInt64
  package var toPercent: UInt64
  /// Whether each direction of each link has a pace of its own.
  package var isAsymmetric = false

  package init(fromPercent: UInt64, toPercent: UInt64, isAsymmetric: Bool = false) {
    self.fromPercent = fromPercent
    self.toPercent = toPercent
    self.isAsymmetric = isAsymmetric
  }

  init(_ generator: inout SeededGenerator) {
    fromPercent = generator.delay(20...350)
    toPercent = generator.chance(percent: 50) ? fromPercent : generator.delay(20...350)
    isAsymmetric = generator.chance(percent: 40)
  }

  /// - Parameter progress: How much of the trouble is over, in thousandths.
  func delayMs(networkDelayMs: UInt64, progress: UInt64, from: Int, to: Int) -> UInt64 {
    let percent = (fromPercent * (1_000 - progress) + toPercent * progress) / 1_000
    // From a quarter to seven quarters, constant for a direction.
    let pace = isAsymmetric ? UInt64(25 + (from * 7 + to * 13) % 7 * 25) : 100
    return max(1, networkDelayMs * percent * pace / 10_000)
  }
}
