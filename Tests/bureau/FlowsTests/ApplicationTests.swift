import BuiltinContracts
import Flows
import Foundation
import LedgerModel
import NetworkLayout
import Testing

@testable import BureauStories
@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

/// An application on the national chain becomes an assessed claim in its province, by itself.
@Suite(.judged) struct ApplicationTests {
  private let nation: Nation
  private let visit = Visit(1)
  /// Another person who names the visit's invoice.
  private let stranger: Visit

  init() async throws {
    nation = try await Nation {
      try $0.chains[3].participants?.add("rival", of: "portal", roles: ["sender"])
    }
    try await nation.publish()
    var stranger = visit
    stranger.person = Visit(2).person
    self.stranger = stranger
  }

  @Test("A claim of two invoices waits assessed for its reviewer, and no third one is fetched")
  func assessed() async throws {
    var (second, unasked) = (Visit(2), Visit(3))
    (second.person, unasked.person) = (visit.person, visit.person)
    for one in [visit, second, unasked] { try await nation.record(invoice: one.invoiceFile()) }
    let name = try await nation.apply(
      visit, with: ["invoices": [visit.invoice.key, second.invoice.key]])
    let facts = try nation.claim(name).facts
    #expect(facts.totalFen == 2 * Visit.totalFen)
    #expect(facts.assessment.catalogue == "110000:YP")
    #expect([facts.assessment.eligibleFen, facts.assessment.grantedFen] == [80_800, 60_640])
    #expect(try await nation.progress(of: "beijing-1")?.grantedFen == 60_640)
    for chain in ["national", "beijing"] { #expect(try !nation.holds(unasked.invoice, on: chain)) }

    let bureau = Bureau(nation["beijing"])
    try await bureau.review(name)
    let payee = try nation.claim(name).payee
    #expect([payee.enteredBy, payee.confirmedBy] == ["insurance", "review-1"])
    try await bureau.step("refuse", Claims.asset(name), as: "review-2")
    try await nation.settle()
    #expect(try await nation.progress(of: "beijing-1")?.status == "refused")
  }

  @Test("A malformed application is declined, and its sender learns that")
  func declined() async throws {
    try await nation.send(Array("{}".utf8), asApplication: "beijing-1")
    try await nation.settle()
    #expect(nation.causes(of: "beijing-1") == ["application.malformed"])
    let desk = nation.desk("beijing/insurance")
    let job = try #require(desk.todos.first?.job)
    try await desk.context.decide(.decline, on: job)
    try await nation.settle()
    #expect(try await nation.progress(of: "beijing-1")?.status == "declined")
  }

  @Test("Nothing is fetched without a check of this application")
  func otherCheck() async throws {
    try await nation.record(invoice: visit.invoiceFile())
    let checked = try nation.checked(visit.application(in: "beijing"))
    let payee = ["name": Visit.patientName, "account": "6217000010099999999"]
    var diverted = try visit.application(in: "beijing", with: ["payee": payee])
    diverted.check = checked.check
    try await nation.send(diverted.sortedJSON(), asApplication: "beijing-1")
    try await nation.settle()
    #expect(nation.causes(of: "beijing-1") == ["application.no_check"])
    let held = try #require(try await nation.progress(of: "beijing-1"))
    #expect(held.status == "held" && held.cause?.code == "application.no_check")
    #expect(try !nation.holds(visit.invoice, on: "national"))

    let mended = try nation.checked(visit.application(in: "beijing"))
    try await nation.send(mended.sortedJSON(), asApplication: "beijing-1")
    try await nation.settle()
    #expect(try nation.claim(held.claim).status == .assessed)
    #expect(nation.causes(of: "beijing-1").isEmpty)
  }

  @Test("A claim waits for the voucher that its invoice states")
  func voucher() async throws {
    let visit = Visit(1, isSettled: true)
    try await nation.record(invoice: visit.invoiceFile())
    let name = try await nation.apply(visit)
    #expect(nation.causes(of: "beijing-1") == ["application.no_voucher"])
    try await nation.recordSettlement(of: visit)
    let claim = try nation.claim(name)
    #expect(claim.status == .assessed && claim.facts.settlements == ["460000:S1"])
    #expect(claim.grantedFen == 28_320 - 23_689)
  }

  @Test("A city's settlement is found for the province's invoice")
  func citysSettlement() async throws {
    let visit = Visit(1, isSettled: true)
    try await nation.record(invoice: visit.invoiceFile())
    let file = try visit.settlementFile(insuredIn: "beijing").replacing(
      "\"460000\"", with: "\"460100\"")
    try await nation.record(settlement: file.replacing(#/"bill_(code|no)": *"[0-9]+",/#, with: ""))
    let name = try await nation.apply(visit)
    #expect(try nation.claim(name).facts.settlements == ["460100:S1"])
  }

  @Test(
    "A city's settlement is compared in either order, and a difference is a to-do until two accept",
    arguments: [true, false], [true, false])
  func citysPair(isInvoiceFirst: Bool, differs: Bool) async throws {
    let (visit, name) = (Visit(1, isSettled: true), "460100:S1")
    var file = try visit.settlementFile(insuredIn: "hainan", namesInvoice: false)
      .replacing("\"460000\"", with: "\"460100\"")
    if differs {
      file = file.replacing("236.89", with: "216.89").replacing("314.26", with: "334.26").replacing(
        "340.91", with: "360.91")
    }
    for isInvoice in [isInvoiceFirst, !isInvoiceFirst] {
      if isInvoice {
        try await nation.record(invoice: visit.invoiceFile())
      } else {
        try await nation.record(settlement: file)
      }
      try await nation.settle()
    }
    func remedies() -> [String] {
      nation.desk("hainan/insurance").todos.filter { $0.job.rule == "compare" }
        .compactMap(\.failure?.remedy)
    }
    let link = try nation["hainan"].value(InvoiceState.self, visit.invoice)?.link
    #expect(link?.settlement == name)
    #expect(link?.differing.isEmpty == !differs)
    if differs {
      #expect(remedies().map { $0.contains("统筹基金支付") } == [true])
      let (settler, reviewer) = (nation["hainan"]["insurance"], nation["hainan"]["review-1"])
      try await settler.submit(
        settler.decide(.accept, settlement: name, invoice: nil, .of("insurance")))
      try await reviewer.submit(
        reviewer.confirm(.accept, settlement: name, invoice: nil, .of("review-1")))
      try await nation.settle()
    }
    #expect(remedies().isEmpty)
  }

  @Test("A settlement that the invoice does not state is deducted")
  func unstatedSettlement() async throws {
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.recordSettlement(of: visit)
    let name = try await nation.apply(visit)
    #expect(
      try await nation.progress(of: "beijing-1")?.cause?.code == "application.settled_invoice")
    try await nation.apply(visit, with: ["settlements": ["460000:S1"]])
    let claim = try nation.claim(name)
    #expect(claim.grantedFen == 28_320 - 23_689 && claim.facts.askedFen == 57_780 - 23_689)
  }

  @Test("A settlement that came first is compared with its invoice, although the finder lags")
  func laggingFinder() async throws {
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    nation.desk("beijing/insurance").finder.lags = true
    try await nation.recordSettlement(of: visit)
    try await nation.apply(visit, with: ["settlements": ["460000:S1"]])
    nation.desk("beijing/insurance").finder.lags = false
    try await nation.settle()
    let copy = try nation["beijing"].value(InvoiceState.self, visit.invoice)
    #expect(copy?.copyLink.settlement == "460000:S1")
  }

  @Test("A payer gets an account although the application reaches the invoice first")
  func applicationFirst() async throws {
    let attributing = nation.desk("hainan/insurance").workers.first {
      $0.name.hasSuffix("attribute")
    }
    try #require(attributing).isHeld = true
    try await nation.record(invoice: visit.invoiceFile())
    let name = try await nation.apply(visit, in: "hainan")
    #expect(try nation.claim(name, on: "hainan").status == .assessed)
    attributing?.isHeld = false
    try await nation.settle()
    let account = try await nation["hainan"]["insurance"].account(of: .person(visit.person))
    #expect(nation["hainan"].names(in: AccountContract.name) == [account])
  }

  @Test(
    "A request stays answered if its invoice is reversed or settled later",
    arguments: [true, false])
  func answeredRequest(isReversed: Bool) async throws {
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.apply(visit)
    if isReversed {
      try await nation.record(invoice: visit.redFile())
      try await nation.settle()
      #expect(try nation["beijing"].value(InvoiceState.self, visit.invoice)?.status == .reversed)
    } else {
      try await nation.recordSettlement(of: visit)
    }
    for desk in ["finance/finance", "national/insurance"].map(nation.desk) {
      let sent = desk.line.chain.names(in: "relay.sent").count
      nation.addDesk("\(desk.name)-2", of: desk.member, on: desk.line.chain)
      try await nation.settle()
      #expect(nation.causes(of: visit.invoice.key, at: "\(desk.name)-2") == [])
      #expect(desk.line.chain.names(in: "relay.sent").count == sent)
    }
  }

  @Test("A correction that comes too late is told")
  func lateCorrection() async throws {
    try await nation.record(invoice: visit.invoiceFile())
    #expect(try await nation.claim(nation.apply(visit)).status == .assessed)
    let payee = ["name": Visit.patientName, "account": "6217000010099999999"]
    let other = try nation.checked(visit.application(in: "beijing", with: ["payee": payee]))
    try await nation.send(other.sortedJSON(), asApplication: "beijing-1")
    try await nation.settle()
    #expect(
      try await nation.progress(of: "beijing-1")?.cause?.code == "application.late_correction")
  }

  @Test("An invoice goes only to its payer, wherever it is held")
  func otherPayer() async throws {
    try await nation.record(invoice: visit.invoiceFile())
    let first = try await nation.apply(stranger, with: ["number": "YD-1"])
    #expect(
      nation.causes(of: visit.invoice.key, at: "finance/finance") == ["application.other_payer"])
    #expect(nation.causes(of: "YD-1") == ["application.other_payer"])
    #expect(try !nation.holds(visit.invoice, on: "national"))
    // The payer's own application brings the invoice to the hub and to Beijing.
    #expect(try await nation.claim(nation.apply(visit)).status == .assessed)
    let second = try await nation.apply(stranger, with: ["number": "YD-2"])
    #expect(nation.causes(of: "YD-2") == ["application.other_payer"])
    for claim in [first, second] { #expect(try !nation.holds(Claims.asset(claim), on: "beijing")) }
  }

  @Test("The hub and the origin trust no request")
  func uncheckedRequest() async throws {
    let nation = try await Nation(lifting: [.patients])
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.shareWithHub(visit)
    #expect(try nation.holds(visit.invoice, on: "national"))
    let name = try await nation.apply(stranger)
    #expect(
      nation.causes(of: visit.invoice.key, at: "national/insurance") == ["application.other_payer"])
    let summary = try JSON.read(visit.application(in: "beijing").summary.sortedJSON())
    let request: JSON = ["invoice": .text(visit.invoice.key), "application": summary ?? .null]
    for (source, channel, chain, member) in [
      ("beijing", "beijing-national", "national", "insurance"),
      ("national", "finance-national", "finance", "finance"),
    ] {
      let (sender, key) = (nation[source]["insurance"], "application.invoice:\(source)")
      try await sender.submit(
        sender.notice(
          request.encoded, matter: "any", key: key, over: Crossing(over: channel, to: member)))
      try await nation.settle()
      #expect(nation.causes(of: key, at: "\(chain)/\(member)") == ["application.no_check"])
    }
    #expect(try !nation.holds(visit.invoice, on: "beijing"))
    #expect(try !nation.holds(Claims.asset(name), on: "beijing"))
  }

  @Test("An unknown invoice is fetched as soon as it is recorded, however long the wait was")
  func unknownInvoice() async throws {
    let name = try await nation.apply(visit)
    // Retries are then ten minutes apart, so only the record's event can wake the jobs.
    for _ in 0..<8 {
      nation.pass(seconds: 600)
      try await nation.settle()
    }
    #expect(nation.causes(of: "beijing-1") == ["application.unknown_invoice"])
    try await nation.record(invoice: visit.invoiceFile())
    try await nation.settle()
    #expect(try nation.claim(name).status == .assessed)
  }

  @Test("Another organisation takes no number")
  func rival() async throws {
    try await nation.send(Array("{}".utf8), asApplication: "beijing-1", by: "rival")
    try await nation.settle()
    #expect(nation.causes(of: "beijing-1") == ["application.malformed"])
    #expect(try await nation.progress(of: "beijing-1") == nil)
    try await nation.record(invoice: visit.invoiceFile())
    #expect(try await nation.claim(nation.apply(visit)).status == .assessed)
    #expect(try await nation.progress(of: "beijing-1")?.status == "assessed")
  }
}
