import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import Testing

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import Flows
@testable import MemoryNation
@testable import NetworkLayout
@testable import PaymentWorkflows
@testable import RecordWorkflows

/// A bill of 1,000 yuan, of which each province grants 800.
struct PaperStory {
  let nation: Nation
  let beijing: Bureau
  let hainan: Bureau
  let file = Bill(1, of: Visit(1).person, fen: 100_000)
  var paper = Bill(2, of: Visit(1).person, fen: 100_000) { $0.visit = 1 }

  private var origin = (chain: "finance", issuer: "finance")

  /// Hainan records its own invoices.
  static func atHainan(older: [String] = []) async throws -> PaperStory {
    var story = try await PaperStory(older: older) { manifest in
      manifest.chains[2].participants?.registers?[0].prefix = "47"
      manifest.chains[0].participants?.members[0].roles.append("issuer")
      manifest.chains[0].participants?.registers?.append(
        Participants.Register(kind: "invoice", prefix: "46", organisation: "bureau"))
    }
    story.origin = ("hainan", "insurance")
    return story
  }

  init(older: [String] = [], changing change: (inout ChainsManifest) -> Void = { _ in })
    async throws
  {
    let rules = Nation.everywhere(4).merging(older.map { ($0, 3) }) { $1 }
    nation = try await Nation(rules: rules, needsEnrolments: true, changing: change)
    beijing = Bureau(nation["beijing"], hasEarlierRelease: true)
    hainan = Bureau(nation["hainan"], hasEarlierRelease: true)
    for (bureau, region) in [(beijing, "110100"), (hainan, "460100")] {
      try await nation.publish(rows: ["统筹,310,,,,,每次,0,,,80%"], in: bureau.chain.name)
      try await bureau.enter(.enrolment, "310", for: .person(file.person), region: region)
    }
  }

  private var issuer: Session { nation[origin.chain][origin.issuer] }

  var trace: Comment {
    "\(nation.desks.flatMap(\.todos))\n\(nation.history.suffix(25).joined(separator: "\n"))"
  }

  func type(_ bill: Bill, at bureau: Bureau) async throws {
    for member in ["insurance", "review-1"] {
      let session = bureau.chain[member]
      let papers = try PaperInvoice.all(in: bill.paperTable, today: session.today)
      _ = try await session.enter(papers, by: Bureau.staff(member)) { _ in nil }
    }
    if nation.judge.papers.invoices[bill.key] == nil {
      nation.judge.papers.add(invoice: bill.file)
      nation.judge.papers.invoices[bill.key]?.original = file.key
    }
  }

  /// Takes a claim as far towards its approval as it gets.
  func claim(_ bill: Bill, at bureau: Bureau, isTyped: Bool = true) async throws -> String {
    if isTyped { try await type(bill, at: bureau) }
    let name = try await bureau.submit(bill)
    try await bureau.assess(name) { $0.costs = .whole }
    try await bureau.pass(name)
    try await bureau.decide(name)
    try await nation.settle()
    return name
  }

  @discardableResult
  func pay(_ bill: Bill, at bureau: Bureau, isTyped: Bool = true) async throws -> String {
    let name = try await claim(bill, at: bureau, isTyped: isTyped)
    try #require(try state(name).status == .approved, trace)
    try await bureau.pay([name], in: nation)
    return name
  }

  func state(_ claim: String) throws -> ClaimState {
    try nation.claim(claim, on: claim.hasPrefix("11") ? "beijing" : "hainan")
  }

  func exchange() async throws {
    let (finance, numbers) = (
      issuer, [file, paper].map { ($0.code, String($0.key.suffix(10))) }
    )
    try await finance.submit(finance.exchange(numbers[0], forPaper: numbers[1]))
    try await nation.settle()
  }

  func reverse() async throws { try await issue(file.redFile) }

  func issue(_ text: String) async throws {
    #expect(try await refusals(ofIssuing: text) == [])
    nation.judge.papers.add(invoice: text)
    try await nation.settle()
  }

  func refusals(ofIssuing text: String) async throws -> [String] {
    let recorder = try await InvoiceRecorder(
      issuer.ledger, as: issuer.identity, owner: nil, person: issuer.identity.member,
      parser: InvoiceParser(), signers: issuer.ledger.invoiceSigners(), nowMs: issuer.clock.nowMs)
    let url = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).xml")
    try Data(text.utf8).write(to: url)
    defer { try? FileManager.default.removeItem(at: url) }
    var codes: [String] = []
    try await recorder.record(FileList([url.path]).files) { codes += $0.compactMap(\.fault?.code) }
    return codes
  }

  /// Hainan's fund pays 300 yuan at the hospital.
  func share(namesPaper: Bool = true, totalFen: Int64 = 100_000) async throws {
    var settled = paper
    settled.totalFen = totalFen
    settled.funds = ["310100": 30_000]
    let handler = hainan.chain["insurance"]
    nation.absentee = "hainan/insurance"
    try await nation.recordSettlement(of: settled)
    if namesPaper {
      try await handler.submit(handler.link(settlement: settled.settlement, to: paper.key))
    }
    nation.absentee = nil
    try await nation.settle()
  }

  func postedFen() throws -> Int64? {
    try nation[origin.chain].value(InvoiceState.self, Invoices.asset(file.key))?.postedFen
  }

  func move(_ chains: [String]) async throws {
    for chain in chains {
      try nation.move(chain, toRules: 4)
      nation.pass(seconds: 3_600)
      try await nation.settle()
    }
  }
}
