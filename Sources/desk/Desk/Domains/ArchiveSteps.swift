internal import BuiltinContracts
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import NetworkLayout
internal import Workflows

extension Step {
  /// The same step of an archive. A check opens it, also in a dry run.
  var ofArchive: Step {
    guard method.arguments == ArchiveCheckCall.self else { return self }
    var step = self
    step.furtherAnswer["warnings"] = Desk.warningsField
    step.workflow = { desk, call, asset in
      guard try await desk.ledger.record(asset).record != nil else { return nil }
      return try await desk.readers.use(by: call.user) {
        try await desk.session(for: call).check(
          archive: asset.key, call.read(ArchiveCheckCall.self).check, by: call.user.person)
      }
    }
    return step
  }
}

extension Desk {
  static let transferRoute: Route = Route(
    method: "POST", path: "/v1/\(Archives.name)/{key}/transfer", name: "\(Archives.name)Transfer",
    summary: "Hands an archive over under a confirmed statement, unless its newest check failed.",
    roles: .only(.keeper),
    body: .fields(["owner": .string, "statement": .string, "reason": .string, "version": .whole]),
    answer: .shape(receiptFields + ["already": .boolean]), once: .answer
  ) { desk, call in
    let statement = try Statements.key(printedAs: call.text("statement"))
    try Problem.check(name: call.text("owner"), of: "owner")
    try Problem.check(name: statement, of: "statement")
    let plan = try await desk.session.transfer(
      archive: call.key, to: call.text("owner"), statement: statement, call.decision())
    return try await desk.answer(call, submitting: desk.session.sign(plan))
  }
}
