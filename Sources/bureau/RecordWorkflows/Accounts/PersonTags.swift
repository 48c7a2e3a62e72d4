package import BuiltinContracts
internal import ChainWorkflows
internal import Clocks
package import Cryptography
package import Documents
package import LedgerClient
internal import LedgerModel
internal import LightVerifier
internal import SwiftProtobuf
internal import Wire

// Records of one treatment find each other by their person's tag, and tags of two index keys
// cannot be compared. So a treatment that began under a former key stays under it (I36).

/// A record that is about to be linked to its person.
package struct UnlinkedRecord: Sendable {
  let name: String
  var state: (any Recorded)?
  /// An invoice's file, if it is at hand.
  var file: [UInt8] = []
  /// An application's claim waits for the end of a bar, so it keeps the key of its invoices.
  package var isOfApplication: Bool = false
  let subjects: @Sendable (BlindIndex) -> RecordSubjects

  /// The record whose person an approval compares with this record's.
  fileprivate var anchor: AssetID? {
    if let facts = (state as? ClaimState)?.facts {
      return facts.invoices.first.map(Invoices.asset)
        ?? (facts.corrects.isEmpty ? nil : Claims.asset(facts.corrects))
    }
    if let invoice = state as? InvoiceState {
      return inheritedClaim
        ?? [invoice.link.settlement, invoice.copyLink.settlement].first { !$0.isEmpty }
        .map(Settlements.asset)
    }
    guard let invoice = (state as? SettlementState)?.paidInvoice, !invoice.isEmpty else {
      return nil
    }
    return AssetID(named: "\(InvoiceContract.name)/\(invoice)")
  }

  /// The claim that a copy has from its printout. Under that claim's key the contract can
  /// compare the two persons, so the copy takes it also if they differ (I32).
  fileprivate var inheritedClaim: AssetID? {
    (state as? InvoiceState)?.postings.first { !$0.claim.isEmpty }.map { Claims.asset($0.claim) }
  }

  /// The accounts that `accept` reads for a claim under an index key.
  fileprivate func accounts(_ index: BlindIndex) -> [AssetID] {
    state is ClaimState ? subjects(index).subjects.map { Accounts.asset($0.tag.octets.hex) } : []
  }

  fileprivate func isBarred(by entry: AccountStanding) -> Bool {
    guard !isOfApplication, let facts = (state as? ClaimState)?.facts else { return false }
    return facts.business != .recovery
      && entry.bars(in: name.placeOfRecord, on: max(entry.fromDate, facts.date))
  }
}

extension UnlinkedRecord {
  /// - Parameter person: The identity number.
  package init(_ name: String, _ state: (any Recorded)?, of person: String, file: [UInt8] = []) {
    self.init(name: name, state: state, file: file) { RecordSubjects($0.person(person)) }
  }

  init(_ record: NewRecord) {
    let state: (any Recorded)? =
      switch record.call {
      case let call as ClaimSubmit: ClaimState.with { $0.facts = call.facts }
      case let call as SettlementPut: SettlementState.with { $0.facts = call.facts }
      default: nil
      }
    self.init(name: record.call.draft.name, state: state) { record.subjects($0) }
  }
}

extension RemoteLedger {
  /// Chooses each record's index key. It takes the first of these that there is:
  ///
  /// 1. the key of an account that bars the claim;
  /// 2. the key of the record that it names or, if it names none, of the claimant's account;
  /// 3. a former key under which a record may be of the same treatment.
  ///
  /// A copy that has inherited a claim takes that claim's key in the place of the first two.
  /// - Parameter indexes: The newest first.
  /// - Returns: `nil` where nothing binds a record, which then takes the newest key.
  func chooseIndexes(for records: [UnlinkedRecord?], among indexes: [BlindIndex]) async throws
    -> [BlindIndex?]
  {
    guard indexes.count > 1 else { return records.map { _ in nil } }
    let given = records.compactMap(\.self)
    let values =
      try await allValues(of: given.flatMap { indexes.flatMap($0.accounts) })
      + permittedValues(of: given.compactMap(\.anchor))
    let known = Dictionary(values.compactMap(\.self).map { ($0.asset, $0) }) { $1 }
    var chosen = records.map { record -> BlindIndex? in
      guard let record else { return nil }
      func accounts(_ index: BlindIndex) -> [AccountState] {
        record.accounts(index).compactMap { AccountState(stored: known[$0]?.value) }
      }
      let barring = indexes.first {
        accounts($0).flatMap(\.standings).contains(where: record.isBarred)
      }
      guard let anchor = record.anchor else {
        return barring ?? indexes.first { !accounts($0).isEmpty }
      }
      if record.inheritedClaim != nil { return known[anchor]?.index(among: indexes) }
      let tags = known[anchor]?.subjects?.subjects.map(\.tag) ?? []
      return barring
        ?? indexes.first { record.subjects($0).subjects.contains { tags.contains($0.tag) } }
    }
    let formers = indexes.dropFirst()
    let undecided = formers.map { index in
      records.indices.compactMap { row -> Tagged? in
        guard chosen[row] == nil, let record = records[row],
          let person = record.subjects(index).subjects.first(where: { $0.part == .person })
        else { return nil }
        return (row: row, tag: person.tag.octets, record: record)
      }
    }
    let rowsWithKin = try await each(of: undecided) {
      try await $0.invoicesWithKin($1) + $0.settlementsWithKin($1)
    }
    for (index, rows) in zip(formers, rowsWithKin) {
      for row in rows where chosen[row] == nil { chosen[row] = index }
    }
    return chosen
  }

