internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Projection
internal import Wording
internal import Workflows

extension Rule {
  /// A pair that differs (票实核对). The contract compares; performing this has it compare again.
  static let compare: Rule = Rule(
    name: "compare", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { desk, job in try await desk.difference(of: job) != nil },
    perform: { desk, job in
      guard let record = job.assets.first else { return }
      if record.namespace == Settlements.name {
        try await desk.session.submit(desk.session.reserve(settlement: record.key, invoice: ""))
      }
      if let problem = try await desk.difference(of: job) { throw problem }
    })
}

extension Desk {
  /// Has copies of settlements compared, and keeps one to-do for each pair that differs. The
  /// contract compares the chain's own settlements as the second record of a pair arrives.
  var comparing: Follower {
    follower("compare", of: [Settlements.name, InvoiceContract.name]) { [self] events in
      let arrived = events.filter { ["receive", "putBlue"].contains($0.event.operation) }.assets
      try await session.compareCopies(among: visible(arrived + copies(naming: arrived)).values)
      let changed = events.withoutOpenings.filter {
        $0.event.asset.namespace == Settlements.name || $0.event.operation == "compareCopy"
      }
      for value in try await visible(changed.assets).values {
        let job = Job(.compare, [value.asset])
        if let problem = value.difference {
          try await leave(job, because: problem)
        } else {
          try await todos.remove(job)
        }
      }
    }
  }

  /// The settlements that name these invoices. The projection only suggests them.
  private func copies(naming records: [AssetID]) async throws -> [AssetID] {
    let invoices = records.filter { $0.namespace == InvoiceContract.name }.map(\.key)
    guard !invoices.isEmpty else { return [] }
    return try await projection.reading {
      try $0.keys(Settlements.name, where: "invoice", isAmong: invoices, limit: 4)
    }.values.joined().map(Settlements.asset)
  }

  fileprivate func difference(of job: Job) async throws -> Problem? {
    try await visible(job.assets).values.first?.difference
  }
}

extension ProvenValue {
  /// The difference of a settlement of this chain, or of an invoice from another chain's.
  fileprivate var difference: Problem? {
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
    return Problem(
      "compare.differs", status: 409, field: "record", value: asset.key, remedy: "\(remedy)")
  }
}

extension Kind {
  static let pairsSchema: JSON = .shape(["agree": .whole, "differ": .whole, "notCompared": .whole])
}

extension [ProvenValue] {
  /// How many of these invoices or settlements agree, differ, or are not compared.
  var pairs: JSON {
    let counts = ComparisonCounts(compactMap(\.comparison))
    return [
      "agree": .number(counts.agree), "differ": .number(counts.differ),
      "notCompared": .number(counts.notCompared),
    ]
  }
}
