internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Wording
internal import Workflows

extension Rule {
  /// Leads a barred person's tags under the other index keys to the account (CL2).
  static let linkBar: Rule = Rule(
    name: "linkBar", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let account = job.assets.first else { return false }
      return try await context.session.lacksLinks(barred: account.key)
    },
    perform: { context, job in
      guard let account = job.assets.first else { return }
      try await context.session.link(barred: account.key)
    })
}

extension FlowContext {
  /// Tables and pages name an account by its tag, so they cannot make these links themselves.
  var linkingBars: Follower {
    follower("bar-links", of: [Accounts.name]) { events in
      guard try await session.mayLinkBars() else { return }
      let changed = events.filter { ["setStanding", "addTag"].contains($0.event.operation) }
      for account in changed.assets { try await follow(Job(.linkBar, [account])) }
    }
  }
}
