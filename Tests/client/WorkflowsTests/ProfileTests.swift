import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing
import Wire
import Wording

@testable import MemoryNation
@testable import Workflows

/// Orders with a bank profile, under the safeguard `payees`.
@Suite struct ProfileTests {
  private static let name = "460000:B1"
  private static let cmb = """
    {"format": "cmb", "BUSCOD": "N03020", "BUSMOD": "00001", "TRSTYP": "BYTF", "BBKNBR": "75"}
    """
  private static let icbc = """
    {"format": "icbc", "CIS": "1", "ID": "a", "OnlBatF": "1", "SettleMode": "0",
    "PayAccNameCN": "示例医保局"}
    """
  private let chain: MemoryChain

  init() async throws {
    chain = try MemoryChain(rules: TestRules.atLeast(2), safeguards: [.payees])
    try await chain.approveAllowances(2)
  }

  private func generate(bank: String = "Bank A", profile: BankProfile? = nil) async throws {
    let table = "payment,claims,amount,bank,city\nP1,C1,101.00,\(bank),海口\nP2,C2,102.00,B,三亚"
    try await chain["treasurer"].generate(
      batch: Self.name, from: Array(table.utf8),
      BatchTerms(bank: "bank", payer: MemoryChain.payer, profile: profile))
  }

  private func namePayees() async throws {
    let entries = try [1, 2].map {
      try PayeeEntry(claim: "460000:C\($0)", name: "王\u{E831}", account: MemoryChain.account($0))
    }
    for member in ["insurance", "review-3"] {
      try await chain[member].namePayees(entries, Decision())
    }
    try await chain["review-1"].confirmBasis(ofClaims: entries.map(\.claim), Decision())
  }

  /// - Returns: The file, and what the treasurer is told.
  private func order(_ format: BankOrder.Format, _ profile: BankProfile?) async throws -> (
    file: [UInt8], notes: String
  ) {
    let notes = Mutex("")
    var session = chain["treasurer"]
    session.notify = { words in notes.withLock { $0 += "\(words)" } }
    var written: [UInt8] = []
    try await session.order(
      batch: Self.name, as: format, profile: profile, from: MemoryChain.payer, over: nil,
      Decision(), checksPayees: true
    ) { file, _ in written = file }
    return (written, notes.withLock { $0 })
  }

  @Test("The bank makes the same file, by hand and by packet", arguments: [cmb, icbc])
  func remade(text: String) async throws {
    let profile = try BankProfile(Array(text.utf8)).stamped(atMs: 1_760_061_662_003)
    try await namePayees()
    try await generate(profile: profile)
    try await chain.approve(batch: "B1")
    let (file, notes) = try await order(profile.format, profile)
    #expect(!notes.contains("warning"))

    let bank = chain["bank"]
    let batch = try await WholeBatch(Self.name, on: chain.ledger)
    let table = try await batch.table(for: "test", by: nil, in: bank)
    var parcel = try batch.parcel(table, profile.format, profile)
    var packet = RelayPacket("payment.order", RelayDocument.with { $0.key = Self.name })
    packet.told = batch.state.order.encoded.data
    #expect(try packet.file(of: parcel.encoded, suite: chain.ledger.suite) == file)
    parcel.format = profile.text.replacing("}", with: #", "ACCNBR": "9900000000000666"}"#)
    #expect((try? packet.file(of: parcel.encoded, suite: chain.ledger.suite)) == nil)

    let changes = [
      ("Bank A", "Bank Z"), ("0102", "0666"), ("N03020", "N03030"),
      ("</YURREF>", "</YURREF><DMANBR>7</DMANBR>"), ("</ID>", "</ID><ID>b</ID>"),
    ]
    let forged = changes.map { file.replacing(Array($0.utf8), with: Array($1.utf8)) }
      .filter { $0 != file }
    #expect(forged.count >= 3)
    for file in forged {
      let said = try await objection {
        _ = try await bank.receive(order: file, of: Self.name, Decision())
      }
      #expect(said.contains("fund.other_file"))
    }
    try await bank.submit(bank.receive(order: file, of: Self.name, Decision()))
    #expect(try await chain.batch("B1").receivedBy == "bank")
  }

  @Test("A payee without a bank makes no batch and no order with a profile, and one with a warning")
  func noBank() async throws {
    let profile = try BankProfile(Array(Self.cmb.utf8))
    try await namePayees()
    await #expect(throws: DocumentFault.self) { try await generate(bank: "", profile: profile) }
    #expect(chain.names(in: Funds.name).isEmpty)
    try await generate(bank: "")
    try await chain.approve(batch: "B1")
    await #expect(throws: DocumentFault.self) { try await order(.cmb, profile) }
    #expect(try await chain.batch("B1").status == .approved)
    #expect(try await order(.cmb, nil).notes.contains("lacks BUSCOD BUSMOD/MODALS"))
  }
}
