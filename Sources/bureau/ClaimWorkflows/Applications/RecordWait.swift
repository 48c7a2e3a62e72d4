internal import BuiltinContracts
internal import ChainWorkflows
package import LedgerClient
package import LedgerModel
internal import RecordWorkflows

/// An application is stopped by records that are missing or unfit. A change of one may end that.
package struct RecordWait: Error {
  package let fault: LedgerClientFault
  package let records: [AssetID]

  init(_ cause: Refusal.Code, invoice name: String) {
    fault = LedgerClientFault(cause, "invoices", name)
    records = [Invoices.asset(name)]
  }

  init(_ cause: Refusal.Code, settlements names: [String]) {
    fault = LedgerClientFault(cause, "settlements", names.joined(separator: ", "))
    records = names.map(Settlements.asset)
  }

  /// Runs work for a caller that cannot wait: a `RecordWait` is thrown as its bare refusal.
  package static func refusing<Value>(_ work: () async throws -> Value) async throws -> Value {
    do { return try await work() } catch let wait as RecordWait { throw wait.fault }
  }
}
