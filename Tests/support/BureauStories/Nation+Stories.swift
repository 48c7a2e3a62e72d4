import BuiltinContracts
import Clocks
import Flows
import LedgerClient
import LedgerModel
import LedgerStore
import Testing

@testable import ChainWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

// Steps and questions that stories share. Each step returns when the nation has come to rest.
extension Nation {
  /// - Returns: The name that the claim has, or will have.
  @discardableResult
  func apply(_ visit: Visit, in province: String = "beijing", with fields: [String: Any] = [:])
    async throws -> String
  {
    let claim = try await send(visit.application(in: province, with: fields))
    try await settle()
    return claim
  }

  func recordSettlement(of visit: Visit) async throws {
    try await record(settlement: visit.settlementFile(insuredIn: "beijing"))
    try await settle()
  }

  /// Finance shares an invoice with the hub with no application, as an earlier release could.
  func shareWithHub(_ visit: Visit) async throws {
    let finance = self["finance"]["finance"]
    let (ledger, crossing) = (finance.ledger, Crossing(over: "finance-national", to: "insurance"))
    let use = try await finance.open([visit.invoice], for: crossing.purpose, by: nil)
    let (share, files) = try await ledger.shareWithFiles(
      of: visit.invoice, under: use, by: finance.identity, timeMs: finance.clock.nowMs())
    var packet = try await finance.address(RemoteLedger.packet(share), crossing)
    let way = try await ledger.way(over: crossing.channel)
    let file = ledger.pack(files, into: &packet, over: way)
    try await finance.submit(
      Plan(ledger.prepareSend(packet, content: file, over: way, by: finance.identity)))
    try await settle()
  }

  /// The codes of a desk's to-dos that are about a record, or name it as their cause.
  func causes(of key: String, at desk: String = "beijing/insurance") -> [String] {
    self.desk(desk).todos
      .filter { $0.job.records[0].hasSuffix(key) || $0.failure?.value == key }
      .compactMap(\.failure?.code)
  }

  func holds(_ record: AssetID, on chain: String) throws -> Bool {
    try self[chain].stored.asset(record) != nil
  }

  func claim(_ name: String, on chain: String = "beijing") throws -> ClaimState {
    let claim = try Bureau(self[chain]).claim(name)
    return try #require(claim, "\(desks.flatMap(\.todos))")
  }

  /// The amounts of an invoice's postings at its origin, by their ids.
  func posted(_ visit: Visit) throws -> [String: Int64] {
    let postings = try self["finance"].value(InvoiceState.self, visit.invoice)?.postings ?? []
    return Dictionary(postings.map { ($0.postingID, $0.amountFen) }, uniquingKeysWith: +)
  }
}
