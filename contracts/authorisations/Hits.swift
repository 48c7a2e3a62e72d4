internal import Cryptography
package import LedgerModel
internal import Wire

// U11. A hit of a text search tells of sealed content, so it is an access.

extension AuthorisationContract {
  private static let hitNamespace: String = "authorisation.hit"
  /// Hexadecimal digits of a record's hash in a key: with a member's name they fit.
  private static let hitDigits: Int = 48
  /// Operators of one member with a hit of one record on one day.
  private static let operatorsMax: Int = 256

  /// The asset that says which operators of a member had a hit of a record on the latest day.
  package static func asset(ofHits record: AssetID, by member: String) -> AssetID {
    let name = Array("\(record)".utf8)
    let hash = IntlSuite().hash(name.span).hex.prefix(hitDigits)
    return AssetID(namespace: hitNamespace, key: "\(member):\(hash)")
  }

  /// They are shown to their member, and so is their absence.
  static let hits: AssetKind = {
    var kind = AssetKind.restricted(hitNamespace, value: AuthorisationHitState.self) {
      $0.asset.key.utf8.dropLast(hitDigits + 1).elementsEqual($0.asker.id.utf8)
    }
    kind.since = 2
    return kind
  }()

  /// Each record's trail gets one `use` for each operator and day. It does not count as an opening,
  /// and nodes hand out nothing for it.
  static let hit: Method = Method(
    "hit", arguments: AuthorisationHit.self, touches: { _ in [] },
    derives: { call, _ in
      guard call.records.count <= Limit.records, call.member.utf8.count <= Limits.nameBytes else {
        return []
      }
      let records = call.records.compactMap { record($0, in: 2) }
      return records + records.map { asset(ofHits: $0, by: call.member) }
    },
    perform: { (call, scope) throws(Refusal) in
      guard call.member.utf8.elementsEqual(scope.caller.id.utf8) else {
        throw Refusal(Records.malformed, field: "member", value: call.member)
      }
      guard 1...Limit.records ~= call.records.count else {
        throw Refusal(Records.malformed, field: "records", value: "\(call.records.count)")
      }
      try call.reason.check()
      for (index, name) in call.records.enumerated() {
        guard let record = record(name, in: 2), scope.mainContent(of: record) != nil else {
          throw Refusal(cannotOpen, field: "records[\(index)]", value: name)
        }
        try note(hitOf: record, call.reason, in: &scope)
      }
      guard !scope.pending.isEmpty else {
        throw Refusal(Records.duplicate, field: "reason.operator", value: call.reason.operator)
      }
    }
  ).since(2)

  private static func note(
    hitOf record: AssetID, _ reason: AuthorisationReason, in scope: inout CallScope
  ) throws(Refusal) {
    let asset = asset(ofHits: record, by: scope.caller.id)
    var state = scope.value(of: asset, as: AuthorisationHitState.self) ?? AuthorisationHitState()
    guard !state.has(reason.operator, atMs: scope.timeMs) else { return }
    let day = UInt32(dayAtMs: scope.timeMs)
    if state.day != day { state.operators = [] }
    guard state.operators.count < operatorsMax else {
      throw Refusal(.tooLarge, field: "operators", value: "\(state.operators.count)")
    }
    state.day = day
    state.operators.append(reason.operator)
    try scope.append(to: asset, "hit", value: state, details: reason)
    scope.note(in: record, "use", details: reason)
  }
}

extension AuthorisationHitState {
  /// Whether the operator's hit is recorded for the day of this time.
  package func has(_ person: String, atMs time: UInt64) -> Bool {
    day == UInt32(dayAtMs: time) && operators.contains { $0.utf8.elementsEqual(person.utf8) }
  }
}