  /// The subjects of one record, under the key that is chosen for it.
  package func subjects(of record: UnlinkedRecord, by identity: Identity) async throws
    -> RecordSubjects
  {
    let indexes = try await blindIndexes(for: identity)
    return record.subjects(try await chooseIndexes(for: [record], among: indexes)[0] ?? indexes[0])
  }

  /// The subjects of one invoice's file.
  package func subjects(of invoice: Invoice, among indexes: [BlindIndex]) async throws
    -> RecordSubjects
  {
    var subjects = indexes.first?.subjects(of: invoice) ?? RecordSubjects()
    var record = unlinked(invoice)
    if indexes.count > 1, let name = record?.name,
      let stored = try await self.record(Invoices.asset(name)).record
    {
      record?.state = stored
    }
    if let index = try await chooseIndexes(for: [record], among: indexes)[0] {
      subjects.subjects = index.subjects(of: invoice).subjects
    }
    return subjects
  }

  /// An invoice as a record to link; `nil` if it is red, or has no identity number.
  func unlinked(_ invoice: Invoice, file: [UInt8] = []) -> UnlinkedRecord? {
    guard invoice.related == nil, let person = PersonClues(invoice)?.number else { return nil }
    let state = InvoiceState.with { $0.facts = facts(of: invoice) }
    return UnlinkedRecord(state.asset.key, state, of: person, file: file)
  }

  /// The subjects of a record that the ledger has, for a person's identity number.
  func subjects(of asset: AssetID, person: String, by identity: Identity) async throws
    -> RecordSubjects
  {
    try await subjects(
      of: UnlinkedRecord(asset.key, record(asset).record, of: person), by: identity)
  }

  /// The assets' values, or none if the member may not ask for them. A member may record one kind
  /// without the right to ask for the other.
  func permittedValues(of assets: [AssetID]) async throws -> [ProvenValue?] {
    do { return try await allValues(of: assets) } catch {
      guard error.isNotPermitted else { throw error }
      return []
    }
  }

  /// A record with its person's tag under a former key.
  private typealias Tagged = (row: Int, tag: [UInt8], record: UnlinkedRecord)

  /// The rows of the invoices that may have a settlement, replace a reversed invoice, or add to the
  /// invoices of their visit.
  private func invoicesWithKin(_ tagged: [Tagged]) async throws -> [Int] {
    let tagged = tagged.filter { $0.record.state is InvoiceState }
    let states = tagged.compactMap { $0.record.state as? InvoiceState }
    guard !states.isEmpty else { return [] }
    // Only a stay or a late invoice costs a look at the person's invoices.
    let firstDays = await onThread {
      zip(tagged, states).map { tagged, invoice -> UInt32? in
        let visit = InvoiceVisit(of: tagged.record.file)
        let day = visit.firstDay ?? visit.discharged
        return visit.discharged != nil || day != invoice.facts.issueDate ? day : nil
      }
    }
    let invoices = try await records(
      InvoiceState.self, of: InvoiceContract.name,
      near: zip(tagged, firstDays).map { ($1 == nil ? nil : $0.tag, $1 ?? 0) })
    let settlements = try await records(
      SettlementState.self, of: Settlements.name,
      near: zip(tagged, states).map { ($0.tag, $1.facts.issueDate) })
    let reversed =
      try await standing().settings.has(.allFunds)
      ? allValues(of: tagged.map { InvoiceKin.reversed(of: $0.tag.hex) }) : states.map { _ in nil }
    return states.indices.filter { index in
      let facts = states[index].facts
      let days = TreatmentDays.near(facts.issueDate)
      let replaced = InvoiceKin(stored: reversed[index]?.value)?.invoices ?? []
      let others = invoices[index].map(\.value.facts).filter { $0.institution == facts.institution }
      let mayReplace = replaced.contains { days ~= $0.date }
      let mayAddToVisit = others.contains { $0.issueDate >= firstDays[index] ?? .max }
      return mayReplace || mayAddToVisit
        || settlements[index].contains { states[index].mayBePaired(with: $1, named: $0) }
    }.map { tagged[$0].row }
  }

  /// The rows of the settlements that may have an invoice.
  private func settlementsWithKin(_ tagged: [Tagged]) async throws -> [Int] {
    let tagged = tagged.filter { $0.record.state is SettlementState }
    let states = tagged.compactMap { $0.record.state as? SettlementState }
    let invoices = try await records(
      InvoiceState.self, of: InvoiceContract.name,
      near: zip(tagged, states).map { ($0.tag, $1.facts.date) })
    return states.indices.filter { index in
      invoices[index].contains {
        $1.mayBePaired(with: states[index], named: tagged[index].record.name)
      }
    }.map { tagged[$0].row }
  }
}

extension ProvenValue {
  /// The key under which the record is linked to its person.
  func index(among indexes: [BlindIndex]) -> BlindIndex? {
    indexes.first { $0.generation == patient?.bytes.first }
  }

  /// The tag of the person whose treatment it was; `nil` also if the member may not see it.
  package var patient: Digest? {
    subjects?.subjects.first { $0.part == .person }.flatMap { Digest($0.tag.octets) }
  }
}

extension InvoiceState {
  fileprivate func mayBePaired(with settlement: SettlementState, named name: String) -> Bool {
    if isPaid(by: settlement, named: name) { return true }
    let areBothUnpaired = lacksSettlement && settlement.isInForce && settlement.paidInvoice.isEmpty
    return areBothUnpaired && Treatment(self).compare(with: settlement) != .different
  }
}
