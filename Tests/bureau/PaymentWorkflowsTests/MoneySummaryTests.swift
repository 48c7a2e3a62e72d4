import BuiltinContracts
import LedgerModel
import SwiftProtobuf
import Testing
import Wire
import Wording

@testable import PaymentWorkflows

@Suite struct MoneySummaryTests {
  private static func invoice(_ change: (inout InvoiceState) -> Void) -> InvoiceState {
    var invoice = InvoiceState()
    (invoice.facts.amountFen, invoice.facts.settled.pooledFen, invoice.otherFundsFen) = (
      1_000, 300, 100
    )
    change(&invoice)
    return invoice
  }

  private static func summary(_ invoice: InvoiceState) -> (fen: [Int64], text: String) {
    let summary = MoneySummary(
      invoice, named: "invoice/1:1", atMs: 50, organisations: ["bureau": "医保局"], time: { "\($0)" })
    return (summary?.figures.map(\.fen) ?? [], summary?.lines.map(\.description).joined() ?? "")
  }

  @Test("All funds count together, and each posting is named")
  func posted() {
    let (fen, text) = Self.summary(
      Self.invoice { $0.postings = [.with { ($0.unit, $0.amountFen) = ("bureau", 250) }] })
    #expect(fen == [1_000, 400, 250, 350])
    #expect(
      text.contains("医保局 reimbursed 2.50 yuan") && text.contains("neither reversed nor locked"))
  }

  @Test("A copy shows the postings and the lock at its origin, but not a fund's share there")
  func copy() {
    let (fen, text) = Self.summary(
      Self.invoice {
        ($0.use.postedFen, $0.postedShare.fen, $0.use.lockedUntilMs) = (300, 100, 99)
        $0.head.origin.channel = "a"
      })
    #expect(fen == [1_000, 400, 200, 400])
    for words in ["other chains reimbursed 2.00", "until 99", "a copy"] {
      #expect(text.contains(words))
    }
  }

  @Test("Nothing remains of an invoice that has ended")
  func ended() {
    let changes: [(inout InvoiceState) -> Void] = [
      { $0.status = .reversed }, { $0.use.redNumber = "2" }, { $0.use.annulled = true },
      { $0.link.ended = true },
    ]
    for change in changes {
      let (fen, text) = Self.summary(Self.invoice(change))
      #expect(fen.last == 0 && text.contains("cannot be used"))
    }
  }

  @Test("A refused claim has paid nothing, and a paid one names what came back")
  func refusedClaim() {
    var claim = ClaimState()
    (claim.status, claim.facts.askedFen, claim.facts.assessment.grantedFen) = (.refused, 500, 291)
    let summary = MoneySummary(
      claim, named: "claim/1", atMs: 0, organisations: [:], time: { "\($0)" })
    #expect(summary?.figures.map(\.fen) == [500, 0, 0])
    (claim.status, claim.recovery.paidFen) = (.paid, 100)
    let paid = MoneySummary(claim, named: "claim/1", atMs: 0, organisations: [:], time: { "\($0)" })
    #expect(paid?.lines.map(\.description) == ["1.00 yuan of the payment have come back."])
  }
}
