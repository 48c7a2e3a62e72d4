internal import BuiltinContracts
internal import Cryptography
internal import Foundation
internal import HTTPServer
internal import LedgerClient
internal import LedgerModel
internal import Logging
internal import NetworkLayout
internal import SwiftProtobuf
internal import Wire
internal import Workflows

/// A method as operators call it: `POST /v1/KIND/KEY/METHOD`.
struct Step: Sendable {
  /// Fields of arguments that name their record; several are the parts of its key.
  private static let namings = [["record"], ["name"], ["code", "number"]]
  /// What only the desk can seal or tag.
  private static let sealed: Set = ["content", "subjects", "keys"]

  let method: Method
  private let naming: [String]
  /// What the caller gives, each with its JSON Schema.
  var fields: [(name: String, schema: JSON)]
  var roles: [[String]]
  /// Makes of what the caller gave what the contract takes.
  var prepare: @Sendable (Desk, Call, AssetID) async throws -> JSON = { _, call, _ in call.fields }
  /// Gives a call of another contract that takes the step's place; `nil` if none does.
  var replacement: @Sendable (Desk, Call, AssetID) async throws -> Transaction.Call? = { _, _, _ in
    nil
  }

  /// - Returns: `nil` if its arguments name no record, or are no plain values.
  init?(_ method: Method) {
    let all = Schema.fields(of: method.arguments.protoMessageName)
    let names = Set(all.map(\.name))
    let addsReader = method.arguments == RecordAddReader.self
    guard let naming = Self.namings.first(where: names.isSuperset),
      addsReader || names.isDisjoint(with: Self.sealed)
    else { return nil }
    (self.method, self.naming) = (method, naming)
    fields = all.filter { !(naming + ["operator", "keys"]).contains($0.name) }
      .map { ($0.name, .schema(of: $0)) }
    roles = method.roles.isEmpty ? .only(.clerk) : [method.roles]
    if addsReader || method.arguments == RecordRemoveReader.self { roles = .only(.keeper) }
    guard addsReader else { return }
    prepare = { desk, call, asset in
      try Problem.check(name: call.text("member"), of: "member")
      let wrapped = try await desk.ledger.prepareReader(
        call.text("member"), of: asset, by: desk.identity)
      return JSON(wrapped.call.arguments[...], as: RecordAddReader.protoMessageName)
    }
  }

  func route(of kind: Kind) -> Route {
    Route(
      method: "POST", path: "/v1/\(kind.name)/{key}/\(method.name)",
      name: kind.name + method.name.capitalised,
      summary: "Calls `\(kind.name).\(method.name)`, and answers with the proven receipt.",
      roles: roles, parameters: ["rehearse": .boolean], body: .fields(JSON(fields)),
      answer: .shape(Desk.receiptFields + ["already": .boolean, "accepted": .boolean]),
      once: .answer
    ) { desk, call in
      try await call.flag("rehearse") ? rehearse(call, kind, desk) : take(call, kind, desk)
    }
  }

  private func rehearse(_ call: Call, _ kind: Kind, _ desk: Desk) async throws -> WebResponse {
    let isDone = try await desk.rehearse(contractCall(call, kind, desk))
    return WebResponse(["accepted": true, "already": .flag(isDone)])
  }

  private func take(_ call: Call, _ kind: Kind, _ desk: Desk) async throws -> WebResponse {
    let transaction = try await transaction(call, kind, desk)
    desk.log(transaction, by: call)
    return try await desk.ledger.answer(submitting: transaction)
  }

  /// That of an earlier attempt, or a new one, which is kept for later ones.
  private func transaction(_ call: Call, _ kind: Kind, _ desk: Desk) async throws -> Transaction {
    let ledger = desk.ledger
    if let kept = call.attempt?.kept.transaction {
      return try Transaction(decoding: Array(kept), suite: ledger.suite, attachmentsIncluded: false)
    }
    let transaction = try await ledger.sign(contractCall(call, kind, desk), by: desk.identity)
    var attempt = call.attempt
    attempt?.kept.transaction = Data(transaction.encoded())
    try await attempt?.save()
    return transaction
  }

  private func contractCall(_ call: Call, _ kind: Kind, _ desk: Desk) async throws
    -> Transaction.Call
  {
    let (asset, message) = (kind.asset(call.key), method.arguments.protoMessageName)
    if let other = try await replacement(desk, call, asset) { return other }
    var json = try await prepare(desk, call, asset)
    let parts = call.key.split(
      separator: ":", maxSplits: naming.count - 1, omittingEmptySubsequences: false)
    for (name, part) in zip(naming, parts) { json[name] = .text(String(part)) }
    let names = Schema.fields(of: message).map(\.name)
    if names.contains("operator") { json["operator"] = .text(call.user.name) }
    if names.contains("version"), json["version"] == nil {
      json["version"] = .number(try await desk.ledger.record(asset).record?.head.version ?? 0)
    }
    let bytes = try json.encoded(as: message)
    guard bytes.count <= Limits.argumentBytes else {
      throw Problem.invalid(
        "body", .number(bytes.count), remedy: "send at most \(Limits.argumentBytes) bytes")
    }
    let arguments = try method.arguments.init(serializedBytes: bytes)
    return desk.ledger.prepare(kind.name, method.name, arguments).call
  }
}

extension RemoteLedger {
  /// Submits a transaction of one call, and answers with its proven receipt.
  func answer(submitting transaction: Transaction) async throws -> WebResponse {
    let outcome = try await submit(transaction).first?.outcome
    let receipt = try await receipt(of: transaction.id)
    guard case .refused(let refused) = outcome else {
      return WebResponse(receipt + ["already": false])
    }
    return refused.isDoneAlready
      ? WebResponse(receipt + ["already": true])
      : WebResponse(problem: Problem(fault: LedgerClientFault(refused)), receipt)
  }

  /// Proof of what became of a transaction.
  func receipt(of id: Digest) async throws -> JSON {
    let (receipts, bundle) = try await provenReceipts(of: id)
    return [
      "transaction": .text(id.hex), "height": .number(receipts.first?.height ?? 0),
      "proof": .base64(bundle.encoded),
    ]
  }

  func sign(
    _ call: Transaction.Call, attachments: [[UInt8]] = [], by identity: Identity
  ) async throws -> Transaction {
    let height = min(try await status().height, .max / 2)
    return try sign(
      [call], attachments: attachments, validUntil: height + Self.validBlocks, by: identity)
  }
}

extension Desk {
  static let receiptFields: JSON = ["transaction": .string, "height": .whole, "proof": .file]

  /// Tries a call without signing it.
  /// - Returns: Whether the ledger has the same from before.
  /// - Throws: Why the contract would refuse it.
  func rehearse(_ call: Transaction.Call) async throws -> Bool {
    var rehearsal = try await Rehearsal(on: ledger, as: identity.member, timeMs: nowMs())
    guard let refused = try await rehearsal.run(call) else { return false }
    guard refused.isDoneAlready else { throw LedgerClientFault(refused) }
    return true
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
