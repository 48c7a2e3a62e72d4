internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
package import Workflows

// docs/spec/40-flows.md describes both flows.
extension Flow {
  static let ofApplications: [Flow] = [
    Flow(name: "applications", rules: [.application]) { context in
      [context.following(.application, of: Arrival.documents, where: Arrival.isApplication)]
    },
    Flow(name: "releases", rules: [.release]) { context in
      [context.following(.release, of: Arrival.notices, where: Arrival.isRequest)]
    },
  ]
}

extension Rule {
  /// Takes an application to an assessed claim.
  fileprivate static let application: Rule = Rule(
    name: "application", role: .clerk, retries: true, isAutomatic: { $0.runs("applications") },
    isDue: { context, job in
      guard let arrival = try await context.arrival(of: job) else { return false }
      return try await context.intake(at: arrival.position).isOpen(arrival)
    },
    perform: { context, job in
      guard let arrival = try await context.arrival(of: job) else { return }
      try await context.intake(at: arrival.position).take(arrival)
    }, decline: { try await $0.declineArrival($1) })

  /// Shares an invoice that another chain needs for an application.
  fileprivate static let release: Rule = Rule(
    name: "release", role: .clerk, retries: true, isAutomatic: { $0.runs("releases") },
    isDue: { context, job in
      guard let arrival = try await context.arrival(of: job) else { return false }
      return try await !context.session.hasDeclined(arrival)
    },
    perform: { context, job in
      guard let arrival = try await context.arrival(of: job) else { return }
      try await context.release(in: context.session).serve(arrival)
    }, decline: { try await $0.declineArrival($1) })
}

extension FlowContext {
  /// For so long after its beginning, a wait for a record is expected to end soon.
  private static let usualWaitMs: UInt64 = 30_000
  private static let publicationsMax: Int = 100_000

  fileprivate func release(in session: Session) -> InvoiceRelease {
    InvoiceRelease(
      in: session, parser: invoices, over: rules.neighbours, opensAccounts: rules.runs("attribute"))
  }

  /// - Parameter position: Publications from before it in the log are all considered.
  package func intake(at position: UInt64, in session: Session? = nil) -> ApplicationIntake {
    let hub = rules[.national].map { Crossing(over: $0.channel, to: $0.member) }
    return ApplicationIntake(release(in: session ?? self.session), hub: hub) {
      try await publications(upTo: position)
    }
  }

  fileprivate func arrival(of job: Job) async throws -> Arrival? {
    guard let asset = job.assets.first else { return nil }
    return try await session.arrival(asset)
  }

  /// Follows packets of one kind, and the records for which their jobs wait.
  fileprivate func following(
    _ rule: Rule, of namespace: String, where isOwn: @escaping @Sendable (AssetID) -> Bool
  ) -> Follower {
    follower(rule.name, of: [namespace, RecordKinds.invoice, Settlements.name]) { events in
      // A job's own share must not wake it: it would hide why the share before has failed.
      let assets = events.withoutOpenings.filter { $0.event.operation != "share" }.assets
      for packets in try await session.visible(assets.filter(isOwn)).values.chunks(of: jobsAtOnce) {
        var jobs: [Job] = []
        for packet in packets {
          guard let arrival = try await session.arrival(packet.asset) else { continue }
          jobs.append(Job(rule, [packet.asset], details: [Job.asker: arrival.senderName]))
        }
        for job in jobs { try await makeRoom(for: job) }
        try await follow(together: jobs)
      }
      let changed = Set(assets)
      let woken = todos.all.filter { todo in
        let awaited = todo.failure?.awaited ?? []
        return todo.job.rule == rule.name && awaited.contains(where: changed.contains)
      }
      try await follow(together: woken.map(\.job))
    }
  }

  private func follow(together jobs: [Job]) async throws {
    for jobs in jobs.chunks(of: jobsAtOnce) {
      try await withThrowingDiscardingTaskGroup { tasks in
        for job in jobs { tasks.addTask { try await self.follow(job) } }
      }
    }
  }

  /// A backlog fills a sender's share with jobs whose records are about to come. These are finished
  /// first, so that no application is declined for that.
  private func makeRoom(for job: Job) async throws {
    while todos.exceedsShare(job) {
      let waiting = todos.all.filter { todo in
        todo.job.rule == job.rule && todo.job.details == job.details
          && todo.failure?.code == ApplicationCause.waiting.name
      }
      guard let newest = waiting.last, clock.nowMs() < newest.sinceMs + Self.usualWaitMs else {
        return
      }
      try await follow(together: waiting.prefix(4 * jobsAtOnce).map(\.job))
      try await clock.sleep(.milliseconds(100))
    }
  }

  /// The notice to the sender is the ledger's record that the packet needs no more work.
  fileprivate func declineArrival(_ job: Job) async throws {
    guard let arrival = try await arrival(of: job) else { return }
    let isFlood = todos.exceedsShare(job)
    do {
      try await session.tell(
        isFlood ? ApplicationCause.tooMany : ApplicationCause.declined, to: arrival)
    } catch let fault as LedgerClientFault
      where fault.isOfOneJob && fault.refusalCode != "relay.window_full"
    {
      logger.warning(
        "the sender of a declined packet cannot be told",
        metadata: ["for": "\(job.records)", "reason": "\(fault)"])
    }
  }

  /// The catalogues and policies in force, with all that were published before a position.
  private func publications(upTo position: UInt64) async throws -> [AssetID] {
    try await find(including: position) { finder in
      func keys(where column: String, isAmong texts: [String]) async throws -> [String] {
        let found = try await finder.keys(
          of: Publications.name, where: column, isAmong: texts, limit: Self.publicationsMax)
        return texts.flatMap { found[$0] ?? [] }
      }
      let inForce = Set(try await keys(where: "status", isAmong: ["IN_FORCE"]))
      return try await keys(where: "sort", isAmong: ["CATALOGUE", "POLICY", "CODES"])
        .filter(inForce.contains).map(Publications.asset)
    }
  }
}
