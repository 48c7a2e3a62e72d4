internal import BuiltinContracts
package import ChainWorkflows
internal import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import RecordWorkflows
internal import SwiftProtobuf
internal import Wording

// Sends a settlement's share to its invoice's origin, as a posting, a reservation or an upload.
// A hospital's settlements do not enter the chain here: `Settlements` reads and records them.

extension Session {
  /// Reserves a settlement's share of the fund at its invoice's origin (结算信息上传), or frees it.
  package func upload(settlement name: String, revokes: Bool, over crossing: Crossing) async throws
    -> Plan
  {
    let settlement = try await ledger.existing(SettlementState.self, Settlements.asset(name))
    // A share is reserved for as long as its settlement is in force.
    guard settlement.isInForce != revokes else {
      throw LedgerClientFault.foreseen("record.wrong_status", "status", settlement.statusName)
    }
    // A settlement that has ended may have lost its invoice.
    if revokes, let upload = try await uploaded(settlement: name, over: crossing) {
      return try await packet("settlement.revoke", upload, over: crossing)
    }
    let copies = settlement.partner.isEmpty ? [] : [Invoices.asset(settlement.partner)]
    if let step = try await postingSteps(forSharesOf: copies, over: crossing).first?.step {
      guard let plan = step.plan else { throw LedgerClientFault.owed(name) }
      return plan
    }
    if let plan = try await reservation(of: settlement, named: name, over: crossing) { return plan }
    let invoice = settlement.paidInvoice.split(separator: ":").map(String.init)
    guard invoice.count == 2 else {
      throw Objection("\(name) has no invoice: name it with 'yilian settlement link'")
    }
    var upload = SettlementUpload()
    upload.id = name.settlementNumber
    upload.unit = try await member().organisation
    upload.code = invoice[0]
    upload.number = invoice[1]
    upload.amountFen = settlement.uploadedFen
    let type = revokes ? "settlement.revoke" : "settlement.upload"
    return try await packet(type, upload, over: crossing)
  }

  /// Revokes the upload of a settlement that has ended.
  /// - Returns: `nil` if it is in force, or the other chain has no upload of it.
  package func revokeUpload(of name: String, over crossing: Crossing) async throws -> PacketName? {
    guard try await !ledger.existing(SettlementState.self, Settlements.asset(name)).isInForce
    else { return nil }
    guard let upload = try await uploaded(settlement: name, over: crossing) else {
      guard let end = try await dueReservations(of: [name], over: [crossing]).first?.plan else {
        return nil
      }
      return try await send(end).name
    }
    return try await send(packet("settlement.revoke", upload, over: crossing)).name
  }
}
