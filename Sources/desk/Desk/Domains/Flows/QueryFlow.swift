internal import BuiltinContracts
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Flow {
  /// Answers other chains' queries for catalogues, policies and vouchers.
  static let queries: Flow = Flow(name: "queries", rules: [.answerQuery]) { desk in
    [
      desk.follower("queries", of: Set(Packets.both.map(\.namespace))) { events in
        let asked = try await desk.arrivedPackets(in: events).filter {
          RecordQuery(messageType: $1.packet.messageType) != nil
        }
        let unanswered = try await desk.failedPackets(in: events).compactMap(RecordQuery.answered)
        for query in asked.map(\.0) + unanswered {
          try await desk.follow(Job(.answerQuery, [query]))
        }
      }
    ]
  }
}

extension Rule {
  fileprivate static let answerQuery: Rule = Rule(
    name: "answerQuery", role: .clerk, retries: true, isAutomatic: { _ in true },
    isDue: { desk, job in
      guard let query = job.assets.first else { return false }
      return try await desk.session.isOpenQuery(query)
    },
    perform: { desk, job in
      for query in job.assets { try await desk.session.answerQuery(query) }
    })
}
