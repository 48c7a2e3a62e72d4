import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

@Suite struct UnreadFundsTests {
  @Test("A review is refused until a settlement says what funds paid of an unreadable invoice")
  func unreadable() async throws {
    let chain = try MemoryChain()
    let finance = chain["finance"]
    let clerk = chain["insurance"]
    let file = Checkout.fixtures.appending(path: "invoices/0011-blue-46060225-7766385917.xml")
    let invoice = try InvoiceParser().parse(Array(Data(contentsOf: file)))
    let call = try await finance.ledger.prepare(
      invoice, file: Array("no invoice".utf8), owner: clerk.member(), index: nil,
      signed: .notSigned, by: finance.identity)
    try await finance.submit(Plan(call))
    let claim = ClaimState.with {
      $0.facts.invoices = [MemoryChain.invoiceAsset.key]
      $0.facts.assessment.grantedFen = 100
    }
    let fault = await #expect(throws: LedgerClientFault.self) {
      try await clerk.checkFunds(of: claim, named: "460000:C1", by: nil)
    }
    #expect(fault?.refusalCode == "claim.unread_funds")

    let settlement = "4600202509065721519345"
    try await chain.record(
      Settlements.self,
      in: Checkout.fixtures.appending(path: "settlements/0009-\(settlement).json"), count: 1)
    try await clerk.submit(
      clerk.link(settlement: "460000:\(settlement)", to: MemoryChain.invoiceAsset.key))
    try await clerk.checkFunds(of: claim, named: "460000:C1", by: nil)
  }
}
