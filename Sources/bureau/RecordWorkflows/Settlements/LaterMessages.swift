internal import BuiltinContracts
package import Documents
internal import LedgerClient
internal import Wording

// Messages that follow a settlement: its fee details (5204), its list without amounts (4101A), and
// its reversal (2103, 2208, 2305).
extension Settlements.Reading {
  /// Schema 11: a further message about a settlement.
  private static let laterSchema: UInt32 = 11

  package func addition(in content: FileContent) throws -> RecordAddition? {
    if case .settlementList(let list) = content, list.settlement.shares.total == nil {
      return try addition(list: list.settlement)
    }
    guard case .settlement(let message) = content else { return nil }
    if message.isFeeDetails { return try addition(details: message) }
    return revokes && message.reverses ? try addition(reversal: message) : nil
  }

  private func addition(details: Settlement) throws -> RecordAddition {
    guard let number = details.id else {
      throw RecordFault(
        reason: "the fee lines name no 结算ID: give the reply to 5204, whose lines have setl_id")
    }
    let name = try name(number, of: details)
    let sum = details.feeTotal
    return RecordAddition(record: name, effect: .content(schema: Self.laterSchema)) { record in
      let total = Fen(rawValue: (record as? SettlementState)?.facts.totalFen ?? 0)
      guard sum != DecimalNumber(total) else { return nil }
      let objection: Words =
        "the fee lines make \(sum.yuan), but settlement \(name) has \(total): "
        + "give all lines of that settlement in one file"
      return objection
    }
  }

  private func addition(list: Settlement) throws -> RecordAddition {
    guard let number = list.id else { throw RecordFault(reason: "the file does not say 结算ID") }
    let name = try name(number, of: list)
    return RecordAddition(record: name, effect: .content(schema: Self.laterSchema)) { record in
      let known = (record as? SettlementState)?.facts.institution ?? ""
      guard let stated = list.institution, stated != known else { return nil }
      let objection: Words =
        "the list is from \(stated), but settlement \(name) from \(known): check its 结算ID"
      return objection
    }
  }

  /// A reversal of a part of the total is no revocation.
  private func addition(reversal: Settlement) throws -> RecordAddition {
    guard let number = reversal.reversed ?? reversal.id else {
      throw RecordFault(reason: "the file does not say 结算ID")
    }
    let name = try name(number, of: reversal)
    let step = RecordAddition.Effect.step("revoke", to: "revoked", reason: "结算撤销")
    return RecordAddition(record: name, effect: step) { record in
      let total = Fen(rawValue: (record as? SettlementState)?.facts.totalFen ?? 0)
      guard let stated = reversal.shares.total,
        stated.rawValue.magnitude != total.rawValue.magnitude
      else { return nil }
      let objection: Words =
        "the reversal has \(stated), but settlement \(name) has \(total): check its 结算ID"
      return objection
    }
  }

  private func name(_ number: String, of message: Settlement) throws(RecordFault) -> String {
    guard let region = message.carePlace ?? (carePlace.isEmpty ? nil : carePlace) else {
      throw RecordFault(reason: "the file does not say \("就医地"): name it with \("--care-place")")
    }
    return "\(region):\(RecordNumber.of(number))"
  }
}

extension Settlement {
  /// A note for the person who imports the message, if its fee lines are unreadable or do not make
  /// its total.
  var feeNotes: [Words] {
    feeFault.map { ["check the fee lines of \(id ?? ""): \($0.description)"] } ?? []
  }
}
