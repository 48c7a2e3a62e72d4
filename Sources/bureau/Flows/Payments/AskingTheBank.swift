internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A batch that was ordered and unanswered when its desk was restored. Nobody knows whether its
  /// file has reached the bank. The job ends with the bank's answer, or a person's decision.
  package static let askBank: Rule = Rule(
    name: "askBank", role: .clerk, retries: false, isAutomatic: { _ in true },
    isDue: { context, job in
      guard let batch = job.assets.first else { return false }
      return try await (context.ledger.record(batch).record as? FundState)?.status == .ordered
    },
    perform: { _, job in throw Obstacle.askBank(about: job.assets.first?.key ?? "") },
    insist: { _, _ in })
}

extension Obstacle {
  package static func askBank(about batch: String) -> Obstacle {
    Obstacle(
      "desk.ask_bank", status: 409, field: "batch", value: batch,
      remedy: "this desk was restored, and the order may have reached the bank: ask the bank "
        + "before you send again, then close this batch's to-do")
  }
}
