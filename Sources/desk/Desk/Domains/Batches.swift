internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import Workflows

extension Step {
  /// The same step of a batch, with all that belongs to it.
  var ofBatch: Step {
    var step = self
    switch method.name {
    case "order":
      step.workflow = { desk, call, asset in
        guard let batch = try await desk.ledger.record(asset).record as? FundState else {
          return nil
        }
        return try await desk.session.order(
          batch: asset.key, batch, call.decision(), needsOwner: false)
      }
    case "return", "revoke":
      step.finish = { desk, call in
        try await desk.session(for: call).releasePayments(of: call.key, call.decision())
      }
    default: break
    }
    return step
  }
}
