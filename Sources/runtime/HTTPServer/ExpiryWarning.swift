package import Logging

/// Logs that a server's certificate expires soon, once for each day that is left.
package struct ExpiryWarning: Sendable {
  /// Authorities of the public sector take two weeks to renew a certificate.
  private static let warningDays: Int = 21

  private let logger: Logger
  private var warnedDays: Int?

  package init(logger: Logger) { self.logger = logger }

  /// Whole days until a certificate expires, below 0 once it has; `nil` while that is far away.
  /// - Parameter expiry: In seconds since 1970; `nil` without a certificate.
  package static func daysLeft(until expiry: Int?, nowMs: UInt64) -> Int? {
    guard let expiry else { return nil }
    let seconds = expiry - Int(nowMs / 1_000)
    let days = seconds < 0 ? seconds / 86_400 - 1 : seconds / 86_400
    return days < warningDays ? days : nil
  }

  /// - Parameter days: What `daysLeft` gives.
  package mutating func update(daysLeft days: Int?) {
    defer { warnedDays = days }
    guard let days, days != warnedDays else { return }
    if days < 0 {
      logger.error("certificate expired: replace it and send SIGHUP")
    } else {
      logger.warning(
        "certificate expires soon: replace it and send SIGHUP", metadata: ["days": "\(days)"])
    }
  }
}
