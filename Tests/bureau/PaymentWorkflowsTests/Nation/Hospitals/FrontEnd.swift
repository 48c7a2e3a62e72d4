import BuiltinContracts
import LedgerClient
import LedgerModel
import Testing

@testable import ChainWorkflows
@testable import Desk
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// The ways by which people take a declared step.
enum FrontEnd: CaseIterable {
  case commandLine, desk

  func plan(_ step: String, _ asset: AssetID, _ decision: Decision, in session: Session)
    async throws -> Plan?
  {
    guard self == .commandLine else {
      let route = Kind.of(asset)?.steps.first { $0.method.name == step }
      return try await route?.checked(asset, decision, in: session)
    }
    let record = try await session.ledger.existingRecord(asset).record
    return try await RecordDomains.named(asset.contract)?
      .checked(step, with: asset.key, record, decision, in: session)
  }

  func take(_ step: String, _ asset: AssetID, _ decision: Decision, in session: Session)
    async throws
  {
    let plan = try await plan(step, asset, decision, in: session)
    try await session.submit(#require(plan))
  }
}
