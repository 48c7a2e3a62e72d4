internal import BuiltinContracts
internal import Clocks
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wording
package import Workflows

extension Rule {
  /// A settlement whose reservation has not reached its invoice's origin. Z13
  static let reserveShare: Rule = Rule(
    name: "reserveShare", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in
      if try await !context.waits(of: job.assets).isEmpty { return true }
      let due = try await context.reservations(of: job.assets)
      // Without the flow or its partner, the desk cannot tell whether a failed packet is still due.
      if due.isEmpty, let failure = context.todos[job.id]?.failure,
        failure.code != "compare.not_reserved"
      {
        try context.rules.checkRuns("sync")
        if context.toFinance == nil { throw Obstacle.turnedOff("partners", "finance") }
      }
      return due.contains(where: \.isStuck)
    },
    perform: { context, job in try await context.retryReservation(job, insists: false) },
    insist: { context, job in try await context.retryReservation(job, insists: true) })
}

extension FlowContext {
  /// How long an origin has to answer before its settlement is a to-do.
  private static let originsTimeMs: UInt64 = 15_000

  static let reservationStates: String = SettlementContract.reservation(of: "").namespace

  /// The ways to the partners, finance first.
  package var waysToPartners: [Crossing] {
    let partners = (rules.partners ?? [:]).sorted { $0.key < $1.key }.map(\.value)
    return ([rules[.finance]].compactMap(\.self) + partners).map {
      Crossing(over: $0.channel, to: $0.member, for: "同步")
    }
  }

  /// The packets that the settlements among these assets need.
  func reservations(of assets: [AssetID]) async throws -> [DueReservation] {
    guard rules.runs("sync") else { return [] }
    var seen: Set<String> = []
    let names = assets.filter { [Settlements.name, Self.reservationStates].contains($0.namespace) }
      .map(\.key).filter { seen.insert($0).inserted }
    return try await session.dueReservations(of: names, over: waysToPartners)
  }

  /// Sends the reservations that have not failed before. The others are to-dos.
  func reserveShares(of assets: [AssetID]) async throws {
    let due = try await reservations(of: assets)
    if !assets.isEmpty { try await session.route(over: waysToPartners) }
    for channel in Set(due.map(\.channel)).sorted() {
      let new = due.filter { $0.channel == channel && $0.failure == nil }
      let refusals = try await session.send(new.compactMap(\.plan), over: channel)
      // A settlement that changed meanwhile has a further event.
      for case (let share, let fault?) in zip(new, refusals)
      where fault.refusalCode != "message.no_decision" {
        try await leave(share.retry, because: Obstacle(fault: fault))
      }
    }
    for share in due where share.isRefused || share.isStuck {
      guard let fault = share.failure else { continue }
      try await leave(share.isRefused ? share.review : share.retry, because: Obstacle(fault: fault))
    }
  }

  /// Keeps one to-do for each settlement whose origin does not answer in time.
  var awaitingOrigins: Follower {
    follower("compare-origins", of: [Settlements.name]) { events in
      guard try await ledger.standing().settings.has(.originReservations) else { return }
      let changed = events.withoutOpenings.assets
      var waits = try await waits(of: changed)
      let end = min(events.last?.event.timeMs ?? 0, clock.nowMs()) + Self.originsTimeMs
      while !waits.isEmpty, clock.nowMs() < end {
        try await clock.sleep(.seconds(3))
        waits = try await self.waits(of: changed.filter { waits[$0] != nil })
      }
      for settlement in changed {
        let job = Job(.reserveShare, [settlement])
        if let obstacle = waits[settlement] {
          try await leave(job, because: obstacle)
        } else if todos[job.id] != nil {
          try await follow(job)
        }
      }
    }
  }

  fileprivate func waits(of settlements: [AssetID]) async throws -> [AssetID: Obstacle] {
    var waits: [AssetID: Obstacle] = [:]
    for value in try await session.visible(settlements).values {
      let state = BuiltinContracts.record(value.value, in: Settlements.name) as? SettlementState
      guard let words = state?.wait(named: value.asset.key) else { continue }
      waits[value.asset] = Obstacle(
        "compare.not_reserved", status: 409, field: "record", value: value.asset.key,
        remedy: "\(words)")
    }
    return waits
  }

  fileprivate func retryReservation(_ job: Job, insists: Bool) async throws {
    if let share = try await reservations(of: job.assets).first {
      if let plan = share.plan, insists || !share.isRefused && !share.isTooSoon {
        try await session.submit(plan)
      }
      if share.isStuck, let fault = share.failure { throw fault }
    }
    if let obstacle = try await waits(of: job.assets).values.first { throw obstacle }
  }
}

extension DueReservation {
  fileprivate var retry: Job { Job(.reserveShare, [Settlements.asset(settlement)]) }

  fileprivate var review: Job {
    let invoices = invoice.isEmpty ? [] : [AssetID(namespace: InvoiceContract.name, key: invoice)]
    return Job(.sync, invoices + [Settlements.asset(settlement)])
  }
}
