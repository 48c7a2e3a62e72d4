import BuiltinContracts

@testable import ChainWorkflows
@testable import PaymentWorkflows
@testable import RecordWorkflows

extension Session {
  /// Takes a claim through the gate, and submits no step.
  @discardableResult
  func check(_ claim: ClaimState, named name: String, before step: String, by person: String?)
    async throws -> Plan?
  {
    try await Claims.plan(step, with: name, claim, Decision(by: person), in: self)
  }
}
