import BuiltinContracts
import Documents
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import SwiftProtobuf
import Synchronization
import TestSupport
import Testing
import Wire
import Wording

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// What is paid is what was reviewed.
@Suite(.enabled(if: TestRules.reach(2)))
struct ReviewTests {
  private static let name = "460000:B1"
  private let chain: MemoryChain

  init() async throws {
    chain = try MemoryChain(rules: TestRules.atLeast(2))
    try await chain.approveAllowances(3)
  }

  @Test("A review shows version, sum and payees, and a shared account first")
  func shown() async throws {
    let chain = try await chainWithoutSafeguards()
    let shared = [2, 3].map { MemoryChain.row($0, account: "6222000000000666") }
    try await chain.generate("B1", [MemoryChain.row(1)] + shared)
    try await chain.step("accept", Funds.asset(Self.name), as: "treasurer")
    let lines = Mutex<[String]>([])
    var session = chain["review-1"]
    session.notify = { words in lines.withLock { $0.append(words.description) } }
    _ = try await session.review(batch: Self.name, step: "review", Decision())
    #expect(
      lines.withLock { $0 } == [
        "460000:B1, version 3: 3 payments for 306.00 yuan, by bank",
        "the paying account is 9900000000000009",
        "P2  N2  6222000000000666  102.00  [payee not confirmed]  [account of several persons]",
        "P3  N3  6222000000000666  103.00  [payee not confirmed]  [account of several persons]",
        "P1  N1  9900000000000101  101.00  [payee not confirmed]",
        "3 claims were reviewed without a staff number",
      ])
  }

  @Test(
    "A reviewer refuses a table that the treasurer sealed with its own client",
    arguments: [
      [MemoryChain.row(1), MemoryChain.row(2)],
      [MemoryChain.row(1), "460000:P1,C2,Q,6222000000000666,101.00"],
      ["P1,C1,N1,9900000000000101,1010.00"], ["P1,C2,N1,9900000000000101,101.00"],
    ])
  func crafted(rows: [String]) async throws {
    try await craft(MemoryChain.table(rows))
    let reason = try await objection { try await chain.review("B1", "review", as: "review-1") }
    #expect(reason.contains("fund.other_table"))
  }

  @Test("A reviewer refuses another payee than the claim's, whatever blinding the row has")
  func craftedPayee() async throws {
    try await craft(MemoryChain.table([MemoryChain.row(1, account: "6222000000000666")]))
    let reason = try await objection { try await chain.review("B1", "review", as: "review-1") }
    #expect(reason.contains("fund.other_payee"))
  }

  @Test("A reviewer who cannot open the table does not review")
  func closed() async throws {
    try await craft(MemoryChain.table([MemoryChain.row(1)]))
    let treasurer = chain["treasurer"]
    try await treasurer.submit(treasurer.removeReader("review-1", from: Funds.asset(Self.name)))
    let reason = try await objection { try await chain.review("B1", "review", as: "review-1") }
    #expect(reason.contains("record.not_reader"))
  }

  @Test("A table that also reads as a bank's file is shown as the bank's file is made")
  func decoy() throws {
    let file = """
      payment,claims,note,name,account,amount,1,100.00
      P1,C1,9900000000000201,N1,6222000000000666,100.00

      """
    let shown = Outline(of: Array(file.utf8), in: Funds.asset(Self.name), reader: FileReader())
    guard case .list(let payees) = shown?["payees"] else { throw Objection("no payees") }
    #expect(payees.map { $0["account"] } == [.text("6222000000000666")])
  }

  @Test("A name that differs from the invoice that a reviewer can open is refused")
  func otherName() async throws {
    let chain = try await chainWithoutSafeguards()
    try await chain.recordInvoice()
    let settlement = "4600202509065721519345"
    let file = Checkout.fixtures.appending(path: "settlements/0009-\(settlement).json")
    try await chain.record(Settlements.self, in: file, count: 1)
    let line = """
      {"name": "460000:C9", "person": "\(MemoryChain.patient)", "facts": {"business": "SCATTERED", \
      "agency": "insurance-bureau", "insurance": "310", "date": 20251009, "totalFen": 29290, \
      "askedFen": 10900, "invoices": ["\(MemoryChain.invoiceAsset.key)"], \
      "settlements": ["460000:\(settlement)"]}}
      """
    try await chain.record(Claims.self, [line])
    let (claim, handler) = (Claims.asset("460000:C9"), chain["insurance"])
    try await chain.step("accept", claim, as: "insurance")
    var assess = AssessClaim(claim.key)
    assess.typedFen = 10_900
    try await handler.submit(assess.prepare(in: handler).plan)
    try await chain.step("review", claim, as: "review-1")
    try await handler.submit(
      InvoiceMethods.post {
        $0.code = MemoryChain.invoice.code
        $0.number = MemoryChain.invoice.number
        $0.amountFen = 10_900
        $0.postingID = claim.key
      })
    try await chain.step("approve", claim, as: "review-2")
    try await handler.submit(handler.addReader("review-1", to: MemoryChain.invoiceAsset))
    try await chain.generate("B1", [MemoryChain.row(9)])
    try await chain.step("accept", Funds.asset(Self.name), as: "treasurer")
    let reason = try await objection { try await chain.review("B1", "review", as: "review-1") }
    #expect(reason.contains("P9 pays N9, and \(MemoryChain.invoiceAsset) is of"))
  }

  @Test("The first writing names the account that no reviewer saw, and later ones keep it")
  func account() async throws {
    let chain = try await chainWithoutSafeguards()
    try await chain.generate("B1", [MemoryChain.row(1)], payer: nil)
    try await chain.approve(batch: "B1")
    try await chain.orderBeforeUpgrade("B1")
    let file = try await chain.order("B1")
    #expect(try await chain.batch("B1").accountUnreviewed)
    #expect(try await chain.order("B1") == file)
    let other = try await refusal { try await chain.order("B1", from: "1111111111111111") }
    #expect(other == "fund.other_account")
    let reviewer = try await refusal { try await chain.order("B1", as: "review-1") }
    #expect(reviewer == "contract.not_permitted")
    let events = try await chain.ledger.trail(of: Funds.asset(Self.name)).fact?.events
    #expect(events?.count { $0.operation == "write" } == 2)
  }

  @Test(
    "The bank reads from the order on, also if another treasurer orders",
    .enabled(if: TestRules.isNewest))
  func teller() async throws {
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.approve(batch: "B1")
    #expect(try await chain.batch("B1").head.reader("bank") == nil)
    let other = chain["treasurer-2"]
    try await other.submit(other.order(batch: Self.name, .of("treasurer-2")))
    #expect(try await chain.batch("B1").head.reader("bank") != nil)
  }

  @Test("The bank takes the reviewed file once, and no other", arguments: BankOrder.Format.allCases)
  func received(format: BankOrder.Format) async throws {
    try await chain.generate("B1", [1, 2].map(MemoryChain.routedRow))
    try await chain.approve(batch: "B1")
    try await chain.orderBeforeUpgrade("B1")
    let file = try await chain.order("B1", in: format)
    func receive(_ file: [UInt8]) async throws {
      try await chain["bank"].submit(chain["bank"].receive(order: file, of: Self.name, Decision()))
    }
    let forged = file.replacing(Array("0102".utf8), with: Array("0666".utf8))
    #expect(try await objection { try await receive(forged) }.contains("fund.other_file"))
    try await receive(file)
    #expect(try await refusal { try await receive(file) } == "fund.delivered")
  }

  @Test("A bank on another chain makes the same file, and refuses other rows or another table")
  func parcel() async throws {
    let table = ["P1,C1,N1,9900000000000101,101.00", "P2,C2,N2,9900000000000102,102.00"]
    try await chain.generate("B1", table + [MemoryChain.row(3)])
    try await chain.approve(batch: "B1")
    try await chain["treasurer"].stop(["P2"], of: Self.name, .of("treasurer"))
    try await chain.orderBeforeUpgrade("B1")
    let file = try await chain.order("B1")
    let batch = try await WholeBatch(Self.name, on: chain.ledger)
    let honest = try await batch.parcel(batch.table(for: "test", by: nil, in: chain["bank"]), .text)
    var packet = RelayPacket("payment.order", RelayDocument.with { $0.key = Self.name })
    packet.told = batch.state.order.encoded.data
    func rebuilt(_ change: (inout FundOrderParcel) -> Void) -> [UInt8]? {
      var parcel = honest
      change(&parcel)
      return try? packet.file(of: parcel.encoded, suite: chain.ledger.suite)
    }
    #expect(rebuilt { _ in } == file)
    for rows: [UInt32] in [[0, 1], [0, 1, 2], [0, 0], [0], [0, 3]] {
      #expect(rebuilt { $0.rows = rows } == nil, "\(rows)")
    }
    #expect(rebuilt { ($0.rows, $0.stopped) = ([0, 1], ["460000:P3"]) } == nil)
    #expect(rebuilt { $0.table.replace(Data("0101".utf8), with: Data("0666".utf8)) } == nil)
    #expect((try? packet.file(of: file, suite: chain.ledger.suite)) == nil)
  }

  @Test(
    "Two reviews of one staff number are refused, and so is a login name",
    .enabled(if: TestRules.isNewest))
  func staff() async throws {
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.step("accept", Funds.asset(Self.name), as: "treasurer")
    try await chain.review("B1", "review", as: "review-1", by: "staff:A7")
    let code = try await refusal {
      try await chain.review("B1", "recheck", as: "review-2", by: "staff:A7")
    }
    #expect(code == "claim.same_staff")
    let login = try await refusal {
      try await chain.review("B1", "recheck", as: "review-2", by: "admin")
    }
    #expect(login == "record.no_staff")
    try await chain.review("B1", "recheck", as: "review-2")
    try await chain.review("B1", "approve", as: "review-3")
    #expect(try await chain.batch("B1").status == .approved)
  }

  @Test("No reviewer passes a batch that pays money and has no table")
  func withoutTable() async throws {
    let chain = try await chainWithoutSafeguards()
    var generate = FundGenerate()
    generate.draft.name = Self.name
    generate.facts.insurance = "310"
    generate.facts.bank = "bank"
    generate.facts.date = 20_251_010
    generate.facts.count = 1
    generate.facts.totalFen = 10_100
    var payment = FundAdd.Entry()
    payment.name = "460000:P1"
    payment.claims = ["460000:C1"]
    payment.amountFen = 10_100
    let add = FundMethods.add {
      $0.record = Self.name
      $0.payments = [payment]
    }
    try await chain["treasurer"].submit(Plan(Funds.name, "generate", generate) + add)
    try await chain.step("accept", Funds.asset(Self.name), as: "treasurer")
    try chain.move()
    let reason = try await objection { try await chain.review("B1", "review", as: "review-1") }
    #expect(reason.hasPrefix("fund.no_table"))
  }

  /// An earlier release has approved its claims, which have no payees and no staff numbers.
  private func chainWithoutSafeguards() async throws -> MemoryChain {
    let chain = try MemoryChain(rules: TestRules.atLeast(2), safeguards: [])
    try await chain.approveAllowances(3, vouches: false)
    return chain
  }

  /// An accepted batch that pays claim C1, with any file as its table.
  private func craft(_ file: [UInt8]) async throws {
    let session = chain["treasurer"]
    var call = FundGenerate()
    call.draft.name = Self.name
    call.facts = .with {
      ($0.insurance, $0.bank, $0.date, $0.count, $0.totalFen) = (
        "310", "bank", 20_251_010, 1, 10_100
      )
    }
    let sealed = try await session.ledger.prepare(
      "generate", of: Funds.name, call, sealing: [PlainContent(schema: Funds.payeeTable, file)],
      owner: session.member(), by: session.identity)
    let add = FundMethods.add {
      $0.record = Self.name
      $0.payments = [
        .with { ($0.name, $0.claims, $0.amountFen) = ("460000:P1", ["460000:C1"], 10_100) }
      ]
    }
    try await session.submit(Plan(sealed) + add)
    try await session.ledger.setTerms(of: Self.name, payer: MemoryChain.payer, by: session.identity)
    try await Funds.share([Self.name], on: session.ledger, by: session.identity)
    try await chain.step("accept", Funds.asset(Self.name), as: "treasurer")
  }
}
