internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import Wording
internal import Workflows

extension Rule {
  /// Links a record to its person (归户). Each try opens it, so only a person repeats one.
  static let attribute: Rule = Rule(
    name: "attribute", role: .keeper, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      try await context.session.visible(job.assets).values.contains {
        context.attribution.unlinkedContent(of: $0) != nil
      }
    },
    perform: { context, job in
      let left = try await context.attribution.link(context.session.visible(job.assets).values).left
      if let first = left.first { throw Obstacle(first) }
    })
}

extension FlowContext {
  /// Events after which a record has a file that the member has not read.
  private static let newFiles: Set<String> = [
    "put", "putBlue", "putRed", "putDetail", "update", "receive", "addReader",
  ]

  fileprivate var attribution: Attribution {
    Attribution(session, parser: invoices, because: AuthorisationReason("attribute", by: "desk"))
  }

  /// Adopts and links the records of a page of events together.
  var attributing: Follower {
    follower("attribute", of: Attribution.kinds) { events in
      let assets = events.filter { Self.newFiles.contains($0.event.operation) }.assets
      let records = try await session.visible(assets).values
      let (count, left) = try await attribution.link(records)
      if count > 0 { logger.info("linked records to persons", metadata: ["count": "\(count)"]) }
      for record in left {
        try await leave(Job(.attribute, [record.record]), because: Obstacle(record))
      }
      let copies = records.filter { Rules.adoptable.contains($0.asset.namespace) }
      let reason = AuthorisationReason("adopt", by: "desk")
      for (record, fault) in try await session.adopt(copies, because: reason) {
        try await leave(Job(.adopt, [record]), because: Obstacle(fault: fault))
      }
    }
  }
}

extension Obstacle {
  fileprivate init(_ left: Attribution.WaitingRecord) {
    let isUnconfirmed = if case .unconfirmed = left.obstacle { true } else { false }
    self.init(
      isUnconfirmed ? "attribute.unconfirmed" : "attribute.no_person", status: 422, field: "record",
      value: left.record.key, remedy: "\(left.obstacle.words(for: left.record.namespace))")
  }
}
