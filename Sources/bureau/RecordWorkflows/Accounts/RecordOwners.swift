package import BuiltinContracts
package import ChainWorkflows
internal import Clocks
internal import Cryptography
internal import Foundation
internal import LedgerClient
package import LedgerModel
internal import SwiftProtobuf
internal import Wire
internal import Wording

// Gives a single record its owner on this chain, or its person.
extension Session {
  /// Seals the contents of a record from another chain under this chain's keys (records.J16).
  /// - Parameters:
  ///   - owner: Its owner here; `nil` for the member who acts.
  ///   - person: The identity number of its person.
  package func adopt(
    _ asset: AssetID, _ head: RecordHead, owner: String? = nil, person: String? = nil,
    for purpose: String, at desk: String
  ) async throws -> Plan {
    guard head.packet != nil else {
      throw Objection("no contents of \(asset.key) came from another chain")
    }
    var draft = RecordDraft.with { $0.owner = owner ?? "" }
    if let person {
      try AccountOwner.person(person).checkNumber()
      draft.subjects = try await ledger.subjects(of: asset, person: person, by: identity)
    }
    let use = try await ledger.openUnlessPublic([asset], for: purpose, at: desk, by: identity)
    return Plan(
      try await ledger.prepareAdoption(
        of: asset, head, as: draft, under: use, by: identity, timeMs: clock.nowMs()))
  }

  /// Links a record to its person or unit (归户).
  package func attribute(_ record: AssetID, to owner: AccountOwner) async throws -> Plan {
    try owner.checkNumber()
    let tags = try await tags(of: owner)
    if tags.count > 1, case .person(let person) = owner {
      return attribute(record, try await ledger.subjects(of: record, person: person, by: identity))
    }
    return attribute(
      record, RecordSubjects(tags.first ?? .zero, part: owner.isUnit ? .unit : .person))
  }

  func attribute(_ record: AssetID, _ subjects: RecordSubjects) -> Plan {
    var call = RecordAttribute()
    call.record = record.key
    call.subjects = subjects
    return Plan(record.contract, "attribute", call)
  }
}
