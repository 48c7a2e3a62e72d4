import BuiltinContracts
import LedgerClient
import LedgerModel
import LedgerStore
import SwiftProtobuf
import TestSupport
import Wire

@testable import ChainWorkflows
@testable import RecordWorkflows

// Work from before a chain's upgrade, and the upgrade itself.
extension MemoryChain {
  /// Runs a workflow. If that waits for the chain's upgrade, the member takes the record's step by
  /// the contract's own call, as an earlier release did.
  func attempt(
    _ workflow: () async throws -> Void, orCall method: String, on record: AssetID,
    as member: String
  ) async throws {
    do {
      try await workflow()
    } catch let fault as LedgerClientFault where fault.refusalCode == LedgerClientFault.upgradeCode
    {
      try await step(method, record, as: member)
    }
  }

  /// Takes a declared step as a member, without a client's checks.
  func step(_ method: String, _ record: AssetID, as member: String) async throws {
    let session = self[member]
    let head = try await session.ledger.existingRecord(record).record.head
    try await session.submit(session.step(method, with: record, head, .of(member)))
  }

  /// A second publisher approves what has changed in a publication, if the chain asks for that.
  func approveChanges(of name: String) async throws {
    guard try await ledger.settings().safeguards.contains(.authors) else { return }
    do {
      try await step("approve", Publications.asset(name), as: "review-1")
    } catch let fault as LedgerClientFault where fault.refusalCode == "record.wrong_status" {
      // Nothing has changed.
    }
  }

  /// Moves to a later version by joint decisions, and then turns on all its safeguards.
  func move(toRules version: UInt64 = UInt64(TestRules.newest)) throws {
    let settings = try stored.asset(ChainSettings.asset)?.value ?? []
    let present = try ChainSettings(decoding: settings).rulesVersion
    for next in stride(from: present + 1, through: version, by: 1) {
      try decide([.with { $0.setSettings.rulesVersion = next }])
    }
    let known = try ChainSettings(decoding: settings).safeguards
    guard !Safeguard.all(in: version).allSatisfy(known.contains) else { return }
    try decide([.with { $0.setSettings.safeguards = Safeguard.all(in: version).map(\.rawValue) }])
  }
}
