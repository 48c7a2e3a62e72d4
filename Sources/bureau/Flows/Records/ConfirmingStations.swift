internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A station waits for the second person who confirms its region. The job ends with that.
  static let confirmStation: Rule = Rule(
    name: "confirmStation", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { _, _ in true }, perform: { _, _ in })
}

extension FlowContext {
  /// Keeps one to-do for each such station.
  var confirmingStations: Follower {
    follower("stations", of: [Accounts.name]) { events in
      let accounts = events.filter(\.event.changesStation).assets
      let causes = try await session.each(of: accounts) { try await $0.unconfirmedStation(in: $1) }
      for (account, cause) in zip(accounts, causes) {
        let job = Job(.confirmStation, [account])
        if let cause {
          try await leave(job, because: Obstacle(fault: cause))
        } else {
          try await todos.remove(job)
        }
      }
    }
  }
}
