internal import BuiltinContracts
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wire
internal import Wording
internal import Workflows

extension Flow {
  /// Sends the province's filings (备案) to the national chain, and enters those that arrive.
  static let filings: Flow = Flow(name: "filings", rules: [.sendFiling, .adoptFiling]) { context in
    [context.sendingFilings, context.adoptingFilings]
  }
}

extension Rule {
  // Each try of either is an opening, so a person starts the next one.

  fileprivate static let sendFiling: Rule = Rule(
    name: "sendFiling", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let account = job.assets.first, let number = job.details["number"] else { return false }
      return try await context.unsentFilings(of: account.key).contains(number)
    },
    perform: { context, job in
      guard let account = job.assets.first, let number = job.details["number"] else { return }
      guard let hub = context.rules[.national] else {
        throw Objection("the desk has no partner 'national' to send filings to: POST /v1/rules")
      }
      try await context.session.send(
        filing: number, of: account.key, over: hub.channel, to: hub.member)
    })

  fileprivate static let adoptFiling: Rule = Rule(
    name: "adoptFiling", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let document = job.assets.first else { return false }
      return try await context.session.arrivedFiling(document) != nil
    },
    perform: { context, job in
      for document in job.assets { try await context.session.adoptFiling(document) }
    })
}

extension FlowContext {
  fileprivate func unsentFilings(of account: String) async throws -> [String] {
    try await session.unsentFilings(of: account, over: rules[.national]?.channel ?? "")
  }

  fileprivate var sendingFilings: Follower {
    follower("filings-out", of: [Accounts.name, PacketNamespace.sent]) { events in
      let changed = events.filter { ["setStanding", "endStanding"].contains($0.event.operation) }
      var accounts = try await session.visible(changed.assets).values.filter(\.hasFiling).map(
        \.asset.key)
      for packet in try await failedPackets(in: events) {
        if let account = try await session.account(ofFilingIn: packet) { accounts.append(account) }
      }
      for account in accounts {
        for number in try await unsentFilings(of: account) {
          try await follow(Job(.sendFiling, [Accounts.asset(account)], details: ["number": number]))
        }
      }
    }
  }

  fileprivate var adoptingFilings: Follower {
    follower("filings-in", of: [PacketNamespace.received]) { events in
      for (_, received) in try await arrivedPackets(in: events) {
        guard let (kind, document) = received.packet.passedDocument, kind == .filing else {
          continue
        }
        try await follow(Job(.adoptFiling, [document]))
      }
    }
  }
}

extension ProvenValue {
  /// Most changes of accounts are of other entries.
  fileprivate var hasFiling: Bool {
    let account = try? AccountState(strict: value, limit: Limits.valueBytes)
    return account?.standings.contains { $0.kind == .filing } ?? false
  }
}
