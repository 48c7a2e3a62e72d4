import BuiltinContracts
import Clocks
import Connector
import Cryptography
import Documents
import Foundation
import GatewayKit
import LedgerModel
import SwiftProtobuf
import TestSupport
import Testing
import Wire
import YilianGateway

@testable import BureauStories
@testable import ChainWorkflows
@testable import LedgerClient
@testable import MemoryNation
@testable import PaymentWorkflows

/// The order of batch B1 waits in a router's outbox, on its way to the mailbox of a bank's system.
private struct QueuedOrder {
  static let batch = "460000:B1"

  let chain: MemoryChain
  let gateway: YilianGateway
  let mailbox: Mailbox
  let document: GatewayDocument

  init(rules: UInt64, book: RuleBook = BuiltinContracts.rules) async throws {
    var members = try MemoryChain.fund()
    try members.add("router", of: "audit-office", roles: ["router"])
    chain = try MemoryChain("test-chain", of: members, rules: rules)
      .copy(rules: book)
    var terms = WireChannelRecord()
    (terms.id, terms.localChain) = ("pay", chain.ledger.genesis.chainID.bytes.data)
    (terms.messageTypes, terms.window, terms.maxTimeoutMs) = (["payment.order"], 8, 86_400_000)
    terms.lead(to: "pay", through: "router", suite: chain.ledger.suite)
    try chain.decide([WireChange(.setChannel(terms))])
    try await chain.approveAllowances(1)
    try await chain.generate("B1", [MemoryChain.row(1)])
    try await chain.approve(batch: "B1")
    try await chain.orderBeforeUpgrade("B1")
    try await Self.send(on: chain)
    let keys = chain["router"].identity
    gateway = YilianGateway(
      ledgers: [chain.ledger], channel: "pay", member: "router", signing: keys.signing,
      sealing: keys.sealing, nowMs: chain.clock.nowMs)
    mailbox = Mailbox("pay", store: MemoryChain.Store(), clock: chain.clock)
    let page = try await gateway.documents(after: nil, limit: 1)
    document = try #require(page.documents.first)
  }

  static func send(on chain: MemoryChain) async throws {
    try await chain["treasurer"].order(
      batch: batch, as: .text, from: MemoryChain.payer, over: Crossing(over: "pay", to: "cashier"),
      .of("treasurer"), checksPayees: true
    ) { _, _ in }
  }

  func deliver() async throws -> GatewayOutcome {
    try await OrderGate(mailbox, askingFirst: gateway).deliver(document)
  }

  func report(_ status: FundPaymentState.Status) async throws -> String? {
    try await refusal {
      try await chain["bank"].report(
        .one(("P1", status, "", "")), to: Self.batch, needsNumber: true)
    }
  }

  /// The bank reports with a client of its own.
  func failUnchecked() async throws {
    let result = FundResult.with {
      ($0.payment, $0.status, $0.amountFen) = ("460000:P1", .failed, 10_100)
    }
    try await chain["bank"].submit(
      FundMethods.report { ($0.record, $0.results) = (Self.batch, [result]) })
  }
}

