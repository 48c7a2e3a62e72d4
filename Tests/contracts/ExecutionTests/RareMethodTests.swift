import BuiltinContracts
import Cryptography
import Execution
import LedgerModel
import SwiftProtobuf
import TestLedger
import TestSupport
import Testing
import Wire

/// Accepted calls of the methods that no other story needs. `FrozenRulesTests` wants one of each.
struct RareMethodTests {
  private var chain: TestChain

  init() throws { chain = try .money() }

  /// The call is carried out, and refused when it comes again.
  private mutating func expectOnce(
    _ member: String, _ request: Request, then code: String = "record.duplicate"
  ) throws {
    try chain.given(member, request)
    #expect(try chain.refusal(member, request) == code, "\(request.method)")
  }

  /// `everything` has recorded a record with a content, and without its person.
  private mutating func givenSealed(_ kind: String) throws {
    var (draft, content) = try chain.draft(TestChain.name("1"), owner: "everything")
    draft.clearSubjects()
    draft.contents[0].schema = kind == "fund" ? FundContract.tableSchema : 1
    func sealed<Call: WireMessage>(
      _ request: Request, _ path: WritableKeyPath<Call, RecordDraft>
    ) throws -> Request {
      var call = try Call(strict: request.arguments, limit: Limits.argumentBytes)
      call[keyPath: path] = draft
      return Request(
        contract: kind, method: request.method, arguments: call.encoded, contents: [content])
    }
    let put =
      switch kind {
      case "settlement": try sealed(chain.settle("1"), \SettlementPut.draft)
      case "archive": try sealed(chain.file("1"), \ArchivePut.draft)
      case "claim": try sealed(chain.claim("1", .special, 100), \ClaimSubmit.draft)
      case "fund": try sealed(chain.generate("1", count: 1, 100), \FundGenerate.draft)
      default: try sealed(chain.issue("1", .finding, ["due": 1]), \StatementIssue.draft)
      }
    try chain.given(kind == "settlement" ? "centre" : "everything", put)
  }

  @Test(
    "Each kind of record gets a reader, loses it, gets its person, and is annulled",
    arguments: ["settlement", "archive", "claim", "fund", "statement"])
  mutating func common(kind: String) throws {
    try givenSealed(kind)
    let record = TestChain.asset(kind, "1")
    let add = try RecordAddReader.with {
      ($0.record, $0.member, $0.keys) = (record.key, "first", [try chain.wrappedKey("first")])
    }
    try expectOnce("everything", chain.call(kind, "addReader", add), then: "record.already_reader")
    let remove = RecordRemoveReader.with { ($0.record, $0.member) = (record.key, "first") }
    try expectOnce(
      "everything", chain.call(kind, "removeReader", remove), then: "record.not_reader")
    if kind != "fund" {
      let person = RecordAttribute.with {
        ($0.record, $0.subjects) = (record.key, TestChain.subjects)
      }
      try expectOnce("everything", chain.call(kind, "attribute", person))
    }
    try chain.givenAnnulment(of: record)
    try chain.given("g-fund", chain.annul(record))
    let value = try #require(chain.asset(record)).value
    #expect(BuiltinContracts.record(value, in: kind)?.statusName == "annulled")
  }

  @Test("A settlement, and an account that a record opened, get a further content once")
  mutating func attached() throws {
    chain = try .money(rules: TestRules.atLeast(2))
    try chain.given("centre", chain.settle("1"))
    let open = chain.openAccount(0x11).arguments
    try chain.given("desk", Request(contract: "account", method: "openForRecord", arguments: open))
    #expect(try chain.accountState(0x11).fromRecord)
    for (owner, record) in [
      ("centre", TestChain.settlement("1")), ("desk", TestChain.account(0x11)),
    ] {
      var call = RecordAttach()
      (call.draft.name, call.draft.owner) = (record.key, owner)
      call.draft.contents = [try chain.sealed([1], owner: owner)]
      var request = chain.call(record.namespace, "attach", call)
      request.contents = [[1]]
      try expectOnce(owner, request)
    }
  }

