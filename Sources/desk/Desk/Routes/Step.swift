internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import Logging
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Workflows

/// A method as operators call it: `POST /v1/KIND/KEY/METHOD`.
struct Step: Sendable {
  /// What only the desk can seal or tag.
  private static let sealed: Set = ["content", "subjects", "keys"]

  let method: Method
  /// The workflows of its kind of record. They check a plain step, as they do for a command.
  let domain: (any RecordDomain.Type)?
  /// What the caller gives, each with its JSON Schema.
  var fields: [(name: String, schema: JSON)]
  var roles: [[String]]
  /// The fields that its workflow adds to the answer.
  var furtherAnswer: JSON = [:]
  /// The step's workflow. Without a plan from it, the method is called as the request says.
  var workflow: @Sendable (Desk, Call, AssetID) async throws -> Plan? = { _, _, _ in nil }
  /// The rest of the workflow. It also runs after a refusal, so that repeating a step resumes it.
  var finish: @Sendable (Desk, Call) async throws -> Void = { _, _ in }

  /// - Returns: `nil` if its arguments name no record, or are no plain values.
  init?(_ method: Method, of contract: String) {
    let all = Schema.fields(of: method.arguments.protoMessageName)
    let names = Set(all.map(\.name))
    let addsReader = method.arguments == RecordAddReader.self
    guard let naming = method.naming,
      addsReader || names.isDisjoint(with: Self.sealed)
    else { return nil }
    self.method = method
    domain = RecordDomains.named(contract)
    fields = all.filter { !(naming + ["operator", "keys"]).contains($0.name) }
      .map { ($0.name, .schema(of: $0)) }
    roles = method.roles.isEmpty ? .only(.clerk) : [method.roles]
    if addsReader || method.arguments == RecordRemoveReader.self { roles = .only(.keeper) }
    guard addsReader else { return }
    workflow = { [domain] desk, call, asset in
      let member = try call.text("member")
      try Problem.check(name: member, of: "member")
      guard let domain else { return try await desk.session.addReader(member, to: asset) }
      return try await domain.addReader(member, to: asset, in: desk.session)
    }
  }

  /// The plan of a plain step, after the checks of its kind.
  /// - Returns: `nil` for any other step, and for a record that is not there.
  func checked(_ asset: AssetID, _ decision: Decision, in session: Session) async throws -> Plan? {
    guard let domain, method.arguments == RecordStep.self,
      let record = try await session.ledger.record(asset).record
    else { return nil }
    return try await domain.checked(method.name, with: asset.key, record, decision, in: session)
  }

  func route(of kind: Kind) -> Route {
    Route(
      method: "POST", path: "/v1/\(kind.name)/{key}/\(method.name)",
      name: kind.name + method.name.capitalised,
      summary: "Calls `\(kind.name).\(method.name)`, and answers with the proven receipt.",
      roles: roles, parameters: ["rehearse": .boolean], body: .fields(JSON(fields)),
      answer: .shape(
        Desk.receiptFields + [
          "already": .boolean, "accepted": .boolean, "skipped": .array(.string),
        ]
          + furtherAnswer),
      once: .answer
    ) { desk, call in
      do {
        return try await call.flag("rehearse") ? rehearse(call, kind, desk) : take(call, kind, desk)
      } catch {
        await desk.noteStopped(error, step: self, of: kind, by: call)
        throw error
      }
    }
  }

  private func rehearse(_ call: Call, _ kind: Kind, _ desk: Desk) async throws -> WebResponse {
    var plan = try await plan(call, kind, desk)
    let refused = try await desk.session.rehearse(noting: &plan)
    if let refused, !refused.isDoneAlready { throw LedgerClientFault(refused) }
    return try WebResponse(["accepted": true, "already": .flag(refused != nil)] + plan.notes())
  }

