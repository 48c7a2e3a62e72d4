import Foundation
import TestSupport

extension SeededGenerator {
  /// The seed of this run: `YILIAN_SEED`, or a new one.
  static let seedOfRun =
    ProcessInfo.processInfo.environment["YILIAN_SEED"].flatMap { UInt64($0) }
    ?? UInt64.random(in: .min ... .max)
}
