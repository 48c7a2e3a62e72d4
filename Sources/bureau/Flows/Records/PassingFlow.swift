internal import BuiltinContracts
internal import Clocks
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Flow {
  /// At a hub: a document for another chain that the router does not pass on becomes a to-do.
  static let passing: Flow = Flow(name: "passing", rules: [.passDocument]) { context in
    [
      context.follower("passing", of: PacketNamespace.both) { events in
        let packets = try await context.arrivedPackets(in: events).map(\.received.packet)
        let routed = [
          SettlementContract.reservationType, InvoiceContract.paperType, InvoiceContract.reportType,
          InvoiceContract.billStatusType,
        ]
        if packets.map(\.messageType).contains(where: routed.contains) {
          try await context.session.route(over: context.waysToPartners)
        }
        let arrived = packets.compactMap(\.passedDocument)
        let refused = try await context.failedPackets(in: events).compactMap(\.passedDocument)
        let end = context.clock.steadyMs() + routersTimeMs
        for (_, document) in arrived + refused {
          while context.clock.steadyMs() < end,
            try await context.session.obstacle(ofPassing: document) != nil
          {
            try await context.clock.sleep(.seconds(1))
          }
          try await context.follow(Job(.passDocument, [document]))
        }
      }
    ]
  }

  /// How long the router has before a document counts as stuck.
  private static let routersTimeMs: UInt64 = 5_000
}

extension Rule {
  /// The router does the work, so a try only names the obstacle.
  fileprivate static let passDocument: Rule = Rule(
    name: "passDocument", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let document = job.assets.first else { return false }
      return try await context.session.obstacle(ofPassing: document) != nil
    },
    perform: { context, job in
      for document in job.assets {
        if let obstacle = try await context.session.obstacle(ofPassing: document) {
          throw Objection(obstacle)
        }
      }
    })
}
