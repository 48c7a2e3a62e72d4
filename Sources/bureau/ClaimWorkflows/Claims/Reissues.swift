package import BuiltinContracts
package import ChainWorkflows
internal import Cryptography
internal import LedgerClient
internal import LedgerModel
package import RecordWorkflows
internal import Wire
package import Wording

// A debt and a later payment of the same treatment may share no record: the invoice was reissued.

extension Session {
  /// The named claims whose treatment the bank has already paid under a claim that had ended. Each
  /// maps to that ended claim, as `KIND/NAME`.
  package func claims(among names: Set<String>, repeating ended: Named<ClaimState>) async throws
    -> [String: String]
  {
    var causes: [String: String] = [:]
    for (cause, paid) in ended where paid.isPaidWithoutGrant {
      let records = try await PersonRecords(
        around: paid.facts.invoices, for: "fund order", by: nil, in: self)
      for (name, claim) in records.claims where names.contains(name) {
        let pairs = try await reissues(
          of: paid.facts.invoices, among: claim.facts.invoices, for: "fund order")
        if pairs.contains(where: { $0.verdict != .different || paid.owedFen > 0 }) {
          causes[name] = "\(Claims.asset(cause))"
        }
      }
    }
    return causes
  }

  /// The settlements of treatments for which the patient still owes, with the cause in words.
  /// - Parameter kept: The pairs' settlements with their persons and days of care.
  package func reimbursedBefore(among pairs: [SettlementPairing], _ kept: [KeptSettlement])
    async throws
    -> [String: Words]
  {
    guard !pairs.isEmpty, try await member().isKeeper else { return [:] }
    var debts = try await owedInvoices()
    let listed = Set(debts.map(\.invoice.asset))
    debts += try await earlierOwedInvoices(beside: kept).filter { !listed.contains($0.asset) }
      .map { ($0, nil) }
    guard !debts.isEmpty else { return [:] }
    let paired = Dictionary(pairs.map { ($0.invoiceName, $0) }) { _, last in last }
    let institutions = Set(pairs.map(\.settlement.facts.institution))
    let unpaired = Set(pairs.filter(\.lacksInvoice).map(\.name))
    let withoutInvoice = kept.filter { unpaired.contains($0.name) }
    var causes: [String: Words] = [:]
    for (invoice, claim) in debts {
      let name = invoice.asset.key
      let institution = invoice.facts.institution
      guard
        institutions.contains(institution)
          || withoutInvoice.contains(where: {
            Treatment(invoice).compare(with: $0.state) != .different
          })
      else { continue }
      if let claim, claim.isRecovered,
        try await BankWord.stopping(claim.name, in: self)?.isOpen != true
      {
        continue
      }
      let records = try await PersonRecords(around: [name], for: "month", by: nil, in: self)
      let settled = records.others.filter { $0.facts.institution == institution }
        .map(\.asset.key).filter { paired[$0] != nil }
      var held: [String] = []
      var candidates = withoutInvoice
      for reissue in try await reissues(of: [name], among: settled, for: "month") {
        guard let pair = paired[reissue.own.invoice.asset.key] else { continue }
        if reissue.verdict == .different {
          candidates += kept.filter { $0.name == pair.name && !$0.state.isLeftOut }
        } else if claim != nil || !pair.settlement.isReleased(from: name) {
          // Only the debt's own chain can write it off, so elsewhere a release is the way on.
          held.append(pair.name)
        }
      }
      for settlement in try await held + settlements(among: candidates, repeating: invoice, records)
      {
        causes[settlement] = Self.cause(of: settlement, for: name, claim: claim?.name)
      }
    }
    return causes
  }

  /// An ended invoice whose money has not come back. It has no claim if another chain paid.
  private typealias OwedInvoice = (invoice: InvoiceState, claim: (name: String, isRecovered: Bool)?)

