internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// The details of jobs about a settlement's upload or posting; the others are about grants.
  fileprivate static let settlement: String = "settlement"
  fileprivate static let posting: String = "posting"

  /// A packet that the finance chain needs, and refused (F05 to F07). Performing it sends it again.
  static let sync: Rule = Rule(
    name: "sync", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in try await !context.steps(of: job).isEmpty },
    perform: { context, job in
      for step in try await context.steps(of: job) {
        guard let plan = step.plan else { throw step.failure ?? CancellationError() }
        try await context.session.submit(plan)
      }
    })
}

extension FlowContext {
  /// The way to the finance partner; `nil` if the rules name none.
  var toFinance: Crossing? {
    rules[.finance].map { partner in
      var crossing = Crossing(over: partner.channel, to: partner.member)
      crossing.timeoutSeconds = .max
      crossing.fitsChannel = true
      crossing.purpose = "同步"
      return crossing
    }
  }

  /// Without a partner they wait, so that naming one later loses nothing.
  var syncing: [Follower] {
    guard let crossing = toFinance, let channel = rules[.finance]?.channel else {
      return []
    }
    let namespaces: Set = [Settlements.name, SettledShare.uploads, Self.reservationStates]
    let uploads = follower("sync-settlements", of: namespaces) { events in
      let changed = events.withoutOpenings.filter { $0.event.operation != "send" }
      try await reserveShares(of: changed.assets)
      let shares = try await session.visible(changed.assets).values.compactMap(SettledShare.init)
      let steps = try await session.uploadSteps(for: shares, over: crossing)
      try await take(steps.map { (Job(uploading: $0), $1) }, over: channel)
      let invoices = Set(shares.map(\.invoice)).subtracting([""]).sorted()
      try await postShares(
        of: invoices.map { AssetID(namespace: InvoiceContract.name, key: $0) }, over: crossing)
    }
    let grants = follower("sync-grants", of: [InvoiceContract.name]) { events in
      let changed = events.filter {
        ["addReader", "removeReader", "compensate"].contains($0.event.operation)
      }
      for invoice in changed.assets {
        let job = Job(.sync, [invoice])
        try await take(steps(of: job).map { (job, $0) }, over: channel)
      }
      let used = events.filter {
        ["unsettle", "reverse", "acknowledge", "compensate"].contains($0.event.operation)
      }
      try await postShares(of: used.assets, over: crossing)
    }
    return [uploads, grants]
  }

  private func postShares(of invoices: [AssetID], over crossing: Crossing) async throws {
    let steps = try await session.postingSteps(forSharesOf: invoices, over: crossing)
    try await take(
      steps.map { (Job(.sync, [$0], details: [Rule.posting: "true"]), $1) }, over: crossing.channel)
  }

  fileprivate func steps(of job: Job) async throws -> [SyncStep] {
    guard let crossing = toFinance else { throw Obstacle.turnedOff("partners", "finance") }
    if job.assets.last?.namespace == Settlements.name {
      try rules.checkRuns("sync")
      return try await reservations(of: job.assets).map(\.step)
    }
    guard let value = try await session.visible(job.assets).values.first,
      try ledger.invoiceState(value.value).head.origin.channel == rules[.finance]?.channel
    else { return [] }
    if job.details[Rule.posting] != nil {
      return try await session.postingSteps(forSharesOf: job.assets, over: crossing).map(\.step)
    }
    guard let number = job.details[Rule.settlement] else {
      return try await session.grantSteps(for: value.asset, over: crossing)
    }
    let share = SettledShare(number: number, invoice: value.asset.key)
    return try await session.uploadSteps(for: [share], over: crossing).map(\.step)
  }

  /// Sends the packets that have not failed before. The others are to-dos.
  private func take(_ steps: [(job: Job, step: SyncStep)], over channel: String) async throws {
    let due = steps.filter { $0.step.failure == nil }
    let refusals = try await session.send(due.compactMap(\.step.plan), over: channel)
    let failures = steps.map { ($0.job, $0.step.failure) } + zip(due.map(\.job), refusals)
    for case (let job, let fault?) in failures {
      try await leave(job, because: Obstacle(fault: fault))
    }
  }
}

extension Job {
  fileprivate init(uploading share: SettledShare) {
    self.init(
      .sync, [AssetID(namespace: InvoiceContract.name, key: share.invoice)],
      details: [Rule.settlement: share.number])
  }
}
