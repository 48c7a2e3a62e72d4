import BuiltinContracts
import ChainWorkflows
import Clocks
import Cryptography
import LedgerClient
import LedgerModel
import RecordWorkflows
import SwiftProtobuf
import Testing
import Wire
import Wording

@testable import BureauStories
@testable import MemoryNation

@Suite struct InvoiceTests {
  private let chain: MemoryChain
  private var insurance: Session { chain["insurance"] }

  init() async throws {
    chain = try MemoryChain()
    try await chain.recordInvoice()
  }

  @Test("A repeated posting is answered with the first one's receipt")
  func repeatedPosting() async throws {
    let plan = try await insurance.act(
      .post(fen: 100, posting: "V-1"), on: MemoryChain.invoice, over: nil)
    let first = try await insurance.attempt(plan)
    let second = try await insurance.attempt(plan)
    #expect(!first.isEarlier && second.isEarlier)
    #expect(second.outcome.transaction == first.outcome.transaction)
    #expect(try await chain.invoiceState().postedFen == 100)
  }

  @Test("A rehearsal names the refusal and submits nothing")
  func rehearsal() async throws {
    let height = chain.height
    let plan = try await insurance.act(
      .post(fen: 13_182, posting: "V-1"), on: MemoryChain.invoice, over: nil)
    #expect(try await insurance.rehearse(plan)?.code == "invoice.exceeds_remaining")
    #expect(chain.height == height)
  }

  @Test("A call by declaration is the call of the typed workflow")
  func declaredCall() async throws {
    let given = InvoicePost.with {
      $0.amountFen = 100
      $0.postingID = "V-1"
    }
    let declared = try await insurance.call(
      #require(InvoiceContract.contract.method("post")), of: InvoiceContract.name,
      on: MemoryChain.invoiceAsset, given: given.encoded, Decision(by: "desk 3"))
    let typed = try await insurance.act(
      .post(fen: 100, posting: "V-1"), on: MemoryChain.invoice, over: nil)
    #expect(declared.calls == typed.calls)
  }

  @Test("An invoice is authentic only with its own date and amount")
  func authentication() async throws {
    let date = try await chain.invoiceState().facts.issueDate
    let answer = try await insurance.authenticate(
      MemoryChain.invoice, checkCode: "000000", date: date, fen: 29_291, keeper: nil, for: "test",
      by: nil)
    #expect(answer.result.differs == ["amount", "check code"])
  }
}