  private func owedInvoices() async throws -> [OwedInvoice] {
    let listed = try await ledger.debtList()
    // Older rules leave a claim recovered when its repayment bounces (FU20).
    let hasOlderWords =
      !ledger.genesis.settings.has(.latestWord) || ledger.genesis.predecessor != nil
    let owing = try await ledger.read(
      ClaimState.self, listed.filter { $0.namespace == Claims.name }
    )
    .filter { _, claim in claim.owedFen > 0 || (hasOlderWords && claim.status == .recovered) }
    let claimed = owing.flatMap(\.value.facts.invoices).map(Invoices.asset)
    let ended = try await ledger.read(
      InvoiceState.self, claimed + listed.filter { $0.namespace == InvoiceContract.name }
    ).filter { !$1.counts }
    let byName = Dictionary(uniqueKeysWithValues: ended)
    var owed: [OwedInvoice] = ended.filter(\.value.isOwedElsewhere).map { ($0.value, nil) }
    for (name, claim) in owing {
      for invoice in claim.facts.invoices.compactMap({ byName[$0] }) {
        owed.append((invoice: invoice, claim: (name: name, isRecovered: claim.owedFen == 0)))
      }
    }
    return owed
  }

  /// The invoices of these settlements' persons for which another chain is owed money. Only version
  /// 4 of the rules lists them as they are reversed.
  private func earlierOwedInvoices(beside kept: [KeptSettlement]) async throws -> [InvoiceState] {
    guard ledger.beganEarlier, try await ledger.standing().registers.areLinked else { return [] }
    let persons = kept.map { settlement in
      let tag = settlement.closed.subjects.first { $0.part == .person }?.tag.octets
      return (tag: tag, day: settlement.state.facts.date)
    }
    var seen: Set<String> = []
    return try await ledger.records(InvoiceState.self, of: InvoiceContract.name, near: persons)
      .joined().filter { $1.isOwedElsewhere && seen.insert($0).inserted }.map(\.value)
  }

  /// The candidates that may settle an ended invoice's treatment. No invoice's file can tell for
  /// these settlements, so the person and the days decide.
  private func settlements(
    among candidates: [KeptSettlement], repeating invoice: InvoiceState, _ records: PersonRecords
  ) async throws -> [String] {
    let tags = records.tags.map(\.bytes)
    let ofPatient = candidates.filter {
      $0.closed.subjects.contains { $0.part == .person && tags.contains($0.tag.octets) }
    }
    guard !ofPatient.isEmpty else { return [] }
    let name = invoice.asset.key
    let red = InvoiceContract.asset(code: invoice.relatedCode, number: invoice.relatedNumber)
    let lists = try await ledger.read(
      InvoiceKin.self, records.tags.map { InvoiceKin.reversed(of: $0.hex) })
    let reversalDays =
      records.others.filter { $0.asset == red }.map(\.facts.issueDate)
      + lists.flatMap(\.value.invoices).filter { $0.record == name }.map(\.date)
    let bill = records.claims.filter(\.value.isGranted).flatMap { records.bills[$0.name] ?? [] }
      .first { $0.invoice == name }
    return ofPatient.filter {
      Treatment(invoice, bill: bill).mayBeReplaced(by: $0, reversedOn: reversalDays.first)
    }
    .map(\.name)
  }

  private static func cause(of settlement: String, for invoice: String, claim: String?) -> Words {
    guard let claim else {
      return "another chain paid the patient for the reversed invoice \(invoice), and settlement "
        + "\(settlement) may be of that treatment: wait for the repayment there, or release that "
        + "invoice with 'settlement decide --invoice'"
    }
    return "claim \(claim) paid the patient for invoice \(invoice), and settlement \(settlement) "
      + "may be of that treatment: recover or write off that debt first, or revoke the settlement. "
      + "If it is of another treatment, let the reviewers read its invoice, or release it with "
      + "'settlement decide --invoice'"
  }

  /// The pairs in which an invoice may replace an ended one. A pair with the verdict `different`
  /// is among them if its invoice is the later one, and a file cannot be opened.
  private func reissues(of ended: [String], among invoices: [String], for purpose: String)
    async throws -> [TreatmentPair]
  {
    try await PersonRecords(around: invoices, for: purpose, by: nil, in: self)
      .pairs { !$1.counts && ended.contains($1.asset.key) ? .visit : nil }
      .filter { pair in
        let follows = pair.own.invoice.facts.issueDate >= pair.other.invoice.facts.issueDate
        let isUnread = pair.needsFiles && (pair.own.visit == nil || pair.other.visit == nil)
        return pair.verdict != .different || (follows && isUnread)
      }
  }
}

extension SettlementPairing {
  /// Whether the settlement counts, and this chain has no invoice whose file could name its
  /// treatment.
  fileprivate var lacksInvoice: Bool {
    !settlement.isLeftOut && (invoice.map { settlement.head.hasOrigin && !$0.counts } ?? true)
  }
}
