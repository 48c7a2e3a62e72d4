import BuiltinContracts
import Clocks
import Documents
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A packet that carries a decision leaves only from the record that holds it.
@Suite(.enabled(if: TestRules.isNewest))
struct DecidedPacketTests {
  private let network: Network
  private let batch: String

  init() async throws {
    network = try await History(.batchApproved, rules: TestRules.version, canary: nil, seed: 1)
      .network
    batch = try #require(network.province.names(in: Funds.name).first)
  }

  @Test(
    "A sender's own file is no order",
    arguments: [("insurance", "contract.not_permitted"), ("treasurer", "record.wrong_status")])
  func forged(member: String, code: String) async throws {
    #expect(try await send("payment.order", batch, as: member) == code)
  }

  @Test("A treasurer's own file is none after the order either")
  func plainFile() async throws {
    _ = try await order(to: nil)
    #expect(try await send("payment.order", batch, as: "treasurer") == "message.no_decision")
  }

  @Test("An order leaves again only after its compensation, and then not by hand too")
  func once() async throws {
    let way = try #require(network.ways.first { $0.destination === network.bank })
    _ = try await order(to: "nobody")
    try await way.deliver(1)
    try way.acknowledge(1)
    let file = try await order(to: "teller")
    try await way.deliver(2)
    _ = try await order(to: "teller")
    #expect(try way.undelivered() == nil)

    let (teller, bank) = (network["teller"], network["bank"])
    let opened = try await teller.ledger.document(
      in: PacketName(channel: Network.payments, sequence: 2), for: teller.identity,
      timeMs: teller.clock.nowMs())
    #expect(opened.content == file)
    let code = try await refusal {
      try await bank.submit(bank.receive(order: file, of: batch, Decision()))
    }
    #expect(code == "fund.delivered")
  }

  @Test("A batch that the bank took by hand leaves in no packet")
  func byHand() async throws {
    let (file, bank) = (try await order(to: nil), network["bank"])
    try await bank.submit(bank.receive(order: file, of: batch, Decision()))
    #expect(try await refusal { _ = try await order(to: "teller") } == "fund.delivered")
  }

  @Test(
    "A consent or a status entry needs its sender's role and its record",
    arguments: ["authorisation.put", "authorisation.revoke", "standing.share"])
  func others(type: String) async throws {
    #expect(try await send(type, "K1", as: "treasurer") == "contract.not_permitted")
    #expect(try await send(type, "K1", as: "insurance") == "message.no_decision")
  }

  @Test("A share that the invoice's origin has no room for is held back, and none other is sent")
  func upload() async throws {
    let history = try await History(.empty, rules: TestRules.version, canary: nil, seed: 1)
    let treatment = Treatment.all[3]
    history.world.treatments = [treatment]
    try await history.play(turns: 20) { step in
      !["submits", "claims", "uploads"].contains(where: step.label.hasPrefix)
    }
    let settler = history.network["insurance"]
    func upload() async throws -> Int64 {
      try await settler.submit(
        settler.upload(settlement: treatment.settlement, revokes: false, over: History.toFinance))
      try await history.play(turns: 4) { $0.member.hasSuffix("router") }
      return try await history.month(of: treatment).unclaimedFen
    }
    func isUnknownAtOrigin() async throws -> Bool {
      let own = try await settler.ledger.read(
        SettlementState.self, [Settlements.asset(treatment.settlement)])
      return try await settler.ledger.pairs(of: own).map(\.isUnknownAtOrigin) == [true]
    }
    #expect(try await isUnknownAtOrigin())
    var small = SettlementUpload()
    (small.id, small.unit, small.amountFen) = ("S0", "insurance-bureau", 1)
    (small.code, small.number) = (treatment.code, treatment.invoiceNumber)
    let code = try await refusal {
      try await settler.submit(settler.packet("settlement.upload", small, over: History.toFinance))
    }
    #expect(code == "message.no_decision")

    try await history.act(.post(fen: treatment.fen, posting: "V1"), on: treatment, by: "mutual")
    #expect(try await upload() == 0)
    try await history.act(.unpost(posting: "V1"), on: treatment, by: "mutual")
    #expect(try await upload() == treatment.shareFen)
    #expect(try await !isUnknownAtOrigin())
  }

  private func send(_ type: String, _ key: String, as member: String) async throws -> String? {
    let session = network[member]
    return try await refusal {
      try await session.submit(session.document([1], type, key: key, over: History.toBank))
    }
  }

  private func order(to recipient: String?) async throws -> [UInt8] {
    var written: [UInt8] = []
    try await network["treasurer"].order(
      batch: batch, as: .icbc, from: Holder.fundAccount,
      over: recipient.map { Crossing(over: Network.payments, to: $0) }, Decision(),
      checksPayees: true
    ) { file, _ in written = file }
    return written
  }
}
