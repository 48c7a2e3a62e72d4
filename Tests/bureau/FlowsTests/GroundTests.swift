import BuiltinContracts
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import SwiftProtobuf
import Testing
import Wire

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// An invoice passes the hub only for its payer's application.
@Suite(.judged) struct GroundTests {
  private let visit = Visit(1)
  private let other = Visit(2)
  private let refused = "message.no_application"

  private func prepare(_ nation: Nation) async throws -> Nation {
    try await nation.publish()
    for visit in [visit, other] { try await nation.record(invoice: visit.invoiceFile()) }
    return nation
  }

  @Test(
    "The hub gets a claim's steps without its papers, also from an older chain", arguments: 0...1)
  func papers(lifted: Int) async throws {
    let nation = try await prepare(
      Nation(lifting: lifted == 1 ? [.patients] : []))
    let (claim, bureau) = (
      try await nation.apply(visit), Bureau(nation["beijing"], hasEarlierRelease: true)
    )
    try await bureau.review(claim)
    try await bureau.decide(claim)
    try await nation.settle()
    let copy = try nation.claim(claim, on: "national")
    #expect(copy.status == .approved && copy.head.contents.isEmpty)

    // Turning it on later sends no step again.
    let (province, sent) = (nation["beijing"], nation["beijing"].names(in: "relay.sent"))
    if lifted == 1 { try province.decide([.with { $0.setSettings.safeguards = ["patients"] }]) }
    nation.router(of: "beijing").home.losePlaces(but: "feedback")
    await nation.router(of: "beijing").restart()
    try await nation.settle()
    #expect(province.names(in: "relay.sent") == sent)
  }

  @Test(
    "Neither hop takes a request for all invoices", arguments: [nil, RuleChange.groundConditions])
  func requests(without change: RuleChange?) async throws {
    let nation = try await Nation(without: change)
    for (chain, channel, member, result) in [
      ("national", "finance-national", "finance", refused),
      ("beijing", "beijing-national", "insurance", refused),
      ("hainan", "hainan-finance", "finance", ""),
    ] {
      let asker = nation[chain]["insurance"]
      let request = InvoiceRequest.with { ($0.number, $0.most) = (1, 40) }
      try await asker.submit(
        asker.packet("invoice.request", request, over: Crossing(over: channel, to: member)))
      try await nation.settle()
      let outcome = try await asker.sentPacket(channel, 1)?.outcome.result
      #expect(outcome == Data((change == nil ? result : "").utf8))
    }
  }

  @Test("A subscription keeps the condition, also under version 2", arguments: [true, false])
  func subscription(isConditional: Bool) async throws {
    let nation = try await Nation(rules: Nation.everywhere(2)) {
      $0.routers[2].shares?[1].subscription = true
      $0.channels[1].grounds?[2].onApplication = isConditional
    }
    try await prepare(nation).settle()
    #expect(try nation.holds(visit.invoice, on: "national") == !isConditional)
  }

  @Test("A copy that came for an application goes to no other province", arguments: [UInt64(2), 3])
  func otherProvince(rules: UInt64) async throws {
    let nation = try await prepare(Nation(rules: Nation.everywhere(rules), lifting: [.patients]))
    #expect(try await nation.claim(nation.apply(visit)).status == .assessed)
    #expect(try await nation.refusal(sharing: visit.invoice, over: "hainan-national") == refused)
    // This policy gets past the check of the hub's own program.
    let forged = try await nation.refusal(
      sharing: visit.invoice, over: "hainan-national", policy: "application.invoice:1")
    #expect(forged == (rules == 2 ? nil : refused))
    // No contract would ask for the ground of a file that its owner shares by hand.
    #expect(try await nation.refusal(sharing: other.invoice) == "chain.upgrade_needed")
    #expect(try !nation.holds(other.invoice, on: "national"))
  }