  @Test("A handler lets an entry of an account leave the chain")
  mutating func sharedStanding() throws {
    chain = try .money(rules: TestRules.atLeast(2))
    try chain.givenStanding(.black)
    var call = AccountShareStanding()
    (call.account, call.kind, call.number) = (TestChain.tag(0x11), .black, "1")
    call.key = AccountContract.key(ofEntry: .black, "1", of: call.account, suite: chain.suite)
    let send = try chain.sending("standing.share", key: call.key, by: "desk")
    #expect(try chain.refusal("desk", send)?.hasSuffix(".no_decision") == true)
    let receipts = try chain.submit("desk", chain.call("account", "shareStanding", call), send)
    #expect(receipts.map(\.refused) == [nil, nil])
    let shared: AccountShared = try chain.value(AccountContract.shared(call.key))
    #expect(try [shared.entry] == chain.accountState(0x11).standings)
  }

  @Test("An invoice joins a person's list once a second member confirms the match")
  mutating func matchedPayer() throws {
    chain = try .money(rules: TestRules.atLeast(2))
    try chain.given("hospital", chain.blue("1", owner: "relative") { $0.clearSubjects() })
    let name = TestChain.asset("1").key
    let match = RecordAttribute.with { ($0.record, $0.subjects) = (name, TestChain.subjects) }
    try expectOnce("relative", chain.call("invoice", "matchPayer", match))
    #expect(try chain.totals(TestChain.payer).records == 0)
    let confirm = InvoiceConfirmPayer.with { $0.record = name }
    try expectOnce("desk", chain.call("invoice", "confirmPayer", confirm))
    #expect(try chain.totals(TestChain.payer).records == 1)
  }

  @Test("An inherited invoice is posted only after its owner has stated the fund's share")
  mutating func supplied() throws {
    chain = try .money(rules: TestRules.atLeast(2))
    chain.executor = BlockExecutor(suite: chain.suite, rules: LegacyInvoices.rules)
    try chain.given("hospital", chain.blue("1"))
    let facts = try chain.invoice("1").facts
    try chain.given("hospital", chain.call("legacy", "inherit", facts))
    #expect(try chain.refusal("fund", chain.post("1", 10)) == "invoice.share_unknown")
    try expectOnce(
      "patient", chain.call("invoice", "supply", InvoiceSupply.with { $0.facts = facts }))
    try chain.given("fund", chain.post("1", 10))
  }

  @Test("A keeper replies once to a question, and a posting's payment is reported once")
  mutating func askedAndPaid() throws {
    try chain.given("hospital", chain.blue("1"))
    var ask = InvoiceAsk()
    (ask.name, ask.record, ask.keeper) = (TestChain.useName, TestChain.asset("1").key, "relative")
    ask.checkCode = [UInt8](repeating: 1, count: 32 + chain.suite.wrapOverheadByteCount).data
    try expectOnce("fund", chain.call("invoice", "ask", ask), then: "record.conflict")
    let reply = InvoiceReply.with { ($0.name, $0.verdict) = (ask.name, .agrees) }
    try expectOnce("relative", chain.call("invoice", "reply", reply))
    try chain.given("fund", chain.post("1", 10, id: "V1"))
    let report = InvoiceReportPayment.with {
      ($0.code, $0.number, $0.postingID) = (TestChain.code, "1", "V1")
      ($0.payment.timeMs, $0.payment.amountFen, $0.payment.transaction) = (chain.timeMs, 10, "T1")
    }
    try expectOnce("fund", chain.call("invoice", "reportPayment", report))
  }

