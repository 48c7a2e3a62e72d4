internal import BuiltinContracts
internal import LedgerClient
package import LedgerModel
internal import Wire

// Some arguments name their operator only from version 3 of the rules on. Older rules refuse the
// field, so workflows leave it empty, and it is filled in here.

extension RemoteLedger {
  /// The operator for `LateOperator` arguments: empty unless it is a staff number that the rules
  /// take.
  package func lateOperator(_ person: String?) async throws -> String {
    guard let person, RecordPerson.staff(person) != nil,
      try await standing().settings.has(.persons)
    else { return "" }
    return person
  }
}

extension Transaction.Call {
  /// The type of its arguments, if they are `LateOperator` arguments.
  fileprivate var lateArguments: (any LateOperator.Type)? {
    BuiltinContracts.all.first { $0.name == contract }?.method(method)?.arguments
      as? any LateOperator.Type
  }

  /// The call with a person as its operator, if it has `LateOperator` arguments.
  /// - Parameter person: As `lateOperator` gives it.
  package func naming(_ person: String) -> Transaction.Call {
    guard !person.isEmpty,
      var named = try? lateArguments?.init(strict: arguments, limit: Limits.argumentBytes)
    else { return self }
    named.operator = person
    return Transaction.Call(
      contract: contract, method: method, arguments: named.encoded, attachments: attachments)
  }
}

extension Session {
  /// The plan with the staff number of the person who takes its steps.
  package func naming(_ person: String?, in plan: Plan) async throws -> Plan {
    guard plan.calls.contains(where: { $0.lateArguments != nil }) else { return plan }
    let person = try await ledger.lateOperator(person)
    var named = plan
    named.calls = plan.calls.map { $0.naming(person) }
    return named
  }
}