/// A claim has at most one order that a bank may act on.
@Suite(.enabled(if: TestRules.reach(2)))
struct LiveOrderTests {
  @Test("A failure frees no claim while its order waits, and that order is paid")
  func earlyFailure() async throws {
    let order = try await QueuedOrder(rules: TestRules.atLeast(2))
    for _ in 1...2 { #expect(try await order.report(.failed) == "fund.under_way") }
    #expect(try await order.chain.claim("C1").status == .paying)
    #expect(try await order.deliver() == .pending)
    #expect(try await order.report(.paid) == nil)
    #expect(try await !order.chain.payment("P1").hasUnapplied)
    // The mailbox has it, so the gateway does not take it back.
    #expect(try await order.deliver() == .pending)
    let bounced = try await refusal {
      _ = try await order.chain["bank"].correct(
        ("P1", .bounced, "E1", ""), in: QueuedOrder.batch, Decision())
    }
    #expect(bounced == "fund.under_way")
  }

  @Test("An order that was settled by hand stays in no outbox, and its payment can fail")
  func settledByHand() async throws {
    let order = try await QueuedOrder(rules: TestRules.atLeast(2))
    try await order.gateway.settle(order.document.id, as: .refused(.late))
    #expect(try await order.deliver() == .refused(.withdrawn))
    #expect(try await order.report(.failed) == nil)
    #expect(try await order.chain.claim("C1").status == .approved)
  }

  @Test(
    "The contract keeps the claim, or else the gateway keeps the order",
    .enabled(if: TestRules.reach(3)), arguments: [true, false])
  func ownClient(isGuarded: Bool) async throws {
    let book = isGuarded ? BuiltinContracts.rules : BuiltinContracts.rules.without(.liveOrders)
    let order = try await QueuedOrder(rules: TestRules.atLeast(3), book: book)
    try await order.failUnchecked()
    #expect(try await order.chain.claim("C1").status == (isGuarded ? .paying : .approved))
    #expect(try await order.chain.payment("P1").hasUnapplied == isGuarded)
    #expect(try await order.deliver() == (isGuarded ? .pending : .refused(.withdrawn)))
    #expect(try await order.mailbox.waiting().count == (isGuarded ? 1 : 0))
  }

  @Test("A mailbox takes a batch again only if its system refused it", arguments: [true, false])
  func sentAgain(wasRefused: Bool) async throws {
    let order = try await QueuedOrder(rules: TestRules.atLeast(2))
    try #require(try await order.deliver() == .pending)
    if wasRefused { try await order.mailbox.answer(1, .refused(.late)) }
    try await order.gateway.settle(order.document.id, as: .refused(.late))
    try await QueuedOrder.send(on: order.chain)
    let page = try await order.gateway.documents(
      after: GatewayCursor(Array("pay:1".utf8)), limit: 1)
    let outcome = try await order.mailbox.deliver(#require(page.documents.first))
    #expect(outcome == (wasRefused ? .pending : .refused(.conflict)))
    #expect(try await order.mailbox.waiting().count == 1)
  }

  @Test(
    "A chain refuses the cursor of a packet that it has lost", arguments: ["pay:1 1", "pay:2 1"])
  func lostPacket(cursor: String) async throws {
    let gateway = try await QueuedOrder(rules: TestRules.atLeast(2)).gateway
    let end = try await gateway.documents(after: nil, limit: 1).cursor
    #expect(try await gateway.documents(after: end, limit: 1).cursor == end)
    await #expect(throws: GatewayFault.refused(.unknownCursor)) {
      try await gateway.documents(after: GatewayCursor(Array(cursor.utf8)), limit: 1)
    }
  }

  @Test("A settled packet is given to no system again, and signed for no foreign chain")
  func settled() async throws {
    let order = try await QueuedOrder(rules: TestRules.atLeast(2))
    var heading = order.document.heading
    heading.messageType = "notice"
    let plain = try GatewayDocument(
      id: order.document.id, heading: heading, body: order.document.body, content: nil)
    #expect(try await order.gateway.facts(of: plain).outcome == nil)
    try await order.gateway.settle(plain.id, as: .done)
    #expect(try await OrderGate(order.mailbox, askingFirst: order.gateway).deliver(plain) == .done)
    #expect(try await order.mailbox.waiting().isEmpty)
    #expect(try await order.gateway.facts(of: plain).outcome == .done)
  }

  @Test("No order reaches a bank that has not compared", .enabled(if: TestRules.reach(3)))
  func held() async throws {
    let order = try await QueuedOrder(rules: TestRules.atLeast(3))
    try await order.chain.comparison().begin()
    #expect(try await order.deliver() == .refused(.withdrawn))
  }
}
