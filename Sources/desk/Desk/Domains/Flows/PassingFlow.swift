internal import BuiltinContracts
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Flow {
  /// At a hub: a document for another chain that the router does not pass on becomes a to-do.
  static let passing: Flow = Flow(name: "passing", rules: [.passDocument]) { desk in
    [
      desk.follower("passing", of: Set(Packets.both.map(\.namespace))) { events in
        let arrived = try await desk.arrivedPackets(in: events).compactMap(
          \.1.packet.passedDocument)
        let refused = try await desk.failedPackets(in: events).compactMap(\.passedDocument)
        let end = ContinuousClock.now + routersTime
        for (_, document) in arrived + refused {
          while .now < end, try await desk.session.obstacle(ofPassing: document) != nil {
            try await Task.sleep(for: .seconds(1))
          }
          try await desk.follow(Job(.passDocument, [document]))
        }
      }
    ]
  }

  /// How long the router has before a document counts as stuck.
  private static let routersTime: Duration = .seconds(5)
}

extension Rule {
  /// The router does the work, so a try only names the obstacle.
  fileprivate static let passDocument: Rule = Rule(
    name: "passDocument", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { desk, job in
      guard let document = job.assets.first else { return false }
      return try await desk.session.obstacle(ofPassing: document) != nil
    },
    perform: { desk, job in
      for document in job.assets {
        if let obstacle = try await desk.session.obstacle(ofPassing: document) {
          throw Objection(obstacle)
        }
      }
    })
}
