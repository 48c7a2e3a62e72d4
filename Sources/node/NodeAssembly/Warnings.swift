internal import BucketArchives
internal import Buckets
internal import HTTPServer
internal import LedgerStore
internal import Logging
internal import NodeCore
internal import Storage

/// Logs what needs an operator soon, for those who have no monitor: a certificate that expires,
/// peers of another version, a wrong clock, and a bucket that fails.
struct Warnings {
  private static let interval = Duration.seconds(5)

  private let logger: Logger
  private var expiry: ExpiryWarning
  private var warnedVersions: [String] = []
  private var warnedOfClock = false
  private var bucketFailures: Int = 0

  init(logger: Logger) {
    self.logger = logger
    expiry = ExpiryWarning(logger: logger)
  }

  /// Looks at a node until the task is cancelled.
  static func run(_ service: LedgerService, logger: Logger) async {
    var warnings = Warnings(logger: logger)
    repeat {
      warnings.update(certificateDaysLeft: service.certificateDaysLeft)
      warnings.update(otherVersions: service.otherVersions)
      warnings.update(clockBehindMs: service.watch.overview?.clockBehindMs ?? 0)
      if let failures = service.inBucket?.failures { warnings.update(bucket: failures) }
    } while (try? await Task.sleep(for: interval)) != nil
  }

  /// - Parameter days: `nil` while expiry is far away.
  mutating func update(certificateDaysLeft days: Int?) { expiry.update(daysLeft: days) }

  /// A warning ends only well below its limit, so a clock near the limit does not fill the log.
  mutating func update(clockBehindMs: Int64) {
    let isWrong = clockBehindMs.magnitude >= (warnedOfClock ? 1_000 : 2_000)
    guard isWrong != warnedOfClock else { return }
    warnedOfClock = isWrong
    guard isWrong else { return logger.notice("this node's clock agrees with the validators'") }
    logger.warning(
      "this node's clock differs from the validators': check its time service (NTP)",
      metadata: ["behind in ms": "\(clockBehindMs)"])
  }

  mutating func update(bucket failures: (count: Int, last: StorageFault?)) {
    guard failures.count > bucketFailures, let last = failures.last else { return }
    bucketFailures = failures.count
    logger.warning(
      "the archive's bucket failed",
      metadata: ["failures": "\(failures.count)", "reason": "\(LedgerFault.storage(last))"])
  }

  mutating func update(otherVersions: [String]) {
    guard otherVersions != warnedVersions else { return }
    warnedVersions = otherVersions
    if otherVersions.isEmpty {
      logger.notice("all linked nodes run this version")
    } else {
      logger.warning(
        "mixed network: linked nodes run another version",
        metadata: ["own": "\(Node.version)", "others": "\(otherVersions.joined(separator: ", "))"])
    }
  }
}

extension LedgerService {
  /// Whole days until the certificate expires, below 0 once it has; `nil` while that is far away.
  var certificateDaysLeft: Int? {
    ExpiryWarning.daysLeft(until: watch.configuration.certificateExpiry, nowMs: clock())
  }

  /// Each linked peer whose program differs from this one: name, version and known rules.
  var otherVersions: [String] {
    (watch.overview?.peers ?? []).compactMap { peer in
      guard let version = peer.version, let rules = peer.status?.rulesKnown,
        (version, rules) != (Node.version, admission.rules.newestKnown)
      else { return nil }
      return "\(allowed.name(of: peer)) \(version)/\(rules)"
    }
  }
}

extension Overview.Peer {
  /// The version that the peer reports, or `unknown` if that is none: it is shown in many places.
  var version: String? {
    status.map { status in
      let bytes = status.version.utf8
      return 1...64 ~= bytes.count && bytes.allSatisfy(Self.versionBytes.contains)
        ? status.version : "unknown"
    }
  }

  private static let versionBytes = Set(
    "0123456789.+~-abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ".utf8)
}

extension Overview {
  /// Validators refuse a block whose time is this far ahead of theirs.
  private static let clockFaultMs: Int64 = 10_000

  /// Whether this node's clock is too wrong to serve by.
  var hasWrongClock: Bool {
    Self.isClockWrong(
      behindMs: clockBehindMs,
      othersAheadMs: peers.filter { !$0.name.isEmpty }.compactMap(\.clockAheadMs))
  }

  /// Most other validators must differ the same way. In a network that tolerates no fault, one bad
  /// clock would otherwise make every node unready.
  static func isClockWrong(behindMs: Int64, othersAheadMs: [Int64]) -> Bool {
    let differing = othersAheadMs.count { behindMs > 0 ? $0 >= clockFaultMs : $0 <= -clockFaultMs }
    return behindMs.magnitude >= clockFaultMs && 2 * differing > othersAheadMs.count
  }
}
