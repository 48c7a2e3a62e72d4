import BuiltinContracts
import Clocks
import Documents
import Foundation
import LedgerClient
import LedgerModel
import LedgerStore
import TestSupport

@testable import ChainWorkflows
@testable import ClaimWorkflows
@testable import MemoryNation
@testable import RecordWorkflows

// The work with invoices and settlements.
extension History {
  func invoiceSteps() throws -> [Step] {
    try world.treatments.flatMap { try recording($0) + sharing($0) + reimbursing($0) }
  }

  func origin(of treatment: Treatment) -> MemoryChain {
    treatment.isOfFinance ? network.finance : province
  }

  /// Imports a record from a line of JSON, with sealed papers.
  func record<Kind: RecordDomain>(
    _ kind: Kind.Type, _ line: [String: Any], by member: String
  ) async throws {
    var record = try RecordLine<Kind>(Array(JSONSerialization.data(withJSONObject: line)))
      .record { _ in [] }
    if let schema = Kind.contentSchema {
      record.contents = [PlainContent(schema: schema, Array("papers".utf8))]
    }
    let submitter = try await RecordSubmitter<Kind>(
      province.ledger, as: province[member].identity, owner: nil, person: "", updates: false)
    if case let refused?? = try await submitter.submit([record]).first {
      throw LedgerClientFault(refused)
    }
    try await Kind.share([record.call.draft.name], on: province.ledger, by: submitter.identity)
  }

  func settle(_ treatment: Treatment, as name: String, shareFen: Int64) async throws {
    let facts: [String: Any] = [
      "carePlace": "460000", "enrolmentPlace": "460000", "date": treatment.date,
      "institution": treatment.institution, "institutionName": treatment.institutionName,
      "insurance": "310", "totalFen": treatment.fen, "pooledFen": shareFen,
      "cashFen": treatment.fen - shareFen, "invoice": treatment.invoice.key,
    ]
    try await record(
      Settlements.self, ["name": name, "person": treatment.person, "facts": facts], by: "insurance")
  }

  func share(_ treatment: Treatment, _ sharing: InvoiceSharing, with member: String) async throws {
    let platform = network["platform"]
    try await platform.share(
      [treatment.invoice], sharing, over: Crossing(over: Network.invoices, to: member), by: nil
    ) { _, plan in try await platform.submit(plan.get()) }
  }

  private func recording(_ treatment: Treatment) throws -> [Step] {
    let issuer = treatment.isOfFinance ? "platform" : "finance"
    var steps = [
      Step(member: issuer, label: "records invoice \(treatment.number)") { [self] in
        let session = network[issuer]
        let recorder = try await InvoiceRecorder(
          session.ledger, as: session.identity, owner: nil, person: "", parser: InvoiceParser(),
          signers: session.ledger.invoiceSigners(), nowMs: session.clock.nowMs)
        try await recorder.record(FileList([treatment.file.path]).files) { _ in }
      },
      Step(member: "insurance", label: "settles \(treatment.number)") { [self] in
        try await settle(treatment, as: treatment.settlement, shareFen: treatment.shareFen)
      },
    ]
    // An invoice of finance is reimbursed there too, so the fund's share is reserved there.
    if treatment.isOfFinance, try province.stored.asset(treatment.invoice) != nil,
      province.names(in: Settlements.name).contains(treatment.settlement)
    {
      steps.append(
        Step(member: "insurance", label: "uploads \(treatment.number)") { [self] in
          let session = network["insurance"]
          try await session.submit(
            session.upload(settlement: treatment.settlement, revokes: false, over: Self.toFinance))
        })
    }
    if world.hasDesk, try province.value(InvoiceState.self, treatment.invoice)?.hasLink == false,
      province.names(in: Settlements.name).contains(treatment.settlement)
    {
      steps.append(
        Step(member: "insurance", label: "links \(treatment.number)") { [self] in
          let session = network["insurance"]
          try await session.submit(
            session.link(settlement: treatment.settlement, to: treatment.invoice.key))
        })
    }
    return steps
  }

  private func sharing(_ treatment: Treatment) throws -> [Step] {
    guard treatment.isOfFinance, try network.finance.stored.asset(treatment.invoice) != nil else {
      return []
    }
    var steps = [
      Step(member: "platform", label: "shares \(treatment.number)") { [self] in
        try await share(treatment, .file, with: Network.ground.recipient)
      }
    ]
    let head = try province.value(InvoiceState.self, treatment.invoice)?.head
    let postings = try network.finance.value(InvoiceState.self, treatment.invoice)?.postings ?? []
    if head != nil, postings.contains(where: \.chain.isEmpty) {
      steps.append(
        Step(member: "platform", label: "tells the status of \(treatment.number)") { [self] in
          try await share(treatment, .status, with: Network.ground.recipient)
        })
    }
    // Whoever got a copy opens it.
    for member in head.map({ [$0.owner] + $0.copies.map(\.content.ownerKey.recipient) }) ?? [] {
      steps.append(
        Step(member: member, label: "opens copy \(treatment.number)") { [self] in
          let session = network[member]
          guard member == Network.ground.recipient else {
            let use = try await session.open([treatment.invoice], for: "arrival", by: nil)
            _ = try await session.content(of: treatment.invoice, under: use)
            return
          }
          try await session.submit(
            session.attribute(
              invoice: treatment.invoice, parser: InvoiceParser(), person: nil,
              for: Network.ground.purpose, by: nil))
        })
    }
    return steps
  }

  /// A commercial insurer pays all or half of what the invoice's own chain says is left.
  private func reimbursing(_ treatment: Treatment) throws -> [Step] {
    guard world.hasInsurers,
      let invoice = try origin(of: treatment).value(InvoiceState.self, treatment.invoice),
      invoice.remainingFen > 1
    else { return [] }
    let insurer = treatment.isOfFinance ? "mutual" : "insurer"
    return [
      Step(member: insurer, label: "reimburses \(treatment.number)") { [self] in
        let fen = invoice.remainingFen / (random.chance(50) ? 1 : 2)
        try await act(.post(fen: fen, posting: "V1"), on: treatment, by: insurer)
      }
    ]
  }

  func act(_ act: InvoiceAct, on treatment: Treatment, by member: String) async throws {
    let session = network[member]
    let crossing = network.chain(of: member) === origin(of: treatment) ? nil : Self.toFinance
    try await session.submit(
      session.act(act, on: (treatment.code, treatment.invoiceNumber), over: crossing))
  }

  static let toFinance = Crossing(over: Network.invoices, to: "platform")
}
