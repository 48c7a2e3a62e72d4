internal import BuiltinContracts
internal import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire
internal import Wording

/// A file that belongs to a record on the ledger.
package struct RecordAddition: Sendable {
  enum Effect: Sendable {
    /// The file becomes a further content of the record.
    case content(schema: UInt32)
    /// The file reports a step, which leads to a status.
    case step(String, to: String, reason: String)
  }

  let record: String
  let effect: Effect
  /// Why the file does not fit the record; `nil` if it does.
  let objection: @Sendable (any Recorded) -> Words?
}

extension RemoteLedger {
  /// The call that adds a content to a record, sealed to the record's owner.
  func prepareAttach(
    _ content: PlainContent, to record: AssetID, owner: Member, by identity: Identity,
    for person: String = ""
  ) async throws -> PreparedCall {
    try await require(rules: 2)
    var call = RecordAttach()
    call.draft.name = record.key
    call.draft.operator = person
    return try prepare(
      "attach", of: record.namespace, call, sealing: [content], owner: owner, by: identity)
  }
}

extension RecordSubmitter {
  /// Applies files to their records under one signature.
  func attach(
    _ additions: [(addition: RecordAddition, file: [UInt8])], in session: Session
  ) async throws -> [RecordImport<Kind>.Verdict] {
    let values = try await ledger.allValues(of: additions.map { Kind.asset($0.addition.record) })
    var verdicts: [RecordImport<Kind>.Verdict] = []
    var prepared: [(position: Int, call: PreparedCall)] = []
    var owners = [owner.id: owner]
    for ((addition, file), value) in zip(additions, values) {
      do {
        let record = try fitting(addition, value?.value)
        switch addition.effect {
        case .content(let schema):
          let id = record.head.owner
          let owner = if let known = owners[id] { known } else { try await ledger.member(id) }
          owners[id] = owner
          let call = try await ledger.prepareAttach(
            PlainContent(schema: schema, file), to: Kind.asset(addition.record), owner: owner,
            by: identity, for: person)
          prepared.append((verdicts.count, call))
        case .step(let name, let status, let reason) where record.statusName != status:
          let plan = try await Kind.checked(
            name, with: addition.record, record, Decision(reason: reason, by: person), in: session)
          prepared += plan.calls.map { (verdicts.count, PreparedCall(call: $0, attachments: [])) }
        case .step: break
        }
        verdicts.append(prepared.last?.position == verdicts.count ? .recorded : .known)
      } catch let objection as Objection {
        verdicts.append(.refused(FileFault(reason: Words(finished: "\(objection)"))))
      }
    }
    let refusals = try await refusals(
      of: prepared.map(\.call.call), prepared.flatMap(\.call.attachments))
    for case (let (position, _), let refused?) in zip(prepared, refusals) {
      verdicts[position] = refused.isDoneAlready ? .known : .refused(FileFault(refused))
    }
    return verdicts
  }

  private func fitting(_ addition: RecordAddition, _ value: [UInt8]?) throws -> any Recorded {
    guard let record = value.flatMap({ BuiltinContracts.record($0, in: Kind.name) }) else {
      throw Objection("there is no \(Kind.name) \(addition.record): import that first")
    }
    if let objection = addition.objection(record) { throw Objection(objection) }
    return record
  }
}