  @Test("An updated claim is refused, a publication updated, and an account annulled")
  mutating func changed() throws {
    try chain.given("handler", chain.claim("1", .special, 200))
    try chain.givenReviewed(chain.claim("1", .special, 100))
    try chain.given("second", chain.take("claim", "refuse", "1", reason: "no ground"))
    #expect(try chain.claimed("1").statusName == "refused")
    try chain.given("press", chain.publish("1"))
    try chain.given("press", chain.publish("1") { ($0.draft.version, $0.facts.title) = (1, "新目录") })
    let change = TestRules.hasSafeguards && TestRules.version > 3 ? "propose" : "update"
    #expect(try chain.operations(TestChain.publication("1")) == ["put", change])
    try chain.given("desk", chain.openAccount(1))
    try chain.givenAnnulment(of: TestChain.account(1))
    try chain.given("g-fund", chain.annul(TestChain.account(1)))
    #expect(try chain.accountState(1).status == .annulled)
  }

  @Test("An updated claim is decided and completed, and its approval is annulled")
  mutating func decided() throws {
    chain = try .money(rules: TestRules.atLeast(2))
    try chain.given("handler", chain.claim("1", .special, 200))
    try chain.givenReviewed(chain.claim("1", .special, 100))
    try expectOnce("second", chain.take("claim", "decide", "1"))
    try expectOnce("handler", chain.take("claim", "complete", "1"))
    #expect(try chain.claimed("1").status == .approved && chain.claimed("1").grantedFen == 100)
    try chain.given("third", chain.take("claim", "annulReview", "1"))
    #expect(try !chain.claimed("1").isGranted)
  }

  @Test("A batch keeps a treasurer's override and its file's writing, and is sent once")
  mutating func written() throws {
    chain = try .money(rules: TestRules.atLeast(2), safeguards: [.payees])
    try chain.givenApproved("1")
    try chain.givenBatch("B", of: ["1"], .approved)
    try chain.given("treasurer", chain.stop(["1"], in: "B", as: "override"))
    #expect(try chain.payment("B-1").overrideBy == "treasurer")
    try chain.advance("B", to: .ordered)
    let write = chain.receipt(from: TestChain.payingAccount, as: "write")
    #expect(try chain.refusal("cashier", write) == "record.not_reader")
    try chain.given("treasurer", write)
    #expect(try chain.operations(TestChain.asset("fund", "B")).last == "write")
    let send = try chain.sending("payment.order", key: TestChain.name("B"), by: "treasurer")
    try expectOnce("treasurer", send, then: "fund.delivered")
  }
}

extension TestChain {
  /// Opens a channel to an external system, and lets a member send.
  /// - Returns: That member's call that sends a document there.
  mutating func sending(_ type: String, key: String, by member: String) throws -> Request {
    var terms = WireChannelRecord()
    (terms.id, terms.localChain, terms.messageTypes) = (
      "out", genesis.chainID.bytes.data, [type]
    )
    (terms.window, terms.maxTimeoutMs) = (8, TestChain.day)
    terms.lead(to: "system", through: "relative", suite: suite)
    let roles = try WireMemberRoles.with {
      ($0.member, $0.roles) = (member, try self.member(member).roles + ["sender"])
    }
    try givenDecision(
      "out", .roles("relative", "router"), WireChange(.setMemberRoles(roles)),
      WireChange(.setChannel(terms)))
    try endEpoch()
    let sealed = try self.sealed([1], owner: "relative")
    var send = RelaySend()
    (send.sealed.attachment, send.sealed.keys) = (sealed.attachment, [sealed.ownerKey])
    send.packet = .with {
      ($0.version, $0.sourceChain, $0.destinationChain) = (1, terms.localChain, terms.remoteChain)
      ($0.channel, $0.messageType, $0.sender, $0.recipient) = (terms.id, type, member, "clerk")
      ($0.schema, $0.schemaVersion, $0.commitment) = (
        FundContract.orderSchema, 1, sealed.commitment
      )
      ($0.timeoutMs, $0.policy, $0.purpose) = (timeMs + TestChain.hour, "default", "-")
      $0.body = RelayDocument.with { ($0.key, $0.version) = (key, 1) }.encoded.data
    }
    send.packet.businessKey = RelayContract.businessKey(of: send.packet) ?? ""
    return Request(contract: "relay", method: "send", arguments: send.encoded, contents: [[1]])
  }
}