  @Test("A request releases one invoice over its own channel, and what corrects that invoice")
  func oneInvoice() async throws {
    let nation = try await prepare(Nation())
    try await nation.apply(visit)
    let atOrigin = try await nation["national"]["insurance"].sentPacket("finance-national", 1)
    for policy in ["default", try #require(atOrigin).packet.businessKey] {
      for sharing in [InvoiceSharing.file, .fileAgain, .status] {
        #expect(
          try await nation.refusal(sharing: other.invoice, sharing, policy: policy) == refused)
      }
    }
    let copy = try #require(try nation["beijing"].value(InvoiceState.self, visit.invoice)?.arrival)
    let atHub = try #require(try nation["beijing"].value(RelayReceivedPacket.self, copy)).packet
    #expect(
      try await nation.refusal(
        sharing: visit.invoice, over: "hainan-national", policy: atHub.policy)
        == refused)
    #expect(try await nation.refusal(sharing: visit.invoice, .fileAgain) == nil)
    for visit in [visit, other] { try await nation.record(invoice: visit.redFile()) }
    #expect(try await nation.refusal(sharing: visit.redInvoice) == nil)
    #expect(try await nation.refusal(sharing: other.redInvoice) == refused)
  }

  @Test("A request of release 0.3.0 is answered, and serves for no second invoice")
  func olderRequest() async throws {
    let nation = try await prepare(Nation())
    let summary = try nation.checked(visit.application(in: "beijing")).summary.sortedJSON()
    let request: JSON = [
      "invoice": .text(visit.invoice.key), "application": JSON.read(summary) ?? .null,
    ]
    let (hub, key) = (nation["national"]["insurance"], "application.invoice:1")
    try await hub.submit(
      hub.notice(
        request.encoded, matter: "application.invoice", key: key,
        over: Crossing(over: "finance-national", to: "finance")))
    try await nation.settle()
    #expect(try nation.holds(visit.invoice, on: "national"))
    #expect(try await nation.refusal(sharing: other.invoice, policy: key) == refused)
  }

  @Test(
    "A check without the patient releases nothing",
    arguments: [("carrier", true), ("face", true), ("carrier", false)])
  func withoutPatient(means: String, isGuarded: Bool) async throws {
    let nation = try await prepare(Nation(lifting: isGuarded ? [] : [.patients]))
    let application = try nation.checked(visit.application(in: "beijing"), by: means)
    try await nation.send(application.sortedJSON(), asApplication: "beijing-1")
    try await nation.settle()
    #expect(nation.causes(of: "beijing-1") == (isGuarded ? ["application.no_check"] : []))
    #expect(try nation.holds(visit.invoice, on: "national") == !isGuarded)
  }

  @Test("The invoice of a patient who cannot act passes the hub under its custodian's consent")
  func custodian() async throws {
    let nation = try await Nation {
      for id in ["review-1", "review-2"] {
        try $0.chains[2].participants?.add(id, of: "finance-platform", roles: ["reviewer"])
      }
    }
    try await nation.record(invoice: visit.invoiceFile())
    let (finance, name) = (nation["finance"], String(repeating: "c", count: 32))
    var facts = AuthorisationFacts(
      kinds: ["invoice"], records: ["\(visit.invoice)"], from: 20_250_101, until: 0,
      purpose: Crossing(over: "", to: "").purpose, expiresMs: nation.time.nowMs + 86_400_000,
      uses: 1, outlet: .counter)
    (facts.grantee, facts.custodian, facts.levels) = ("finance-platform", "finance-platform", 1)
    try await finance["finance"].submit(
      AuthorisationMethods.request { ($0.name, $0.facts, $0.operator) = (name, facts, "staff:1") })
    try await finance["review-1"].submit(
      AuthorisationMethods.approve { ($0.name, $0.operator) = (name, "staff:2") })
    try await finance["review-2"].submit(
      AuthorisationMethods.accept { ($0.name, $0.operator) = (name, "staff:3") })
    #expect(
      try await nation.refusal(sharing: visit.invoice, policy: "authorisation/\(name)") == nil)
    #expect(try await nation.refusal(sharing: visit.invoice, over: "beijing-national") == nil)
    #expect(try nation.holds(visit.invoice, on: "beijing"))
  }

  @Test("An invoice that takes an annulled one's number needs its own payer's application")
  func reusedNumber() async throws {
    let nation = try await prepare(Nation())
    try await nation.apply(visit)
    let governor = nation["finance"]["governor"]
    try nation["finance"].decide([WireChange(.annulRecord("\(visit.invoice)"))])
    try await governor.submit(governor.annul(visit.invoice))
    try await nation.settle()
    var right = visit
    right.person = other.person
    try await nation.record(invoice: right.invoiceFile())
    #expect(try await nation.refusal(sharing: visit.invoice, .fileAgain) == refused)
    let claim = try await nation.apply(right, with: ["number": "right"])
    #expect(try nation.claim(claim).status == .assessed)
    #expect(try await nation.refusal(sharing: visit.invoice, .fileAgain) == nil)
  }

  @Test("The condition stays when other terms change")
  func terms() async throws {
    let ledger = try await Nation()["finance"].ledger
    let before = try await ledger.existingTerms("finance-national")
    var change = ChannelChange()
    func holds(for member: String) throws -> Bool {
      try change.terms(before.id, before, of: ledger.genesis)
        .needsApplication(for: member, region: "460100")
    }
    change.forwarded = []
    #expect(try holds(for: "insurance"))
    change.releases = [WireGround("invoice", to: "centre", region: "460000", purpose: "报销")]
    #expect(try holds(for: "centre"))
    change.onApplication = false
    #expect(try !holds(for: "centre"))
    (change.releases, change.onApplication) = ([], true)
    #expect(throws: Objection.self) { try holds(for: "centre") }
  }
}

extension Nation {
  /// Finance or the hub shares an invoice by hand.
  fileprivate func refusal(
    sharing invoice: AssetID, _ sharing: InvoiceSharing = .file,
    over channel: String = "finance-national", policy: String = "default"
  ) async throws -> String? {
    let sender =
      channel == "finance-national" ? self["finance"]["finance"] : self["national"]["insurance"]
    var way = Crossing(over: channel, to: "insurance")
    way.policy = policy
    do {
      try await sender.share([invoice], sharing, over: way, by: nil) {
        try await sender.submit($1.get())
      }
    } catch LedgerClientFault.refused(let code, _, _, _) { return code }
    try await settle()
    return nil
  }
}
