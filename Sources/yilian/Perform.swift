internal import ArgumentParser
internal import LedgerClient
internal import LedgerModel
internal import Wording
internal import Workflows

/// Submits a plan and says what became of it. A refusal is exit code 1, unless the ledger has the
/// same from before: a caller who repeats a command after a lost answer is done.
func perform(_ plan: Plan, in session: Session, done: Words, json: Bool) async throws {
  guard plan.packet == nil else {
    let (name, height) = try await session.send(plan)
    guard !json else { return try Terminal.json(["packet": "\(name)", "height": "\(height)"]) }
    return Terminal.print(
      "\(done) here at height \(height), proven; under way as packet \(name): "
        + "'yilian packet trace \(name)' shows its way")
  }
  let (outcome, isEarlier) = try await session.attempt(plan)
  if json { try Terminal.json(outcome) }
  guard outcome.done else { throw Failure.refused(outcome.sentence) }
  guard !json else { return }
  let (height, id) = (outcome.height, outcome.transaction)
  if isEarlier {
    Terminal.print("on the ledger already: \(done) at height \(height), transaction \(id), proven")
  } else if outcome.already {
    Terminal.print("on the ledger already, proven at height \(height): \(done)")
  } else {
    Terminal.print("\(done) at height \(height), transaction \(id), proven")
  }
}

extension ArgumentHelp {
  static var json: ArgumentHelp { "One JSON document on standard output." }
}

/// Whether a call is submitted or only tried, and how its outcome is shown.
struct CallOptions: ParsableArguments {
  @Flag(help: "A dry run (预演): checks whether the ledger would accept it, and submits nothing.")
  var rehearse = false
  @Flag(help: .json) var json = false

  private struct Rehearsed: Encodable {
    var accepted: Bool
    var code: String?
    var field: String?
    var value: String?
    var warnings: [StepWarning]?
    var skipped: [String]?
  }

  /// Makes a plan in a session that writes nothing during a dry run.
  func plan(in session: Session, _ make: (Session) async throws -> Plan) async throws -> Plan {
    guard rehearse else { return try await make(session) }
    do { return try await make(session.rehearsing()) } catch {
      if json, case LedgerClientFault.refused(let code, let field, let value, _) = error {
        try Terminal.json(Rehearsed(accepted: false, code: code, field: field, value: value))
      } else if json, let objection = error as? Objection, objection.kind == .refused {
        try Terminal.json(Rehearsed(accepted: false, code: objection.cause))
      }
      throw error
    }
  }

  /// Runs a command that consists of one workflow.
  func run(
    _ connection: ConnectionOptions, as member: String? = nil, done: Words,
    _ plan: (Session) async throws -> Plan
  ) async throws {
    try await connection.act(as: member) { try await run(plan($0), in: $0, done: done) }
  }

  func run(_ plan: Plan, in session: Session, done: Words) async throws {
    guard rehearse else { return try await perform(plan, in: session, done: done, json: json) }
    var plan = plan
    let refused = try await session.rehearse(noting: &plan).flatMap { $0.isDoneAlready ? nil : $0 }
    if json {
      try Terminal.json(
        Rehearsed(
          accepted: refused == nil, code: refused?.code, field: refused?.field,
          value: refused?.value, warnings: plan.warnings.isEmpty ? nil : plan.warnings,
          skipped: plan.skipped.isEmpty ? nil : plan.skipped))
    }
    if let refused { throw LedgerClientFault(refused) }
    guard !json else { return }
    guard !plan.skipped.contains(Plan.unreadCause) else {
      return Terminal.print(
        "the member may take this step, but may not read all that it changes, so only the real "
          + "step checks the rest; nothing was submitted")
    }
    if session.dryRun == .recordsReadings {
      Terminal.print("the contract would accept it; nothing was submitted but any reading of files")
    } else {
      Terminal.print("the contract would accept it; nothing was submitted")
    }
    guard !plan.skipped.isEmpty else { return }
    Terminal.print(
      "only the real step opens files to check: \(plan.skipped.joined(separator: ", "))")
  }
}
