internal import BuiltinContracts
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Flow {
  /// Answers other chains' queries for catalogues, policies and vouchers.
  static let queries: Flow = Flow(name: "queries", rules: [.answerQuery]) { context in
    [
      context.follower("queries", of: PacketNamespace.both) { events in
        let asked = try await context.arrivedPackets(in: events).filter {
          RecordQuery(messageType: $1.packet.messageType) != nil
        }
        let unanswered = try await context.failedPackets(in: events).compactMap(
          RecordQuery.answered)
        for query in asked.map(\.0) + unanswered {
          try await context.follow(Job(.answerQuery, [query]))
        }
      }
    ]
  }
}

extension Rule {
  fileprivate static let answerQuery: Rule = Rule(
    name: "answerQuery", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let query = job.assets.first else { return false }
      return try await context.session.isOpenQuery(query)
    },
    perform: { context, job in
      for query in job.assets { try await context.session.answerQuery(query) }
    })
}