  private func take(
    _ call: Call, _ kind: Kind, _ desk: Desk, after refused: [Transaction] = []
  ) async throws -> WebResponse {
    let (transaction, notes) = try await transaction(call, kind, desk, replacing: refused.last)
    if posts(kind) { desk.noteClerk(of: transaction, by: call) }
    var isStale = false
    let response: WebResponse
    do {
      response = try await desk.answer(call, submitting: transaction, adding: notes) { refusal in
        isStale = refusal.refusalCode == Plan.staleCode
        await desk.noteStopped(refusal, step: self, of: kind, by: call)
      }
    } catch LedgerClientFault.node(.refused(let report))
      where report.code == "transaction.idempotency_conflict" && refused.isEmpty
    {
      try await checkKeyHasExpired(call, kind, desk)
      return try await take(call, kind, desk, after: [transaction])
    }
    if isStale, refused.count < Workflows.Session.renewalsMax {
      return try await take(call, kind, desk, after: refused + [transaction])
    }
    if method.arguments == RecordStep.self {
      try await domain?.finish(
        method.name, with: call.key, call.decision(), in: desk.session(for: call))
    }
    try await finish(desk, call)
    return response
  }

  /// The ledger keeps a key for ever, but a caller may use it again after a week. The ledger does
  /// not say when it was used, so the member's last event of the record stands for that.
  private func checkKeyHasExpired(_ call: Call, _ kind: Kind, _ desk: Desk) async throws {
    let events = try await desk.ledger.trail(of: kind.asset(call.key)).fact?.events
    let last = events?.last { $0.actor == desk.identity.member }
    if let last, last.timeMs + Attempts.keptMs < desk.nowMs() { return }
    throw Problem(
      "desk.answer_lost", status: 409, field: "idempotency-key",
      value: call.request.header("idempotency-key") ?? "",
      remedy: "the ledger has a step with this key, but the desk has lost its answer: "
        + "read the record's trail before you send the step with a new key")
  }

  /// That of an earlier attempt, or a new one, which is kept for later ones.
  private func transaction(
    _ call: Call, _ kind: Kind, _ desk: Desk, replacing former: Transaction?
  ) async throws -> (Transaction, notes: JSON) {
    if let kept = call.attempt?.kept.transaction, former == nil {
      let suite = desk.ledger.suite
      return (try Transaction(decoding: Array(kept), suite: suite, attachmentsIncluded: false), [:])
    }
    let plan = try await plan(call, kind, desk)
    let key = former == nil ? call.attempt?.ledgerKey(path: call.request.path) : nil
    let transaction = try await desk.session(for: call).sign(plan, under: key)
    var attempt = call.attempt
    attempt?.kept.transaction = Data(transaction.encoded())
    try await attempt?.save(replacing: former.map { Data($0.encoded()) })
    return (transaction, try plan.notes())
  }

  private func plan(_ call: Call, _ kind: Kind, _ desk: Desk) async throws -> Plan {
    let asset = kind.asset(call.key)
    let given = try call.fields.only(method.arguments, except: "version").encoded(
      as: method.arguments.protoMessageName)
    let rehearses = try call.flag("rehearse")
    var plan = try await workflow(desk, call, asset)
    // No workflow takes the place of a kind's checks, except in a dry run.
    if plan == nil || !rehearses {
      let session = rehearses ? desk.session.rehearsing() : desk.session(for: call)
      plan = try await checked(asset, call.decision(), in: session) ?? plan
    }
    if plan == nil {
      plan = try await desk.session.call(
        method, of: kind.name, on: asset, given: given, call.decision())
      if let assessment = plan, method.arguments == ClaimAssess.self {
        var session = desk.session(for: call)
        if rehearses { session = session.rehearsing(.recordsReadings) }
        plan = try await session.comparing(
          assessment: assessment, distinct: call.fields.word("distinct") ?? "",
          by: call.user.person)
      }
    }
    let bytes = plan?.calls.map(\.arguments.count).max() ?? 0
    guard let plan, bytes <= Limits.argumentBytes else {
      throw Problem.invalid(
        "body", .number(bytes), remedy: "send at most \(Limits.argumentBytes) bytes")
    }
    return try await desk.session.naming(call.user.person, in: plan)
  }
}

