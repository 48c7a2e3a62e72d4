internal import BuiltinContracts
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import NetworkLayout
internal import Workflows

extension Rule {
  /// A red invoice that rules before version 3 refuse. It stays on the list until it is recorded.
  static let recordRed: Rule = Rule(
    name: "recordRed", role: .clerk, retries: false, isAutomatic: { _ in false },
    isDue: { context, job in try await context.session.visible(job.assets).values.isEmpty },
    perform: { _, job in throw Obstacle.refused(red: job.assets.first?.key ?? "") })
}

extension FlowContext {
  /// Keeps a to-do for an imported invoice, if a posting or a lock has refused it.
  package func noteRefusal(ofInvoice name: String, code: String) async throws {
    guard ["invoice.posted", "invoice.locked"].contains(code) else { return }
    let job = Job(.recordRed, [AssetID(namespace: InvoiceContract.name, key: name)])
    try await leave(job, because: .refused(red: name))
  }
}

extension Obstacle {
  fileprivate static func refused(red name: String) -> Obstacle {
    Obstacle(
      "invoice.red_waits", status: 409, field: "invoice", value: name,
      remedy: "its blue invoice is posted or locked: ask that unit at once to stop its payment "
        + "and free the invoice, then import the red one again")
  }
}
