internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wording
internal import Workflows

extension Rule {
  /// A pair that differs (票实核对). The contract compares; performing this has it compare again.
  static let compare: Rule = Rule(
    name: "compare", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { context, job in try await context.difference(of: job) != nil },
    perform: { context, job in
      guard let record = job.assets.first else { return }
      if record.namespace == Settlements.name {
        try await context.session.submit(
          context.session.reserve(settlement: record.key, invoice: ""))
      }
      if let obstacle = try await context.difference(of: job) { throw obstacle }
    })
}

extension FlowContext {
  /// The detail of a job about a settlement whose invoice a person must name.
  private static let unnamed: String = "unnamed"

  /// Has copies of settlements compared, and keeps one to-do for each pair that differs. The
  /// contract compares the chain's own settlements as the second record of a pair arrives.
  var comparing: Follower {
    follower("compare", of: [Settlements.name, InvoiceContract.name]) { events in
      let arrived = events.filter {
        ["receive", "putBlue", "reverse"].contains($0.event.operation)
      }
      let naming = try await copies(naming: arrived)
      let records = try await session.visible(arrived.assets + naming).values
      try await session.compareCopies(among: records)
      try await session.compareReversed(among: records, naming: naming)
      let freed = Set(
        events.filter {
          $0.event.asset.namespace == InvoiceContract.name && $0.event.sequence > 0
            && ["receive", "unpost", "join"].contains($0.event.operation)
        }.assets)
      let unread = try await session.visible(Array(freed.subtracting(arrived.assets))).values
      try await compareLimitedClaims(on: records.filter { freed.contains($0.asset) } + unread)
      let changed = events.withoutOpenings.filter {
        $0.event.asset.namespace == Settlements.name || $0.event.operation == "compareCopy"
      }
      let values = try await session.visible(changed.assets).values
      try await session.updateDebts(after: values)
      for value in values {
        let job = Job(.compare, [value.asset])
        if let obstacle = value.difference {
          try await leave(job, because: obstacle)
        } else {
          try await todos.remove(job)
        }
      }
      let funded = events.filter {
        $0.event.asset.namespace == InvoiceContract.name
          && ["link", "unsettle", "stateFunds"].contains($0.event.operation)
      }
      try await session.checkClaims(on: funded.assets)
      let attributed = events.filter {
        ["put", "putBlue", "adopt", "attribute", "confirmPayer", "reverse", "confirmDecision"]
          .contains($0.event.operation)
      }
      for pair in try await session.linkCertain(session.likelyPairs(among: attributed.assets)) {
        let job = Job(.compare, [Settlements.asset(pair.name)], details: [Self.unnamed: "true"])
        try await leave(job, because: pair.obstacle)
      }
    }
  }

  /// The settlements that name the invoices of these events. The finder only suggests them.
  private func copies(naming events: LogEvents) async throws -> [AssetID] {
    let own = events.filter { $0.event.asset.namespace == InvoiceContract.name }
    guard let last = own.last else { return [] }
    let invoices = own.assets.map(\.key)
    let found = try await find(including: last.position) {
      try await $0.keys(of: Settlements.name, where: "invoice", isAmong: invoices, limit: 4)
    }
    return invoices.flatMap { found[$0] ?? [] }.map(Settlements.asset)
  }

  fileprivate func difference(of job: Job) async throws -> Obstacle? {
    guard job.details[Self.unnamed] == nil else {
      return try await session.likelyPairs(among: job.assets).first?.obstacle
    }
    return try await session.visible(job.assets).values.first?.difference
  }
}

extension LikelyPair {
  fileprivate var obstacle: Obstacle {
    Obstacle("compare.unnamed", status: 409, field: "record", value: name, remedy: "\(words)")
  }
}

extension ProvenValue {
  /// The difference of a settlement of this chain, or of an invoice from another chain's.
  fileprivate var difference: Obstacle? {
    let remedy: Words
    switch BuiltinContracts.record(value, in: asset.namespace) {
    case let settlement as SettlementState:
      guard settlement.isInForce, let words = settlement.difference(named: asset.key) else {
        return nil
      }
      remedy = "\(words): correct one of them, or use 'yilian settlement decide'"
    case let invoice as InvoiceState:
      guard invoice.status == .recorded, let words = invoice.copyLink.words(asset.key) else {
        return nil
      }
      remedy = "\(words): ask the region that settled it to correct one of them"
    default: return nil
    }
    return Obstacle(
      "compare.differs", status: 409, field: "record", value: asset.key, remedy: "\(remedy)")
  }
}
