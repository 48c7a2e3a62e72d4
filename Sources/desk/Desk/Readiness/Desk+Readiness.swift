internal import Flows
internal import LedgerClient
internal import Logging
internal import Synchronization
internal import Wording
internal import Workflows

// One condition decides `/readyz` and the lease: each post has a node, can write and can sign.
extension Desk {
  private static let leaseLane: ThreadLane = ThreadLane("lease", threads: 1)

  /// Why the desk should get no requests, and leave the flows to a standby. It waits for nothing.
  var obstacles: [String] {
    Need.allCases.flatMap(obstacles(to:)) + (isLogBlocked ? [Self.logIsBlocked] : [])
  }

  func obstacles(to need: Need) -> [String] {
    if let failure = probes[need]?.failure { return [need.obstacle(for: failure)] }
    switch need {
    case .node: return Set(allPosts.compactMap(\.ledger.outage)).sorted()
    case .key:
      return allPosts.flatMap { $0.findings.withLock(\.unmet) }.filter(\.isOfKey)
        .map { "\($0.words)" }
    case .database, .disk:
      let isUnread = !logins.isCurrent && need == (state.isShared ? .database : .disk)
      return isUnread ? ["the desk cannot read its staff list: see the desk's log"] : []
    }
  }

  /// Probes what the desk needs, and holds the lease while it is ready, until it is cancelled.
  func watchReadiness() async {
    await withDiscardingTaskGroup { tasks in
      for (need, probe) in probes {
        let checks = allPosts.map { post -> Probe.Check in
          (post.identity.member, { try need.check(at: post) })
        }
        // Posts share a disk and a database, and a commit is dear. Each has its own key.
        let rounds = need == .key ? [checks] : checks.map { [$0] }
        tasks.addTask { await probe.run(rounds) }
      }
      var logged: [Need] = []
      repeat {
        let lacking = Need.allCases.filter { !obstacles(to: $0).isEmpty }
        if lacking != logged { logReadiness() }
        logged = lacking
        if state.isShared { await tendLease(isReady: lacking.isEmpty && !isLogBlocked) }
      } while (try? await Task.sleep(for: .seconds(1))) != nil
    }
  }

  /// The last work before the desk ends.
  func releaseLease() async {
    guard state.isShared else { return }
    try? await Self.leaseLane.run(within: .seconds(3), lease.release)
  }

  private func tendLease(isReady: Bool) async {
    // A node waits for its lost links before it reports them, so it has had its grace.
    let isCertain = allPosts.contains(where: \.ledger.isOutageCertain)
    // A slower renewal goes on, and counts in a later turn. The database's probe reports failures.
    try? await Self.leaseLane.run(within: .seconds(1)) { [lease] in
      try lease.renew(isReady: isReady, hasGrace: !isCertain)
    }
    guard lease.settle() else { return }
    logger.notice(lease.isHeld ? "this desk runs the flows" : "this desk has stopped its flows")
    for post in allPosts { post.watch.endRun() }
  }

  private func logReadiness() {
    let reasons = obstacles + probes.values.compactMap(\.failure?.error).map { "\($0)" }
    guard !reasons.isEmpty else { return logger.notice("the desk is ready again") }
    logger.warning(
      "the desk is not ready", metadata: ["reason": "\(reasons.joined(separator: "; "))"])
  }
}