extension Plan {
  /// The fields `warnings` and `skipped` of an answer, unless they are empty.
  fileprivate func notes() throws -> JSON {
    var notes: JSON = [:]
    if !warnings.isEmpty { notes["warnings"] = try JSON(encoding: warnings) }
    if !skipped.isEmpty { notes["skipped"] = .texts(skipped) }
    return notes
  }
}

extension JSON {
  /// The fields that a message has.
  func only(_ type: any Message.Type, except: String = "") -> JSON {
    let names = Schema.fields(of: type.protoMessageName).map(\.name)
    return .object(fields.filter { names.contains($0.key) && $0.key != except })
  }
}

extension Call {
  /// The request's fields that a message has, checked against its schema.
  func read<Value: Message>(_ type: Value.Type) throws -> Value {
    try Value(serializedBytes: fields.only(type).encoded(as: Value.protoMessageName))
  }

  func decision() throws -> Decision {
    let step = try read(RecordStep.self)
    var decision = Decision(
      reason: step.reason, by: user.person, basedOn: fields["version"].map { _ in step.version })
    decision.despiteDifferences = try fields.truth("despiteDifferences")
    decision.despiteSuspensions = try fields.truth("despiteSuspensions")
    decision.despiteSilence = try fields.truth("despiteSilence")
    decision.institutions = try Set(fields.words("institutions"))
    return decision
  }
}

extension Desk {
  static let receiptFields: JSON = ["transaction": .string, "height": .whole, "proof": .file]
  static let warningsField: JSON = .array(
    .shape(["cause": .string, "text": .string, "overridden": .boolean]))

  /// Submits a transaction, and answers with its proven receipt.
  /// - Parameter noting: Is told of a refusal, which is answered and not thrown.
  func answer(
    _ call: Call, submitting transaction: Transaction, as asker: Identity? = nil,
    adding notes: JSON = [:], noting: (LedgerClientFault) async -> Void = { _ in }
  ) async throws -> WebResponse {
    let ledger =
      asker.map { who in self.ledger.asked(by: Asker(nowMs: nowMs) { who }) } ?? self.ledger
    log(transaction, by: call)
    let refused = try await ledger.submit(transaction).refusal
    let receipt = try await receipt(of: transaction.id, on: ledger)
    guard let refused else { return WebResponse(receipt + ["already": false] + notes) }
    await noting(LedgerClientFault(refused))
    return refused.isDoneAlready && !transaction.isAllOrNothing
      ? WebResponse(receipt + ["already": true])
      : WebResponse(problem: Problem(fault: LedgerClientFault(refused)), receipt)
  }

  /// Proof of what became of a transaction.
  func receipt(of id: Digest, on ledger: RemoteLedger) async throws -> JSON {
    let (receipts, bundle) = try await ledger.provenReceipts(of: id)
    return [
      "transaction": .text(id.hex), "height": .number(receipts.first?.height ?? 0),
      "proof": .base64(bundle.encoded),
    ]
  }

  /// The member's session, which logs each transaction with the operator of a request.
  func session(for call: Call) -> Session {
    var session = session
    session.ledger.submitting = { [self] (transaction, submit) async throws(LedgerClientFault) in
      log(transaction, by: call)
      return try await submit()
    }
    return session
  }

  /// The chain knows the member; who acted for it is in this log.
  func log(_ transaction: Transaction, by call: Call) {
    let method = transaction.calls.first.map { "\($0.contract).\($0.method)" } ?? ""
    logger.info(
      "submits",
      metadata: [
        "operator": "\(call.user.name)", "method": "\(method)",
        "transaction": "\(transaction.id.hex)",
      ])
  }
}
