internal import Logging
internal import NetworkLayout

extension Flow {
  static let ofRecords: [Flow] = [
    Flow(name: "attribute", rules: [.attribute]) { [$0.attributing] },
    Flow(
      name: "compare",
      rules: [
        .compare, .reserveShare, .correctClaim, .correctYear, .clearYear, .linkBar, .confirmStation,
      ]
    ) {
      [$0.comparing, $0.awaitingOrigins, $0.comparingYears, $0.linkingBars, $0.confirmingStations]
    },
    Flow(name: "sync", rules: [.sync]) { $0.syncing },
    // `rules.feedback` has the same follower.
    Flow(name: "feedback", rules: []) { $0.rules.feedback == nil ? [$0.feedingBack] : [] },
  ]
}

extension FlowContext {
  /// Lists a job that failed in a batch. A full list holds up no record: the ledger's lists
  /// show it.
  func leave(_ job: Job, because obstacle: Obstacle) async throws {
    guard try await !todos.add(job, obstacle) else { return }
    logger.warning("to-do list full", metadata: ["rule": "\(job.rule)", "for": "\(job.records)"])
  }
}
