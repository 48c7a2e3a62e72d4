import BuiltinContracts
import Clocks
import Cryptography
import Documents
import Foundation
import LedgerClient
import LedgerModel
import NetworkLayout
import TestSupport
import Wording

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import Flows
@testable import PaymentWorkflows
@testable import RecordWorkflows

// Hospitals, bureaus and patients hand in their papers, by the workflows of commands and routes.
extension Nation {
  /// Each province's catalogue, and its policy for the insurance 310.
  func publish(in provinces: [String] = Visit.regions.keys.sorted(), percent: Int = 80) async throws
  {
    let file = Checkout.fixtures.appending(path: "applications/catalogue.csv")
    for province in provinces {
      try await publish(.catalogue, "YP", in: province, String(contentsOf: file, encoding: .utf8))
      try await publishPolicy("DY", for: "310", in: province, percent: percent)
    }
  }

  func publishPolicy(
    _ number: String, for insurance: String, in province: String, percent: Int = 80
  ) async throws {
    try await publish(.policy, number, in: province, Self.policy(for: insurance, percent: percent))
  }

  /// The item of a policy with one ratio.
  static func policy(for insurance: String = "310", percent: Int, deductibleFen: Int = 5_000)
    -> String
  {
    let benefit =
      #"{"deductibleFen": \#(deductibleFen), "tiers": [{"ratioBp": \#(100 * percent)}]}"#
    return #"{"code": "\#(insurance)", "term": {"fromDate": 20250101, "benefit": \#(benefit)}}"#
  }

  /// Each of these provinces enrols a person in the insurance 310.
  func enrol(_ person: String, in provinces: [String] = Visit.regions.keys.sorted()) async throws {
    for province in provinces {
      try await Bureau(self[province]).enter(
        .enrolment, "310", for: .person(person), region: Visit.regions[province] ?? "")
    }
  }

  /// Enrols a patient of whom the story has no paper yet, unless the story does that itself.
  func admit(_ person: String) async throws {
    guard enrols, person.count == 18, !person.contains("*"),
      !judge.papers.invoices.values.contains(where: { $0.person == person })
    else { return }
    try await enrol(person)
  }

  /// Records an invoice at finance.
  /// - Throws: Its refusal.
  func record(invoice text: String) async throws {
    let finance = self["finance"]["finance"]
    let recorder = try await InvoiceRecorder(
      finance.ledger, as: finance.identity, owner: nil, person: "", parser: InvoiceParser(),
      signers: finance.ledger.invoiceSigners(), nowMs: finance.clock.nowMs)
    var faults: [FileFault] = []
    try await withFile(text, "xml") { list in
      try await recorder.record(list.files) { faults += $0.compactMap(\.fault) }
    }
    if let fault = faults.first { throw LedgerClientFault.foreseen(fault.code, fault.place, "") }
    try await admit(text.element("PayerPartyCode") ?? "")
    judge.papers.add(invoice: text)
  }

  func record(
    settlement text: String, in province: String = "hainan",
    reading: Settlements.Reading = Settlements.Reading()
  ) async throws {
    let settler = self[province]["insurance"]
    var records = RecordImport(
      try await RecordSubmitter<Settlements>(
        settler.ledger, as: settler.identity, owner: nil, person: "", updates: false))
    try await withFile(text, "json") { list in
      let outcome = try await records.run(list, reading: reading)
      guard outcome.recorded == 1 else { throw Objection("\("\(outcome.refused)")") }
    }
    try judge.see(
      StoryPapers.Settlement(
        text, named: self[province].names(in: Settlements.name).last ?? "", on: province,
        hospital: reading.institution, home: reading.enrolmentPlace))
  }

