import BuiltinContracts
import ChainWorkflows
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import LightVerifier
import NetworkLayout
import RecordWorkflows
import TestSupport
import Testing

@testable import BureauStories
@testable import MemoryNation

@Suite("Imports find persons", .enabled(if: TestRules.reach(2)))
struct AttributionTests {
  private static let person = "460106199001011234"
  private static let phone = "13900000010"

  @Test("An import matches by phone, and only another member's word puts the invoice in the list")
  func phoneMatch() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(2))
    try await open(on: chain, tagging: .phone, Self.phone)
    try await record(Self.invoice(1), Self.invoice(2, name: "陈雨"), on: chain)
    let (asset, finance) = (
      InvoiceContract.asset(code: "46060126", number: "0000000001"), chain["finance"]
    )
    let tags = try await finance.tags(of: .person(Self.phone))
    #expect(try await finance.unconfirmedInvoices(of: tags, in: 2025).count == 1)
    #expect(try await listed(on: chain) == 0)

    let reviewer = chain["review-1"]
    let confirmation = try await reviewer.confirmPayer(of: asset, person: Self.person)
    try await reviewer.submit(reviewer.naming(Bureau.staff("review-1"), in: confirmation))
    #expect(try await listed(on: chain) == 1)
    #expect(try await finance.unconfirmedInvoices(of: tags, in: 2025).isEmpty)

    try await record(Self.invoice(3, reverses: 1), on: chain)
    #expect(try await listed(on: chain) == 2)
  }

  @Test("A phone matches neither another name nor another payer, and is confirmed for one person")
  func noMatch() async throws {
    let (chain, other) = (try MemoryChain(rules: TestRules.atLeast(2)), MemoryChain.patient)
    try await open(on: chain, tagging: .phone, Self.phone)
    try await record(
      Self.invoice(1), Self.invoice(2, name: "陈雨"), Self.invoice(3, payer: other), on: chain)
    #expect(try await listed(for: other, on: chain) == 1)
    let reviewer = chain["review-1"]
    func confirm(_ number: Int, for person: String) async throws {
      let asset = InvoiceContract.asset(code: "46060126", number: "000000000\(number)")
      try await reviewer.submit(reviewer.confirmPayer(of: asset, person: person))
    }
    let reason = try await objection { try await confirm(1, for: other) }
    #expect(reason.contains("another person"))
    for number in [2, 3] {
      let code = try await refusal { try await confirm(number, for: Self.person) }
      #expect(code == "invoice.not_matched")
    }
  }

  @Test("A match lapses once the invoice is linked to somebody else")
  func lapse() async throws {
    var participants = try MemoryChain.fund()
    var colleague = try #require(participants.members.first { $0.id == "finance" })
    colleague.id = "finance-2"
    participants.members.append(colleague)
    let chain = try MemoryChain(
      "test-chain", of: participants, rules: TestRules.atLeast(2), safeguards: [])
    try await open(on: chain, tagging: .phone, Self.phone)
    try await record(Self.invoice(1), on: chain)
    let asset = InvoiceContract.asset(code: "46060126", number: "0000000001")
    let (finance, other) = (chain["finance"], chain["finance-2"])
    try await finance.submit(finance.addReader("finance-2", to: asset))
    try await other.submit(other.attribute(asset, to: .person("460106198001011230")))

    let reviewer = chain["review-1"]
    let refused = try await reviewer.rehearse(reviewer.confirmPayer(of: asset, person: Self.person))
    #expect(refused?.code == "invoice.not_matched")
  }

  @Test("A payer's code that is an insured person's leads to the account, from version 2 on")
  func insuredCode() async throws {
    for (rules, count) in [(UInt64(1), 0), (2, 1)] {
      let chain = try MemoryChain(rules: rules)
      try await open(on: chain, tagging: .insuredCode, "P0314")
      try await record(Self.invoice(1, payer: "P0314"), on: chain)
      #expect(try await listed(on: chain) == count)
    }
  }

  @Test("Under the safeguard, one registrar's code leads nowhere until a second member agrees")
  func guardedCode() async throws {
    let chain = try MemoryChain(rules: TestRules.atLeast(3), safeguards: [.patients])
    try await open(on: chain, tagging: .insuredCode, "P0314")
    try await record(Self.invoice(1, payer: "P0314"), on: chain)
    #expect(try await listed(on: chain) == 0)
    let asset = InvoiceContract.asset(code: "46060126", number: "0000000001")
    let reviewer = chain["review-1"]
    try await reviewer.submit(reviewer.confirmPayer(of: asset, person: Self.person))
    try await record(Self.invoice(2, payer: "P0314", reverses: 1), on: chain)
    #expect(try await listed(on: chain) == 2)
  }

  /// Finance cannot open this account.
  private func open(on chain: MemoryChain, tagging kind: AccountTag.Kind, _ tag: String)
    async throws
  {
    let insurance = chain["insurance"]
    for change in [
      AccountChange.open(region: "460100", insurance: "310", name: "陈云"),
      .tag(kind, tag, ends: false),
    ] {
      try await insurance.submit(insurance.change(accountOf: .person(Self.person), change))
    }
  }

  private func listed(for person: String = person, on chain: MemoryChain) async throws -> Int {
    let tags = try await chain["insurance"].tags(of: .person(person))
    return try await chain.ledger.records(of: "invoice", in: 2025, concerning: tags).records.count
  }

  private func record(_ files: String..., on chain: MemoryChain) async throws {
    let folder = FileManager.default.temporaryDirectory.appending(path: "\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    defer { try? FileManager.default.removeItem(at: folder) }
    for (number, file) in files.enumerated() {
      try Data(file.utf8).write(to: folder.appending(path: "\(number).xml"))
    }
    let recorder = try await InvoiceRecorder(
      chain.ledger, as: chain["finance"].identity, owner: nil, person: "desk",
      parser: InvoiceParser(), signers: chain.ledger.invoiceSigners(), nowMs: chain.clock.nowMs)
    var outcomes: [String] = []
    try await recorder.record(FileList([folder.path]).files) {
      outcomes += $0.map(\.outcome.rawValue)
    }
    try #require(outcomes == files.map { _ in "recorded" })
  }

  private static func invoice(
    _ number: Int, payer: String = "", name: String = "陈云", reverses blue: Int? = nil
  ) -> String {
    let amount = blue == nil ? "600.00" : "-600.00"
    let fields = [
      "EInvoiceName": "医疗门诊收费票据(电子)", "EInvoiceCode": "46060126",
      "EInvoiceNumber": "000000000\(number)", "RandomNumber": "a1b2c3",
      "SupervisorAreaCode": "460000", "TotalAmount": amount, "IssueDate": "20250915",
      "InvoicingPartyCode": "H46010600077", "InvoicingPartyName": "示例医院", "PayerPartyType": "1",
      "PayerPartyCode": payer, "PayerPartyName": name, "PhoneNumber": phone,
      "RelatedInvoiceCode": blue == nil ? "" : "46060126",
      "RelatedInvoiceNumber": blue.map { "000000000\($0)" } ?? "",
      "Item": "<ItemName>治疗费</ItemName><ItemAmount>\(amount)</ItemAmount>",
    ]
    let body = fields.sorted { $0.key < $1.key }.map { "<\($0)>\($1)</\($0)>" }
    return "<EInvoice>\(body.joined())</EInvoice>"
  }
}
