internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Projection
internal import Workflows

// docs/guides/applications.md describes both flows.
extension Flow {
  static let ofApplications: [Flow] = [
    Flow(name: "applications", rules: [.application]) { desk in
      [desk.following(.application, of: Arrival.documents, where: Arrival.isApplication)]
    },
    Flow(name: "releases", rules: [.release]) { desk in
      [desk.following(.release, of: Arrival.notices, where: Arrival.isRequest)]
    },
  ]
}

extension Rule {
  /// Takes an application to an assessed claim.
  fileprivate static let application: Rule = Rule(
    name: "application", role: .clerk, retries: true, isAutomatic: { $0.runs("applications") },
    isDue: { desk, job in
      guard let arrival = try await desk.arrival(of: job) else { return false }
      return try await desk.intake(at: arrival.position).isOpen(arrival)
    },
    perform: { desk, job in
      guard let arrival = try await desk.arrival(of: job) else { return }
      try await desk.intake(at: arrival.position).take(arrival)
    }, decline: { try await $0.declineArrival($1) })

  /// Shares an invoice that another chain needs for an application.
  fileprivate static let release: Rule = Rule(
    name: "release", role: .clerk, retries: true, isAutomatic: { $0.runs("releases") },
    isDue: { desk, job in
      guard let arrival = try await desk.arrival(of: job) else { return false }
      return try await !desk.session.hasDeclined(arrival)
    },
    perform: { desk, job in
      guard let arrival = try await desk.arrival(of: job) else { return }
      try await desk.release(in: desk.session).serve(arrival)
    }, decline: { try await $0.declineArrival($1) })
}

extension Desk {
  /// Jobs that are done side by side, so that their calls share blocks.
  private static let arrivalsAtOnce: Int = 8
  /// For so long after its beginning, a wait for a record is expected to end soon.
  private static let usualWaitMs: UInt64 = 30_000
  private static let publicationsMax: Int = 100_000

  fileprivate func release(in session: Session) -> InvoiceRelease {
    InvoiceRelease(in: session, parser: invoices, over: rules.current.neighbours)
  }

  /// - Parameter position: Publications from before it in the log are all considered.
  func intake(at position: UInt64, in session: Session? = nil) -> ApplicationIntake {
    let hub = rules.current[.national].map { Crossing(over: $0.channel, to: $0.member) }
    return ApplicationIntake(release(in: session ?? self.session), hub: hub) { [self] in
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
    follower(rule.name, of: [namespace, RecordKinds.invoice, Settlements.name]) { [self] events in
      // A job's own share must not wake it: it would hide why the share before has failed.
      let assets = events.withoutOpenings.filter { $0.event.operation != "share" }.assets
      for packets in try await visible(assets.filter(isOwn)).values.chunks(of: Self.arrivalsAtOnce)
      {
        var jobs: [Job] = []
        for packet in packets {
          guard let arrival = try await session.arrival(packet.asset) else { continue }
          jobs.append(Job(rule, [packet.asset], details: [Job.asker: arrival.senderName]))
        }
        for job in jobs { try await makeRoom(for: job) }
        try await follow(together: jobs)
      }
      let changed = Set(assets.map { $0.key[...] })
      let woken = todos.all.filter { todo in
        let awaited = todo.failure?.value.split(separator: ", ") ?? []
        return todo.job.rule == rule.name && awaited.contains(where: changed.contains)
      }
      try await follow(together: woken.map(\.job))
    }
  }

  private func follow(together jobs: [Job]) async throws {
    for jobs in jobs.chunks(of: Self.arrivalsAtOnce) {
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
      guard let newest = waiting.last, nowMs() < newest.sinceMs + Self.usualWaitMs else { return }
      try await follow(together: waiting.prefix(4 * Self.arrivalsAtOnce).map(\.job))
      try await Task.sleep(for: .milliseconds(100))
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
    while try await projectionProgress().position <= position {
      try await Task.sleep(for: .milliseconds(50))
    }
    let hits = try await projection.reading { projection in
      try ["CATALOGUE", "POLICY"].flatMap { sort in
        let filters = [("sort", sort), ("status", "IN_FORCE")].map {
          Projection.Filter(column: $0, comparison: .equal, value: .text($1))
        }
        return try projection.search(
          Publications.name, filters: filters, text: nil, before: nil, limit: Self.publicationsMax)
      }
    }
    return hits.map { Publications.asset($0.key) }
  }
}
