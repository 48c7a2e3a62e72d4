internal import Flows
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import Synchronization
internal import Wording
internal import Workflows

/// A post's latest findings about the conditions of its work.
struct Findings {
  /// Those that are not met.
  var unmet: [Condition] = []
  /// When the member's validity ends, in milliseconds since 1970.
  var validUntilMs: UInt64?
  /// When each batch was ordered that its bank has not answered.
  var orderedMs: [String: UInt64] = [:]
  /// When the certificate of the patients' page expires, in seconds since 1970.
  var pageExpiry: Int?
}

extension Desk {
  /// Checks the member's key, roles and partners, until the task is cancelled.
  func watchConditions() async {
    while !Task.isCancelled {
      let isSettled = (try? await checkConditions()) ?? false
      for _ in 0..<(isSettled ? 10 : 1) {
        guard (try? await Task.sleep(for: .seconds(3))) != nil else { return }
        // The standby may have the key that has replaced this one, and should take over soon.
        guard lease.isHeld, logins.hasStandby else { continue }
        if (try? await followersSession.keyCondition().0.isMet) == false { break }
      }
    }
  }

  /// A load balancer asks without logging in. The lines after the first of a ready desk say what
  /// else needs attention.
  var readinessResponse: WebResponse {
    let obstacles = obstacles
    let lines = obstacles.isEmpty ? ["ok"] + warnings : obstacles
    var response = WebResponse(
      contentType: "text/plain; charset=utf-8", Array(lines.map { $0 + "\n" }.joined().utf8))
    response.status = obstacles.isEmpty ? 200 : 503
    return response
  }

  private var warnings: [String] {
    let stopped = allPosts.flatMap { post in
      post.followers.all.filter { $0.value.isStuck(at: .now) }.keys.sorted().map {
        "\($0) of \(post.identity.member) does not follow the ledger: see the desk's log"
      }
    }
    let locked = "the logins are locked since a restore: two managers must confirm the staff list"
    let expiries = [listener.withLock { $0?.certificateExpiry }, findings.withLock(\.pageExpiry)]
    let certificates = expiries.compactMap { ExpiryWarning.daysLeft(until: $0, nowMs: nowMs()) }
      .map { "a certificate has \($0) days left: replace it and send SIGHUP" }
    return ledger.nodeWarnings + stopped + certificates + (logins.hold == nil ? [] : [locked])
  }

  /// - Returns: Whether nothing is left that the next check should soon see done.
  private func checkConditions() async throws -> Bool {
    let session = followersSession
    let unmet = try await session.conditions(of: rules.current).filter { !$0.isMet }
    let before = findings.withLock { findings in
      defer { findings.unmet = unmet }
      return findings.unmet.map { "\($0.words)" }
    }
    for condition in unmet where !before.contains("\(condition.words)") {
      logger.warning("a condition is not met", metadata: ["reason": "\(condition.words)"])
    }
    guard !unmet.contains(where: \.isOfKey) else { return false }
    let member = try await session.member()
    findings.withLock { $0.validUntilMs = member.validUntilMs == 0 ? nil : member.validUntilMs }
    return try await checkOrders(as: member)
  }
}
