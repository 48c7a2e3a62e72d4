internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Flow {
  static let ofPayments: [Flow] = [
    Flow(name: Rule.postings.name, rules: [.postings, .corrections]) {
      [$0.postingClaims, $0.correcting, $0.followingBankWords]
    },
    Flow(name: Rule.batches.name, rules: [.batches]) { [$0.carryingBatches] },
    Flow(name: Rule.results.name, rules: [.results]) { context in
      let rules = context.rules
      return Partner.allCases.filter { rules[$0] != nil }.map(context.sharingResults)
    },
  ]
}

extension Rule {
  /// Posts a decided claim and completes its approval, or revokes the postings of one that changed.
  fileprivate static let postings: Rule = Rule(
    name: "postings", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in
      guard try await context.claim(of: job).isDue() else { return false }
      try context.rules.checkRuns(job.rule)
      return true
    },
    perform: { context, job in try await context.claim(of: job).advance() },
    decline: { _, job in
      throw Obstacle(
        "desk.claim_waits", status: 409, field: "claim", value: job.key,
        remedy: "nothing else would show that it waits: remove the cause, or have a reviewer "
          + "return or refuse the claim")
    },
    insist: { context, job in try await context.claim(of: job).advance(insists: true) })

  /// Accepts a complete batch, and frees the claims of one that has ended.
  fileprivate static let batches: Rule = Rule(
    name: "batches", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let batch = try await context.batch(of: job), context.session.needsCarrying(batch)
      else { return false }
      try context.rules.checkRuns(job.rule)
      return true
    },
    perform: { context, job in
      guard let batch = try await context.batch(of: job) else { return }
      try await context.session.carry(batch: job.key, batch)
    })

  /// Tells one partner the results of a batch.
  fileprivate static let results: Rule = Rule(
    name: "results", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in
      guard try await context.batch(of: job)?.head.hasOrigin == false else { return false }
      try context.rules.checkRuns(job.rule)
      _ = try context.results(of: job)
      return true
    },
    perform: { context, job in try await context.results(of: job).send() },
    insist: { context, job in try await context.results(of: job).send(insists: true) })
}

extension FlowContext {
  /// The newest reviewed claims, among which those of a replaced printout are looked for.
  private static let reviewedMax: Int = 4_096

  /// Follows decisions and their ends, and the origins' answers to postings.
  fileprivate var postingClaims: Follower {
    let steps: Set = [
      "decide", "namePayee", "return", "refuse", "withdraw", "annulReview", Annulment.method,
      "overpaid", "recovery", "checkDebt",
    ]
    let sent = PacketNamespace.sent
    let ways: Set = [InvoiceContract.paperEntries, Channel.asset("").namespace]
    return follower(Rule.postings.name, of: ways.union([Claims.name, sent])) { events in
      let changed = events.filter {
        $0.event.asset.namespace == Claims.name && steps.contains($0.event.operation)
      }
      let settled = events.filter {
        $0.event.asset.namespace == sent && $0.event.operation != "send"
      }
      var answered: [AssetID] = []
      for packet in try await session.visible(settled.assets).values.map(\.value) {
        answered += [DecidedClaim.claim(ofPacket: packet)].compactMap(\.self)
        answered += try await DecidedClaim.claims(ofPaperIn: packet, in: session) {
          try await find(including: settled.last?.position ?? 0) {
            try await $0.keys(
              of: Claims.name, where: "status", isAmong: ["REVIEWED"], limit: Self.reviewedMax)
          }.values.flatMap(\.self)
        }
      }
      // A bill's status, or a channel's new type, may let a waiting paper go on.
      let mayGoOn = events.map(\.event).contains {
        $0.asset.namespace == InvoiceContract.paperEntries
          ? $0.operation == "receive" : ways.contains($0.asset.namespace)
      }
      answered += todos.all.filter {
        mayGoOn && $0.job.rule == Rule.postings.name
          && $0.failure?.code == InvoiceContract.paperWaits.name
      }.flatMap(\.job.assets)
      var seen: Set<AssetID> = []
      for claim in changed.assets + answered where seen.insert(claim).inserted {
        try await follow(Job(.postings, [claim]))
      }
    }
  }

  fileprivate var carryingBatches: Follower {
    follower(Rule.batches.name, of: [Funds.name]) { events in
      let changed = events.filter { ["add", "return", "revoke"].contains($0.event.operation) }
      for batch in changed.assets { try await follow(Job(.batches, [batch])) }
    }
  }

  /// Follows the bank's answers, and results that were not delivered. Each partner has its own
  /// position, so one that is named later learns the earlier results.
  fileprivate func sharingResults(with partner: Partner) -> Follower {
    let sent = PacketNamespace.sent
    let details = [Job.partner: partner.rawValue]
    return follower("results-\(partner)", of: [Funds.name, sent]) { events in
      let answered = events.filter { ["order", "report", "correct"].contains($0.event.operation) }
      let settled = events.filter {
        $0.event.asset.namespace == sent && $0.event.operation != "send"
      }
      let lost = try await session.visible(
        settled.filter { $0.event.operation == "compensate" }.assets
      )
      .values.compactMap { PaymentResults.batch(ofLost: $0.value, by: identity.member) }
      // A large batch fills the channel's window, and each settled packet makes room.
      let held = todos.all.filter {
        !settled.isEmpty && $0.job.rule == Rule.results.name && $0.job.details == details
          && $0.failure?.code == "relay.window_full"
      }
      var seen: Set<AssetID> = []
      for batch in answered.assets + lost + held.flatMap(\.job.assets)
      where batch.namespace == Funds.name && seen.insert(batch).inserted {
        try await follow(Job(.results, [batch], details: details))
      }
    }
  }

  fileprivate func claim(of job: Job) -> DecidedClaim {
    DecidedClaim(job.key, in: session, over: waysToPartners)
  }

  fileprivate func batch(of job: Job) async throws -> FundState? {
    try await ledger.record(Funds.asset(job.key)).record as? FundState
  }

  /// - Throws: If the rules do not name the job's partner.
  fileprivate func results(of job: Job) throws(Obstacle) -> PaymentResults {
    guard let name = job.details[Job.partner], let reader = ResultReader(rawValue: name),
      let crossing = Partner(rawValue: name).flatMap(way)
    else { throw .turnedOff("partners", job.details[Job.partner] ?? "") }
    return PaymentResults(
      of: job.key, for: reader, over: crossing, hub: way(to: .national), in: session)
  }

  private func way(to partner: Partner) -> Crossing? {
    rules[partner].map { Crossing(over: $0.channel, to: $0.member) }
  }
}

extension Job {
  fileprivate static let partner: String = "partner"

  /// The name of its claim or batch.
  fileprivate var key: String { assets.first?.key ?? "" }
}
