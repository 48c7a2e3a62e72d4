internal import BuiltinContracts
internal import Cryptography
internal import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// I36. Records of one treatment find each other by their person's tag, and tags of two index keys
// cannot be compared. So a treatment that began under a former key stays under it.

/// An invoice or a settlement that is about to be linked to its person.
struct UnlinkedRecord {
  /// The identity number.
  let person: String
  let state: any Recorded
}

extension RemoteLedger {
  /// For each record, a former index under which its person has what may be of the same treatment.
  /// - Parameter indexes: The newest first.
  func formerIndexes(for records: [UnlinkedRecord?], among indexes: [BlindIndex]) async throws
    -> [BlindIndex?]
  {
    var found = records.map { _ in BlindIndex?.none }
    for index in indexes.dropFirst() {
      var invoices: [(place: Int, tag: Digest, state: InvoiceState)] = []
      var settlements: [(place: Int, tag: Digest, state: SettlementState)] = []
      for case (let place, let record?) in records.enumerated() where found[place] == nil {
        let tag = index.person(record.person)
        if let state = record.state as? InvoiceState { invoices.append((place, tag, state)) }
        if let state = record.state as? SettlementState, state.paidInvoice.isEmpty {
          settlements.append((place, tag, state))
        }
      }
      for place in try await withKin(invoices) + withInvoice(settlements) { found[place] = index }
    }
    return found
  }

  /// The subjects of one invoice's file.
  func subjects(of invoice: Invoice, among indexes: [BlindIndex]) async throws -> RecordSubjects {
    var subjects = indexes.first?.subjects(of: invoice) ?? RecordSubjects()
    if case let index?? = try await formerIndexes(for: [unlinked(invoice)], among: indexes).first {
      subjects.subjects = index.subjects(of: invoice).subjects
    }
    return subjects
  }

  /// `nil` for a red invoice, and for a file without an identity number.
  func unlinked(_ invoice: Invoice) -> UnlinkedRecord? {
    guard invoice.related == nil, let person = PersonClues(invoice)?.number else { return nil }
    return UnlinkedRecord(
      person: person, state: InvoiceState.with { $0.facts = facts(of: invoice) })
  }

  /// The places of those that may replace a reversed invoice, or have an unpaired settlement.
  private func withKin(_ invoices: [(place: Int, tag: Digest, state: InvoiceState)]) async throws
    -> [Int]
  {
    guard !invoices.isEmpty, try await standing().settings.has(.allFunds) else { return [] }
    let lists = invoices.map { [InvoiceKin.reversed(of: $1.hex)] + $2.unpairedLists(of: $1.hex) }
    let values = try await allValues(of: lists.flatMap(\.self)).compactMap(\.self)
    let known = Dictionary(values.map { ($0.asset, $0.value) }) { $1 }
    var places: [Int] = []
    for ((place, _, invoice), lists) in zip(invoices, lists) {
      let kin = lists.compactMap { InvoiceKin(stored: known[$0]) }
      guard !kin.isEmpty else { continue }
      let days = TreatmentDays.near(invoice.facts.issueDate)
      let settlements = try await read(
        SettlementState.self, kin.flatMap(\.settlements).map(Settlements.asset))
      if kin.flatMap(\.invoices).contains(where: { days ~= $0.date })
        || settlements.contains(where: {
          $1.isInForce && $1.paidInvoice.isEmpty && invoice.mayBelong(to: $1)
        })
      {
        places.append(place)
      }
    }
    return places
  }

  /// The places of those that may belong to an invoice without a settlement.
  private func withInvoice(_ settlements: [(place: Int, tag: Digest, state: SettlementState)])
    async throws -> [Int]
  {
    let invoices = try await records(
      InvoiceState.self, of: InvoiceContract.name,
      near: settlements.map { ($1.bytes, $2.facts.date) })
    return zip(settlements, invoices).filter { settlement, invoices in
      invoices.contains { $1.lacksSettlement && $1.mayBelong(to: settlement.state) }
    }.map(\.0.place)
  }
}

extension Settlements {
  package static func formerIndexes(
    for records: [NewRecord], with submitter: RecordSubmitter<Self>
  ) async throws -> [BlindIndex?] {
    let unlinked = records.map { record -> UnlinkedRecord? in
      guard let put = record.call as? SettlementPut,
        let person = record.persons.first(where: { $0.part == .person })
      else { return nil }
      return UnlinkedRecord(
        person: person.identifier, state: SettlementState.with { $0.facts = put.facts })
    }
    let ledger = submitter.ledger
    return try await ledger.formerIndexes(
      for: unlinked, among: ledger.blindIndexes(for: submitter.identity))
  }
}