  /// The application with a provider's check of its applicant.
  func checked(_ application: Application, by means: String = "sms") throws -> Application {
    var (application, terms) = (application, self["national"]["insurance"].newTerms())
    terms.application = application.digest.hex
    let payee = ShownPayee(name: application.payee.name, account: application.payee.account)
    let check = try Provider.verify(
      application.applicant.identityNumber, terms, atMs: time.nowMs, means: means,
      showing: means == "sms" ? payee : nil)
    application.check = ApplicationCheck(outcome: check.outcome, salt: check.request.salt)
    if means == "sms" {
      judge.papers.accounts[application.applicant.identityNumber, default: []].insert(
        application.payee.account)
    }
    return application
  }

  /// Sends an application from the national chain.
  /// - Returns: The name that its claim will have.
  @discardableResult
  func send(_ application: Application) async throws -> String {
    let order = try ApplicationOrder(json: checked(application).sortedJSON())
    return try await outbox().send(order) { throw Objection("it is checked") }.progress.claim
  }

  /// Sends any content as an application, as a business system with its own client can.
  func send(
    _ content: [UInt8], asApplication key: String, by member: String = "insurance",
    to province: String = "beijing"
  )
    async throws
  {
    let (sender, way) = (
      self["national"][member], Crossing(over: "\(province)-national", to: "insurance")
    )
    try await sender.submit(sender.document(content, Arrival.applicationType, key: key, over: way))
  }

  /// The name of the claim that an application of the national chain gets.
  func claimName(of application: Application) async throws -> String {
    let sender = self["national"]["insurance"]
    return try await ApplicationSender(
      chain: sender.ledger.genesis.chainID.bytes, organisation: sender.member().organisation
    )
    .claim(for: application.number, in: application.summary.province)
  }

  /// A member of a province's desk at work on a claim with its papers.
  func counter(_ claim: String, in province: String, as member: String) -> Counter {
    let intake = desk("\(province)/insurance").context.intake(at: 0, in: self[province][member])
    return Counter(intake, claim: claim, by: Bureau.staff(member))
  }

  /// The progress that the applicant is shown.
  func progress(of number: String) async throws -> ApplicationProgress? {
    try await outbox().progress(of: number)
  }

  private func outbox() async throws -> ApplicationOutbox {
    try await ApplicationOutbox(
      in: self["national"]["insurance"], over: desk("national/insurance").context.rules.neighbours)
  }

  func publish(
    _ sort: PublicationFacts.Sort, _ number: String, in province: String, _ items: String,
    from first: UInt32 = 20_250_101
  ) async throws {
    let (publisher, name) = (self[province]["insurance"], self[province].recordName(number))
    let facts = PublicationFacts(sort, title: number, document: "", from: first, until: 0)
    try await publisher.submit(publisher.publish(name, facts, documents: []))
    try await importItems(items, into: number, in: province, from: first)
    try await approveChanges(of: number, in: province)
  }

  /// A second publisher approves what has changed, if the chain asks for that.
  func approveChanges(of number: String, in province: String) async throws {
    try await self[province].approveChanges(of: self[province].recordName(number))
  }

  /// One publisher changes the items of a publication.
  func importItems(
    _ items: String, into number: String, in province: String, from first: UInt32 = 20_250_101
  ) async throws {
    let (publisher, name) = (self[province]["insurance"], self[province].recordName(number))
    guard let day = CalendarDate(number: first) else { return }
    var entries = CatalogueImport(
      into: name, from: day, classBPercent: 0, on: publisher.ledger, by: publisher.identity)
    try await withFile(items, items.hasPrefix("{") ? "jsonl" : "csv") {
      _ = try await entries.run($0)
    }
  }

  private func withFile(_ text: String, _ ending: String, _ use: (FileList) async throws -> Void)
    async throws
  {
    let file = FileManager.default.temporaryDirectory.appending(path: "\(UUID()).\(ending)")
    try Data(text.utf8).write(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    try await use(FileList([file.path]))
  }
}

extension MemoryChain {
  /// A number with the province's region code before it.
  func recordName(_ number: String) -> String {
    number.contains(":") ? number : "\(ledger.genesis.members[0].region.code):\(number)"
  }
}
