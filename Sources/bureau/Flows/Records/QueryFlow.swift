internal import BuiltinContracts
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Flow {
  /// Answers other chains' queries for catalogues, policies and vouchers, and lists refused codes.
  static let queries: Flow = Flow(name: "queries", rules: [.answerQuery, .shareCodes]) { context in
    [
      context.follower("queries", of: PacketNamespace.both) { events in
        let arrived = try await context.arrivedPackets(in: events)
        let failed = try await context.failedPackets(in: events)
        try await context.noteRefusedCodes(sent: failed, received: arrived.map(\.received))
        let asked = arrived.filter { RecordQuery(messageType: $1.packet.messageType) != nil }
        let unanswered = failed.compactMap(RecordQuery.answered)
        for query in asked.map(\.asset) + unanswered {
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
