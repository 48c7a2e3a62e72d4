import BuiltinContracts
import LedgerClient
import LedgerModel
import NetworkLayout
import Testing

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

extension Nation {
  func settle(_ visit: Visit, in province: String = "hainan", namesInvoice: Bool = true)
    async throws
  {
    let file = try visit.settlementFile(
      insuredIn: province, namesInvoice: namesInvoice, recordedIn: province)
    try await record(settlement: file, in: province)
    try await settle()
  }

  /// The amount that the hospital can claim for its month.
  func dueFen(in province: String = "hainan") async throws -> Int64 {
    try await InstitutionMonth(
      Visit(1).hospital, insurance: "310", period: 202_507, in: self[province]["insurance"].ledger
    ).unclaimedFen
  }

  func reservedFen(_ visit: Visit) throws -> Int64? {
    try self["finance"].value(InvoiceState.self, visit.invoice)?.fundFen
  }

  func pair(_ visit: Visit, in province: String = "hainan") throws -> SettlementPair {
    let state = try self[province].value(SettlementState.self, visit.settlement(in: province))
    return try #require(state).pair
  }

  /// A settler proposes, and a reviewer confirms.
  /// - Returns: The code of a refusal.
  func decide(
    _ verdict: SettlementDecide.Verdict, _ visit: Visit, in province: String = "hainan",
    invoice: String? = nil
  ) async -> String? {
    let (settler, reviewer) = (self[province]["insurance"], self[province]["review-1"])
    let name = visit.settlement(in: province).key
    do {
      try await settler.submit(
        settler.decide(verdict, settlement: name, invoice: invoice, .of("insurance")))
      try await reviewer.submit(
        reviewer.confirm(verdict, settlement: name, invoice: invoice, .of("review-1")))
      try await settle()
      return nil
    } catch {
      return (error as? LedgerClientFault)?.refusalCode ?? "\(error)"
    }
  }

  /// Hainan's bureau posts an amount without a claim, or revokes that.
  /// - Returns: The code of its own chain's refusal.
  @discardableResult
  func act(_ act: RecordWorkflows.InvoiceAct, on visit: Visit) async -> String? {
    let (unit, name) = (self["hainan"]["insurance"], visit.invoice.key.split(separator: ":"))
    let way = Crossing(over: "hainan-finance", to: "finance")
    return await code {
      try await unit.submit(unit.act(act, on: (String(name[0]), String(name[1])), over: way))
      try await settle()
    }
  }
}
